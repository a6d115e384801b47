// SPDX-License-Identifier: Apache-2.0
#include "explain/causes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

namespace tightfit {
namespace {

// What the node lacks of each required term.
std::string unmet_affinity(SnapshotCluster& cluster, const schedule::NodeAffinity& affinity,
                           schedule::NodeId node) {
  if (!affinity.required) return "";
  schedule::Texts& texts = cluster.scheduled().facts().texts();
  std::vector<schedule::NodeSelectorTerm> terms = *affinity.required;
  for (schedule::NodeSelectorTerm& term : terms) {
    std::erase_if(term.match_expressions, [&](const schedule::SelectorRequirement& wanted) {
      const auto alone = schedule::NodeTerm::make({{wanted}, {}}, texts);
      return alone && alone->matches(cluster.scheduled().node(node), texts);
    });
  }
  std::string text = "wants " + node_terms_text(terms);
  if (terms.size() != 1 || terms.front().match_expressions.size() != 1) return text;
  for (const schedule::Label& label : cluster.node(node).labels) {
    if (label.key != terms.front().match_expressions.front().key) continue;
    return fmt::format("{}, has {}", text,
                       label.value.empty() ? "that label without a value" : label.value);
  }
  return text + ", has no such label";
}

}  // namespace

void name_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                Obstacle& obstacle) {
  using schedule::Reason;
  const schedule::Pod& pod = placement.asked;
  const Reason reason = obstacle.refusal.verdict.reason;
  obstacle.ways = obstacle_ways(cluster, placement, node, obstacle);
  obstacle.change = ways_text(obstacle.ways);
  if (obstacle.selector) return;
  if (reason == Reason::kVolumes) {
    name_volume_cause(cluster, placement, node, obstacle);
  } else if (reason == Reason::kDevices) {
    name_device_cause(cluster, placement, node, obstacle);
  } else if (reason == Reason::kNodeAffinity) {
    obstacle.cause = unmet_affinity(cluster, pod.node_affinity, node);
  } else if (reason == Reason::kAddedNodeAffinity) {
    obstacle.cause =
        "the profile " + unmet_affinity(cluster, placement.profile->added_affinity, node);
  } else if (reason == Reason::kNodeName) {
    obstacle.cause = "spec.nodeName is " + pod.node_name;
  } else if (reason == Reason::kDeclaredFeatures) {
    std::vector<std::string> missing = pod.required_features;
    for (const auto& declared : cluster.node(node).declared_features) std::erase(missing, declared);
    obstacle.cause = "does not declare " + first_few(missing, ", ");
  }
  // Volumes and devices are up to drivers, whose work no trial can do.
  if (obstacle.ways.empty() && !obstacle.change.empty()) obstacle.ways = {{obstacle.change}};
}

void find_missing_keys(SnapshotCluster& cluster, PodAnswer& answer) {
  const schedule::Pod& pod = answer.placement.asked;
  const schedule::Profile& profile = *answer.placement.profile;
  const schedule::Cycle cycle = make_cycle(cluster, profile, pod);
  const auto check = [&](const std::string& key, std::vector<std::string>& missing) {
    const schedule::TextId id = cycle.texts().find(key);
    const auto& nodes = cycle.cluster.nodes();
    const bool is_known =
        std::any_of(nodes.begin(), nodes.end(), [&](const schedule::NodeState& node) {
          return schedule::find_label(node.labels, id) != nullptr;
        });
    if (!is_known && std::count(missing.begin(), missing.end(), key) == 0) missing.push_back(key);
  };
  // The system's default constraints are the only ones that do without a label.
  const bool needs_labels = !pod.spread_constraints.empty() || !profile.spread.system;
  const auto soft = schedule::spread_constraints(cycle, /*do_not_schedule=*/false);
  if (soft && needs_labels &&
      schedule::score_weight(profile, schedule::Plugin::kPodTopologySpread)) {
    for (const auto& each : *soft) {
      check(cycle.texts()[each.topology_key], answer.missing_spread_keys);
    }
  }
  for (const auto& term : pod.pod_anti_affinity.required) {
    check(term.topology_key, answer.missing_affinity_keys);
  }
  for (const schedule::PodAffinity* affinity : {&pod.pod_affinity, &pod.pod_anti_affinity}) {
    for (const auto& each : affinity->preferred) {
      check(each.term.topology_key, answer.missing_affinity_keys);
    }
  }
}

const PodCondition* pending_resize(const SnapshotPod& pod) {
  if (pod.state != PodState::kBound) return nullptr;
  for (const PodCondition& condition : pod.pod.status.conditions) {
    if (condition.type == kResizePending) return &condition;
  }
  return nullptr;
}

}  // namespace tightfit
