// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/scale_target.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "api/label_selector.hpp"
#include "base/names.hpp"
#include "base/text.hpp"

namespace tightfit::hpa {
namespace {

constexpr std::pair<std::string_view, std::string_view> kScalableKinds[] = {
    {"Deployment", "apps/v1"},
    {"StatefulSet", "apps/v1"},
    {"ReplicaSet", "apps/v1"},
    {"ReplicationController", "v1"}};

// A ReplicaSet is named after its Deployment or Rollout, with the hash that its pods have as a
// label.
std::string top_owner(const SnapshotPod& pod) {
  if (!pod.controller) return "";
  const std::string& name = pod.controller->name;
  for (const schedule::Label& label : pod.labels) {
    if (pod.controller->kind != "ReplicaSet" || !name.ends_with('-' + label.value)) continue;
    const std::string above = name.substr(0, name.size() - label.value.size() - 1);
    if (label.key == "pod-template-hash") return "Deployment/" + above;
    if (label.key == "rollouts-pod-template-hash") return "Rollout/" + above;
  }
  return pod.controller->kind + '/' + name;
}

bool is_pod_of_target(const SnapshotPod& pod, const Workload& target) {
  if (!pod.controller) return false;
  const std::string& name = pod.controller->name;
  if (pod.controller->kind == target.kind) return name == target.name;
  const std::string owner = top_owner(pod);
  if (!owner.starts_with("ReplicaSet/")) return owner == target.kind + '/' + target.name;
  return name.substr(0, name.rfind('-')) == target.name;  // a dump without the label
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
    pods.push_back({pod->name, top_owner(*pod)});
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
