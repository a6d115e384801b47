// SPDX-License-Identifier: Apache-2.0
#include "cluster/spread.hpp"

#include <algorithm>
#include <limits>

namespace tightfit {

std::map<std::string, std::int64_t> pods_by_domain(
    const schedule::Cycle& cycle, const std::vector<schedule::SpreadConstraint>& all,
    const schedule::SpreadConstraint& constraint) {
  const schedule::SpreadEligibility eligibility(cycle);
  const std::vector<std::int64_t> counts = schedule::count_selected_pods(cycle, constraint);
  std::map<std::string, std::int64_t> domains;
  for (schedule::NodeId node = 0; node < counts.size(); ++node) {
    const schedule::NodeState& state = cycle.cluster.node(node);
    if (!state.exists || !schedule::has_all_topologies(state, all) ||
        !eligibility.counts(state, constraint)) {
      continue;
    }
    const schedule::TextId value = *schedule::find_label(state.labels, constraint.topology_key);
    domains[cycle.texts()[value]] += counts[node];
  }
  return domains;
}

std::optional<std::size_t> exceeded_spread(const schedule::Cycle& cycle) {
  const auto& own = cycle.pod.spread_constraints;
  if (own.empty()) return std::nullopt;
  const auto hard = schedule::spread_constraints(cycle, /*do_not_schedule=*/true);
  if (!hard) return std::nullopt;
  auto next = hard->begin();
  for (std::size_t place = 0; place < own.size(); ++place) {
    if (!own[place].do_not_schedule) continue;
    std::int64_t fewest = std::numeric_limits<std::int64_t>::max();
    std::int64_t most = 0;
    for (const auto& [domain, pods] : pods_by_domain(cycle, *hard, *next++)) {
      fewest = std::min(fewest, pods);
      most = std::max(most, pods);
    }
    if (most - fewest > own[place].max_skew) return place;
  }
  return std::nullopt;
}

}  // namespace tightfit
