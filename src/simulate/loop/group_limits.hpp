// SPDX-License-Identifier: Apache-2.0
// Which limits keep the node groups of a simulated cluster from growing.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "disruption/autoscaler/growth_limits.hpp"
#include "simulate/loop/node_groups.hpp"
#include "simulate/loop/scale_up.hpp"

namespace tightfit::loop {

// Returns the limits with what the cluster's nodes use of them. `coming`: nodes that count although
// the cluster does not have them yet.
GroupLimits limits_of(const ClusterState& state, const NodeGroups& groups,
                      const ClusterAutoscalerFlags& flags,
                      const std::vector<const NodeShape*>& coming);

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
