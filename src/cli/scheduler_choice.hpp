// SPDX-License-Identifier: Apache-2.0
// Which profile of -c and --profile places which pod.
#pragma once

#include <span>

#include "cli/cluster_input.hpp"
#include "cluster/configuration.hpp"

namespace tightfit::cli {

// What --profile leaves of the loaded configuration.
Result<Configuration, Failure> configuration_of(const ConfigOptions& options,
                                                const SchedulerConfig& config);

// Decides who places the pods whose schedulerName has no profile, and logs what is unusual. If no
// pod uses the only profile of a file, that places them. Does nothing if one profile takes all pods
// already.
void adopt_pods(const Snapshot& snapshot, Configuration& configuration);

// For a comparison: lets each configuration with one profile place the pods of all schedulers.
void adopt_all_pods(const Snapshot& snapshot, std::span<Configuration> configurations);

// configuration_of() and adopt_pods(), for commands about single pods. The result lives until the
// process ends.
Result<const Configuration*, Failure> pod_configuration(const ConfigOptions& options,
                                                        const SchedulerConfig& config,
                                                        const Snapshot& snapshot);

// The profile that places the pod, or an error if no scheduler does.
Result<const schedule::Profile*, Failure> placing_profile(const Configuration& configuration,
                                                          const SnapshotPod& pod);

}  // namespace tightfit::cli
