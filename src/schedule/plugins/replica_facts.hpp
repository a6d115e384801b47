// SPDX-License-Identifier: Apache-2.0
// Collects the facts that the rule of core/replica_rule.hpp decides by.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "core/replica_rule.hpp"
#include "schedule/plugins/plugin.hpp"

namespace tightfit::schedule {

// Whether TightFitReplicas scores the pod. A pod that prefers to be near other pods gets its wish.
bool ranks_before_preferences(const Pod& pod);

// One object can serve many pods, to reuse its memory. Not thread-safe.
class ReplicaFacts {
 public:
  ReplicaFacts() = default;
  // Does both steps below, and also finds the avoided nodes.
  ReplicaFacts(const Cycle& cycle, std::span<const NodeId> nodes);

  // Returns whether the pod's workload can make one node better than another.
  bool read_pod(const Cycle& cycle);
  // Leaves ReplicaNode::is_avoided to the caller.
  // REQUIRES: the cluster has not changed since read_pod().
  std::span<ReplicaNode> read_nodes(const Cycle& cycle, std::span<const NodeId> nodes);

  const Replica& pod() const { return pod_; }
  std::span<const ReplicaNode> nodes() const { return nodes_; }

  // Where the replicas of the pod are. It has a meaning only if Replica::placed is not 0.
  const PodsByNode& replicas(Cluster& cluster) const;

 private:
  Replica pod_;
  std::uint32_t owner_ = PodFacts::kNoOwner;
  std::optional<PodCounters::CounterId> of_services_;  // see may_count_by_services()
  std::vector<ReplicaNode> nodes_;
  std::vector<std::int32_t> on_node_;  // by NodeId
  std::vector<std::int32_t> in_zone_;  // by domain
};

// `prepared`: the profile also has the plugin's preScore, which may skip the pod.
ScorePlan score_tightfit_replicas(const Cycle& cycle, bool prepared);

}  // namespace tightfit::schedule
