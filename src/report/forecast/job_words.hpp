// SPDX-License-Identifier: Apache-2.0
// What the answers of `simulate`, `compare` and `suggest` say about batch pods. All functions
// only read.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "explain/caveat.hpp"
#include "report/render/answer.hpp"
#include "simulate/forecast/forecast.hpp"

namespace tightfit {

// Says that a snapshot cannot size a saving, and how to record a history. It is empty unless
// has_many_ending_pods().
Caveats snapshot_of_jobs_caveats(const Snapshot& snapshot, bool with_remedy = true);

// Whether a saving cannot be told, because the history is missing, too short or full of gaps.
bool lacks_history(const Forecaster& forecaster);

// `judges`: the answer chooses among configurations.
Caveats history_caveats(const JobHistory& history, bool judges);

// Sentences on how the batch pods were treated.
std::vector<std::string> job_assumptions(const Snapshot& snapshot, const Period& period);

// Returns null if the period has no history.
Json history_json(const std::optional<Period>& period);

}  // namespace tightfit
