// SPDX-License-Identifier: Apache-2.0
// Shared by the readers of CSV and of Prometheus' answers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "hpa/input/series.hpp"

namespace tightfit::hpa {

// The meaning of a cell: a value, a gap, or an error.
struct SeriesValue {
  std::optional<std::int64_t> milli{};
  bool gap = false;
  std::string expected{};  // for an error: "a quantity such as ..."
  bool wrong_unit = false;
};

SeriesValue series_value(std::string_view text, Semantics semantics);

// Sets the metric and the autoscaler of a series from METRIC or NAMESPACE/NAME:METRIC.
void set_name(Series& series, std::string_view name);

// Why `at` cannot follow the last point of the series, or "".
std::string order_flaw(const Series& series, Millis at);

// Whether the word is a unit that table_value() reads or refuses by name.
bool is_series_unit(std::string_view word);

// The part of a heading's unit that scales its values: "k" of "k req/s", "thousands" of "in
// thousands". Otherwise the text itself.
std::string_view unit_in_brackets(std::string_view text);

// series_value() for a cell as dashboards format it: "2740 MiB", "1.2K req/s", "null". `unit` is
// that of the heading, or "", and counts for a cell without one. A unit must suit the metric.
SeriesValue table_value(std::string_view text, std::string_view unit, std::string_view metric,
                        Semantics semantics);

}  // namespace tightfit::hpa
