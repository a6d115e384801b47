// SPDX-License-Identifier: Apache-2.0
#include "cluster/find_pods.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <string_view>

#include "base/names.hpp"
#include "base/text.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kMaxSuggestions = 5;

constexpr std::array<std::string_view, 9> kKinds = {
    "pod", "deployment", "statefulset",           "daemonset", "replicaset",
    "job", "cronjob",    "replicationcontroller", "rollout"};

}  // namespace

std::string object_kind(std::string_view word) {
  static const std::map<std::string, std::string> kShort = {{"po", "pod"},
                                                            {"deploy", "deployment"},
                                                            {"sts", "statefulset"},
                                                            {"ds", "daemonset"},
                                                            {"rs", "replicaset"},
                                                            {"cj", "cronjob"},
                                                            {"rc", "replicationcontroller"}};
  std::string kind = lower_case(word.substr(0, word.find('.')));
  const auto known = kShort.find(kind);
  if (known != kShort.end()) return known->second;
  if (kind.size() > 1 && kind.back() == 's' && kind != "daemonsets") kind.pop_back();
  return kind == "daemonsets" ? "daemonset" : kind;
}

std::vector<const SnapshotPod*> find_pods(const Snapshot& snapshot, const PodQuery& query) {
  std::vector<const SnapshotPod*> found;
  for (const SnapshotPod& pod : snapshot.pods) {
    const bool here = query.namespace_name.empty() || query.namespace_name == pod.namespace_name;
    if (here && query.labels.matches(pod.labels)) found.push_back(&pod);
  }
  return found;
}

namespace {

// The parts of a name. A kind, a namespace, or both may stand before the last "/".
struct NameParts {
  std::string kind;  // "": any
  std::string space;
  std::string name;
};

NameParts split_name(const std::string& name) {
  const std::size_t last = name.rfind('/');
  NameParts parts{{}, last == std::string::npos ? "" : name.substr(0, last), name.substr(last + 1)};
  const std::size_t slash = parts.space.rfind('/');
  parts.kind = object_kind(std::string_view(parts.space).substr(slash + 1));
  if (is_pod_kind(parts.kind)) {
    parts.space.resize(slash == std::string::npos ? 0 : slash);
  } else {
    parts.kind.clear();
  }
  return parts;
}

}  // namespace

std::vector<const SnapshotPod*> find_pods(const Snapshot& snapshot, const PodQuery& query,
                                          const std::string& name) {
  const NameParts parts = split_name(name);
  std::vector<const SnapshotPod*> found = find_pods(snapshot, query);
  const auto differs = [&](const SnapshotPod* pod) {
    const std::string pod_kind =
        pod->workload_kind.empty() ? "pod" : lower_case(pod->workload_kind);
    return pod->name != parts.name || (!parts.kind.empty() && parts.kind != pod_kind) ||
           (!parts.space.empty() && parts.space != pod->namespace_name);
  };
  found.erase(std::remove_if(found.begin(), found.end(), differs), found.end());
  return found;
}

std::vector<const SnapshotPod*> find_controlled_pods(const Snapshot& snapshot,
                                                     const PodQuery& query,
                                                     const std::string& name) {
  const NameParts parts = split_name(name);
  std::vector<const SnapshotPod*> found;
  if (parts.kind.empty() || parts.kind == "pod") return found;
  const auto is_named = [&](const WorkloadName& owner) {
    return owner.name == parts.name && equals_but_for_case(owner.kind, parts.kind) &&
           (parts.space.empty() || owner.namespace_name == parts.space);
  };
  for (const SnapshotPod* pod : find_pods(snapshot, query)) {
    const bool is_own = pod->state != PodState::kTemplate && is_named(controller_name(*pod));
    if (is_own || is_named(workload_name(*pod))) found.push_back(pod);
  }
  std::stable_partition(found.begin(), found.end(),
                        [](const SnapshotPod* pod) { return pod->state == PodState::kPending; });
  return found;
}

std::vector<const SnapshotPod*> find_unplaced_pods(const Snapshot& snapshot,
                                                   const PodQuery& query) {
  std::vector<const SnapshotPod*> found = find_pods(snapshot, query);
  const auto placed = [](const SnapshotPod* pod) {
    // The scheduler skips pods that are being deleted.
    if (pod->terminating) return true;
    return pod->state == PodState::kTemplate ? pod->has_workload : pod->state != PodState::kPending;
  };
  found.erase(std::remove_if(found.begin(), found.end(), placed), found.end());
  return found;
}

std::vector<const SnapshotPod*> find_similar_pods(const Snapshot& snapshot, const PodQuery& query,
                                                  const std::string& name) {
  const std::string bare = name.substr(name.rfind('/') + 1);
  std::vector<const SnapshotPod*> found = find_pods(snapshot, query);
  // Nearly every name contains a given single letter.
  const auto within = [](const std::string& part, const std::string& whole) {
    return part.size() >= 2 && whole.find(part) != std::string::npos;
  };
  const auto unlike = [&](const SnapshotPod* pod) {
    return bare.empty() || (!within(bare, pod->name) && !within(pod->name, bare) &&
                            nearest_name(bare, {pod->name}).empty());
  };
  found.erase(std::remove_if(found.begin(), found.end(), unlike), found.end());
  if (found.size() > kMaxSuggestions) found.resize(kMaxSuggestions);
  return found;
}

bool are_replicas(const SnapshotPod& a, const SnapshotPod& b) {
  const schedule::PodRequirements& asked = a;
  return a.controller && a.controller == b.controller && a.namespace_name == b.namespace_name &&
         a.nominated_node_name == b.nominated_node_name && a.claims == b.claims && asked == b;
}

bool is_pod_kind(std::string_view word) {
  return std::find(kKinds.begin(), kKinds.end(), object_kind(word)) != kKinds.end();
}

}  // namespace tightfit
