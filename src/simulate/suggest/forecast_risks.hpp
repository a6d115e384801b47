// SPDX-License-Identifier: Apache-2.0
// What may go wrong for workloads if an option is applied. Thread-safe.
#pragma once

#include <string>
#include <vector>

#include "simulate/suggest/option.hpp"
#include "simulate/suggest/plans.hpp"

namespace tightfit {

// Returns the risks that `plan` adds to `unchanged`, but `crowded`. `starts_evicting`:
// nothing removes nodes today. REQUIRES: both have runs.
OptionRisks find_forecast_risks(const Plan& unchanged, const Plan& plan, bool starts_evicting);

// Returns the titles of the workloads that have this trouble after most runs, and not today.
std::vector<std::string> usually_troubled(const Plan& plan, Troubles::Workloads Troubles::*trouble);

}  // namespace tightfit
