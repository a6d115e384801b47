// SPDX-License-Identifier: Apache-2.0
// A taint keeps ordinary pods from taking the cpu and memory beside GPUs, with any scheduler. All
// functions are thread-safe.
#pragma once

#include <optional>
#include <string>

#include "simulate/suggest/suggestion.hpp"

namespace tightfit {

// Returns today's configuration as it acts with that taint and with the tolerations that it needs.
// Returns nothing unless pods run on those nodes that could run on others. It refers to the scene.
std::optional<Candidate> taint_candidate(const Scene& scene, const Suggestion& suggestion);

// Marks the workloads that have no pod on the tainted nodes.
RestartList restarts_for_taint(RestartList list, const loop::ClusterState& state,
                               const Candidate& candidate);

// Returns the sentences on what the taint risks.
std::string taint_risk(const DeviceTaint& taint);

void add_taint_steps(const DeviceTaint& taint, bool autoscales, Procedure& out);

}  // namespace tightfit
