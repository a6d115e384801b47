// SPDX-License-Identifier: Apache-2.0
// What both node autoscalers need to empty a node of a simulated cluster.
#pragma once

#include <cstdint>
#include <list>
#include <vector>

#include "cluster/budgets.hpp"
#include "simulate/loop/cluster_state.hpp"

namespace tightfit::loop {

// A PodDisruptionBudget allows what it did in the input, less the pods that have become unavailable
// since. Many threads can read it.
class LiveBudgets {
 public:
  explicit LiveBudgets(const ClusterState& state);

  std::int64_t unavailable(const ClusterState& state, WorkloadIndex index) const;
  // Whether the API server evicts the pod now. `budgets`: those that select it.
  bool may_evict(const ClusterState& state, const LivePod& pod, const BudgetList& budgets) const {
    return pod.phase != Phase::kAvailable || can_evict(budgets, unavailable(state, pod.workload));
  }

 private:
  std::vector<std::int64_t> unready_;  // by workload: pods that its budget lacked in the input
};

// Returns the pods as they run, for an autoscaler that tries them on other nodes. Those that had to
// be made for it are in `with_volumes`. Not thread-safe.
std::vector<const schedule::Pod*> as_they_run(ClusterState& state,
                                              const std::vector<PodIndex>& leaving,
                                              std::list<schedule::Pod>& with_volumes);

// Whether the deletion of the node has to wait for a pod that is terminating.
bool has_ending_pods(const ClusterState& state, schedule::NodeId node);

}  // namespace tightfit::loop
