// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/scale_down_rules.hpp"

#include <fmt/format.h>

#include "api/label_selector.hpp"
#include "cluster/protection.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {

ScaleDownFacts::ScaleDownFacts(const Snapshot& objects, const NodeAutoscaling& found)
    : snapshot(objects), autoscaling(found) {
  for (const schedule::DisruptionBudget& budget : snapshot.surroundings.disruption_budgets) {
    if (!budget.selector || !selector_problem(*budget.selector).empty()) continue;
    budgets_.emplace(budget.namespace_name, &budget);
  }
  for (const Workload& workload : snapshot.workloads) {
    workloads_[{workload.namespace_name, workload.kind, workload.name}] = &workload;
  }
  for (const SnapshotNode& node : snapshot.nodes) {
    if (!karpenter::is_initialized(node)) continue;
    PoolSize& pool = pools_[value_at(node.labels, kNodePoolLabel)];
    ++pool.nodes;
    if (node.not_ready || karpenter::is_being_deleted(node)) ++pool.disrupted;
  }
}

std::vector<const schedule::DisruptionBudget*> ScaleDownFacts::budgets_of(
    const SnapshotPod& pod) const {
  std::vector<const schedule::DisruptionBudget*> found;
  for (auto [each, end] = budgets_.equal_range(pod.namespace_name); each != end; ++each) {
    const auto& selector = each->second->selector;
    if (selector && selects(*selector, pod.labels)) found.push_back(each->second);
  }
  return found;
}

const Workload* ScaleDownFacts::controller_of(const SnapshotPod& pod) const {
  if (!pod.controller) return nullptr;
  const auto found =
      workloads_.find({pod.namespace_name, pod.controller->kind, pod.controller->name});
  return found != workloads_.end() ? found->second : nullptr;
}

ScaleDownFacts::PoolSize ScaleDownFacts::pool_size(std::string_view name) const {
  const auto found = pools_.find(name);
  return found != pools_.end() ? found->second : PoolSize();
}

Blocker used_up_budget(const SnapshotPod& pod, const schedule::DisruptionBudget& budget) {
  return {"NotEnoughPdb", &pod,
          fmt::format("is under PodDisruptionBudget {}, which allows no disruption", budget.name),
          budget.current_healthy < budget.desired_healthy
              ? fmt::format(
                    "Make more of its pods ready ({} are, it requires {}), or relax the budget.",
                    budget.current_healthy, budget.desired_healthy)
              : "Relax the budget, or add a replica if it sets minAvailable."};
}

Blocker several_budgets(const SnapshotPod& pod,
                        const std::vector<const schedule::DisruptionBudget*>& budgets) {
  std::string names;
  for (const schedule::DisruptionBudget* budget : budgets) {
    names.append(names.empty() ? "" : ", ").append(budget->name);
  }
  return {"MultiplePdbs", &pod,
          fmt::format("is under several PodDisruptionBudgets ({}), so it cannot be evicted", names),
          "Change their selectors so that only one matches."};
}

}  // namespace tightfit
