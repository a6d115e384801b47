// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "document/time_column.hpp"
#include "simulate/history/job_columns.hpp"

namespace tightfit {

// Reads when the job of a row came and how long it ran. It refers to `columns`. Errors have the
// place of a cell, and a message as its text. Many threads can read it.
class JobTimes {
 public:
  struct Span {
    std::int64_t start = 0;        // as JobRun::start
    std::int64_t duration = 0;     // in ms
    bool is_contradicted = false;  // by the row's end
  };

  // `rows` stands after the heading. `format` is as TimeColumn takes it.
  JobTimes(const TableText& rows, const TableRow& heading, const JobColumns& columns,
           std::string_view format);

  // Do not call read() if this returns an error.
  std::optional<TableCell> ambiguity() const;
  // REQUIRES: the row is as wide as the heading.
  Result<Span, TableCell> read(const TableText& table, const TableRow& row) const;

 private:
  Result<std::int64_t, TableCell> time_to_end(const TableRow& row, std::int64_t start) const;
  Result<std::int64_t, TableCell> read_duration(const TableText& table,
                                                const TableCell& cell) const;

  const JobColumns& columns_;
  TimeColumn starts_;
  std::optional<TimeColumn> submissions_;
  std::optional<TimeColumn> ends_;
};

}  // namespace tightfit
