// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "cluster/configuration.hpp"
#include "cluster/scene.hpp"

namespace tightfit {

// What may make kube-scheduler place these pods differently: "the devices of 1 pod", "the volumes
// of 3 pods", "Coscheduling", "Services, which are not in the input".
std::vector<std::string> not_considered(const SnapshotCluster& cluster,
                                        const std::vector<const SnapshotPod*>& pods,
                                        const Configuration& configuration);
// The same for the pods of a scene.
std::vector<std::string> not_considered(const Scene& scene, const Configuration& configuration);

}  // namespace tightfit
