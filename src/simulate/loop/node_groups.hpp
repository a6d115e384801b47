// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/scene.hpp"
#include "simulate/loop/live_objects.hpp"

namespace tightfit::loop {

// The node groups of a cluster, and what their new nodes look like. See name_groups().
// Many threads can read it.
class NodeGroups {
 public:
  // `manifests`: Nodes that define further groups, by such a label or else by their name. They
  // replace the shapes of a group that has the same name.
  NodeGroups(const Scene& scene, const Prices& prices, const std::deque<SnapshotNode>& manifests);
  NodeGroups(const NodeGroups&) = delete;
  NodeGroups& operator=(const NodeGroups&) = delete;

  // By group and zone. A NodePool has one for each known type and zone that it allows. Another
  // group that mixes instance types has the most common one.
  const std::vector<NodeShape>& shapes() const { return shapes_; }
  // The usual ones of "GROUP", or those with that shape_name(); none if there is no such group.
  std::vector<const NodeShape*> find(std::string_view name) const;
  std::vector<std::string> names() const;
  // "" if the node is in no group.
  const std::string& group_of(schedule::NodeId id, const LiveNode& node) const {
    return node.shape != nullptr ? node.shape->group : groups_[id];
  }

 private:
  std::vector<NodeShape> shapes_;
  std::vector<std::string> groups_;  // by node of the scene
};

}  // namespace tightfit::loop
