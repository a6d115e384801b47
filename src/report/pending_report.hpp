// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "cluster/configuration.hpp"
#include "cluster/snapshot_cluster.hpp"
#include "report/render/answer.hpp"

namespace tightfit {

// The pods without a node, grouped by cause, for kTable and kWide.
// REQUIRES: there is at least one pod, and the cluster was made for placing these.
Answer pending_report(SnapshotCluster& cluster, const std::vector<const SnapshotPod*>& pods,
                      const Configuration& configuration);

}  // namespace tightfit
