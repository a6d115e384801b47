// SPDX-License-Identifier: Apache-2.0
// How much of a cluster belongs to pods that end by themselves. All functions only read.
#pragma once

#include <algorithm>

#include "cluster/predicates.hpp"

namespace tightfit {

// Returns their share of the requests of running and Pending pods, from 0 to 1. It is that of cpu
// or that of memory, whichever is higher.
inline double share_of_ending_pods(const Snapshot& snapshot) {
  double share = 0;
  for (const auto amount : {&schedule::Resources::milli_cpu, &schedule::Resources::memory}) {
    double ending = 0;
    double all = 0;
    for (const SnapshotPod& pod : snapshot.pods) {
      if (!is_reschedulable(pod)) continue;
      const auto request = static_cast<double>(pod.score_request.*amount);
      all += request;
      ending += ends_by_itself(pod) ? request : 0;
    }
    if (all > 0) share = std::max(share, ending / all);
  }
  return share;
}

// Whether the bill depends on when those pods end and others start, which no snapshot shows.
inline bool has_many_ending_pods(const Snapshot& snapshot) {
  constexpr double kLargePart = 0.2;
  return share_of_ending_pods(snapshot) >= kLargePart;
}

}  // namespace tightfit
