// SPDX-License-Identifier: Apache-2.0
// The units and placeholders that dashboards put into cells.
#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>

#include "base/text.hpp"
#include "hpa/input/series_value.hpp"

namespace tightfit::hpa {
namespace {

enum class Measures : std::uint8_t { kAnything, kBytes, kCores, kRate, kPercent };

struct SeriesUnit {
  std::string_view name;
  std::string_view suffix;  // of a quantity
  Measures measures;
};

const SeriesUnit* find_series_unit(std::string_view word) {
  using enum Measures;
  static constexpr SeriesUnit kUnits[] = {
      {"m", "m", kAnything},      {"milli", "m", kAnything}, {"k", "k", kAnything},
      {"K", "k", kAnything},      {"M", "M", kAnything},     {"Mil", "M", kAnything},
      {"G", "G", kAnything},      {"Bil", "G", kAnything},   {"B", "", kBytes},
      {"bytes", "", kBytes},      {"kB", "k", kBytes},       {"MB", "M", kBytes},
      {"GB", "G", kBytes},        {"TB", "T", kBytes},       {"KiB", "Ki", kBytes},
      {"MiB", "Mi", kBytes},      {"GiB", "Gi", kBytes},     {"TiB", "Ti", kBytes},
      {"Ki", "Ki", kBytes},       {"Mi", "Mi", kBytes},      {"Gi", "Gi", kBytes},
      {"core", "", kCores},       {"cores", "", kCores},     {"vCPU", "", kCores},
      {"mCPU", "m", kCores},      {"mcores", "m", kCores},   {"millicores", "m", kCores},
      {"nanocores", "n", kCores}, {"req/s", "", kRate},      {"reqps", "", kRate},
      {"rps", "", kRate},         {"ops/s", "", kRate},      {"ops", "", kRate},
      {"msg/s", "", kRate},       {"c/s", "", kRate},        {"%", "", kPercent},
      {"percent", "", kPercent},  {"pct", "", kPercent}};
  static constexpr SeriesUnit kMultiples[] = {
      {"thousand", "k", kAnything}, {"thousands", "k", kAnything}, {"x1000", "k", kAnything},
      {"1000s", "k", kAnything},    {"000s", "k", kAnything},      {"million", "M", kAnything},
      {"millions", "M", kAnything}, {"krps", "k", kRate},          {"kreq/s", "k", kRate},
      {"kops", "k", kRate}};
  for (const SeriesUnit& unit : kMultiples) {
    if (equals_but_for_case(word, unit.name)) return &unit;
  }
  for (const SeriesUnit& unit : kUnits) {
    // The case of a single letter is its meaning.
    if (word.size() == 1 ? word == unit.name : equals_but_for_case(word, unit.name)) return &unit;
  }
  return nullptr;
}

// What the metric needs in place of the unit; "" if the unit suits it.
std::string unit_mismatch(const SeriesUnit& unit, std::string_view metric) {
  const Measures measures = unit.measures;
  if (measures == Measures::kAnything) return "";
  const std::string instead = ", not in " + std::string(unit.name);
  if (metric == "cpu" && measures != Measures::kCores) return "in cores" + instead;
  if (metric == "memory" && measures != Measures::kBytes) return "in bytes" + instead;
  if (measures != Measures::kPercent) return "";
  return "unformatted (50 % is 50 or 0.5; in Grafana turn off \"Formatted data\")";
}

bool is_no_value(std::string_view text) {
  constexpr std::string_view kWords[] = {"",    "nan", "null", "undefined", "none",
                                         "n/a", "na",  "#n/a", "-",         "no data"};
  return std::ranges::any_of(kWords, [&](auto word) { return equals_but_for_case(text, word); });
}

}  // namespace

bool is_series_unit(std::string_view word) { return find_series_unit(word) != nullptr; }

std::string_view unit_in_brackets(std::string_view text) {
  if (is_series_unit(text)) return text;
  if (text.starts_with("in ")) text.remove_prefix(3);
  const std::string_view first = text.substr(0, text.find_first_of(" /"));
  const SeriesUnit* const unit = find_series_unit(first);
  return unit != nullptr && !unit->suffix.empty() ? first : text;
}

SeriesValue table_value(std::string_view text, std::string_view unit, std::string_view metric,
                        Semantics semantics) {
  SeriesValue plain = series_value(text, semantics);
  if (plain.milli && unit.empty()) return plain;
  if (is_no_value(text)) return {.milli = {}, .gap = true};
  const std::size_t end = text.find_last_of("0123456789.") + 1;  // 0 without a digit
  if (end == 0) return plain;
  std::string quantity(text.substr(0, end));
  std::string_view words = end < text.size() ? trimmed(text.substr(end)) : unit;
  if (words.starts_with("\u00a0")) words.remove_prefix(2);
  // "1.2 K" under "MiB" has two scales, and so is refused below.
  const SeriesUnit* const own = end < text.size() ? find_series_unit(words) : nullptr;
  const SeriesUnit* const above = find_series_unit(unit);
  if (own != nullptr && above != nullptr && own->measures == Measures::kAnything &&
      own->suffix != above->suffix) {
    quantity += above->suffix;
  }
  while (!words.empty()) {
    const std::string_view word = words.substr(0, words.find(' '));
    words = trimmed(words.substr(word.size()));
    const SeriesUnit* const found = find_series_unit(word);
    if (found == nullptr) return plain;
    // Grafana also abbreviates a billion as B: "1.2B req/s".
    if (found->measures != Measures::kAnything && !words.empty()) return plain;
    const std::string needed = unit_mismatch(*found, metric);
    if (!needed.empty()) return {.milli = {}, .expected = needed, .wrong_unit = true};
    quantity += found->suffix;
  }
  return series_value(quantity, semantics);
}

}  // namespace tightfit::hpa
