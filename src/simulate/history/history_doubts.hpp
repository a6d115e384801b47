// SPDX-License-Identifier: Apache-2.0
// A history of jobs gets a caveat in these cases:
// - More than a tenth of the jobs request no cpu, or under 16 MiB of memory for each core. Jobs
//   with devices do not count.
// - A column that seems to have the only cpu, memory or GPUs is left out.
// - In more than a tenth of the rows, the duration is longer than the time up to the end, or less
//   than half of it. If that time counts from a submission, the bound is a fiftieth.
// - All jobs start at full hours, or at times that look rounded.
// - A quarter of the jobs run for less than a second, or most run longer than a day and than all
//   jobs take to arrive.
// - No job starts for over a quarter of the history and three days. One day is enough if under 2 %
//   of the jobs lie beyond it.
// - The file lists pods, but shows none of them start or end.
#pragma once

#include <string>
#include <vector>

#include "simulate/history/job_history.hpp"

namespace tightfit {

// Returns the signs that the file is no faithful history, or was misread, as clauses. Thread-safe.
// REQUIRES: the history has runs, and they are sorted by their start.
std::vector<std::string> history_doubts(const JobHistory& history);

}  // namespace tightfit
