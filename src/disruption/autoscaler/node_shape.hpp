// SPDX-License-Identifier: Apache-2.0
// What a node looks like that an autoscaler may add. All functions but add_node_like() only read.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "kube/objects/snapshot.hpp"
#include "prices/prices.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

// What pods with a node request together, or what a node has.
struct Footprint {
  std::int64_t pods = 0;
  std::int64_t milli_cpu = 0;
  std::int64_t memory = 0;
};

// What new nodes of one group and instance type in one zone look like.
struct NodeShape {
  std::string group;
  std::string zone;
  SnapshotNode node;
  schedule::NodeId like = schedule::kNoNode;  // the node of the input; none for a manifest
  std::optional<Money> price;                 // an hour
  // The group's name stands for this shape in its zone. Only a NodePool has further ones.
  bool is_usual = true;
  bool is_derived = false;  // no node has the type, so its size is taken from its name
};

// Returns the shape of new nodes that look like this one, without what tells its state.
NodeShape shape_like(const SnapshotNode& node, const std::string& group, schedule::NodeId like,
                     const Prices& prices);
// "GROUP/ZONE", or "GROUP" without a zone. A shape that is not the usual one adds "/TYPE".
std::string shape_name(const NodeShape& shape);

schedule::Node node_like(const NodeShape& shape, const std::string& name);
// Adds a node of that shape and name, with the volume limits of its model.
schedule::NodeId add_node_like(schedule::Cluster& cluster, const NodeShape& shape,
                               const std::string& name);

// The node's cpu and memory by status.capacity, or its allocatable ones if the input lacks that.
Footprint capacity_of(const SnapshotNode& node);
// The instance type, or "4cpu-16gi".
std::string type_name(const SnapshotNode& node);
// The keys of the node labels that pods require, but for those of a node's place.
std::set<std::string_view> selected_keys(const Snapshot& snapshot, bool with_preferred);

}  // namespace tightfit
