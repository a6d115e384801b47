// SPDX-License-Identifier: Apache-2.0
// What full nodes make worse, although every pod has a node. A forecast shows neither, because it
// rolls out a few workloads at a time and creates no DaemonSet.
#pragma once

#include <cstdint>
#include <optional>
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

// Nodes without room for a pod of a DaemonSet. A PriorityClass lets such a pod preempt others.
struct DaemonSetRoom {
  // Titles of today's DaemonSets that cannot preempt, and have a node without room for a second
  // pod.
  std::vector<std::string> daemon_sets;
  // The requests of the new DaemonSet that was tried, in milli-CPU and bytes.
  std::int64_t milli_cpu = 250;
  std::int64_t memory = std::int64_t{256} << 20;
  // The nodes that lack room for its pod; the medians of the placements.
  std::int64_t full_nodes = 0;
  std::int64_t full_nodes_today = 0;
};

// Refers to the PlacementCheck.
struct PackingRisks {
  std::vector<CrowdedGroup> crowded;
  std::optional<DaemonSetRoom> daemon_sets;
};

// Returns what is worse in most placements of `packed` than in those of `today`. Both are results
// of check.place(). Thread-safe.
PackingRisks find_packing_risks(const PlacementCheck& check, const Placements& today,
                                const Placements& packed);

}  // namespace tightfit
