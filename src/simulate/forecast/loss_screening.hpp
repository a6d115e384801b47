// SPDX-License-Identifier: Apache-2.0
// Finds quickly which losses of single nodes a gate has to look at.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "simulate/forecast/forecast.hpp"

namespace tightfit {

// Returns single_losses() without nodes whose loss surely passes: no run meets a condition or has
// trouble with a volume, whichever hidden changes there are. Each run loses all nodes in turn, with
// a rollback in between. `made` is the forecast of `worst`. Thread-safe.
std::map<std::string, NodeLoss> losses_to_judge(const Forecaster& worst,
                                                const std::vector<Configuration>& configurations,
                                                const Forecast& made,
                                                const std::vector<Condition>& conditions,
                                                const ComparisonOptions& options);

}  // namespace tightfit
