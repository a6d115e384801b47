// SPDX-License-Identifier: Apache-2.0
// What a user has reason to expect of a pod, and does not get: a preemption, a preference, the use
// of free GPUs, or its start once it has a node.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cluster/snapshot_cluster.hpp"

namespace tightfit {

struct PodAnswer;

// Whole sentences.
struct Surprise {
  std::string why;
  std::string fix{};  // may be ""
  bool is_untried = false;
  bool keeps_from_starting = false;  // The pod has its node already.
};

// Changes nothing but the cluster's caches. Not thread-safe.
// REQUIRES: the pod is on no node, and the answer has all its other members.
std::vector<Surprise> find_surprises(SnapshotCluster& cluster, const PodAnswer& answer);

// Returns something if the pod has a node, has not started, and a running pod on another node has
// one of its ReadWriteOnce claims. Thread-safe.
std::optional<Surprise> find_held_volume(const SnapshotCluster& cluster, const SnapshotPod& pod);

}  // namespace tightfit
