// SPDX-License-Identifier: Apache-2.0
// What the heading of a table of jobs says. All functions only read.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.hpp"
#include "document/table_text.hpp"

namespace tightfit {

struct RequestColumn {
  std::size_t place = 0;
  std::string resource;
  std::string suffix;  // for a cell that is a plain number, if the heading has a unit: "Mi"
};

// Places in a row.
struct JobColumns {
  std::size_t name = 0;
  std::size_t start = 0;
  std::optional<std::size_t> end{};  // this or `duration` is set
  std::optional<std::size_t> duration{};
  std::int64_t duration_unit = 1000;  // of a plain number, in ms
  std::optional<std::size_t> count{};
  std::optional<std::size_t> node_selector{};
  std::optional<std::size_t> evictable{};
  std::vector<RequestColumn> requests{};  // not empty
};

// Whether the row has a name and a start. It may still lack other columns.
bool is_job_heading(const TableRow& row);

// Returns "2G" for "2 GB", and "512Mi" for "512 MiB". Any other text stays as it is.
std::string with_quantity_suffix(std::string_view amount);

// Fails with the place of a cell, and a message as its text. Other columns are ignored.
// REQUIRES: is_job_heading().
Result<JobColumns, TableCell> find_job_columns(const TableRow& heading);

}  // namespace tightfit
