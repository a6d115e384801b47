// SPDX-License-Identifier: Apache-2.0
// What the input shows of a scheduler that should have tried a pod, and has not.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "explain/caveat.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

struct IdleScheduler {
  std::int64_t ignored_seconds = 0;  // as ignored_seconds() returns it for the waiting pod
  const SnapshotPod* pod = nullptr;  // that runs the scheduler, a Ready one first; null: not found
  bool is_ready = false;
  // Set if its image is of a later minor than every kubelet: "1.37" and "1.34".
  std::string release{};
  std::string kubelet_release{};
};

// Whether the name of a workload or of an image is taken for that of a scheduler.
constexpr bool tells_of_scheduler(std::string_view name) {
  return name.find("scheduler") != name.npos;
}

// Returns nothing if a scheduler has tried the pod, or nothing suggests that none will. The
// scheduler's own pod is known only by its name and image, because its configuration is not in the
// input. `is_served`: something else shows a scheduler for that schedulerName. Thread-safe.
std::optional<IdleScheduler> find_idle_scheduler(const Snapshot& snapshot,
                                                 const SnapshotPod& waiting, bool is_served);

// That the scheduler of the waiting pod may not be running.
Caveat idle_caveat(const SnapshotPod& waiting, const IdleScheduler& idle);

}  // namespace tightfit
