// SPDX-License-Identifier: Apache-2.0
#include "cluster/budgets.hpp"

#include "api/label_selector.hpp"

namespace tightfit {

Budgets::Budgets(const Snapshot& snapshot) {
  for (const schedule::DisruptionBudget& budget : snapshot.surroundings.disruption_budgets) {
    if (!budget.selector || !selector_problem(*budget.selector).empty()) continue;
    budgets_.emplace(budget.namespace_name, &budget);
  }
}

BudgetList Budgets::matching(const SnapshotPod& pod) const {
  BudgetList found;
  for (auto [each, end] = budgets_.equal_range(pod.namespace_name); each != end; ++each) {
    if (selects(*each->second->selector, pod.labels)) found.push_back(each->second);
  }
  return found;
}

BudgetList charged_budgets(const SnapshotPod& pod, BudgetList matching) {
  if (pod.terminating || pod.pod.status.phase == PodPhase::kPending) return {};
  if (matching.size() != 1 || pod.pod.status.ready == ReadyStatus::kTrue) return matching;
  const schedule::DisruptionBudget& budget = *matching.front();
  const bool is_met =
      budget.desired_healthy > 0 && budget.current_healthy >= budget.desired_healthy;
  if (is_met || budget.always_allow_unhealthy) matching.clear();
  return matching;
}

bool can_evict(const BudgetList& charged, std::int64_t used) {
  return charged.empty() ||
         (charged.size() == 1 && !charged[0]->stale && charged[0]->disruptions_allowed > used);
}

std::string budget_names(const BudgetList& budgets) {
  std::string names;
  for (const auto* budget : budgets) names.append(names.empty() ? "" : ", ").append(budget->name);
  return names;
}

}  // namespace tightfit
