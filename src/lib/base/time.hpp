// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tightfit {

// An RFC 3339 time such as 2026-12-01T08:00:00.5+01:00, in milliseconds since 1970 (UTC); smaller
// fractions are cut off. Years 1 to 9999.
std::optional<std::int64_t> parse_time(std::string_view text);

// The same in UTC, with milliseconds only if they are not 0.
std::string time_text(std::int64_t time);

}  // namespace tightfit
