// SPDX-License-Identifier: Apache-2.0
// The nodes that stay for Pending pods, which would fit there when other pods end or move.
#pragma once

#include <vector>

#include "disruption/drain/leaving_pod.hpp"

namespace tightfit {

// Adds to `holds`, which has a list for each node. Pods of a drained node would take the extended
// resources that a pod waits for, so all nodes with these stay. For every other pod one node stays,
// because one large pod must not hold a whole cluster. Required pod affinity can hold more nodes.
// Not thread-safe: it changes the cluster, and restores it.
// REQUIRES: each pod has a profile, and fits on no node.
void hold_nodes_for_pending(const Scene& scene, const Configuration& configuration,
                            schedule::Cluster& cluster, const PodsByNode& leaving,
                            const std::vector<const SnapshotPod*>& pods,
                            std::vector<std::vector<Hold>>& holds);

}  // namespace tightfit
