// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/alike_pods.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace tightfit::loop {

AlikePods::AlikePods(const Snapshot& snapshot) {
  const auto add = [this](const std::optional<schedule::LabelSelector>& selector) {
    if (!selector) return;
    for (const auto& each : selector->match_labels) read_keys_.insert(each.key);
    for (const auto& each : selector->match_expressions) read_keys_.insert(each.key);
  };
  for (const SnapshotPod& pod : snapshot.pods) {
    for (const auto* affinity : {&pod.pod_affinity, &pod.pod_anti_affinity}) {
      for (const auto& each : affinity->required) add(each.label_selector);
      // Karpenter requires what a pod prefers.
      for (const auto& each : affinity->preferred) add(each.term.label_selector);
    }
    for (const auto& each : pod.spread_constraints) add(each.label_selector);
  }
  for (const schedule::Service& service : snapshot.surroundings.services) {
    if (!service.selector) continue;
    for (const schedule::Label& each : *service.selector) read_keys_.insert(each.key);
  }
}

const schedule::Pod* AlikePods::first_like(const schedule::Pod& pod) {
  if (!pod.claims.empty() || !pod.nominated_node_name.empty() || pod.gated) return &pod;
  std::vector<std::string_view> labels;
  for (const auto& [key, value] : pod.labels) {
    if (read_keys_.contains(key)) labels.insert(labels.end(), {key, value});
  }
  auto& similar = known_[{pod.namespace_name, pod.filter_request.milli_cpu,
                          pod.filter_request.memory, std::move(labels)}];
  const auto found = std::ranges::find_if(similar, [&](const schedule::Pod* other) {
    return static_cast<const schedule::PodRequirements&>(pod) == *other &&
           pod.priority == other->priority && pod.never_preempts == other->never_preempts &&
           pod.scheduler_name == other->scheduler_name;
  });
  return found != similar.end() ? *found : similar.emplace_back(&pod);
}

}  // namespace tightfit::loop
