// SPDX-License-Identifier: Apache-2.0
// What the answer of a forecast says about Karpenter. All functions only read.
#pragma once

#include <string>
#include <vector>

#include "explain/caveat.hpp"
#include "simulate/forecast/forecast.hpp"

namespace tightfit {

// Returns what the input has and the model of Karpenter lacks. REQUIRES: the scenario adds nodes,
// or has a period.
Caveats karpenter_caveats(const Forecaster& forecaster);

// Returns a NodePool that may have a type for one of the pods that no known type holds, or null.
const NodePool* pool_with_unknown_type(const Forecaster& forecaster,
                                       std::string* workload = nullptr);

// What the model assumes, as sentences.
std::vector<std::string> karpenter_assumptions(const Period& period);

}  // namespace tightfit
