// SPDX-License-Identifier: Apache-2.0
#include "explain/causes.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "api/label_selector.hpp"
#include "cluster/taints.hpp"
#include "cluster/workloads.hpp"
#include "explain/pinning.hpp"
#include "kube/objects/workload_name.hpp"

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

std::string selector_change(const schedule::Label& label) {
  if (label.key == "kubernetes.io/hostname") return "Change the pod's nodeSelector.";
  return fmt::format("Change the pod's nodeSelector, or label a node with {}={}.", label.key,
                     label.value);
}

std::string spelling_change(const schedule::Label& written, const schedule::Label& meant) {
  return fmt::format("Correct {}={} to {}={} in the pod's nodeSelector.", written.key,
                     written.value, meant.key, meant.value);
}

// A lower request helps only if the node has some of each resource free.
std::string resources_change(const Obstacle& obstacle) {
  std::vector<std::string> absent;
  std::vector<std::string> present;
  bool is_used_up = false;
  bool is_too_small = false;
  for (const schedule::Shortage& each : obstacle.shortages) {
    (each.allocatable == 0 ? absent : present).push_back(each.name);
    is_used_up = is_used_up || each.used >= each.allocatable;
    is_too_small = is_too_small || each.requested > each.allocatable;
  }
  if (!absent.empty()) {
    return fmt::format("Provide a node that has {}{}.", first_few(absent, " and "),
                       present.empty() ? ", or remove that request from the pod"
                                       : " and enough free " + first_few(present, " and "));
  }
  const std::string all = first_few(obstacle.refusal.resources, " and ");
  if (!is_used_up) return fmt::format("Request less {}, or provide a node with enough free.", all);
  return is_too_small ? fmt::format("Provide a node with enough free {}.", all)
                      : fmt::format("Stop or move pods that request {}, or add a node.", all);
}

// For a pod that no other node can take. Returns "" where the usual change needs no other node.
std::string change_on_only_node(const Obstacle& obstacle) {
  using schedule::Reason;
  const Reason reason = obstacle.refusal.verdict.reason;
  if (obstacle.pod != nullptr && reason != Reason::kVolumes) {
    const std::string move = fmt::format("Move {} away, or ", pod_title(*obstacle.pod));
    if (reason == Reason::kPorts) return move + "use another hostPort.";
    if (reason == Reason::kPodAntiAffinity) return move + "make the podAntiAffinity preferred.";
    if (reason == Reason::kExistingPodsAntiAffinity) return move + "narrow its podAntiAffinity.";
  }
  const auto is_too_small = [](const schedule::Shortage& each) {
    return each.requested > each.allocatable;
  };
  if (obstacle.shortages.empty() || std::ranges::any_of(obstacle.shortages, is_too_small)) {
    return "";
  }
  if (obstacle.refusal.resources.front() == kPods) return "Move a pod away, or raise maxPods.";
  const bool is_used_up = std::ranges::any_of(
      obstacle.shortages, [](const auto& each) { return each.used >= each.allocatable; });
  return fmt::format("Stop or move pods that request {} on that node{}.",
                     first_few(obstacle.refusal.resources, " and "),
                     is_used_up ? "" : ", or request less");
}

// Old pods keep their anti-affinity, so a change of the template does not help. Returns "" unless
// the pod in the way is another revision of the same workload.
std::string change_in_rollout(const SnapshotPod& pod, const Obstacle& obstacle) {
  const schedule::Reason reason = obstacle.refusal.verdict.reason;
  const WorkloadName own = workload_name(pod);
  if ((reason != schedule::Reason::kPodAntiAffinity &&
       reason != schedule::Reason::kExistingPodsAntiAffinity) ||
      obstacle.pod == nullptr || !obstacle.domain || !pod.controller ||
      !has_replica_sets(own.kind) || workload_name(*obstacle.pod) != own ||
      obstacle.pod->controller == pod.controller) {
    return "";
  }
  return fmt::format(
      "Raise maxUnavailable of {} {}, so that an old pod goes first, or add a node with another "
      "{}.",
      own.kind, own.name, obstacle.domain->key);
}

// A term without namespaces selects only in the pod's own, which people often overlook.
std::string namespace_change(const Snapshot& snapshot, const schedule::Pod& pod) {
  for (const schedule::PodAffinityTerm& term : pod.pod_affinity.required) {
    if (!term.label_selector || !term.namespaces.empty() || term.namespace_selector) continue;
    std::set<std::string_view> namespaces;
    for (const SnapshotPod& other : snapshot.pods) {
      if (other.state == PodState::kBound && selects(*term.label_selector, other.labels)) {
        namespaces.insert(other.namespace_name);
      }
    }
    if (namespaces.empty() || namespaces.contains(pod.namespace_name)) continue;
    return fmt::format(
        "Add namespaces: [{}] to the podAffinity term, because the pods that it selects run there.",
        *namespaces.begin());
  }
  return "";
}

std::string change_for(const Obstacle& obstacle) {
  using schedule::Reason;
  const schedule::Label domain = obstacle.domain.value_or(schedule::Label());
  const std::vector<std::string>& resources = obstacle.refusal.resources;
  if (obstacle.domain && domain.value.empty()) {
    return fmt::format("Label the nodes with {}, or correct the topologyKey.", domain.key);
  }
  if (obstacle.taint) return taint_change(obstacle.taint->key);
  if (obstacle.selector) return selector_change(*obstacle.selector);
  if (!resources.empty() && resources.front() == kPods) return "Add a node, or raise maxPods.";
  switch (obstacle.refusal.verdict.reason) {
    case Reason::kNodeName:
      return "Remove spec.nodeName from the template.";
    case Reason::kUnschedulable:
      return "Uncordon the nodes (kubectl uncordon).";
    case Reason::kAddedNodeAffinity:
      return "Change addedAffinity in the scheduler's profile, or use another schedulerName.";
    case Reason::kNodeAffinity:
    case Reason::kConflictingNodeNames:
      return "Change the pod's required nodeAffinity, or add a node that matches it.";
    case Reason::kPorts:
      if (obstacle.pod != nullptr && is_owned_by(*obstacle.pod, "DaemonSet")) {
        return "Use another hostPort, because the DaemonSet would take this one on a new node too.";
      }
      return "Use another hostPort, or add a node.";
    case Reason::kResources:
      return resources_change(obstacle);
    case Reason::kSkew:
      if (!obstacle.skew || obstacle.skew->emptiest.empty()) {
        return fmt::format("Add nodes with another {}, or lower minDomains.", domain.key);
      }
      if (obstacle.skew->is_tainted) {
        return fmt::format("Set nodeTaintsPolicy: Honor, so that the tainted {}={} does not count.",
                           domain.key, obstacle.skew->emptiest);
      }
      return fmt::format("Make room in {}={}, raise maxSkew, or use ScheduleAnyway.", domain.key,
                         obstacle.skew->emptiest);
    case Reason::kPodAffinity:
      if (obstacle.has_partners) {
        return fmt::format(
            "Make room in the {} of the pods that its podAffinity selects, or make that term "
            "preferred.",
            domain.key);
      }
      return "Start a pod that its podAffinity selects, or correct the selector or namespaces.";
    case Reason::kPodAntiAffinity:
      return fmt::format("Add a node with another {}, or make the podAntiAffinity preferred.",
                         domain.key);
    case Reason::kExistingPodsAntiAffinity:
      return fmt::format("Add a node with another {}, or narrow the other pod's podAntiAffinity.",
                         domain.key);
    case Reason::kDeclaredFeatures:
      return "Upgrade the kubelet or enable its feature gate, or do without the feature.";
    default:
      return "";
  }
}

}  // namespace

std::string taint_change(const std::string& key) {
  if (taint_kind(key) == TaintKind::kCondition) {
    return fmt::format("Repair the nodes with the taint {}, or wait until it is lifted.", key);
  }
  if (is_reserving_taint(key)) {
    return fmt::format("Add a node without the taint {}.", key);
  }
  return fmt::format("Tolerate the taint {}, if the pod belongs on those nodes.", key);
}

void name_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                Obstacle& obstacle) {
  using schedule::Reason;
  const schedule::Pod& pod = placement.asked;
  const Reason reason = obstacle.refusal.verdict.reason;
  obstacle.change = is_tied_to(cluster, *placement.pod, node) ? change_on_only_node(obstacle) : "";
  if (reason == Reason::kPodAffinity) obstacle.change = namespace_change(cluster.snapshot(), pod);
  if (obstacle.change.empty()) obstacle.change = change_in_rollout(*placement.pod, obstacle);
  if (obstacle.change.empty()) obstacle.change = change_for(obstacle);
  if (obstacle.selector) {
    const schedule::Label meant = meant_label(cluster, *obstacle.selector);
    if (meant != obstacle.selector) obstacle.change = spelling_change(*obstacle.selector, meant);
  } else if (reason == Reason::kVolumes) {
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
}

std::vector<std::string> changes_for_node(const SnapshotCluster& cluster, schedule::NodeId id,
                                          const schedule::Pod& pod,
                                          const std::vector<Obstacle>& obstacles) {
  const SnapshotNode& node = cluster.node(id);
  std::vector<std::string> changes;
  const auto add = [&](const std::string& change) {
    if (std::ranges::count(changes, change) == 0) changes.push_back(change);
  };
  for (const Obstacle& obstacle : obstacles) {
    if (obstacle.taint) {
      for (const schedule::Taint& taint : node.taints) {
        // Uncordoning lifts this one.
        if (node.unschedulable && taint.key == "node.kubernetes.io/unschedulable") continue;
        if (schedule::untolerated_taint({taint}, pod.tolerations) == nullptr) continue;
        add(taint_change(taint.key));
      }
    } else if (obstacle.selector) {
      for (const schedule::Label& label : pod.node_selector) {
        const schedule::Label meant = meant_label(cluster, label);
        if (meant != label) add(spelling_change(label, meant));
        if (std::ranges::count(node.labels, meant) == 0) add(selector_change(meant));
      }
    } else {
      add(obstacle.change);
    }
  }
  return changes;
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
