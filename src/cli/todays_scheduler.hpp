// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "cli/command.hpp"
#include "simulate/suggest/candidates.hpp"

namespace tightfit::cli {

// Returns what schedules the cluster's pods today. `file` is the value of -c, or "". Without it,
// that is a release of our chart, the provider's packing profile, or kube-scheduler's defaults.
// With `needs_text`, a release does not count unless its configuration is known.
// Fails if the file cannot be read or is invalid.
Result<TodaysScheduler, Failure> load_todays_scheduler(const std::string& file,
                                                       const Snapshot& snapshot, Provider provider,
                                                       Semantics semantics, bool needs_text);

}  // namespace tightfit::cli
