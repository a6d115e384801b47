// SPDX-License-Identifier: Apache-2.0
#include "explain/pending_pods.hpp"

#include <algorithm>
#include <map>

#include "cluster/find_pods.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit {
namespace {

struct WaitingReplicas {
  const SnapshotPod* first = nullptr;
  std::size_t pods = 0;
};

std::vector<WaitingReplicas> group_replicas(const std::vector<const SnapshotPod*>& pods) {
  std::vector<WaitingReplicas> sets;
  std::map<WorkloadName, std::size_t> latest;  // the place of each controller's last set
  for (const SnapshotPod* pod : pods) {
    const auto [place, is_new] = latest.try_emplace(controller_name(*pod), sets.size());
    const SnapshotPod* const other = is_new ? nullptr : sets[place->second].first;
    if (other == nullptr || !are_replicas(*pod, *other) || pod->gates != other->gates ||
        pod->state != other->state || pod->scheduler_name != other->scheduler_name) {
      place->second = sets.size();
      sets.push_back({pod});
    }
    ++sets[place->second].pods;
  }
  std::ranges::stable_sort(sets, std::greater<>(), &WaitingReplicas::pods);
  return sets;
}

}  // namespace

std::size_t explain_replicas(SnapshotCluster& cluster, const std::vector<const SnapshotPod*>& pods,
                             const Configuration& configuration,
                             const std::function<void(const PodAnswer&, std::size_t)>& visit) {
  constexpr std::size_t kMostSets = 100;
  std::vector<WaitingReplicas> sets = group_replicas(pods);
  sets.resize(std::min(sets.size(), kMostSets));
  std::size_t left_out = pods.size();
  for (const WaitingReplicas& each : sets) {
    visit(explain_pod(cluster, *each.first, configuration, std::nullopt, Competitors::kIgnore),
          each.pods);
    left_out -= each.pods;
  }
  return left_out;
}

}  // namespace tightfit
