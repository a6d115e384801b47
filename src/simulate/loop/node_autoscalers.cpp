// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/node_autoscalers.hpp"

#include <algorithm>

namespace tightfit::loop {

NodeAutoscalers::NodeAutoscalers(ClusterState& state, const Configuration& configuration,
                                 const NodeGroups& groups, const NodeAutoscaling& autoscaling,
                                 Millis boot)
    : bill_{.until = state.now()} {
  for (const LiveNode& node : state.nodes()) {
    if (node.source != nullptr) bill_.count(state.now(), node.price, 1);
  }
  if (autoscaling.has(NodeAutoscaler::kClusterAutoscaler)) {
    cluster_autoscaler_.emplace(state, configuration, groups, autoscaling, boot, bill_);
  }
  if (autoscaling.has(NodeAutoscaler::kKarpenter)) {
    karpenter_.emplace(state, configuration, groups, autoscaling, boot, bill_);
  }
}

Millis NodeAutoscalers::next_scan() const {
  return std::min(cluster_autoscaler_ ? cluster_autoscaler_->next_scan() : INT64_MAX,
                  karpenter_ ? karpenter_->next_scan() : INT64_MAX);
}

// If both are due, the loop lets the scheduler act and then comes back for the other one.
void NodeAutoscalers::scan(ClusterState& state, schedule::Schedulers& schedulers) {
  if (karpenter_ && karpenter_->next_scan() <= state.now()) {
    karpenter_->scan(state, schedulers);
  } else {
    cluster_autoscaler_->scan(state, schedulers);
  }
}

// Neither can tell whether the other one will change the cluster meanwhile.
void NodeAutoscalers::skip_idle_scans(const ClusterState& state, Millis until) {
  if (!karpenter_) cluster_autoscaler_->skip_idle_scans(state, until);
  if (!cluster_autoscaler_) karpenter_->skip_idle_scans(state, until);
}

void NodeAutoscalers::stop_scale_down() {
  if (cluster_autoscaler_) cluster_autoscaler_->stop_scale_down();
  if (karpenter_) karpenter_->stop_disruption();
}

bool NodeAutoscalers::is_busy() const {
  return (cluster_autoscaler_ && cluster_autoscaler_->is_busy()) ||
         (karpenter_ && karpenter_->is_busy());
}

}  // namespace tightfit::loop
