// SPDX-License-Identifier: Apache-2.0
#include "explain/not_considered.hpp"

#include <algorithm>
#include <unordered_set>

#include "explain/pod_answer.hpp"

namespace tightfit {
namespace {

std::string of_pods(const std::string& what, std::size_t pods) {
  return what + " of " + std::to_string(pods) + (pods == 1 ? " pod" : " pods");
}

}  // namespace

std::vector<std::string> not_considered(const Scene& scene, const Configuration& configuration) {
  std::vector<const SnapshotPod*> pods;
  for (const ScenePod& pod : scene.pods()) {
    if (!pod.stays) pods.push_back(pod.source);
  }
  return not_considered(scene.snapshot_cluster(), pods, configuration);
}

std::vector<std::string> not_considered(const SnapshotCluster& cluster,
                                        const std::vector<const SnapshotPod*>& pods,
                                        const Configuration& configuration) {
  std::vector<std::string> reasons;
  std::size_t with_devices = 0;
  std::size_t with_volumes = 0;
  std::unordered_set<std::string> asked;  // one pod of each controller
  Placement placement;
  for (const SnapshotPod* pod : pods) {
    const SnapshotPod& source = *pod;
    const auto profile = profile_of(configuration, source);
    if (!profile) continue;
    const bool is_new =
        !source.controller || asked
                                  .insert(source.namespace_name + "/" + source.controller->kind +
                                          "/" + source.controller->name)
                                  .second;
    if (!is_new && source.unmodelled.empty() && source.claims.empty() && source.devices == 0)
      continue;
    placement.pod = &source;
    placement.asked = source;
    placement.profile = &configuration.profiles[*profile];
    bool has_devices = false;
    bool has_volumes = false;
    for (const Doubt& doubt : find_doubts(cluster, placement)) {
      if (doubt.kind == DoubtKind::kDevices) {
        has_devices = true;
      } else if (doubt.kind == DoubtKind::kVolumes || doubt.kind == DoubtKind::kClaim) {
        has_volumes = true;
      } else if (std::find(reasons.begin(), reasons.end(), doubt.text()) == reasons.end()) {
        reasons.push_back(doubt.text());
      }
    }
    if (has_devices) ++with_devices;
    if (has_volumes) ++with_volumes;
  }
  if (with_volumes > 0) reasons.insert(reasons.begin(), of_pods("the volumes", with_volumes));
  if (with_devices > 0) reasons.insert(reasons.begin(), of_pods("the devices", with_devices));
  return reasons;
}

}  // namespace tightfit
