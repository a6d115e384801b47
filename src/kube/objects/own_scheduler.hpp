// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Returns a static pod of the cluster's kube-scheduler that is known to have --config, or to lack
// it. Returns null if there is none. Thread-safe.
inline const SnapshotPod* own_scheduler(const Snapshot& snapshot, bool has_config) {
  for (const SnapshotPod& pod : snapshot.pods) {
    if (!pod.scheduler_config || pod.state != PodState::kBound ||
        pod.namespace_name != "kube-system" || !pod.controller || pod.controller->kind != "Node") {
      continue;
    }
    if (pod.scheduler_config->empty() != has_config) return &pod;
  }
  return nullptr;
}

}  // namespace tightfit
