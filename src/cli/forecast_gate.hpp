// SPDX-License-Identifier: Apache-2.0
// --fail-on for a forecast, also with the changes that a manifest does not show.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "cli/simulate_options.hpp"
#include "simulate/forecast/forecast.hpp"

namespace tightfit::cli {

// The places in Forecaster::changes() of the manifests whose pods look as before.
std::set<std::size_t> alike_manifests(const Forecaster& forecaster);
// Their names, as a list for a sentence.
std::string manifest_names(const Forecaster& forecaster, const std::set<std::size_t>& places);

// kFindings if a condition is met in the forecast, which was made with `options`. A failure if one
// is met only when manifests roll out whose pods look as before; that takes further forecasts.
Outcome judge_forecast(const Forecaster& forecaster, const Forecast& forecast,
                       const std::vector<Configuration>& configurations,
                       const std::vector<Condition>& conditions, const ComparisonOptions& options);

}  // namespace tightfit::cli
