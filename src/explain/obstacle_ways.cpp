// SPDX-License-Identifier: Apache-2.0
// What lifts each kind of obstacle, in words and in deed.

#include <fmt/format.h>

#include <algorithm>
#include <set>

#include "api/label_selector.hpp"
#include "cluster/taints.hpp"
#include "cluster/workloads.hpp"
#include "core/arithmetic.hpp"
#include "explain/causes.hpp"
#include "explain/pinning.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit {
namespace {

using Deed = std::function<void(ChangedScene&)>;
using SpreadRule = schedule::TopologySpreadConstraint;

void lift_taint(ChangedScene& scene, const std::string& key) {
  std::erase_if(scene.node.taints, [&](const schedule::Taint& each) { return each.key == key; });
}

void add_a_node(ChangedScene& scene) { scene.adds_node = true; }
void change_ports(ChangedScene& scene) { scene.pod.host_ports.clear(); }
void raise_max_pods(ChangedScene& scene) { scene.node.allowed_pods = INT32_MAX; }

template <typename Value>
Deed setting(Value SpreadRule::*field, Value value) {
  return [=](ChangedScene& scene) {
    for (SpreadRule& each : scene.pod.spread_constraints) each.*field = value;
  };
}

bool has_term_for(const schedule::PodAffinity& affinity, const schedule::Labels& labels) {
  return std::ranges::any_of(affinity.required, [&](const schedule::PodAffinityTerm& term) {
    return term.label_selector && selects(*term.label_selector, labels);
  });
}

// Nobody makes room by stopping the pods of DaemonSets, or those that the pod wants to be near.
Deed making_room(const PodChooser& where) {
  return [where](ChangedScene& scene) {
    scene.stopped.emplace_back([where, &scene](const SnapshotPod& pod, const SnapshotNode& node) {
      return where(pod, node) && !belongs_to_node(pod) &&
             !has_term_for(scene.pod.pod_affinity, pod.labels);
    });
  };
}

// Gives a new node the labels that the term asks for.
Deed matching(const schedule::NodeSelectorTerm& term) {
  using enum schedule::SelectorOperator;
  const auto is_plain = [](const auto& each) { return each.op <= kDoesNotExist; };
  if (!term.match_fields.empty() || !std::ranges::all_of(term.match_expressions, is_plain)) {
    return {};
  }
  return [term](ChangedScene& scene) {
    scene.adds_node = true;
    for (const schedule::SelectorRequirement& wanted : term.match_expressions) {
      if (selects(schedule::LabelSelector{{}, {wanted}}, scene.node.labels)) continue;
      scene.set_label(wanted.key,
                      wanted.op == kIn && !wanted.values.empty() ? wanted.values.front() : "(new)");
      if (wanted.op == kDoesNotExist) scene.node.labels.pop_back();
    }
  };
}

WaysOut taint_ways(const std::string& key) {
  if (taint_kind(key) == TaintKind::kCondition) {
    return {{"repair the nodes with the taint " + key + ", or wait until it is lifted",
             [key](ChangedScene& scene) { lift_taint(scene, key); }}};
  }
  if (is_reserving_taint(key)) {
    return {{"add a node without the taint " + key, [key](ChangedScene& scene) {
               scene.adds_node = true;
               lift_taint(scene, key);
             }}};
  }
  return {{"tolerate the taint " + key + ", if the pod belongs on those nodes",
           [key](ChangedScene& scene) {
             scene.pod.tolerations.push_back({key, schedule::TolerationOperator::kExists, ""});
           }}};
}

// Refers to its arguments. The deeds refer only to the snapshot.
class WayFinder {
 public:
  WayFinder(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
            const Obstacle& obstacle)
      : snapshot_(cluster.snapshot()),
        source_(*placement.pod),
        pod_(placement.asked),
        node_(cluster.node(node)),
        obstacle_(obstacle),
        is_tied_(is_tied_to(cluster, source_, node)) {}

  WaysOut find() const {
    using enum schedule::Reason;
    const schedule::Reason reason = obstacle_.refusal.verdict.reason;
    if (WaysOut ways = reason == kPodAffinity ? for_namespace() : WaysOut(); !ways.empty()) {
      return ways;
    }
    if (obstacle_.domain && obstacle_.domain->value.empty()) {
      return {{"label the nodes with " + key_}, {"correct the topologyKey"}};
    }
    if (obstacle_.taint) return taint_ways(obstacle_.taint->key);
    switch (reason) {
      case kNodeName:
        return {{"remove spec.nodeName from the template"}};
      case kUnschedulable:
        return {{"uncordon the nodes (kubectl uncordon)", [](ChangedScene& scene) {
                   scene.node.unschedulable = false;
                   lift_taint(scene, kCordonTaintKey);
                 }}};
      case kAddedNodeAffinity:
        return {{"change addedAffinity in the scheduler's profile"}, {"use another schedulerName"}};
      case kNodeAffinity:
      case kConflictingNodeNames:
        return for_node_affinity();
      case kPorts:
        return for_ports();
      case kResources:
        return for_resources();
      case kSkew:
        return for_skew();
      case kPodAffinity:
        return for_affinity();
      case kPodAntiAffinity:
      case kExistingPodsAntiAffinity:
        return for_anti_affinity(reason == kPodAntiAffinity);
      case kDeclaredFeatures:
        return {{"upgrade the kubelet or enable its feature gate"}, {"do without the feature"}};
      default:
        return {};
    }
  }

 private:
  WayOut moving_away() const {
    return {fmt::format("move {} away", pod_title(*obstacle_.pod)),
            [other = obstacle_.pod](ChangedScene& scene) {
              scene.stopped.emplace_back(
                  [other](const auto& pod, const auto&) { return &pod == other; });
            }};
  }

  // The pod's node affinity may allow a value that no node has yet, but not an invented one.
  Deed in_new_domain() const {
    for (const auto& term :
         pod_.node_affinity.required.value_or(std::vector<schedule::NodeSelectorTerm>())) {
      if (std::ranges::count(term.match_expressions, key_, &schedule::SelectorRequirement::key) >
          0) {
        return {};
      }
    }
    return [key = key_](ChangedScene& scene) {
      scene.adds_node = true;
      scene.set_label(key, "(new)");
    };
  }

  Deed making_room_in(std::set<std::string, std::less<>> values) const {
    return making_room([key = key_, values = std::move(values)](const auto&, const auto& node) {
      return values.contains(value_at(node.labels, key));
    });
  }

  WaysOut for_node_affinity() const {
    const auto& terms = pod_.node_affinity.required;
    return {{"change the pod's required nodeAffinity",
             [](ChangedScene& scene) { scene.pod.node_affinity.required.reset(); }},
            {"add a node that matches it",
             terms && terms->size() == 1 ? matching(terms->front()) : Deed()}};
  }

  WaysOut for_ports() const {
    const WayOut another{"use another hostPort", change_ports};
    if (obstacle_.pod != nullptr && is_tied_) return {moving_away(), another};
    if (obstacle_.pod != nullptr && is_owned_by(*obstacle_.pod, "DaemonSet")) {
      return {{another.clause + ", because the DaemonSet would take this one on a new node too",
               change_ports}};
    }
    return {another, {"add a node", add_a_node}};
  }

  // A lower request helps only if the node has some of each resource free.
  WaysOut for_resources() const {
    const std::vector<schedule::Shortage>& shortages = obstacle_.shortages;
    std::vector<std::string> absent;
    std::vector<std::string> present;
    bool is_used_up = false;
    bool is_too_small = false;
    for (const schedule::Shortage& each : shortages) {
      (each.allocatable == 0 ? absent : present).push_back(each.name);
      is_used_up = is_used_up || each.used >= each.allocatable;
      is_too_small = is_too_small || each.requested > each.allocatable;
    }
    const Deed stop =
        making_room([own = &node_](const auto&, const auto& node) { return &node == own; });
    const Deed shrink = [shortages](ChangedScene& scene) {
      for (const schedule::Shortage& each : shortages) {
        set_amount(scene.pod.filter_request, each.name,
                   std::max<std::int64_t>(0, each.allocatable - each.used));
      }
    };
    const Deed enlarge = [shortages](ChangedScene& scene) {
      for (const schedule::Shortage& each : shortages) {
        set_amount(scene.node.allocatable, each.name, saturating_add(each.used, each.requested));
      }
    };
    const std::vector<std::string>& resources = obstacle_.refusal.resources;
    const bool must_stay = is_tied_ && !is_too_small && !shortages.empty();
    if (!resources.empty() && resources.front() == kPods) {
      return {must_stay ? WayOut{"move a pod away", stop} : WayOut{"add a node", add_a_node},
              {"raise maxPods", raise_max_pods}};
    }
    const std::string all = first_few(resources, " and ");
    const std::string stopping = "stop or move pods that request " + all;
    if (must_stay && is_used_up) return {{stopping + " on that node", stop}};
    if (must_stay) return {{stopping + " on that node", stop}, {"request less", shrink}};
    if (!absent.empty()) {
      const std::string provide = "provide a node that has " + first_few(absent, " and ");
      if (present.empty()) {
        return {{provide, enlarge}, {"remove that request from the pod", shrink}};
      }
      return {{provide + " and enough free " + first_few(present, " and "), enlarge}};
    }
    if (!is_used_up) {
      return {{"request less " + all, shrink}, {"provide a node with enough free", enlarge}};
    }
    if (is_too_small) return {{"provide a node with enough free " + all, enlarge}};
    return {{stopping, stop}, {"add a node", add_a_node}};
  }

  WaysOut for_skew() const {
    // Default constraints are in the profile, which a trial does not change.
    const auto own = [&](const Deed& deed) {
      return pod_.spread_constraints.empty() ? Deed() : deed;
    };
    const Obstacle::Skew skew = obstacle_.skew.value_or(Obstacle::Skew());
    if (skew.emptiest.empty()) {
      return {{"add nodes with another " + key_, in_new_domain()},
              {"lower minDomains", own(setting(&SpreadRule::min_domains, 1))}};
    }
    const std::string domain = key_ + "=" + skew.emptiest;
    if (skew.is_tainted) {
      return {{"set nodeTaintsPolicy: Honor, so that the tainted " + domain + " does not count",
               own(setting(&SpreadRule::honor_node_taints, true))}};
    }
    return {{"make room in " + domain, making_room_in({skew.emptiest})},
            {"raise maxSkew", own(setting(&SpreadRule::max_skew, INT32_MAX))},
            {"use ScheduleAnyway", own(setting(&SpreadRule::do_not_schedule, false))}};
  }

  // A term without namespaces selects only in the pod's own, which people often overlook.
  WaysOut for_namespace() const {
    for (std::size_t i = 0; i < pod_.pod_affinity.required.size(); ++i) {
      const schedule::PodAffinityTerm& term = pod_.pod_affinity.required[i];
      if (!term.label_selector || !term.namespaces.empty() || term.namespace_selector) continue;
      std::set<std::string> namespaces;
      for (const SnapshotPod& other : snapshot_.pods) {
        if (other.state == PodState::kBound && selects(*term.label_selector, other.labels)) {
          namespaces.insert(other.namespace_name);
        }
      }
      if (namespaces.empty() || namespaces.contains(pod_.namespace_name)) continue;
      const std::string name = *namespaces.begin();
      return {{"add namespaces: [" + name +
                   "] to the podAffinity term, because the pods that it selects run there",
               [i, name](ChangedScene& scene) {
                 scene.pod.pod_affinity.required[i].namespaces = {name};
               }}};
    }
    return {};
  }

  WaysOut for_affinity() const {
    if (!obstacle_.has_partners) {
      return {{"start a pod that its podAffinity selects"}, {"correct the selector or namespaces"}};
    }
    std::set<std::string_view> hosts;
    for (const SnapshotPod& other : snapshot_.pods) {
      if (has_term_for(pod_.pod_affinity, other.labels)) hosts.insert(other.node_name);
    }
    std::set<std::string, std::less<>> domains;
    for (const SnapshotNode& node : snapshot_.nodes) {
      if (hosts.contains(node.name)) domains.emplace(value_at(node.labels, key_));
    }
    return {{"make room in the " + key_ + " of the pods that its podAffinity selects",
             making_room_in(std::move(domains))},
            {"make that term preferred",
             [](ChangedScene& scene) { scene.pod.pod_affinity.required.clear(); }}};
  }

  WaysOut for_anti_affinity(bool is_own) const {
    const SnapshotPod* const other = obstacle_.pod;
    const WorkloadName workload = workload_name(source_);
    // Running pods keep their anti-affinity, so a change of the template alone does not help.
    const bool is_mutual = other != nullptr && has_term_for(other->pod_anti_affinity, pod_.labels);
    WayOut relax{is_tied_ && other != nullptr ? "narrow its podAntiAffinity"
                                              : "narrow the other pod's podAntiAffinity",
                 [is_own, is_mutual](ChangedScene& scene) {
                   if (is_own) scene.pod.pod_anti_affinity.required.clear();
                   if (!is_mutual) return;
                   scene.tolerant.emplace_back([&scene](const SnapshotPod& pod, const auto&) {
                     return has_term_for(pod.pod_anti_affinity, scene.pod.labels);
                   });
                 }};
    if (is_own) relax.clause = "make the podAntiAffinity preferred";
    if (is_own && is_mutual) relax.clause += " and replace the running pods that have it";
    if (other != nullptr && is_tied_) return {moving_away(), relax};
    const WayOut add{"add a node with another " + key_, in_new_domain()};
    if (other != nullptr && source_.controller && has_replica_sets(workload.kind) &&
        workload_name(*other) == workload && other->controller != source_.controller) {
      return {{fmt::format("raise maxUnavailable of {} {}, so that an old pod goes first",
                           workload.kind, workload.name),
               moving_away().deed},
              add};
    }
    return {add, relax};
  }

  const Snapshot& snapshot_;
  const SnapshotPod& source_;
  const schedule::Pod& pod_;
  const SnapshotNode& node_;
  const Obstacle& obstacle_;
  bool is_tied_;  // No other node can take the pod.
  std::string key_ = obstacle_.domain.value_or(schedule::Label()).key;
};

WaysOut selector_ways(const schedule::Label& label) {
  const WayOut change{"change the pod's nodeSelector",
                      [label](ChangedScene& scene) { std::erase(scene.pod.node_selector, label); }};
  if (label.key == "kubernetes.io/hostname") return {change};
  return {change,
          {fmt::format("label a node with {}={}", label.key, label.value),
           [label](ChangedScene& scene) { scene.set_label(label.key, label.value); }}};
}

WaysOut spelling_ways(const schedule::Label& written, const schedule::Label& meant) {
  return {{fmt::format("correct {}={} to {}={} in the pod's nodeSelector", written.key,
                       written.value, meant.key, meant.value),
           [=](ChangedScene& scene) {
             std::ranges::replace(scene.pod.node_selector, written, meant);
           }}};
}

}  // namespace

WaysOut obstacle_ways(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                      const Obstacle& obstacle) {
  if (!obstacle.selector) return WayFinder(cluster, placement, node, obstacle).find();
  const schedule::Label meant = meant_label(cluster, *obstacle.selector);
  return meant == obstacle.selector ? selector_ways(meant)
                                    : spelling_ways(*obstacle.selector, meant);
}

std::vector<WaysOut> ways_for_node(const SnapshotCluster& cluster, schedule::NodeId id,
                                   const schedule::Pod& pod,
                                   const std::vector<Obstacle>& obstacles) {
  const SnapshotNode& node = cluster.node(id);
  std::vector<WaysOut> all;
  const auto add = [&](const WaysOut& ways) {
    if (std::ranges::count(all, ways_text(ways), ways_text) == 0) all.push_back(ways);
  };
  for (const Obstacle& obstacle : obstacles) {
    if (obstacle.taint) {
      for (const schedule::Taint& taint : node.taints) {
        if (node.unschedulable && taint.key == kCordonTaintKey) continue;  // Uncordoning lifts it.
        if (schedule::untolerated_taint({taint}, pod.tolerations) != nullptr) {
          add(taint_ways(taint.key));
        }
      }
    } else if (obstacle.selector) {
      for (const schedule::Label& label : pod.node_selector) {
        const schedule::Label meant = meant_label(cluster, label);
        if (meant != label) add(spelling_ways(label, meant));
        if (std::ranges::count(node.labels, meant) == 0) add(selector_ways(meant));
      }
    } else {
      add(obstacle.ways);
    }
  }
  return all;
}

}  // namespace tightfit
