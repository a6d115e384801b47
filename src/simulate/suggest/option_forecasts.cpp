// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/option_forecasts.hpp"

#include <algorithm>

namespace tightfit {

Scenario OptionForecasts::scenario_of(const OptionChanges& changes) const {
  Scenario scenario = suggestion_.forecaster->scenario();
  for (const PlannedChange* each : changes.list) each->alter(scenario);
  return scenario;
}

Plan& OptionForecasts::of(Scenario scenario, std::size_t candidate) {
  const Forecaster& today = *suggestion_.forecaster;
  return plans_.of(forecasters_.emplace_back(today.measurer(), today.cluster(), today.groups(),
                                             std::move(scenario)),
                   suggestion_.tried[candidate].candidate.configuration);
}

Plan& OptionForecasts::shared_plan(const OptionChanges& changes, Scenario scenario,
                                   std::size_t candidate) {
  ScenarioName name({}, scenario.spared);
  for (const PlannedChange* each : changes.list) {
    if (each->traits.role == ChangeRole::kTuning) name.first.insert(each);
  }
  const Forecaster*& known = known_[name];
  if (known == nullptr) known = of(std::move(scenario), candidate).forecaster;
  return plans_.of(*known, suggestion_.tried[candidate].candidate.configuration);
}

Plan& OptionForecasts::of(const OptionChanges& changes) {
  return shared_plan(changes, scenario_of(changes), changes.candidate());
}

void OptionForecasts::leave_out_stalls(RestartList& list, std::size_t candidate, bool nodes_grow,
                                       std::size_t runs) {
  // Without one workload, the others meet other nodes, and may stall in their turn.
  const int passes = suggestion_.period ? 1 : 3;
  Scenario scenario = scenario_of({});
  if (nodes_grow) {
    scenario.period->trace.reset();
    scenario.period->duration = scenario.period->rollout_interval = 2 * loop::kHour;
  } else if (scenario.period) {
    scenario.period.reset();
    scenario.restarts.rounds = 1;
  }
  for (int pass = 0; pass < passes; ++pass) {
    scenario.spared = spared_workloads(list);
    Plan& plan =
        suggestion_.period ? of(scenario, candidate) : shared_plan({}, scenario, candidate);
    plans_.extend({&plan}, runs);
    for (ListedWorkload& each : list) {
      const auto stalls = [&](const Troubles& run) { return run.stalled.contains(each.index); };
      if (each.is_restarted() && std::ranges::any_of(plan.troubles, stalls)) {
        each.hazard = "its rollout stalls in the forecast";
      }
    }
  }
}

}  // namespace tightfit
