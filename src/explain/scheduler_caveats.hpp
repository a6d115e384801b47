// SPDX-License-Identifier: Apache-2.0
// What is assumed about schedulers whose configuration is not given.
#pragma once

#include <vector>

#include "cluster/configuration.hpp"
#include "explain/caveat.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Returns the caveats about the schedulers of these pods.
Caveats scheduler_caveats(const Snapshot& snapshot, const std::vector<const SnapshotPod*>& pods,
                          const Configuration& configuration);

// Returns a note if all configurations place the pods of a scheduler that none of them describes.
Caveats replaced_schedulers(const std::vector<const SnapshotPod*>& pods,
                            const std::vector<Configuration>& configurations);

// Returns a caveat if the cluster's kube-scheduler loads a file. Call it if that file is not given.
Caveats unknown_config(const Snapshot& snapshot);

// Returns a note if the file of -c places one of the pods, and kube-scheduler loads no file.
Caveats unloaded_config(const Snapshot& snapshot, const std::vector<const SnapshotPod*>& pods,
                        const Configuration& configuration);

}  // namespace tightfit
