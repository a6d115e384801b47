// SPDX-License-Identifier: Apache-2.0
// When a forecast needs no further runs. docs/forecasts.md#runs-and-ranges states the rule. All
// functions only read.
#pragma once

#include <cstddef>
#include <vector>

#include "simulate/forecast/forecast.hpp"

namespace tightfit {

inline constexpr std::size_t kLeastPodsToEndEarly = 2'000;

// Returns whether the forecast may end before its default_runs(). Small clusters gain nothing, and
// updates and added nodes are judged by the rarest run.
bool can_end_early(const Forecaster& forecaster);

// Returns whether further runs would only sharpen the numbers. Runs without harm never show that:
// the next one may have some. REQUIRES: all configurations have the same runs, at least two.
bool runs_suffice(const Forecaster& forecaster, const std::vector<ComparedConfiguration>& so_far);

}  // namespace tightfit
