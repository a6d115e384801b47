// SPDX-License-Identifier: Apache-2.0
#include "cluster/snapshot_cluster.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>

namespace tightfit {
namespace {

// A controller: its namespace, API version, kind and name. They point into the objects.
using Owner = std::array<std::string_view, 4>;

Owner owner_of(const std::string& namespace_name, const schedule::ControllerReference& reference) {
  return {namespace_name, reference.api_version, reference.kind, reference.name};
}

// Whether PodTopologySpread uses the selector of such a controller. It does not for Jobs and
// DaemonSets.
bool spreads(const schedule::ControllerReference& reference) {
  return reference.kind == "ReplicaSet" || reference.kind == "StatefulSet" ||
         reference.kind == "ReplicationController";
}

// Whether the input has only nodes and pods.
bool has_nothing_else(const KindsPresent& present) {
  return !present.namespaces && !present.services && !present.replication_controllers &&
         !present.replica_sets && !present.stateful_sets;
}

schedule::Surroundings surroundings_for(const Snapshot& snapshot,
                                        const std::vector<const SnapshotPod*>& asked) {
  schedule::Surroundings surroundings = snapshot.surroundings;
  if (!has_nothing_else(snapshot.present)) return surroundings;
  std::set<Owner> known;
  for (const schedule::Controller& controller : snapshot.surroundings.controllers) {
    known.insert(owner_of(controller.namespace_name, controller.reference));
  }
  // The labels that all pods of a controller have in common.
  std::map<Owner, std::optional<schedule::Labels>> shared;
  for (const SnapshotPod* pod : asked) {
    if (!pod->controller || !spreads(*pod->controller)) continue;
    const Owner owner = owner_of(pod->namespace_name, *pod->controller);
    if (!known.contains(owner)) shared.try_emplace(owner, std::nullopt);
  }
  if (shared.empty()) return surroundings;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (!pod.controller) continue;
    const auto found = shared.find(owner_of(pod.namespace_name, *pod.controller));
    if (found == shared.end()) continue;
    std::optional<schedule::Labels>& labels = found->second;
    if (!labels) labels = pod.labels;
    std::erase_if(*labels, [&](const schedule::Label& label) {
      return std::find(pod.labels.begin(), pod.labels.end(), label) == pod.labels.end();
    });
  }
  for (auto& [owner, labels] : shared) {
    const auto& [namespace_name, api_version, kind, name] = owner;
    surroundings.controllers.push_back(
        {std::string(namespace_name),
         {std::string(api_version), std::string(kind), std::string(name)},
         schedule::LabelSelector{std::move(labels).value_or(schedule::Labels()), {}}});
  }
  return surroundings;
}

}  // namespace

SnapshotCluster::SnapshotCluster(const Snapshot& snapshot,
                                 const std::vector<const SnapshotPod*>& asked)
    : snapshot_(snapshot), cluster_(surroundings_for(snapshot, asked)) {
  for (const SnapshotNode& node : snapshot.nodes) {
    cluster_.set_node(node);
    nodes_.push_back(&node);
  }
  for (const SnapshotPod& pod : snapshot.pods) {
    if (pod.state == PodState::kPending) cluster_.nominate(pod);
    if (pod.state != PodState::kBound) continue;
    const schedule::PodId id = cluster_.add_pod(pod, pod.node_name);
    pods_.push_back(&pod);
    if (cluster_.pods()[id].node == schedule::kNoNode) ++lost_pods_;
  }
}

PodAside::PodAside(SnapshotCluster& cluster, const SnapshotPod& pod) : trial_(cluster.scheduled()) {
  const auto is_old = [&pod](const SnapshotPod& other) {
    return other.controller == pod.controller && other.namespace_name == pod.namespace_name;
  };
  for (schedule::PodId id = 0; id < cluster.pod_count(); ++id) {
    const SnapshotPod& other = cluster.pod(id);
    if (&other == &pod || (is_daemon(pod) && is_old(other))) cluster.scheduled().remove_pod(id);
  }
}

std::int64_t latest_time(const Snapshot& snapshot) {
  std::int64_t latest = 0;
  for (const SnapshotNode& node : snapshot.nodes) latest = std::max(latest, node.heartbeat_time);
  for (const SnapshotPod& pod : snapshot.pods) {
    latest = std::max(
        {latest, pod.creation_time, pod.start_time, pod.pod.status.ready_since.value_or(0) / 1000});
  }
  return latest;
}

schedule::Pod waiting_pod(const SnapshotPod& pod) {
  schedule::Pod waiting = pod;
  waiting.node_name.clear();
  return waiting;
}

}  // namespace tightfit
