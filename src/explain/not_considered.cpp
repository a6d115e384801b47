// SPDX-License-Identifier: Apache-2.0
#include "explain/not_considered.hpp"

#include <fmt/format.h>

#include <set>

#include "base/names.hpp"
#include "explain/pod_answer.hpp"
#include "explain/scheduler_caveats.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit {
namespace {

// Doubts of one kind that several pods have become one caveat. `effects`: for each of these pods.
void add_shared(const std::string& what, const std::vector<Effects>& effects, Caveats& caveats) {
  const std::string subject =
      what + " of " + std::to_string(effects.size()) + (effects.size() == 1 ? " pod" : " pods");
  for (const Effects effect : effects) {
    add_caveats(caveats, {{CaveatKind::kNotSimulated, subject, effect}});
  }
}

// With a key that no node has, anti-affinity keeps nothing apart, and the API server does not mind.
void doubt_topology_keys(const Snapshot& snapshot, const SnapshotPod& pod, Caveats& caveats) {
  for (const auto& term : pod.pod_anti_affinity.required) {
    std::set<std::string_view> keys;
    for (const SnapshotNode& node : snapshot.nodes) {
      for (const auto& label : node.labels) keys.insert(label.key);
      if (keys.contains(term.topology_key)) break;
    }
    if (keys.contains(term.topology_key)) continue;
    const std::string_view meant = nearest_name(term.topology_key, {keys.begin(), keys.end()});
    if (meant.empty()) continue;
    add_caveats(caveats, {{CaveatKind::kAssumption,
                           fmt::format("no node has the label {} (did you mean {}?), so the "
                                       "anti-affinity of {} has no effect",
                                       term.topology_key, meant, pod.name),
                           kMayBeWorse}});
  }
}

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
  Caveats others;
  std::vector<Effects> devices;
  std::vector<Effects> volumes;
  std::set<WorkloadName> asked;  // one pod of each controller
  Placement placement;
  for (const SnapshotPod* pod : pods) {
    const SnapshotPod& source = *pod;
    const auto profile = profile_of(configuration, source);
    if (!profile) continue;
    const bool is_new = !source.controller || asked.insert(controller_name(source)).second;
    if (!is_new && source.unmodelled.empty() && source.claims.empty() && source.devices == 0) {
      continue;
    }
    if (source.is_new) doubt_topology_keys(cluster.snapshot(), source, others);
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
        add_caveats(others, {doubt.caveat()});
      }
    }
    if (by_devices != 0) devices.push_back(by_devices);
    if (by_volumes != 0) volumes.push_back(by_volumes);
  }
  Caveats caveats;
  add_shared("the devices", devices, caveats);
  add_shared("the volumes", volumes, caveats);
  add_caveats(caveats, others);
  add_caveats(caveats, scheduler_caveats(cluster.snapshot(), pods, configuration));
  return caveats;
}

Caveats study_caveats(const Scene& scene, const std::vector<const SnapshotPod*>& pods,
                      const std::vector<Configuration>& configurations) {
  Caveats caveats;
  for (const Configuration& each : configurations) {
    add_caveats(caveats, not_considered(scene.snapshot_cluster(), pods, each),
                configurations.size() > 1 ? kAnyEffect : kMayFitOtherwise | kMayNotStart);
  }
  add_caveats(caveats, replaced_schedulers(pods, configurations));
  return caveats;
}

}  // namespace tightfit
