// SPDX-License-Identifier: Apache-2.0
// Counts, lists and durations as they stand in sentences. Durations are in milliseconds. All
// functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

namespace tightfit {

// "3 pods".
std::string counted(std::int64_t count, const std::string& one);

// The first `most` names: "cpu, memory, a.com/b, a.com/c and 5 more".
std::string listed_names(const std::vector<std::string>& names, std::size_t most = 4);

// "7d", "36h", "1m30s".
std::string period_text(std::int64_t duration);
// For sentences: "7 days", "1 minute". A duration that has no whole unit is written as above.
std::string spelled_period(std::int64_t duration);

// In whole hours, minutes or seconds: "54 hours".
std::string rough_period(std::int64_t duration);

}  // namespace tightfit
