// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

namespace tightfit {

// Returns the milliseconds of a duration with units: "1h30m", "1 hr 30 min", "PT1H30M", "01:30:00",
// and a clock after days, as in "1-01:30:00", "1.01:30:00" and "1 day, 1:30:00". Returns nothing
// for a plain number, for "01:30", and for any other text. Thread-safe.
std::optional<double> parse_spelled_duration(std::string_view text);

// Returns the milliseconds of a unit in lower case, such as "s", "mins" or "hour". Thread-safe.
std::optional<double> duration_unit(std::string_view unit);

}  // namespace tightfit
