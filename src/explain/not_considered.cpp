// SPDX-License-Identifier: Apache-2.0
#include "explain/not_considered.hpp"

#include <unordered_set>

#include "explain/pod_answer.hpp"

namespace tightfit {
namespace {

// Doubts of one kind, which many pods may have, as one caveat.
struct SharedDoubt {
  std::string what;
  std::size_t pods = 0;
  Effects effect = 0;

  void add(Effects of_pod) {
    pods += of_pod != 0 ? 1 : 0;
    effect |= of_pod;
  }
  Caveat caveat() const {
    return {CaveatKind::kNotSimulated,
            what + " of " + std::to_string(pods) + (pods == 1 ? " pod" : " pods"), effect};
  }
};

}  // namespace

Caveats not_considered(const Scene& scene, const Configuration& configuration) {
  std::vector<const SnapshotPod*> pods;
  for (const ScenePod& pod : scene.pods()) {
    if (!pod.stays) pods.push_back(pod.source);
  }
  return not_considered(scene.snapshot_cluster(), pods, configuration);
}

Caveats not_considered(const SnapshotCluster& cluster, const std::vector<const SnapshotPod*>& pods,
                       const Configuration& configuration) {
  Caveats caveats;
  SharedDoubt devices{"the devices"};
  SharedDoubt volumes{"the volumes"};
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
    Effects by_devices = 0;
    Effects by_volumes = 0;
    for (const Doubt& doubt : find_doubts(cluster, placement)) {
      if (doubt.kind == DoubtKind::kDevices) {
        by_devices |= doubt.caveat().effect;
      } else if (doubt.kind == DoubtKind::kVolumes || doubt.kind == DoubtKind::kClaim) {
        by_volumes |= doubt.caveat().effect;
      } else {
        add_caveats(caveats, {doubt.caveat()});
      }
    }
    devices.add(by_devices);
    volumes.add(by_volumes);
  }
  if (volumes.pods > 0) caveats.insert(caveats.begin(), volumes.caveat());
  if (devices.pods > 0) caveats.insert(caveats.begin(), devices.caveat());
  return caveats;
}

Caveats study_caveats(const Scene& scene, const std::vector<const SnapshotPod*>& pods,
                      const std::vector<Configuration>& configurations) {
  Caveats caveats;
  for (const Configuration& each : configurations) {
    add_caveats(caveats, not_considered(scene.snapshot_cluster(), pods, each),
                configurations.size() > 1 ? kAnyEffect : kMayFitOtherwise);
  }
  return caveats;
}

}  // namespace tightfit
