// SPDX-License-Identifier: Apache-2.0
// The files with which a suggested configuration is applied. Thread-safe.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "simulate/suggest/candidates.hpp"
#include "simulate/suggest/chart_plan.hpp"
#include "simulate/suggest/restart_list.hpp"

namespace tightfit {

struct SuggestedFile {
  std::string name;  // a path within the folder of the suggestion
  std::string text;
};

// Hidden, because the folder of a suggestion shows only what is meant to be read or edited.
inline constexpr std::string_view kChartFolder = ".chart";
inline constexpr std::string_view kRestartScript = "restart.sh";
inline constexpr std::string_view kRestartList = "workloads.txt";
inline constexpr std::string_view kTodaysAksObject = "aks-today.yaml";
inline constexpr std::string_view kStepsFile = "steps.md";
inline constexpr std::string_view kStepsHead = "# The steps of tightfit suggest\n";

struct SuggestedFiles {
  // The configuration in the forms that the candidate's route takes; a provider's packing profile
  // has none. The first is the one that `compare` and `validate` read.
  std::vector<SuggestedFile> files{};
  std::optional<ChartPlan> chart{};  // set if the last of these has the values of the chart
  // The chart, the script for the restarts and its list, as far as the steps need them.
  std::vector<SuggestedFile> tools{};
};

// REQUIRES: the candidate is of make_candidates() for `today`.
SuggestedFiles suggested_files(const Candidate& candidate, const TodaysScheduler& today,
                               Semantics semantics, const Snapshot& snapshot);

// Adds the script and its list, unless no workload is restarted.
void add_restart_files(const RestartList& list, SuggestedFiles& made);

}  // namespace tightfit
