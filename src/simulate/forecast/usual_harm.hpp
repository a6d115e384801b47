// SPDX-License-Identifier: Apache-2.0
// What is Pending or stalled without the change that a gate judges. All is thread-safe.
#pragma once

#include <cstdint>
#include <vector>

#include "simulate/forecast/scenario_run.hpp"

namespace tightfit {

struct UsualHarm {
  // The most that today or any run without the change has.
  struct OfWorkload {
    std::int64_t waiting = 0;
    std::int64_t lost = 0;
    bool is_stuck = false;  // Its new pods wait and its rollouts stall, whatever the change is.
  };
  std::vector<OfWorkload> workloads;
  // There are manifests, lost nodes or further configurations. Otherwise the question is what
  // becomes of today's Pending pods, so they count against a number.
  bool has_change = false;
};

// Whether own_values() has this measure.
bool has_own_value(MeasureId id);

// Runs the scenario with the first configuration, and without its manifests and its loss.
UsualHarm find_usual_harm(const Forecaster& forecaster,
                          const std::vector<Configuration>& configurations,
                          const ComparisonOptions& options);

// Returns none unless the scenario has a `usual_harm`. `values` are those of the run.
OwnValues own_values(const Forecaster& forecaster, ScenarioRun& run,
                     const std::vector<std::int64_t>& values);

}  // namespace tightfit
