// SPDX-License-Identifier: Apache-2.0
#include "cluster/protection.hpp"

#include "document/scalar_parsers.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {

std::string_view value_at(const schedule::Labels& labels, std::string_view key) {
  for (const schedule::Label& label : labels) {
    if (label.key == key) return label.value;
  }
  return {};
}

std::string protecting_annotation(const SnapshotNode& node) {
  for (const std::string_view key : {kScaleDownDisabled, kDoNotDisrupt, kDoNotConsolidate}) {
    if (value_at(node.annotations, key) == "true") return std::string(key) + "=true";
  }
  return "";
}

std::string protecting_annotation(const SnapshotPod& pod) {
  if (pod.terminating || pod.state == PodState::kTerminal) return "";
  const bool stays_with_node =
      pod.controller && (pod.controller->kind == "DaemonSet" || pod.controller->kind == "Node");
  for (const auto& [key, value] : pod.annotations) {
    const bool protects =
        (key == kSafeToEvict && !stays_with_node &&
         (value == "false" || value == "on-completion")) ||
        (key == kDoNotDisrupt && (value == "true" || parse_duration(value).value_or(0) > 0)) ||
        (key == kDoNotEvict && value == "true");
    if (protects) return std::string(key).append("=").append(value);
  }
  return "";
}

bool may_lose_volume(const SnapshotPod& pod, std::string_view volume) {
  if (value_at(pod.annotations, kSafeToEvict) == "true") return true;
  // cluster-autoscaler does not trim spaces around the names.
  const std::string names = "," + std::string(value_at(pod.annotations, kSafeToEvictVolumes)) + ",";
  return !volume.empty() && names.find("," + std::string(volume) + ",") != std::string::npos;
}

}  // namespace tightfit
