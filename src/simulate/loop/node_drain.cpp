// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/node_drain.hpp"

#include <algorithm>
#include <utility>

#include "simulate/loop/pod_specs.hpp"

namespace tightfit::loop {

LiveBudgets::LiveBudgets(const ClusterState& state) : unready_(state.workloads().size()) {
  for (const LivePod& pod : state.pods()) {
    if (pod.in_input && pod.phase == Phase::kStarting && pod.source->state == PodState::kBound) {
      ++unready_[pod.workload];
    }
  }
}

std::int64_t LiveBudgets::unavailable(const ClusterState& state, WorkloadIndex index) const {
  const LiveWorkload& workload = state.workload(index);
  return std::min(workload.facts->running, workload.replicas) - workload.available -
         unready_[index];
}

std::vector<const schedule::Pod*> as_they_run(ClusterState& state,
                                              const std::vector<PodIndex>& leaving,
                                              std::list<schedule::Pod>& with_volumes) {
  std::vector<const schedule::Pod*> pods;
  pods.reserve(leaving.size());
  for (const PodIndex index : leaving) {
    const LivePod& pod = state.pod(index);
    // The spec of a pod that was bound here may be older than its volumes.
    const bool has_run = pod.in_input && pod.source->state == PodState::kBound;
    pods.push_back(has_run ? pod.source : &state.spec_of(pod.workload, pod.revision, pod.ordinal));
    if (has_run || pod.source->claims.empty()) continue;
    if (auto held = with_own_volumes(*pods.back(), *pod.source, state.cluster().volumes(),
                                     state.cluster().node_name(pod.node),
                                     zone_name(*state.nodes()[pod.node].source))) {
      pods.back() = &with_volumes.emplace_back(std::move(*held));
    }
  }
  return pods;
}

bool has_ending_pods(const ClusterState& state, schedule::NodeId node) {
  const LiveNode& live = state.nodes()[node];
  return !live.source->not_ready && !live.failed &&
         std::ranges::any_of(state.cluster().node(node).pods, [&](schedule::PodId id) {
           return !state.pod(state.index_of(id)).is_active();
         });
}

}  // namespace tightfit::loop
