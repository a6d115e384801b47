// SPDX-License-Identifier: Apache-2.0
// Counts, lists and durations as they stand in sentences. Durations are in milliseconds. All
// functions are thread-safe.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "explain/lists.hpp"

namespace tightfit {

// "3 pods".
std::string counted(std::int64_t count, const std::string& one);
inline std::string counted(std::unsigned_integral auto count, const std::string& one) {
  return counted(static_cast<std::int64_t>(count), one);
}

// Joins the texts that are not empty.
std::string joined(const std::vector<std::string>& texts, std::string_view separator = " ");

// Returns "2 Insufficient cpu, 1 Too many pods" for pairs of a name and its count.
inline std::string tally_text(const auto& counts) {
  const auto text = [](const auto& each) {
    return std::to_string(each.second).append(" ").append(each.first);
  };
  return joined(mapped(counts, text), ", ");
}

// The first `most` names: "cpu, memory, a.com/b, a.com/c and 5 more".
std::string listed_names(const std::vector<std::string>& names, std::size_t most = 4);

// "a, b and c".
std::string joined_with_and(const std::vector<std::string>& names);

// Amounts are milli-CPU for cpu, else bytes or counts.

// The number of cores, which is exact, or of GiB, or the count: "31.4".
std::string in_units(std::string_view resource, std::int64_t amount, int gib_decimals = 2);
// What follows that number: " cores", " GiB" or "".
std::string unit_of(std::string_view resource, std::int64_t amount);
// "32 cores", "1.5 GiB of memory", "4 GPUs", "2 example.com/dongle".
std::string spelled_amount(std::string_view resource, std::int64_t amount, int gib_decimals = 2);
// "31.4 of 32 cores", with as many digits as show the difference.
std::string part_of_amount(std::string_view resource, std::int64_t part, std::int64_t whole);
// How many decimals of GiB tell two amounts apart.
int telling_decimals(std::int64_t one, std::int64_t other);

// "7d", "36h", "1m30s".
std::string period_text(std::int64_t duration);
// For sentences: "7 days", "1 minute". A duration that has no whole unit is written as above.
std::string spelled_period(std::int64_t duration);

// In whole hours, minutes or seconds: "54 hours".
std::string rough_period(std::int64_t duration);

}  // namespace tightfit
