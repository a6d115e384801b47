// SPDX-License-Identifier: Apache-2.0
// What full nodes make worse, although every pod has a node. A forecast does not show it,
// because it rolls out a few workloads at a time.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "simulate/placement_check.hpp"

namespace tightfit {

// Nodes that some workloads require, and that other pods share with them. When many workloads
// restart at once, those pods may take the room that a replica leaves. A taint on the nodes or a
// higher priority of the workloads prevents that.
struct CrowdedGroup {
  const RequiredNodes* nodes = nullptr;
  std::vector<std::string> workloads;  // titles of those for which half of the nodes lack room
  std::int64_t other_pods = 0;         // on these nodes; the median of the placements
};

// Returns what is worse in most placements of `packed` than in those of `today`. Both are results
// of check.place(), and the groups refer to `check`. Thread-safe.
std::vector<CrowdedGroup> find_crowded_groups(const PlacementCheck& check, const Placements& today,
                                              const Placements& packed);

}  // namespace tightfit
