// SPDX-License-Identifier: Apache-2.0
// The forecast that belongs to each list of changes.
#pragma once

#include <deque>
#include <map>
#include <set>
#include <utility>

#include "simulate/suggest/plans.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {

// Not thread-safe. Refers to its arguments. References to plans stay valid.
class OptionForecasts {
 public:
  // REQUIRES: the suggestion has its forecaster and all its candidates.
  OptionForecasts(const Suggestion& suggestion, Plans& plans)
      : suggestion_(suggestion), plans_(plans) {}

  // Returns today's scenario with these changes.
  Scenario scenario_of(const OptionChanges& changes) const;
  // Changes with the same scenario and configuration share a plan.
  Plan& of(const OptionChanges& changes);
  // Returns a new plan for a scenario that no option has.
  Plan& of(Scenario scenario, std::size_t candidate);

  // Tries the restarts of the list with the candidate in so many runs, and leaves out the workloads
  // whose rollout stalls in any of them. `nodes_grow`: a node autoscaler runs meanwhile.
  void leave_out_stalls(RestartList& list, std::size_t candidate, bool nodes_grow,
                        std::size_t runs);

 private:
  // The tunings, and the workloads that are spared.
  using ScenarioName = std::pair<std::set<const PlannedChange*>, std::set<loop::WorkloadIndex>>;

  Plan& shared_plan(const OptionChanges& changes, Scenario scenario, std::size_t candidate);

  const Suggestion& suggestion_;
  Plans& plans_;
  std::deque<Forecaster> forecasters_;
  std::map<ScenarioName, const Forecaster*> known_;
};

}  // namespace tightfit
