// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/scale_target.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "api/label_selector.hpp"
#include "base/names.hpp"
#include "base/text.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit::hpa {
namespace {

constexpr std::pair<std::string_view, std::string_view> kScalableKinds[] = {
    {"Deployment", "apps/v1"},
    {"StatefulSet", "apps/v1"},
    {"ReplicaSet", "apps/v1"},
    {"ReplicationController", "v1"}};

std::string owner_text(const SnapshotPod& pod) {
  const WorkloadName owner = workload_name(pod);
  return pod.controller ? fmt::format("{}/{}", owner.kind, owner.name) : "";
}

// An autoscaler may scale the workload at the top, or the pod's own controller.
bool is_pod_of_target(const SnapshotPod& pod, const Workload& target) {
  const WorkloadName name{target.namespace_name, target.kind, target.name};
  return pod.controller && (workload_name(pod) == name || controller_name(pod) == name);
}

}  // namespace

std::string unscalable_reason(const ObjectReference& reference) {
  const std::string_view group = api_group(reference.api_version);
  if (group.find('.') != std::string_view::npos) {
    return "";  // that of every custom resource has one
  }
  for (const auto& [kind, version] : kScalableKinds) {
    if (!equals_but_for_case(kind, reference.kind)) continue;
    if (group != api_group(version)) {
      return fmt::format("the API group \"{}\" has no {}; use apiVersion {}", group, kind, version);
    }
    // Discovery knows each kind in lower case as well.
    if (reference.kind == kind || reference.kind == lower_case(kind)) return "";
    return fmt::format("the kind is spelled {}", kind);
  }
  return fmt::format("the API group \"{}\" has no {} with a scale subresource", group,
                     reference.kind);
}

std::vector<ForeignPod> foreign_pods(const Workload& target,
                                     std::span<const SnapshotPod* const> selected) {
  const bool owns_some = std::ranges::any_of(
      selected, [&](const SnapshotPod* pod) { return is_pod_of_target(*pod, target); });
  const bool custom = api_group(target.api_version).find('.') != std::string_view::npos;
  std::vector<ForeignPod> pods;
  if (custom && !owns_some) return pods;
  for (const SnapshotPod* pod : selected) {
    // The controller ignores these. If no pod is the target's, the input may just lack all owners.
    if (pod->terminating || pod->pod.status.phase == PodPhase::kFailed) continue;
    if (is_pod_of_target(*pod, target) || (!pod->controller && !owns_some)) continue;
    pods.push_back({pod->name, owner_text(*pod)});
  }
  return pods;
}

std::string foreign_pods_text(std::span<const ForeignPod> pods) {
  constexpr std::size_t kShown = 3;
  std::string text;
  for (const ForeignPod& pod : pods.first(std::min(pods.size(), kShown))) {
    text += fmt::format("{}{} ({})", text.empty() ? "" : ", ", pod.name,
                        pod.owner.empty() ? "no controller" : pod.owner);
  }
  return pods.size() > kShown ? fmt::format("{} and {} more", text, pods.size() - kShown) : text;
}

std::vector<std::string> overlapping_workloads(const Workload& target,
                                               std::span<const SnapshotPod* const> templates) {
  std::vector<std::string> names;
  // A target without a template of its own uses that of another workload.
  if (target.pod == nullptr || target.pod->pod.containers.empty()) return names;
  if (!target.selector || !selector_problem(*target.selector).empty()) return names;
  for (const SnapshotPod* pod : templates) {
    if (pod == target.pod || !selects(*target.selector, pod->labels)) continue;
    names.push_back(pod->workload_kind + '/' + pod->name);
  }
  return names;
}

}  // namespace tightfit::hpa
