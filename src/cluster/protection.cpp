// SPDX-License-Identifier: Apache-2.0
#include "cluster/protection.hpp"

#include "document/scalar_parsers.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {

std::string protecting_annotation(const SnapshotNode& node) {
  for (const std::string_view key : {kScaleDownDisabled, kDoNotDisrupt, kDoNotConsolidate}) {
    if (value_at(node.annotations, key) == "true") return std::string(key) + "=true";
  }
  return "";
}

std::string protecting_annotation(const SnapshotPod& pod) {
  if (pod.terminating || pod.state == PodState::kTerminal) return "";
  for (const auto& [key, value] : pod.annotations) {
    const bool protects =
        (key == kSafeToEvict && !belongs_to_node(pod) &&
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
