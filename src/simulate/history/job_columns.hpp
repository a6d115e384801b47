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
#include "simulate/history/job_history.hpp"

namespace tightfit {

struct RequestColumn {
  std::size_t place = 0;
  std::string resource;
  std::string suffix;      // for a cell that is a plain number, if the heading has a unit: "Mi"
  bool is_binary = false;  // Slurm and Spark mean 4Gi by "4G", and 512Mi by "512m".
  bool is_list = false;    // See gpus_in_list().
};

// A time, or a date whose time of day has a column of its own.
struct TimePlace {
  std::size_t place = 0;
  std::optional<std::size_t> clock{};
};

// Places in a row.
struct JobColumns {
  std::optional<std::size_t> name{};
  std::optional<std::size_t> name_space{};
  TimePlace start{};
  bool is_submission = false;  // The time from `start` to `end` includes the wait in a queue.
  std::optional<TimePlace> submission{};  // only beside another start
  std::optional<TimePlace> end{};         // this or `duration` is set
  std::optional<std::size_t> duration{};
  double duration_unit = 1000;         // of a plain number, in ms
  std::optional<std::size_t> nodes{};  // Slurm's NNodes, whose cpus are those of all nodes together
  std::optional<std::size_t> count{};
  bool has_totals = false;  // The requests are those of all `count` pods together.
  std::optional<std::size_t> node_selector{};
  std::optional<std::size_t> evictable{};
  std::vector<RequestColumn> requests{};  // not empty
  std::vector<ReadColumn> all{};
};

// Whether the row names a start, and a name or an end. It may still lack other columns.
bool is_job_heading(const TableRow& row);

// Returns "2G" for "2 GB", and "512Mi" for "512 MiB". Any other text stays as it is.
std::string with_quantity_suffix(std::string_view amount, bool is_binary);

// Returns "2" for Slurm's "cpu=8,gres/gpu:a100=2,gres/gpu=2", and "" for a list without GPUs.
std::string gpus_in_list(std::string_view list);

// Fails with the place of a cell, and a message as its text. `first` is the row below the heading.
// REQUIRES: is_job_heading().
Result<JobColumns, TableCell> find_job_columns(const TableRow& heading, const TableRow& first);

}  // namespace tightfit
