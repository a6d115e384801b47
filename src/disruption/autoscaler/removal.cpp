// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/removal.hpp"

#include <algorithm>
#include <utility>

#include "cluster/replacement.hpp"

namespace tightfit {

std::optional<std::vector<PodMove>> simulate_removal(schedule::Cluster& cluster,
                                                     schedule::NodeId node,
                                                     std::vector<const schedule::Pod*> leaving,
                                                     const RemovalPolicy& policy) {
  std::ranges::stable_sort(leaving, std::greater<>(), [](const schedule::Pod* pod) {
    return std::pair(pod->filter_request.milli_cpu, pod->filter_request.memory);
  });
  schedule::Trial trial(cluster);
  for (const schedule::PodId pod :
       std::vector(policy.only != nullptr ? *policy.only : cluster.node(node).pods)) {
    cluster.remove_pod(pod);
  }
  std::vector<PodMove> moves;
  for (const schedule::Pod* pod : leaving) {
    // The node is tainted, too. That costs the scheduler its caches, and matters to few pods.
    if (std::ranges::any_of(pod->spread_constraints,
                            [](const auto& each) { return each.honor_node_taints; })) {
      cluster.cordon(node);
    }
    if (const auto profile = profile_of(policy.configuration, *pod)) {
      std::optional<schedule::Pod> copy;
      const schedule::Pod& asked = as_moved(*pod, copy);
      PodFitter fitter = policy.schedulers != nullptr
                             ? PodFitter(*policy.schedulers, *profile, asked)
                             : PodFitter(cluster, policy.configuration.profiles[*profile], asked);
      if (const schedule::NodeId to = policy.choose_node(asked, fitter); to != schedule::kNoNode) {
        moves.push_back({pod, cluster.place_pod(asked, to)});
        continue;
      }
    }
    policy.on_stuck(*pod);
    return std::nullopt;
  }
  trial.commit();
  return moves;
}

}  // namespace tightfit
