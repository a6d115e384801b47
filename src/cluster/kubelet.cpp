// SPDX-License-Identifier: Apache-2.0
#include "cluster/kubelet.hpp"

#include <fmt/format.h>

#include <cstdint>
#include <limits>
#include <optional>

#include "cluster/node_fit.hpp"

namespace tightfit {

schedule::Profile kubelet_profile(const schedule::Profile& profile) {
  using schedule::Plugin;
  schedule::Profile own;
  own.scheduler_name = profile.scheduler_name;
  own.semantics = profile.semantics;
  own.fit = profile.fit;  // reports describe it
  own.pre_filter = {Plugin::kNodeResourcesFit, Plugin::kNodeAffinity, Plugin::kNodePorts};
  own.filter = {Plugin::kNodeName, Plugin::kNodeResourcesFit, Plugin::kNodeAffinity,
                Plugin::kNodePorts, Plugin::kTaintToleration};
  return own;
}

schedule::Pod kubelet_pod(schedule::Pod pod, const std::string& node_name) {
  pod.node_name = node_name;
  pod.nominated_node_name.clear();
  // A kubelet heeds only NoExecute taints, and keeps no room for nominated pods.
  pod.tolerations.push_back(
      {"", schedule::TolerationOperator::kExists, "", schedule::TaintEffect::kNoSchedule});
  pod.priority = std::numeric_limits<std::int32_t>::max();
  return pod;
}

std::string kubelet_refusal(schedule::Cluster& cluster, const schedule::Pod& pod,
                            Semantics semantics) {
  const std::optional<schedule::NodeId> node = cluster.find_node(pod.node_name);
  if (!node) return fmt::format("there is no node {}", pod.node_name);
  schedule::Profile profile = kubelet_profile({});
  profile.semantics = semantics;
  const schedule::Pod asked = kubelet_pod(pod, pod.node_name);
  const schedule::Cycle cycle = make_cycle(cluster, profile, asked);
  schedule::NodeFilters filters(cycle);
  const std::optional<schedule::Refusal> refusal =
      filters.refused_pod() ? filters.refused_pod() : filters.refuse(*node);
  if (!refusal) return "";
  // As the pod's status.reason will have it.
  const std::string reason = refusal->resources.empty()
                                 ? std::string(schedule::plugin_name(refusal->plugin))
                                 : "OutOf" + refusal->resources.front();
  return fmt::format("the kubelet of {} would reject it ({})", pod.node_name, reason);
}

}  // namespace tightfit
