// SPDX-License-Identifier: Apache-2.0
#include "cluster/scene.hpp"

#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "cluster/manifest_pods.hpp"
#include "cluster/node_fit.hpp"
#include "cluster/replacement.hpp"
#include "cluster/selector_text.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit {

namespace {

std::vector<const SnapshotPod*> all_pods(const Snapshot& snapshot) {
  std::vector<const SnapshotPod*> pods;
  for (const SnapshotPod& pod : snapshot.pods) pods.push_back(&pod);
  return pods;
}

// Whether the pod waits for a node, or is a template from one of the given manifests.
bool is_asked(const SnapshotPod& pod, bool is_new) {
  return pod.state == PodState::kPending ? !pod.terminating
                                         : pod.state == PodState::kTemplate && is_new;
}

// The highest priority of pods that may preempt others.
std::int32_t highest_priority(const Snapshot& snapshot, const SceneOptions& options) {
  std::int32_t highest = std::numeric_limits<std::int32_t>::min();
  for (const SnapshotPod& pod : snapshot.pods) {
    const bool is_placed = is_asked(pod, is_from_manifests(pod, options.manifests)) ||
                           (options.from_empty && pod.state == PodState::kBound);
    if (is_placed && !pod.never_preempts) highest = std::max(highest, pod.priority);
  }
  return highest;
}

}  // namespace

bool is_from_manifests(const SnapshotPod& pod, const std::vector<std::string>& manifests) {
  return std::any_of(manifests.begin(), manifests.end(), [&](const std::string& input) {
    const std::string_view file = pod.place.file;
    return file == input || (file.starts_with(input) && file.size() > input.size() &&
                             (input.ends_with('/') || file[input.size()] == '/'));
  });
}

bool replaces_pods(const SnapshotPod& manifest, const SceneOptions& options) {
  const std::string& kind = manifest.workload_kind;
  return (has_replica_sets(kind) || kind == "StatefulSet" || kind == "DaemonSet") &&
         !options.replicas && is_from_manifests(manifest, options.manifests);
}

std::unordered_set<const SnapshotPod*> replaced_pods(const Snapshot& snapshot,
                                                     const SceneOptions& options) {
  std::set<WorkloadName> workloads;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (replaces_pods(pod, options)) workloads.insert(workload_name(pod));
  }
  std::unordered_set<const SnapshotPod*> replaced;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (pod.state != PodState::kBound && pod.state != PodState::kPending) continue;
    if (workloads.contains(workload_name(pod))) replaced.insert(&pod);
  }
  return replaced;
}

std::int64_t count_pods(const Snapshot& snapshot, const SceneOptions& options) {
  Int128 count = 0;
  for (const SnapshotPod& pod : snapshot.pods) {
    const bool is_new = is_from_manifests(pod, options.manifests);
    if (is_new && is_daemon(pod)) {
      count += snapshot.nodes.size();
    } else if (is_new || pod.state != PodState::kTemplate) {
      count += is_new ? wanted_pods(pod, options) : 1;
    }
  }
  return saturated(count);
}

Scene::Scene(const Snapshot& snapshot, const SceneOptions& options)
    : cluster_(snapshot, all_pods(snapshot)),
      mix_(cluster_),
      tenants_(cluster_.scheduled().nodes().size()) {
  schedule::Cluster& cluster = cluster_.scheduled();
  const auto bound = static_cast<schedule::PodId>(cluster.pods().size());
  const std::int32_t highest = options.preemption ? highest_priority(snapshot, options)
                                                  : std::numeric_limits<std::int32_t>::min();
  std::unordered_set<const SnapshotPod*> replaced;
  if (options.from_empty && !options.manifests.empty()) replaced = replaced_pods(snapshot, options);
  for (schedule::PodId id = 0; id < bound; ++id) {
    const SnapshotPod& pod = cluster_.pod(id);
    const schedule::NodeId node = cluster.pods()[id].node;
    if (node == schedule::kNoNode) continue;
    if (pod.terminating) {
      SnapshotPod& copy = undeleted_.emplace(&pod, pod).first->second;
      copy.terminating = false;
      copy.deletion_time = 0;
    }
    if (replaced.contains(&pod)) {
      cluster.remove_pod(id);
      continue;
    }
    if (!options.from_empty || belongs_to_node(pod)) {
      if (pod.priority < highest) {
        cluster.remove_pod(id);
        add_running(pod, node, /*stays=*/true);
      } else if (!belongs_to_node(pod)) {
        ++tenants_[node];
      }
      continue;
    }
    cluster.remove_pod(id);
    if (!pod.terminating) add_running(pod, node, /*stays=*/false);
  }
  for (const SnapshotPod& pod : snapshot.pods) {
    const bool is_new = is_from_manifests(pod, options.manifests);
    const std::int64_t copies = is_new ? wanted_pods(pod, options) : 1;
    if (pod.state == PodState::kPending) cluster.end_nomination(pod);
    if (!is_asked(pod, is_new) || replaced.contains(&pod)) continue;
    if (is_daemon(pod)) {
      add_daemons(pod);
    } else if (pod.node_name.empty() && !pod.claim_templates.empty() && !options.replicas) {
      add_members(pod);
    } else if (pod.node_name.empty()) {
      add({&pod, &pod}, copies);
    } else {
      add({&pod, &asked_.emplace_back(waiting_pod(pod))}, copies);
    }
  }
  std::stable_sort(pods_.begin(), pods_.end(), [](const ScenePod& a, const ScenePod& b) {
    return starts_before(*a.source, *b.source);
  });
}

// One for each node that may have it, and for no other.
void Scene::add_daemons(const SnapshotPod& pod) {
  for (const schedule::NodeId node : NodeRules(cluster_.scheduled(), nullptr, pod).allowed()) {
    if (pod.pinned && cluster_.node(node).name != pod.node_name) continue;
    schedule::Pod& asked = asked_.emplace_back(waiting_pod(pod));
    pin_to_node(asked, cluster_.node(node).name);
    add({&pod, &asked}, 1);
  }
}

void Scene::add_members(const SnapshotPod& set) {
  std::int64_t place = 0;
  for (; place < set.replicas; ++place) {
    SnapshotPod& member = members_.emplace_back(set);
    if (!add_own_claims(set, place, cluster().volumes(), member)) break;
    add({&member, &member}, 1);
  }
  add({&set, &set}, set.replicas - place);
}

const SnapshotPod& Scene::undeleted(const SnapshotPod& pod) const {
  const auto copy = undeleted_.find(&pod);
  return copy != undeleted_.end() ? copy->second : pod;
}

void Scene::add_running(const SnapshotPod& pod, schedule::NodeId node, bool stays) {
  schedule::Pod& asked = asked_.emplace_back(
      stays ? moved_pod(pod) : replacement_pod(snapshot(), pod, cluster().volumes()));
  asked.start_time = pod.start_time;  // preemption spares the older pods
  add({&pod, &asked, node, 0, stays}, 1);
}

void Scene::add(ScenePod pod, std::int64_t copies) {
  pod.load = cluster_.scheduled().facts().load_of(*pod.asked);
  pods_.insert(pods_.end(), static_cast<std::size_t>(copies), pod);
  if (!pod.stays) asked_count_ += static_cast<std::size_t>(copies);
}

namespace {

struct Controlled {
  const SnapshotPod* first = nullptr;
  std::int64_t pods = 0;
};

std::vector<Controlled> controlled_pods(const Snapshot& snapshot) {
  std::vector<Controlled> all;
  std::map<WorkloadName, std::size_t> places;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (!is_reschedulable(pod)) continue;
    const auto [place, is_new] = places.try_emplace(controller_name(pod), all.size());
    if (is_new) all.push_back({&pod, 0});
    ++all[place->second].pods;
  }
  return all;
}

// Equal for pods with the same tolerations, selector and required affinity, and for few others.
std::string node_rules_key(const schedule::Pod& pod) {
  std::string key = pod.node_affinity.required ? node_terms_text(*pod.node_affinity.required) : "";
  for (const schedule::Label& label : pod.node_selector) key.append(label.key).append(label.value);
  for (const schedule::Toleration& each : pod.tolerations) key.append(each.key).append(each.value);
  return key;
}

}  // namespace

PodMix::PodMix(SnapshotCluster& cluster)
    : devices_(cluster), open_(cluster.scheduled().nodes().size()) {
  // Thousands of workloads share a few rules and sizes, and measuring takes time for each kind.
  std::unordered_map<std::string, std::vector<std::pair<const SnapshotPod*, std::size_t>>> rules;
  std::map<std::vector<std::int64_t>, std::size_t> places;  // in kinds_
  for (const Controlled& controlled : controlled_pods(cluster.snapshot())) {
    const SnapshotPod& pod = *controlled.first;
    auto& known = rules[node_rules_key(pod)];
    auto open = std::find_if(known.begin(), known.end(), [&](const auto& other) {
      return other.first->tolerations == pod.tolerations &&
             other.first->node_selector == pod.node_selector &&
             other.first->node_affinity.required == pod.node_affinity.required;
    });
    if (open == known.end()) {
      open = known.insert(open, {&pod, allowed_.size()});
      std::vector<bool>& allowed = allowed_.emplace_back(open_.size());
      for (const schedule::NodeId node : NodeRules(cluster.scheduled(), nullptr, pod).allowed()) {
        allowed[node] = open_[node] = true;
      }
    }
    PodKind kind{0, cluster.scheduled().facts().amounts_of(pod.filter_request), open->second};
    devices_.add_to_requests(pod.devices, kind.requests);
    std::vector<std::int64_t> key = {static_cast<std::int64_t>(kind.nodes)};
    for (const schedule::Amount& request : kind.requests) {
      key.push_back(request.resource);
      key.push_back(request.amount);
    }
    const auto [place, is_new] = places.try_emplace(std::move(key), kinds_.size());
    if (is_new) kinds_.push_back(std::move(kind));
    kinds_[place->second].pods += controlled.pods;
  }
}

std::int64_t PodMix::total(schedule::ResourceId resource) const {
  Int128 total = 0;
  for (const PodKind& kind : kinds_) {
    for (const schedule::Amount& request : kind.requests) {
      if (request.resource == resource) total += Int128{request.amount} * kind.pods;
    }
  }
  return saturated(total);
}

}  // namespace tightfit
