// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "cluster/snapshot_cluster.hpp"
#include "schedule/plugins/plugins.hpp"
#include "schedule/plugins/resource_columns.hpp"

namespace tightfit {

// What NodeResourcesFit is given. Amounts: milli-CPU for cpu, otherwise bytes or counts.
struct FitTrial {
  Policy policy;                           // with the resources of the profile's, in their order
  std::vector<std::int64_t> scored;        // the pod's request for each of these
  std::vector<schedule::Amount> filtered;  // what must be free on a node
  // The pods of one node request this much more of one resource than they do.
  schedule::NodeId changed_node = schedule::kNoNode;
  schedule::Amount change;
};

// Filters and scores as NodeResourcesFit would after a change. Refers to the cluster and the
// profile; the pod must not be on a node meanwhile. For one thread.
class FitTrials {
 public:
  FitTrials(SnapshotCluster& cluster, const SnapshotPod& pod, const schedule::Profile& profile);

  schedule::Cluster& cluster() const { return cluster_.scheduled(); }
  const Pod& pod() const { return pod_.pod; }
  Semantics semantics() const { return profile_.semantics; }
  const FitTrial& unchanged() const { return unchanged_; }
  // With the requests of another pod.
  FitTrial with(const Pod& pod) const;

  // What is requested on the node as the filter counts it: with the pods nominated for it.
  std::int64_t filtered_use(schedule::NodeId node, schedule::ResourceId resource) const;
  // As scoring counts it, with defaults; filtered_use() for a resource that is not scored.
  std::int64_t counted_use(schedule::NodeId node, schedule::ResourceId resource) const;

  // The first 20 resources that are insufficient. Empty if the pod fits, or nothing filters.
  std::vector<schedule::Shortage> shortages(schedule::NodeId node, const FitTrial& trial) const;
  // 0..100, or nothing if the pod does not fit.
  std::optional<std::int64_t> score(schedule::NodeId node, const FitTrial& trial) const;
  // Whether scoring sees the same amounts on both nodes, before any change of a node.
  bool are_alike(schedule::NodeId a, schedule::NodeId b, const FitTrial& trial) const;

 private:
  FitTrial trial_of(const schedule::Pod& pod) const;
  bool yields_to(const schedule::Pod& nominated) const;

  SnapshotCluster& cluster_;
  const SnapshotPod& pod_;
  const schedule::Profile& profile_;
  schedule::DeviceColumns devices_;
  schedule::Columns columns_;
  schedule::FitRequest request_;
  FitTrial unchanged_;
};

}  // namespace tightfit
