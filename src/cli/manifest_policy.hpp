// SPDX-License-Identifier: Apache-2.0
// What a command says about mistakes in manifests. docs/input.md has the rules.
#pragma once

#include <string>
#include <vector>

#include "cli/command.hpp"

namespace tightfit {
class Scene;
struct SceneOptions;
struct Snapshot;
}  // namespace tightfit

namespace tightfit::cli {

// Logs the errors, and which hooks were skipped.
void log_manifest_errors(const InputRecord& record);

// Warns of the requests of the pods that have no node yet. Those in `manifests` that the API server
// would refuse count as errors of the input.
void check_requests(const Scene& scene, const std::vector<std::string>& manifests,
                    Invocation& invocation);

// Adds a caveat for each workload whose replicas an autoscaler changes. `over_time`: controllers
// act.
void note_rescaled(const Snapshot& snapshot, const SceneOptions& options, bool over_time,
                   Invocation& invocation);

Caveats manifest_caveats(const InputRecord& record);

// Why no gate can pass with these manifests; "" if one can.
std::string manifest_problem(const InputRecord& record);

}  // namespace tightfit::cli
