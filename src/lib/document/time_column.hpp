// SPDX-License-Identifier: Apache-2.0
// The times of a table, as exports and spreadsheets write them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "document/table_text.hpp"

namespace tightfit {

// The values of --time-format: units since 1970, a spreadsheet's serial days, 20261130105600, and
// the order of day and month.
inline constexpr std::string_view kTimeFormats[] = {"s", "ms",    "us",      "ns",  "min",
                                                    "h", "excel", "compact", "mdy", "dmy"};

// The column "time", or else "timestamp", "date" and the like, each also with a unit: "time (ms)".
std::optional<std::size_t> find_time_column(const TableRow& heading);

// One cell often cannot tell its format, so the whole column decides. Times without a zone are UTC.
class TimeColumn {
 public:
  // `rows` stands after the heading. `format` is one of kTimeFormats, or "" to take it from the
  // heading and the cells.
  TimeColumn(TableText rows, const TableRow& heading, std::size_t column, std::string_view format);

  // Set if the column has two readings or is rounded: the place of its first cell, and as the text
  // a message that says so. Do not use read() then.
  const std::optional<TableCell>& ambiguity() const { return ambiguity_; }

  // Milliseconds since 1970; empty if the text is no time.
  std::optional<std::int64_t> read(std::string_view text) const;

 private:
  void detect(TableText& rows, std::size_t column);
  void set_ambiguous(const TableCell& cell, std::string_view one, std::string_view other);

  std::string format_;
  std::optional<TableCell> ambiguity_;
};

}  // namespace tightfit
