// SPDX-License-Identifier: Apache-2.0
// What is assumed about schedulers whose configuration is not given.
#pragma once

#include <vector>

#include "cluster/configuration.hpp"
#include "explain/caveat.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Returns the caveats for those of the pods whose schedulerName has no profile.
Caveats scheduler_caveats(const Snapshot& snapshot, const std::vector<const SnapshotPod*>& pods,
                          const Configuration& configuration);

// Returns a note if all configurations place the pods of a scheduler that none of them describes.
Caveats replaced_schedulers(const std::vector<const SnapshotPod*>& pods,
                            const std::vector<Configuration>& configurations);

}  // namespace tightfit
