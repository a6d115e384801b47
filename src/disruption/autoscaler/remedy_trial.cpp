// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/remedy_trial.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "disruption/autoscaler/cluster_autoscaler_rules.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {
namespace {

// An empty value removes the annotation.
void annotate(schedule::Labels& annotations, std::string_view key, const std::string& value = "") {
  std::erase_if(annotations, [&](const schedule::Label& each) { return each.key == key; });
  if (!value.empty()) annotations.push_back({std::string(key), value});
}

void follow_remedy(const KeepRule* rule, SnapshotPod& pod) {
  if (rule == &keep::kNotReplicated) annotate(pod.annotations, kSafeToEvict, "true");
  if (rule == &keep::kNotSafeToEvictAnnotation) annotate(pod.annotations, kSafeToEvict);
  if (rule == &keep::kDoNotDisruptPod) annotate(pod.annotations, kDoNotDisrupt);
  if (rule == &keep::kLocalStorageRequested) {
    annotate(pod.annotations, kSafeToEvictVolumes,
             fmt::format("{},{}", fmt::join(pod.host_paths, ","), fmt::join(pod.empty_dirs, ",")));
  }
}

void follow_remedy(const KeepRule* rule, SnapshotNode& node, NodeAutoscaling& autoscaling) {
  ClusterAutoscalerFlags& flags = autoscaling.flags;
  if (rule == &keep::kScaleDownDisabledAnnotation) annotate(node.annotations, kScaleDownDisabled);
  if (rule == &keep::kDoNotDisruptNode) annotate(node.annotations, kDoNotDisrupt);
  if (rule == &keep::kScaleDownDisabled) flags.scale_down_enabled = true;
  if (rule == &keep::kCustomController) flags.skip_custom_controllers = false;
  if (rule == &keep::kUnmovableKubeSystemPod) flags.skip_system_pods = false;
  if (rule == &keep::kMinReplicasReached) flags.min_replica_count = 0;
}

}  // namespace

void try_remedies(const Snapshot& snapshot, const NodeAutoscaling& autoscaling,
                  const SnapshotNode& node, std::vector<Blocker>& blockers) {
  if (blockers.empty()) return;
  const AutoscalerRules& rules = autoscaling.of(node).rules();
  NodeAutoscaling settings = autoscaling;
  SnapshotNode changed_node = node;
  for (const Blocker& each : blockers) follow_remedy(each.rule, changed_node, settings);
  const ScaleDownFacts before(snapshot, autoscaling);
  const ScaleDownFacts after(snapshot, settings);
  const auto ask = [&](const ScaleDownFacts& facts, const SnapshotNode& own,
                       const SnapshotPod* pod) {
    return pod != nullptr ? rules.check_pod(facts, *pod, pod->start_time, true)
                          : rules.check_node(facts, own, false);
  };
  for (Blocker& blocker : blockers) {
    std::optional<SnapshotPod> pod;
    if (blocker.pod != nullptr) follow_remedy(blocker.rule, pod.emplace(*blocker.pod));
    const std::vector<Blocker> known = ask(before, node, blocker.pod);
    const auto is_known = [&](const Blocker& each) {
      return std::ranges::count(known, each.rule, &Blocker::rule) > 0;
    };
    blocker.is_tried = is_known(blocker) &&
                       std::ranges::all_of(ask(after, changed_node, pod ? &*pod : nullptr),
                                           [&](const Blocker& each) {
                                             return each.rule != blocker.rule && is_known(each);
                                           });
  }
}

}  // namespace tightfit
