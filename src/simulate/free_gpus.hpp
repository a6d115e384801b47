// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "api/profile.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

struct FreeGpus {
  std::string resource;
  std::int64_t free = 0;
  // Those on nodes that would take a Pending pod that requests such GPUs. Without such a pod, those
  // that the measure `stranded` does not count.
  std::int64_t usable = 0;
  bool has_pending = false;
  std::int64_t most_on_node = 0;
};

// Returns an entry for each kind of GPU that some pod requests, and of which some are free on nodes
// without a cordon. Thread-safe.
std::vector<FreeGpus> find_free_gpus(const Snapshot& snapshot, const schedule::Profile& profile);

// Returns the resource of whole GPUs of which the nodes have most, or "". Thread-safe.
std::string usual_gpu(const Snapshot& snapshot);

}  // namespace tightfit
