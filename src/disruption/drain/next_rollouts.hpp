// SPDX-License-Identifier: Apache-2.0
// Whether the rollouts that finish today still finish after a drain.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "cluster/rollout.hpp"
#include "disruption/drain/later_harm.hpp"
#include "schedule/run/place.hpp"

namespace tightfit {

// Restarts each Deployment, Rollout and StatefulSet alone, without time: a new pod is available as
// soon as it has a node. Most need no trial, since a new pod fits where its predecessor was.
// Drained nodes still exist, cordoned. Not thread-safe. The first three arguments must outlive
// this.
class NextRollouts {
 public:
  // REQUIRES: the schedulers' cluster is as before any drain, with these pods.
  NextRollouts(const Scene& scene, const Configuration& configuration,
               schedule::Schedulers& schedulers, const PodsByNode& pods);

  // How many pods find_stalls() places if none stalls, and how many all calls have placed.
  std::uint64_t cost() const { return cost_; }
  std::uint64_t work() const { return work_; }

  // Both leave the cluster as it is.
  // REQUIRES: it has these moves, and no others but those of keep().
  std::vector<LaterHarm> find_stalls(const NodeList& drained,
                                     const std::vector<ReplayedMove>& moves, std::size_t most);
  // Tries only the rollouts that find_stalls() has returned.
  std::optional<Hold> find_known_stall(const std::vector<ReplayedMove>& moves);

  // Notes moves that stay in the cluster.
  void keep(const std::vector<ReplayedMove>& moves);

 private:
  struct Restart {
    const UpdateStrategy* strategy = nullptr;
    RollingLimits limits;
    std::vector<const LeavingPod*> pods;  // the last one is replaced first
    // The new pod. Of a StatefulSet: one for each of `pods`.
    std::vector<schedule::Pod> successors;
    bool needs_only_one = false;  // it finishes if one more pod fits
  };
  using PodIds = std::unordered_map<const LeavingPod*, schedule::PodId>;

  // Returns the new pod that fits nowhere, with the cluster as it is then; null if it finishes.
  // REQUIRES: an open Trial.
  const schedule::Pod* roll_out(const Restart& restart, const PodIds& moved);
  std::optional<Hold> try_restart(const Restart& restart, const PodIds& moved);
  PodIds ids_after(const std::vector<ReplayedMove>& moves) const;

  const Scene& scene_;
  const Configuration& configuration_;
  schedule::Schedulers& schedulers_;
  std::vector<Restart> restarts_;  // that finish today; first those that have stalled
  std::size_t stalled_ = 0;        // how many these are
  PodIds ids_;                     // of the pods of those that need more than one
  std::uint64_t cost_ = 0;
  std::uint64_t work_ = 0;
};

}  // namespace tightfit
