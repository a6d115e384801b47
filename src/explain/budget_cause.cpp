// SPDX-License-Identifier: Apache-2.0
// Source: getExpectedPodCount of pkg/controller/disruption.
#include "explain/budget_cause.hpp"

#include <algorithm>
#include <charconv>
#include <set>

#include "api/label_selector.hpp"
#include "base/require.hpp"
#include "cluster/predicates.hpp"

namespace tightfit {
namespace {

bool can_be_scaled(const WorkloadName& workload) {
  return !workload.kind.empty() && workload.kind != "DaemonSet" && workload.kind != "Job" &&
         workload.kind != "CronJob" && workload.kind != "Node";
}

// Nothing if no number of replicas helps, or only one that is out of proportion.
std::optional<std::int64_t> replicas_for_eviction(const schedule::DisruptionBudget& budget,
                                                  std::int64_t pods) {
  const std::string& written = budget.min_available;
  CountOrPercent least{0, written.ends_with('%')};
  std::from_chars(written.data(), written.data() + written.size(), least.value);
  if (least.value <= 0) return std::nullopt;
  if (!least.percent) return std::int64_t{least.value} + 1;
  for (std::int64_t replicas = pods + 1; replicas <= 2 * pods; ++replicas) {
    if (pod_count(least, replicas, /*round_up=*/true) < replicas) return replicas;
  }
  return std::nullopt;
}

// 0 if the input does not tell.
std::int64_t wanted_replicas(const Snapshot& snapshot, const WorkloadName& name) {
  const auto found = std::ranges::find_if(snapshot.updates, [&](const UpdateStrategy& each) {
    return each.created && WorkloadName{each.namespace_name, each.kind, each.name} == name;
  });
  return found != snapshot.updates.end() ? found->replicas.value_or(0) : 0;
}

BudgetCause::MoreReplicas more_replicas(const Snapshot& snapshot, const WorkloadName& workload,
                                        std::int64_t replicas) {
  BudgetCause::MoreReplicas more{replicas, workload};
  for (const ReplicaScaler& each : snapshot.scalers) {
    if (WorkloadName{each.namespace_name, each.target_kind, each.target_name} != workload) continue;
    if (more.scaler == nullptr || each.is_keda) more.scaler = &each;
  }
  const Workload* const stored = stored_workload(snapshot, workload);
  if (more.scaler == nullptr && stored != nullptr && stored->owner) more.owner = &*stored->owner;
  return more;
}

}  // namespace

BudgetCause find_budget_cause(const Snapshot& snapshot, const schedule::DisruptionBudget& budget) {
  TIGHTFIT_REQUIRE(budget.selector.has_value());
  using enum BudgetCause::Kind;
  BudgetCause cause;
  cause.budget = &budget;
  std::set<WorkloadName> workloads;
  for (const SnapshotPod& pod : snapshot.pods) {
    const bool is_active =
        (pod.state == PodState::kBound || pod.state == PodState::kPending) && !pod.terminating;
    if (!is_active || pod.namespace_name != budget.namespace_name ||
        !selects(*budget.selector, pod.labels)) {
      continue;
    }
    ++cause.pods;
    workloads.insert(workload_name(pod));
    if (pod.controller && !is_built_in(*pod.controller)) cause.custom = &*pod.controller;
    if (pod.state == PodState::kPending || pod.pod.status.ready == ReadyStatus::kFalse) {
      cause.unready.push_back(&pod);
    }
  }
  const bool has_one_workload = workloads.size() == 1 && can_be_scaled(*workloads.begin());
  const bool needs_replicas =
      !budget.max_unavailable.empty() || budget.min_available.ends_with('%');
  if (has_one_workload) {
    cause.pods = std::max(cause.pods, wanted_replicas(snapshot, *workloads.begin()));
  }
  // With a number in minAvailable, the status also counts pods that have ended.
  if (needs_replicas) cause.pods = std::max<std::int64_t>(cause.pods, budget.expected_pods);

  if (budget.stale) {
    cause.kind = kStale;
  } else if (budget.disruptions_allowed > 0) {
    cause.kind = kUsedUp;
  } else if (needs_replicas && budget.desired_healthy == 0 && budget.expected_pods == 0 &&
             std::ranges::none_of(workloads, can_be_scaled)) {
    cause.kind = kNoReplicas;
  } else if (budget.desired_healthy > 0 && budget.desired_healthy >= cause.pods) {
    cause.kind = kNever;
    cause.allows_if_relaxed = budget.current_healthy > cause.pods - 1;
    const std::optional<std::int64_t> replicas = replicas_for_eviction(budget, cause.pods);
    // Nothing says that an operator's kind has replicas, unless its object is in the input.
    if (replicas && has_one_workload &&
        (cause.custom == nullptr || stored_workload(snapshot, *workloads.begin()) != nullptr)) {
      cause.more = more_replicas(snapshot, *workloads.begin(), *replicas);
    }
  } else if (budget.desired_healthy > 0 && budget.current_healthy <= budget.desired_healthy) {
    cause.kind = kUnready;
  }
  return cause;
}

}  // namespace tightfit
