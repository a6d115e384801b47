// SPDX-License-Identifier: Apache-2.0
// The pod-deletion-cost that the plugin TightFitDeletionCost gives a pod when it is bound.
// plugins/deletioncost has the same rule; tests/golden/data/deletion_costs.json holds both to it.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "simulate/loop/live_objects.hpp"

namespace tightfit::loop {

class ClusterState;

// Lower for a younger node. `created`: seconds since 1970.
std::int32_t node_deletion_cost(std::string_view name, std::int64_t created);

// Where a pod of a ReplicaSet is, and its cost.
struct CostedPod {
  std::string_view node;
  std::string_view zone;
  std::int32_t cost = 0;
};

// `pod.cost`, that of its node, lowered so that the last pods of the ReplicaSet are apart.
// `siblings`: the ReplicaSet's other pods that have a node and are not terminating.
std::int32_t guarded_deletion_cost(const CostedPod& pod, std::span<const CostedPod> siblings);

// What its ReplicaSet sees, whoever has set it.
std::int32_t deletion_cost(const LivePod& pod);

// The plugin in a simulation. Not thread-safe.
class DeletionCosts {
 public:
  explicit DeletionCosts(const Snapshot& snapshot);

  // Call it for each node that the state gets, also for those of the input.
  void add_node(const ClusterState& state, schedule::NodeId node);
  // For a pod that has no node yet; nothing if the plugin leaves it alone.
  std::optional<std::int32_t> of(const ClusterState& state, PodIndex index,
                                 schedule::NodeId node) const;

 private:
  struct NodeFacts {
    std::string_view zone;
    std::int32_t cost = 0;
  };

  std::vector<NodeFacts> nodes_;  // by NodeId
  std::int64_t begin_ = 0;        // of the simulation, in seconds since 1970
  bool has_karpenter_ = false;
};

}  // namespace tightfit::loop
