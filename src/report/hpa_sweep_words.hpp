// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "hpa/replay/sweep_choice.hpp"
#include "report/render/statement.hpp"

namespace tightfit {

// Says which setting to take and why, or why none can be chosen. The targets are those of `metric`.
// REQUIRES: `choice` is that of choose_setting() for these rows.
Statement sweep_advice(const hpa::MetricSpec& metric, const std::vector<hpa::SweepRow>& rows,
                       const std::optional<hpa::SweepChoice>& choice);

}  // namespace tightfit
