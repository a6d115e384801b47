// SPDX-License-Identifier: Apache-2.0
// What PodDisruptionBudgets let the eviction API do, whoever calls it.
// Source: eviction.go of pkg/registry/core/pod/storage, 1.37.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

using BudgetList = std::vector<const schedule::DisruptionBudget*>;

// The budgets of a snapshot, to which it refers. Many threads can read it.
class Budgets {
 public:
  explicit Budgets(const Snapshot& snapshot);

  // Returns those that select the pod, in the order of the input.
  BudgetList matching(const SnapshotPod& pod) const;

 private:
  std::multimap<std::string_view, const schedule::DisruptionBudget*> budgets_;  // by namespace
};

// Returns those of the pod's `matching` budgets of which its eviction needs a disruption: none for
// a pod that is not running, or that is not Ready and may go for that reason.
BudgetList charged_budgets(const SnapshotPod& pod, BudgetList matching);

// Whether an eviction that needs these succeeds, after `used` others. It never does with several
// budgets, or with one whose status is behind its generation.
bool can_evict(const BudgetList& charged, std::int64_t used = 0);

std::string budget_names(const BudgetList& budgets);  // "web, all"

}  // namespace tightfit
