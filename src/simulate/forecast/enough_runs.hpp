// SPDX-License-Identifier: Apache-2.0
// When a forecast needs no further runs. All functions only read.
//
// From 2,000 pods on, a forecast ends after 3, 5, 11 or 31 runs if all of this is true for each
// configuration:
// - Pods are lost in every run, or rollouts stall in every run. Harmless runs never end a forecast,
//   because the next could show harm.
// - With 90 % confidence, the mean cost is known to within 2 %. The means of `podsLost`,
//   `podsWaiting`, `rolloutsStalled` and `workloadsDown` are known to within a tenth, or to within
//   1.
// - In `compare`, each of those four measures differs significantly from that of the first
//   configuration, or is equal in all runs. Also, the saving is clear.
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
