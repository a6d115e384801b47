// SPDX-License-Identifier: Apache-2.0
// How the scheduler's pods of configs/deploy/chart are known. Thread-safe.
#pragma once

#include <string_view>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Returns the name of the release whose scheduler the pod runs, or "". The chart gives its pods the
// release's name, and the label that keeps them from being routed, which other pods may have too.
inline std::string_view release_of(const SnapshotPod& pod) {
  if (pod.state != PodState::kBound || pod.terminating) return {};
  std::string_view name;
  bool is_not_routed = false;
  for (const schedule::Label& label : pod.labels) {
    if (label.key == "app.kubernetes.io/name") name = label.value;
    is_not_routed |= label.key == "tightfit.dev/scheduler";
  }
  const bool runs_scheduler = is_not_routed && !pod.pod.containers.empty() &&
                              pod.pod.containers.front().name == "tightfit-scheduler";
  return runs_scheduler ? name : std::string_view();
}

}  // namespace tightfit
