// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string_view>
#include <vector>

#include "disruption/drain/eviction.hpp"

namespace tightfit {

// A pod that leaves its node in a drain.
struct LeavingPod {
  const SnapshotPod* source = nullptr;
  PodFate fate = PodFate::kDeleted;
  const schedule::DisruptionBudget* budget = nullptr;  // see Eviction
  schedule::Pod replacement;
  std::size_t profile = 0;
  double size = 0;  // its largest request, as a share of what is free in the cluster
  // Its claims whose volume can be on one node only, and that another leaving pod has too.
  std::vector<std::string_view> shared_claims{};
};

struct PodOnNode {
  const LeavingPod* pod = nullptr;
  schedule::PodId id = 0;
};
using PodsByNode = std::vector<std::vector<PodOnNode>>;

struct ReplayedMove {
  PodOnNode pod;
  schedule::NodeId from = schedule::kNoNode;
  schedule::NodeId to = schedule::kNoNode;
};

}  // namespace tightfit
