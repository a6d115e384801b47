// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "schedule/state/node_state.hpp"
#include "schedule/state/pod_facts.hpp"
#include "schedule/state/pods_by_node.hpp"

namespace tightfit::schedule {

// Knows where the replicas of each controller are, and which nodes are in use. Terminating pods do
// not count. Owners have their numbers from PodFacts. Not thread-safe.
class ReplicaIndex {
 public:
  // Counts a pod that has been added to its node, or (sign -1) that is removed from it.
  void count(const PodState& pod, const PodFacts& facts, int sign) {
    if (pod.terminating || pod.is_of_node) return;
    if (pod.node >= pods_on_node_.size()) pods_on_node_.resize(pod.node + 1);
    pods_on_node_[pod.node] += sign;
    if (pod.owner == PodFacts::kNoOwner) return;
    owners_.resize(facts.owner_count());
    owners_[pod.owner].pods.add(pod.node, sign);
    owners_[facts.deployment_of(pod.owner)].pods_of_all_revisions += sign;
  }

  // The reference is valid until the next count().
  const PodsByNode& replicas(std::uint32_t owner) const {
    static const PodsByNode kNone;
    return owner < owners_.size() ? owners_[owner].pods : kNone;
  }
  // Takes the result of PodFacts::deployment_of().
  std::int32_t pods_of_all_revisions(std::uint32_t deployment) const {
    return deployment < owners_.size() ? owners_[deployment].pods_of_all_revisions : 0;
  }
  bool is_empty(NodeId node) const {
    return node >= pods_on_node_.size() || pods_on_node_[node] == 0;
  }

 private:
  struct Owned {
    PodsByNode pods;
    std::int32_t pods_of_all_revisions = 0;
  };
  std::vector<Owned> owners_;
  std::vector<std::int32_t> pods_on_node_;
};

}  // namespace tightfit::schedule
