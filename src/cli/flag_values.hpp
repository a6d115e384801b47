// SPDX-License-Identifier: Apache-2.0
// The values of flags as people type them. Numbers are read by between() and within() of
// command.hpp. These functions keep no state.
#pragma once

#include <CLI/CLI.hpp>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tightfit::cli {

// Reads a duration in milliseconds: Go's ("1h30m"), with days and weeks ("1.5d"), or with the units
// spelled out ("90min", "2 hours"). Empty if it is invalid or negative.
std::optional<std::int64_t> parse_span(std::string_view text);

// The error for a text that parse_span() does not read.
std::string span_problem(std::string_view text);

// Lets an option whose value goes to kubectl accept what parse_span() reads.
CLI::Option* as_go_duration(CLI::Option* option);

// Lets the option accept a date, with or without a time of day, and makes it RFC 3339. Without a
// zone it is UTC.
CLI::Option* as_time(CLI::Option* option);

// Reads "a,b" as two values, for each option of a parsed command that may be repeated. Throws
// CLI::ParseError as parsing does.
void split_lists(CLI::App& command);

}  // namespace tightfit::cli
