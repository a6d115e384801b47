// SPDX-License-Identifier: Apache-2.0
// Carries out `kubectl drain` on a copy of a cluster.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "base/status.hpp"
#include "disruption/drain/eviction.hpp"
#include "schedule/run/place.hpp"

namespace tightfit {

// A pod that leaves its node in a drain.
struct LeavingPod {
  const SnapshotPod* source = nullptr;
  PodFate fate = PodFate::kDeleted;
  const schedule::DisruptionBudget* budget = nullptr;  // see Eviction
  schedule::Pod replacement;
  std::size_t profile = 0;
  double size = 0;  // its largest request, as a share of what is free in the cluster
};

struct PodOnNode {
  const LeavingPod* pod = nullptr;
  schedule::PodId id = 0;
};
using PodsByNode = std::vector<std::vector<PodOnNode>>;

struct ReplayResult {
  struct Move {
    PodOnNode pod;
    schedule::NodeId from = schedule::kNoNode;
    schedule::NodeId to = schedule::kNoNode;
  };
  struct Failure {
    schedule::NodeId node = schedule::kNoNode;
    Hold hold;
  };
  std::vector<Move> moves;
  std::vector<Failure> failures;  // at most one for each node, in the order in which they occur
};

// Not thread-safe. The arguments of the constructor must outlive this.
class DrainReplay {
 public:
  // Orders in which pods come back. Every higher number is a shuffled one.
  static constexpr std::uint64_t kListedOrder = 0;
  static constexpr std::uint64_t kSmallestFirst = 1;

  // The scene must be of a running cluster, without preemption. Pending pods that fit somewhere are
  // placed first: a drain must leave room for them. Progress counts placed pods.
  DrainReplay(const Scene& scene, const Configuration& configuration, const DrainRules& rules,
              Progress* progress);

  schedule::Cluster& cluster() { return cluster_; }
  const schedule::Cluster& cluster() const { return cluster_; }
  // Before any drain: the pods that would leave each node, and what holds it.
  const PodsByNode& pods() const { return pods_; }
  const std::vector<Hold>& holds(schedule::NodeId node) const { return holds_[node]; }
  // Pending pods that fit nowhere even without a drain.
  std::size_t unschedulable_pods() const { return unschedulable_; }
  // How many pods all replays have placed. It measures effort alike on all machines.
  std::uint64_t work() const { return work_; }

  // Cordons all the nodes, drains one after another, and rolls the cluster back. It stops after
  // `most_failures`.
  ReplayResult replay(const NodeList& nodes, std::uint64_t order, std::size_t most_failures = 1);
  // The same in the listed order, with the pods where `where` has them. If nothing fails, the
  // changes stay in the cluster and in `where`: call it within a Trial.
  ReplayResult apply(const NodeList& nodes, PodsByNode& where);
  // The same for one node, but nothing stays. Returns what fails.
  std::optional<Hold> probe(schedule::NodeId node, const PodsByNode& where);

 private:
  class Run;

  void add_pending();
  void add_leaving(const SnapshotPod& pod, schedule::PodId id, const Eviction& eviction);
  void measure_pods();

  const Scene& scene_;
  const Configuration& configuration_;
  Progress* progress_;
  schedule::Cluster cluster_;
  schedule::Schedulers schedulers_;
  std::deque<LeavingPod> leaving_;
  PodsByNode pods_;
  std::vector<std::vector<Hold>> holds_;  // by node
  std::size_t unschedulable_ = 0;
  std::uint64_t work_ = 0;
};

}  // namespace tightfit
