// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <vector>

#include "cluster/predicates.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

// The cluster of a snapshot as in kube-scheduler's cache, and the mapping between its ids and the
// objects of the snapshot. Finished pods do not count, bound ones count on their node, and
// nominated ones on their nominated node. Refers to the snapshot.
class SnapshotCluster {
 public:
  // `asked`: the pods that will be placed. If the snapshot has only nodes and pods, the labels that
  // all pods of a controller have in common are used as its selector.
  SnapshotCluster(const Snapshot& snapshot, const std::vector<const SnapshotPod*>& asked);

  schedule::Cluster& scheduled() { return cluster_; }
  const schedule::Cluster& scheduled() const { return cluster_; }
  const Snapshot& snapshot() const { return snapshot_; }

  const SnapshotNode& node(schedule::NodeId node) const { return *nodes_[node]; }
  const SnapshotPod& pod(schedule::PodId pod) const { return *pods_[pod]; }
  std::size_t pod_count() const { return pods_.size(); }

  // Pods that run on nodes that are not in the snapshot.
  std::size_t lost_pods() const { return lost_pods_; }

 private:
  const Snapshot& snapshot_;
  schedule::Cluster cluster_;
  std::vector<const SnapshotNode*> nodes_;  // by id
  std::vector<const SnapshotPod*> pods_;    // by id
  std::size_t lost_pods_ = 0;
};

// Takes a pod off its node, and puts it back at the end of its lifetime. For a DaemonSet: all pods
// that it has, because each of them leaves when a new one comes in its place.
class PodAside {
 public:
  PodAside(SnapshotCluster& cluster, const SnapshotPod& pod);

 private:
  schedule::Trial trial_;
};

// Returns the latest time in the input, in seconds since 1970, or 0. A dump does not say when it
// was made.
std::int64_t latest_time(const Snapshot& snapshot);

// The pod as the scheduler gets it: without a node.
schedule::Pod waiting_pod(const SnapshotPod& pod);

}  // namespace tightfit
