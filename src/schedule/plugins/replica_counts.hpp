// SPDX-License-Identifier: Apache-2.0
// Counts the replicas of a pod's workload for the rule of core/replica_limits.hpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "schedule/plugins/plugin.hpp"

namespace tightfit::schedule {

// Returns the counter of the pods that default spreading would count for this pod, or nothing if
// the pod has neither a Service nor a known controller.
std::optional<PodCounters::CounterId> default_spread_counter(const Cycle& cycle);

// Returns that counter if the profile has replica limits, and default spreading would apply.
std::optional<PodCounters::CounterId> replica_counter(const Cycle& cycle);

// The replicas in the topology domains of some nodes. One object can serve many pods, to reuse its
// memory. Not thread-safe.
class ReplicaCounts {
 public:
  // `nodes` are all those where the pod fits.
  void count(Cluster& cluster, const Profile& profile, PodCounters::CounterId counter,
             std::span<const NodeId> nodes);

  // Applies the limits to the scores of those nodes.
  void limit(std::span<std::uint8_t> scores) const {
    limit_replicas(percents_, placed_, counts_, scores);
  }

  // The number of replicas on all nodes of the cluster.
  std::int32_t placed() const { return placed_; }
  // The arguments are indexes in the profile's limits and in those nodes.
  std::int32_t in_domain(std::size_t limit, std::size_t node) const {
    return counts_[limit * node_count_ + node];
  }

 private:
  std::int32_t placed_ = 0;
  std::size_t node_count_ = 0;
  std::vector<std::int32_t> percents_;
  std::vector<std::int32_t> counts_;
  std::vector<std::int32_t> by_domain_;
};

}  // namespace tightfit::schedule
