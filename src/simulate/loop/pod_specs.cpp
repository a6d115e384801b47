// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/pod_specs.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cluster/protection.hpp"
#include "cluster/snapshot_cluster.hpp"
#include "kube/schema/object_kinds.hpp"

namespace tightfit::loop {
namespace {

constexpr std::string_view kZoneLabel = "topology.kubernetes.io/zone";
constexpr std::string_view kRevisionHash = "controller-revision-hash";

// Also in the selectors that matchLabelKeys has extended by the label.
void relabel(schedule::Pod& pod, std::string_view key, const std::string& value) {
  const std::string before(value_at(pod.labels, key));
  const auto update = [&](std::optional<schedule::LabelSelector>& selector) {
    if (!selector) return;
    for (schedule::SelectorRequirement& each : selector->match_expressions) {
      if (each.key == key && each.values == std::vector{before}) each.values = {value};
    }
  };
  for (auto& constraint : pod.spread_constraints) update(constraint.label_selector);
  for (schedule::PodAffinity* affinity : {&pod.pod_affinity, &pod.pod_anti_affinity}) {
    for (auto& term : affinity->required) update(term.label_selector);
    for (auto& preferred : affinity->preferred) update(preferred.term.label_selector);
  }
  std::erase_if(pod.labels, [&](const schedule::Label& label) { return label.key == key; });
  pod.labels.push_back({std::string(key), value});
}

// Gives the pod the name and the claims of its ordinal. A claim that does not exist yet is left
// out: its volume would be created where the pod goes.
void give_identity(const WorkloadFacts& facts, std::int64_t ordinal,
                   const schedule::Volumes& volumes, schedule::Pod& pod) {
  const auto own = facts.members.find(ordinal);
  const bool has_own = own != facts.members.end();
  const std::string name = has_own ? own->second->name : fmt::format("{}-{}", facts.name, ordinal);
  if (pod.name == name) return;
  const auto is_claim_of = [](const schedule::Pod& member, const schedule::PodClaim& claim) {
    return claim.name.ends_with("-" + member.name);
  };
  if (!facts.members.empty()) {
    const schedule::Pod& model = has_own ? *own->second : *facts.members.begin()->second;
    std::erase_if(pod.claims, [&](const auto& claim) { return is_claim_of(pod, claim); });
    for (const schedule::PodClaim& claim : model.claims) {
      if (!is_claim_of(model, claim)) continue;
      std::string renamed = claim.name.substr(0, claim.name.size() - model.name.size()) + name;
      if (volumes.claim(pod.namespace_name, renamed) == nullptr) continue;
      pod.claims.push_back({std::move(renamed), false});
    }
  }
  pod.name = name;
  relabel(pod, "statefulset.kubernetes.io/pod-name", name);
  relabel(pod, "apps.kubernetes.io/pod-index", std::to_string(ordinal));
}

void require_zone(schedule::Pod& pod, const std::string& zone) {
  schedule::NodeSelectorTerm term;
  term.match_expressions = {{std::string(kZoneLabel), schedule::SelectorOperator::kIn, {zone}}};
  pod.volume_node_selectors.push_back({std::move(term)});
}

}  // namespace

const SnapshotPod& source_of(const LiveWorkload& workload, std::uint32_t revision,
                             std::int64_t ordinal) {
  const SnapshotPod& source = *workload.revisions[revision].source;
  if (workload.kind != WorkloadKind::kStatefulSet || source.state == PodState::kTemplate) {
    return source;
  }
  const auto own = workload.facts->members.find(ordinal);
  return own != workload.facts->members.end() ? *own->second : source;
}

schedule::Pod make_spec(const LiveWorkload& workload, std::uint32_t revision, std::int64_t ordinal,
                        const schedule::Volumes& volumes) {
  const SnapshotPod& source = source_of(workload, revision, ordinal);
  schedule::Pod pod = waiting_pod(source);
  pod.nominated_node_name.clear();
  pod.terminating = pod.preempted = false;
  pod.start_time = 0;
  if (workload.kind == WorkloadKind::kStatefulSet) {
    give_identity(*workload.facts, ordinal, volumes, pod);
  } else if (workload.kind == WorkloadKind::kDaemonSet && !pinned_node(pod).empty()) {
    pod.node_affinity.required.reset();
  }
  std::erase_if(pod.claims, [&](const schedule::PodClaim& each) {
    if (each.ephemeral) return true;  // each pod gets a new one
    if (const auto zone = workload.volume_zones.find(each.name);
        zone != workload.volume_zones.end()) {
      if (!zone->second.empty()) require_zone(pod, zone->second);
      return true;
    }
    // The volumes of a running pod exist, whether the input has them or not.
    const auto* const claim = volumes.claim(pod.namespace_name, each.name);
    return source.state == PodState::kBound &&
           (claim == nullptr || (claim->bound && volumes.volume(claim->volume_name) == nullptr));
  });
  if (const std::string& hash = workload.revisions[revision].hash; !hash.empty()) {
    const bool is_deployment = workload.kind == WorkloadKind::kDeployment;
    relabel(pod, is_deployment ? kTemplateHash : kRevisionHash, hash);
    // The cluster does not know the new ReplicaSet, whose selector the default spreading uses.
    if (is_deployment) pod.default_selector = {{{std::string(kTemplateHash), hash}}, {}};
  }
  return pod;
}

void pin_to_node(schedule::Pod& pod, const std::string& node) {
  schedule::NodeSelectorTerm own;
  own.match_fields = {{"metadata.name", schedule::SelectorOperator::kIn, {node}}};
  pod.node_affinity.required = {std::move(own)};
}

std::string_view pinned_node(const schedule::Pod& pod) {
  const auto& terms = pod.node_affinity.required;
  if (!terms || terms->size() != 1 || terms->front().match_fields.size() != 1) return {};
  const schedule::SelectorRequirement& field = terms->front().match_fields.front();
  if (field.op != schedule::SelectorOperator::kIn || field.values.size() != 1) return {};
  return field.values.front();
}

std::string_view zone_name(const schedule::Node& node) {
  const std::string_view zone = value_at(node.labels, kZoneLabel);
  return zone.empty() ? value_at(node.labels, "failure-domain.beta.kubernetes.io/zone") : zone;
}

}  // namespace tightfit::loop
