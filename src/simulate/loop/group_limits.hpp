// SPDX-License-Identifier: Apache-2.0
// How far node groups may grow: to cluster-autoscaler's maximum size, and to a NodePool's limits.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "disruption/autoscaler/node_autoscaler.hpp"
#include "simulate/loop/node_groups.hpp"
#include "simulate/loop/scale_up.hpp"

namespace tightfit::loop {

// A limit that new nodes would exceed. Amounts are nodes, milli-CPU or units.
struct ExceededLimit {
  std::string group;
  std::string resource;  // of a NodePool's limits; "": the maximum size of a node group
  std::int64_t limit = 0;
  std::int64_t needed = 0;  // with the new nodes
};

bool has_limits(const Snapshot& snapshot, const ClusterAutoscalerFlags& flags);

// The limits, and what the nodes of one moment use of them. Many threads can read it.
class GroupLimits {
 public:
  // `coming`: nodes that count although the cluster does not have them yet.
  GroupLimits(const ClusterState& state, const NodeGroups& groups,
              const ClusterAutoscalerFlags& flags, const std::vector<const NodeShape*>& coming);

  // How many nodes of the shape may be added; INT64_MAX if nothing limits them.
  std::int64_t room_for(const NodeShape& shape) const;
  // The limits that are exceeded, of those that count nodes of these shapes.
  std::vector<ExceededLimit> exceeded(const std::vector<const NodeShape*>& shapes) const;

 private:
  void count(const std::string& group, const SnapshotNode& node);

  std::vector<ExceededLimit> limits_;  // each with what is in use
};

// The limits for which no node comes for these pods: only groups that may not grow would take them.
// The cluster is the same afterwards. Not thread-safe.
std::vector<ExceededLimit> limits_in_the_way(ClusterState& state, const NodeGroups& groups,
                                             const ClusterAutoscalerFlags& flags,
                                             std::vector<Demand> demand);

// The same for one pod of the snapshot that fits on no node.
std::vector<ExceededLimit> limits_in_the_way(const Snapshot& snapshot,
                                             const ClusterAutoscalerFlags& flags,
                                             const schedule::Profile& profile,
                                             const SnapshotPod& pod);

}  // namespace tightfit::loop
