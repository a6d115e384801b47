// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <bit>
#include <tuple>
#include <unordered_map>

#include "simulate/loop/controllers.hpp"
#include "simulate/loop/deletion_costs.hpp"

namespace tightfit::loop {
namespace {

// A ReplicaSet ranks its pods once for so many deletions.
constexpr std::int64_t kBurstReplicas = 500;

// Ages count as equal within a power of two nanoseconds.
int age_class(Millis age) {
  return age <= 0 ? -1
                  : static_cast<int>(std::bit_width(
                        static_cast<std::uint64_t>(std::min(age, Millis{1} << 43) * 1'000'000)));
}

// The most restarts of a container, and of a sidecar.
std::pair<std::int32_t, std::int32_t> most_restarts(const Pod& pod) {
  std::pair<std::int32_t, std::int32_t> most;
  for (const ContainerStatus& each : pod.status.containers) {
    most.first = std::max(most.first, each.restarts);
  }
  for (const ContainerStatus& each : pod.status.init_containers) {
    const bool is_sidecar = std::ranges::any_of(pod.init_containers, [&](const Container& own) {
      return own.restartable && own.name == each.name;
    });
    if (is_sidecar) most.second = std::max(most.second, each.restarts);
  }
  return most;
}

// Source: ActivePodsWithRanks of pkg/controller.
class DeletionRank {
 public:
  DeletionRank(const ClusterState& state, PodIndex pod_index, std::int64_t beside)
      : index_(pod_index) {
    const LivePod& pod = state.pod(pod_index);
    const bool is_ready = pod.phase >= Phase::kReady;
    // No pod, no node, the phases Pending and Unknown, not Ready, Ready.
    int stage = pod.phase == Phase::kRefused ? 0 : pod.phase == Phase::kPending ? 1 : 2;
    if (pod.in_input && pod.source->pod.status.phase == PodPhase::kRunning) stage = 4;
    if (is_ready) stage = 5;
    const auto [restarts, sidecar_restarts] =
        pod.in_input ? most_restarts(pod.source->pod) : std::pair(0, 0);
    // Upstream goes straight to the UID if two times differ within their class. That is no strict
    // order; here restarts and creation still count then, which only replaces chance.
    rank_ = {stage,
             deletion_cost(pod),
             -beside,
             is_ready ? age_class(state.now() - pod.ready_since) : 0,
             -std::int64_t{restarts},
             -std::int64_t{sidecar_restarts},
             age_class(state.now() - pod.created),
             ~pod.uid};
  }

  bool operator<(const DeletionRank& other) const { return rank_ < other.rank_; }
  PodIndex index() const { return index_; }

 private:
  std::tuple<int, std::int32_t, std::int64_t, int, std::int64_t, std::int64_t, int, std::uint64_t>
      rank_;
  PodIndex index_;
};

// The pods that are deleted next, up to `count`.
std::vector<PodIndex> pods_to_delete(const ClusterState& state, const LiveWorkload& workload,
                                     std::uint32_t revision, std::int64_t count) {
  // The pods of the Deployment's other ReplicaSets count, too. A ReplicaSet finds them, and its
  // own, by its controller: without one it counts none.
  const bool counts_on_node = workload.kind != WorkloadKind::kReplicaSet;
  std::unordered_map<schedule::NodeId, std::int64_t> on_node;
  std::vector<PodIndex> waiting;
  std::vector<PodIndex> pods;
  for (const PodIndex index : workload.pods) {
    const LivePod& pod = state.pod(index);
    if (counts_on_node && pod.is_running()) ++on_node[pod.node];
    if (!pod.is_active() || pod.revision != revision) continue;
    pods.push_back(index);
    if (pod.is_waiting()) waiting.push_back(index);
  }
  if (count >= std::ssize(pods)) return pods;
  // Ranks cannot change while pods without a node go, so whole bursts of them go together.
  const std::int64_t bursts = std::ssize(waiting) / kBurstReplicas;
  count = std::min(count, std::max<std::int64_t>(1, bursts) * kBurstReplicas);
  std::vector<DeletionRank> ranks;
  for (const PodIndex index : count <= std::ssize(waiting) ? waiting : pods) {
    const LivePod& pod = state.pod(index);
    ranks.emplace_back(state, index, pod.is_running() ? on_node[pod.node] : 0);
  }
  std::partial_sort(ranks.begin(), ranks.begin() + count, ranks.end());
  pods.clear();
  for (std::int64_t i = 0; i < count; ++i) pods.push_back(ranks[i].index());
  return pods;
}

}  // namespace

void sync_replica_sets(ClusterState& state, WorkloadIndex index) {
  LiveWorkload& workload = state.workload(index);
  const bool waits_for_end =
      workload.kind == WorkloadKind::kOther || workload.kind == WorkloadKind::kBarePod;
  for (std::uint32_t number = 0; number < workload.revisions.size(); ++number) {
    const Revision& revision = workload.revisions[number];
    while (revision.active + (waits_for_end ? revision.terminating : 0) < revision.replicas) {
      state.create_pod(index, number);
    }
    while (revision.active > revision.replicas) {
      const std::int64_t surplus = revision.active - revision.replicas;
      for (const PodIndex pod : pods_to_delete(state, workload, number, surplus)) {
        state.delete_pod(pod);
      }
    }
  }
}

}  // namespace tightfit::loop
