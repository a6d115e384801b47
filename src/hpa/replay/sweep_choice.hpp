// SPDX-License-Identifier: Apache-2.0
// Which setting of a sweep to take. docs/hpa.md has the rule for users.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "hpa/replay/sweep.hpp"

namespace tightfit::hpa {

// Returns the targets to try if the user names no setting, in the unit of the metric's target.
std::vector<std::int64_t> usual_targets(const MetricSpec& metric);

// All members are indexes of rows.
struct SweepChoice {
  std::size_t chosen = 0;
  std::size_t current = 0;
  // Of the settings that are clearly cheaper than the chosen one, the one that serves most.
  std::optional<std::size_t> cheaper{};
  // Of those that serve clearly more, or else have a lower target, the cheapest one.
  std::optional<std::size_t> safer{};
};

// Weighs replica hours against unmet demand. Returns nothing unless two settings can be compared:
// their unmet demand must be known, and most of their syncs must have decided.
std::optional<SweepChoice> choose_setting(const std::vector<SweepRow>& rows);

}  // namespace tightfit::hpa
