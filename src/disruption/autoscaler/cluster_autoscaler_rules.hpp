// SPDX-License-Identifier: Apache-2.0
// cluster-autoscaler's rules. All functions only read.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "disruption/autoscaler/scale_down_rules.hpp"

// Source: core/scaledown and simulator/drainability of kubernetes-sigs/cluster-autoscaler at
// 33c3f97. `pods` never has expendable ones: cluster-autoscaler does not see them.
namespace tightfit::cluster_autoscaler {

const AutoscalerRules& rules();

// Returns why it takes the node for unready, as what follows "it"; "" for a ready node.
// Source: processors/customresources and utils/taints.
std::string unready_cause(const ScaleDownFacts& facts, const SnapshotNode& node);
// Returns whether the node is unready, and too old to be taken for a starting one.
bool counts_as_unready(const ScaleDownFacts& facts, const SnapshotNode& node);
// An unhealthy cluster is not scaled at all, and an unhealthy node group is not scaled up.
// Source: clusterstate.
bool is_unhealthy(const ClusterAutoscalerFlags& flags, std::int64_t unready, std::int64_t nodes);

// `id`: of the node in the cluster, which tells the devices in use.
NodeUtilization utilization(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                            const NodePods& pods, const schedule::Cluster& cluster,
                            schedule::NodeId id);
bool is_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used);
Blocker not_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used);
// `used`: as utilization() returns it for the same arguments, with the threshold that applies.
ThresholdCause threshold_cause(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                               const NodePods& pods, const NodeUtilization& used);
// `size`: of the group, without nodes that are being deleted.
std::optional<Blocker> check_group(const ClusterAutoscalerFlags& flags, std::string_view group,
                                   std::int64_t size);
// Whether a budget that allows nothing keeps the node from being unneeded. Other pods only use it.
bool heeds_budgets(const SnapshotPod& pod);

}  // namespace tightfit::cluster_autoscaler
