// SPDX-License-Identifier: Apache-2.0
// What is free of the resource that keeps a pod from every node.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "api/profile.hpp"
#include "explain/deciding_cause.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

// Amounts are milli-CPU for cpu, else bytes or counts.
struct FreeRoom {
  struct OnNode {
    schedule::NodeId id = schedule::kNoNode;
    std::string name;
    std::int64_t free = 0;
    std::int64_t allocatable = 0;
    bool lacks_more = false;  // It lacks another resource too.
  };
  std::size_t suitable = 0;  // how many nodes pass all filters but NodeResourcesFit
  std::string resource;      // that all of `nodes` lack; "" if they lack different ones
  std::int64_t requested = 0;
  std::vector<OnNode> nodes;  // the suitable ones that have the resource, the most free first
  // If set, `nodes` are only those with enough of this extended resource, which is stranded there.
  std::string stranded;
  // It is set if the pod has to leave its node, and it selects nodes or no other is suitable.
  DecidingCause rule;

  std::int64_t total() const;  // free on `nodes`
};

// Runs the filters once for every node, and changes nothing but the cluster's caches.
// REQUIRES: the pod is on no node, and fits on none.
FreeRoom find_free_room(schedule::Cluster& cluster, const schedule::Profile& profile,
                        const schedule::Pod& pod, schedule::NodeId leaving = schedule::kNoNode);

}  // namespace tightfit
