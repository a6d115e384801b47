// SPDX-License-Identifier: Apache-2.0
#include "cli/flag_values.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <vector>

#include "base/text.hpp"
#include "base/time.hpp"
#include "document/scalar_parsers.hpp"
#include "document/time_column.hpp"

namespace tightfit::cli {
namespace {

// 0 for an unknown unit. A month has no fixed length, and "M" may mean one.
double millis_of_unit(std::string_view written) {
  constexpr std::pair<std::string_view, double> kUnits[] = {
      {" ms msec millisecond milliseconds ", 1},
      {" s sec secs second seconds ", 1e3},
      {" m min mins minute minutes ", 60e3},
      {" h hr hrs hour hours ", 3600e3},
      {" d day days ", 24 * 3600e3},
      {" w wk wks week weeks ", 7 * 24 * 3600e3}};
  if (written == "M") return 0;
  const std::string word = " " + lower_case(written) + " ";
  for (const auto& [names, millis] : kUnits) {
    if (names.find(word) != names.npos) return millis;
  }
  return 0;
}

// Whether a comma in the value of an option of this type separates values.
bool is_list(std::string_view type, const std::string& value,
             const std::vector<std::string>& parts) {
  // Label selectors have commas of their own, so only the cluster tells what these are.
  if (type == "NODES" || parts.empty()) return false;
  const auto exists = [](const std::string& path) {
    std::error_code error;
    return std::filesystem::exists(path, error);
  };
  if (exists(value)) return false;
  if (type.ends_with("FILE")) return !exists(value.substr(value.find('=') + 1));
  if (type != "CONDITION" && type.find('=') == type.npos) return true;
  // "region=US East, Ohio" is one value.
  return std::ranges::all_of(parts, [](const std::string& part) {
    return part == "auto" || part.find_first_of("<=>") != part.npos;
  });
}

}  // namespace

std::optional<std::int64_t> parse_span(std::string_view text) {
  constexpr double kMostMillis = 9e12;  // about Go's limit
  constexpr std::string_view kNumber = "0123456789.";
  text = trimmed(text);
  if (const std::optional<std::int64_t> nanos = parse_duration(text)) {
    return *nanos < 0 ? std::nullopt : std::optional(*nanos / 1'000'000);
  }
  double millis = 0;
  do {
    const std::size_t digits = std::min(text.find_first_not_of(kNumber), text.size());
    const std::size_t end = std::min(text.find_first_of(kNumber, digits), text.size());
    const std::optional<double> count = parse_real(text.substr(0, digits));
    const double unit = millis_of_unit(trimmed(text.substr(digits, end - digits)));
    if (!count || unit == 0) return std::nullopt;
    millis += *count * unit;
    text.remove_prefix(end);
  } while (!text.empty());
  if (millis > kMostMillis) return std::nullopt;
  return std::llround(millis);
}

std::string span_problem(std::string_view text) {
  return "must be a duration such as 90s, 5m or 1.5d (units: ms, s, m, h, d, w), got " +
         tightfit::quoted(text);
}

CLI::Option* as_go_duration(CLI::Option* option) {
  return option->transform(CLI::Validator(
      [](std::string& value) {
        // kubectl takes a bare number as seconds.
        if (parse_duration(value) || parse_decimal(value) || value.empty()) return std::string();
        const std::optional<std::int64_t> millis = parse_span(value);
        if (!millis) return span_problem(value);
        value = fmt::format("{}ms", *millis);
        return std::string();
      },
      ""));
}

CLI::Option* as_time(CLI::Option* option) {
  return option->transform(CLI::Validator(
      [](std::string& value) {
        // Only with the year first is there one reading.
        const TimeColumn times(TableText(""), {{"time"}}, 0, "");
        const auto time = value.find('-') == 4 ? times.read(value) : std::nullopt;
        if (!time) {
          return "must be a time such as 2026-12-01T08:00:00Z, got " + tightfit::quoted(value);
        }
        value = time_text(*time);
        return std::string();
      },
      ""));
}

void split_lists(CLI::App& command) {
  for (CLI::Option* option : command.get_options()) {
    const std::string type = option->get_type_name();
    if (option->get_expected_max() <= 1) {
      // These would match nothing, which reads like an answer.
      const bool is_name = type == "LABEL" || option->check_lname("namespace");
      if (is_name && option->count() > 0 && option->results().back().find(',') != type.npos) {
        throw CLI::ValidationError(
            option->get_name(),
            "takes one name, got " + tightfit::quoted(option->results().back()));
      }
      continue;
    }
    std::vector<std::string> values;
    for (const std::string& value : option->results()) {
      std::vector<std::string> parts;
      for (const std::string& part : CLI::detail::split(value, ',')) {
        if (!trimmed(part).empty()) parts.emplace_back(trimmed(part));
      }
      if (value.find(',') == value.npos || !is_list(type.substr(0, type.find(':')), value, parts)) {
        parts = {value};
      }
      values.insert(values.end(), parts.begin(), parts.end());
    }
    if (values == option->results()) continue;
    option->clear();
    option->add_result(values);
    option->run_callback();
  }
}

}  // namespace tightfit::cli
