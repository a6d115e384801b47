// SPDX-License-Identifier: Apache-2.0
// Whether a drain puts all replicas of a workload on one node.
#pragma once

#include <cstddef>
#include <map>
#include <unordered_map>
#include <vector>

#include "disruption/drain/later_harm.hpp"

namespace tightfit {

// Follows the workloads that run on several nodes today. Batch pods are no replicas. Refers to the
// snapshot.
class ReplicaNodes {
 public:
  explicit ReplicaNodes(const Scene& scene);

  // Returns the workloads that are on one node after these moves and those of keep(). The detail of
  // each hold is the number of its replicas.
  std::vector<LaterHarm> find_gathered(const std::vector<ReplayedMove>& moves) const;

  // Notes moves that stay in the cluster.
  void keep(const std::vector<ReplayedMove>& moves);

 private:
  struct Replicas {
    std::size_t count = 0;
    std::map<schedule::NodeId, std::size_t> by_node{};
  };

  std::vector<Replicas> workloads_;
  std::unordered_map<const SnapshotPod*, std::size_t> workload_of_;
};

}  // namespace tightfit
