// SPDX-License-Identifier: Apache-2.0
// The nodes that Karpenter can launch, as far as the input shows them. Only the cloud knows all
// instance types, so a type is known if a node has it, or if the price list has it and a node has
// another size of its family. All functions only read.
#pragma once

#include <string>
#include <vector>

#include "cluster/snapshot_cluster.hpp"
#include "disruption/autoscaler/node_shape.hpp"

namespace tightfit::karpenter {

bool is_spot(const SnapshotNode& node);

// Whether the cloud sets the label by the instance. A NodePool can only choose among its values.
bool is_set_by_cloud(std::string_view key);

// Returns the cores of an instance type whose name tells them; otherwise 0.
std::int64_t cores_by_name(std::string_view type);

// Returns a shape for each NodePool, each known type that it allows, and each zone that it allows.
// The group is the NodePool's name. With `has_all_nodes`, the nodes of no NodePool form the group
// "". Where the input lacks a NodePool's requirements, it allows what its nodes have.
std::vector<NodeShape> known_shapes(const SnapshotCluster& cluster, const Prices& prices,
                                    bool has_all_nodes = false);

// Returns the pods that belong to a node of the input; none for kNoNode.
std::vector<const schedule::Pod*> daemons_on(const SnapshotCluster& cluster, schedule::NodeId node);

// Returns the zones that the NodePool lists; none if it leaves them to the cloud.
std::vector<std::string> listed_zones(const NodePool& pool);

// Whether the NodePool allows a type, or a capacity type of one, that none of the shapes has.
bool allows_unknown_types(const NodePool& pool, const std::vector<const NodeShape*>& shapes);

// Whether the taints and the requirements of the NodePool allow some node for the pod.
bool may_serve(const NodePool& pool, const schedule::Pod& pod);

}  // namespace tightfit::karpenter
