// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "simulate/history/job_history.hpp"

namespace tightfit {

// Returns the signs that the file is no faithful history, or was misread, as clauses. Thread-safe.
// REQUIRES: the history has runs, and they are sorted by their start.
std::vector<std::string> history_doubts(const JobHistory& history);

}  // namespace tightfit
