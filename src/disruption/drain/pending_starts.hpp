// SPDX-License-Identifier: Apache-2.0
// Whether the Pending pods that would start once the batch pods end still do so after a drain.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "disruption/drain/later_harm.hpp"
#include "schedule/run/place.hpp"

namespace tightfit {

// Ends the batch pods and the terminating ones, and lets the schedulers place the Pending pods.
// Not thread-safe. The first three arguments must outlive this.
class PendingStarts {
 public:
  // `stuck`: the scene's pods that have a profile and fit nowhere now.
  // REQUIRES: the schedulers' cluster is as before any drain, with these `pods`.
  PendingStarts(const Scene& scene, const Configuration& configuration,
                schedule::Schedulers& schedulers, const PodsByNode& pods,
                const std::vector<const ScenePod*>& stuck);

  // Whether no pod would start, so that no drain can strand one.
  bool empty() const { return waiting_.empty(); }
  // The pods that would not start without a drain either.
  const std::vector<const SnapshotPod*>& hopeless() const { return hopeless_; }
  // How many pods all calls have tried to place.
  std::uint64_t work() const { return work_; }

  // Returns up to `most` pods that fare worse than without a drain, and leaves the cluster as it
  // is. REQUIRES: it has these moves, and no others but those of keep().
  std::vector<LaterHarm> find_stranded(const NodeList& drained,
                                       const std::vector<ReplayedMove>& moves, std::uint64_t order,
                                       std::size_t most);

  // Notes a drain that stays in the cluster.
  void keep(const NodeList& drained, const std::vector<ReplayedMove>& moves);

 private:
  enum class Start : std::uint8_t {
    kNever,
    kLater,  // when the Pending batch pods before it have ended too, or by preemption
    kAtOnce,
  };
  struct Result {
    Start start = Start::kNever;
    schedule::NodeId node = schedule::kNoNode;
    bool is_repeat = false;  // An earlier pod of its kind stands for it.
  };
  struct Waiting {
    const ScenePod* pod = nullptr;
    std::size_t profile = 0;
    Result undrained{};
  };
  struct EndingPod {
    schedule::PodId id = 0;
    schedule::NodeId node = schedule::kNoNode;
  };

  std::vector<EndingPod> ending_after(const NodeList& drained,
                                      const std::vector<ReplayedMove>& moves) const;
  // Returns the results by place in `waiting_`.
  std::vector<Result> start_all(const std::vector<EndingPod>& ending, std::uint64_t seed);
  Result start_later(const Waiting& waiting);
  void try_without_drain();

  const Scene& scene_;
  const Configuration& configuration_;
  schedule::Schedulers& schedulers_;
  std::vector<EndingPod> ending_;
  std::vector<Waiting> waiting_;
  std::vector<const SnapshotPod*> hopeless_;
  bool depends_on_ties_ = false;  // even without a drain
  std::uint64_t work_ = 0;
};

}  // namespace tightfit
