// SPDX-License-Identifier: Apache-2.0
// What the answer of a forecast says about node autoscalers. All functions only read.
#pragma once

#include <string>
#include <vector>

#include "explain/caveat.hpp"
#include "simulate/forecast/forecast.hpp"

namespace tightfit {

// Returns what the input has and their models lack. REQUIRES: the scenario adds nodes,
// or has a period.
Caveats autoscaler_caveats(const Forecaster& forecaster);

// Returns a NodePool that may have a type for one of the pods that no known type holds, or null.
const NodePool* pool_with_unknown_type(const Forecaster& forecaster,
                                       std::string* workload = nullptr);

// What the model assumes, as sentences. With `detailed` they name node groups and flags.
std::vector<std::string> autoscaler_assumptions(const Period& period,
                                                const Forecaster* detailed = nullptr);

// Returns a caveat if updates stall only because the forecast leaves out a running node autoscaler.
Caveats omitted_autoscaler(const Forecaster& forecaster,
                           const std::vector<Configuration>& configurations, const Forecast& made);

}  // namespace tightfit
