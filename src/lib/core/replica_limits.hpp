// SPDX-License-Identifier: Apache-2.0
// replicaLimits of TightFitArgs, which keep the replicas of a workload apart while nodes are
// packed. The Go plugin, the native cycle, the simulator and the library all use this one rule.
// docs/tightfitargs.md has the formula. All functions are thread-safe, and none allocates.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

namespace tightfit {

// Each limit doubles the number of bands that share the scores from 0 to 100.
inline constexpr std::size_t kMostReplicaLimits = 4;

struct ReplicaLimit {
  std::string topology_key;
  std::int32_t max_percent = 0;  // 1..100
  bool operator==(const ReplicaLimit&) const = default;
};

// Returns how many replicas a topology domain may have once the next one is placed. `placed` is the
// number of replicas that are on nodes now.
constexpr std::int64_t most_replicas(std::int32_t placed, std::int32_t max_percent) noexcept {
  return ((std::int64_t{placed} + 1) * max_percent + 99) / 100;
}

// Changes the scores, 0..100, of all nodes where a pod fits. Afterwards a node within a limit beats
// every node beyond it, and an earlier limit counts before a later one. Among the nodes that exceed
// the same limits, the same nodes stay best. No score changes if all nodes exceed the same limits.
//
// counts[limit * scores.size() + node] is the number of replicas in the node's topology domain.
// REQUIRES: there are at most kMostReplicaLimits percentages.
void limit_replicas(std::span<const std::int32_t> max_percents, std::int32_t placed,
                    std::span<const std::int32_t> counts, std::span<std::uint8_t> scores) noexcept;

}  // namespace tightfit
