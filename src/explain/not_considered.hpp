// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "cluster/configuration.hpp"
#include "cluster/scene.hpp"
#include "explain/caveat.hpp"

namespace tightfit {

// What may make kube-scheduler place these pods differently: "the devices of 1 pod", "the volumes
// of 3 pods", "Coscheduling", "Services".
Caveats not_considered(const SnapshotCluster& cluster, const std::vector<const SnapshotPod*>& pods,
                       const Configuration& configuration);
// The same for the pods of a scene.
Caveats not_considered(const Scene& scene, const Configuration& configuration);

// For an answer that evicts pods although the input cannot show their budgets.
inline Caveat missing_budgets(Effects effect) {
  return {CaveatKind::kNotInInput, "PodDisruptionBudgets", effect};
}

// The caveats of an answer that places these pods with each configuration. Which of its fitting
// nodes a pod gets decides only between several configurations.
Caveats study_caveats(const Scene& scene, const std::vector<const SnapshotPod*>& pods,
                      const std::vector<Configuration>& configurations);

}  // namespace tightfit
