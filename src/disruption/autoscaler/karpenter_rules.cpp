// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/time.hpp"
#include "cluster/predicates.hpp"
#include "disruption/autoscaler/scale_down_rules.hpp"
#include "document/scalar_parsers.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::karpenter {
namespace {

constexpr const char* kDisruptedTaint = "karpenter.sh/disrupted";

std::int64_t seconds_of(std::string_view duration) {
  return parse_duration(duration).value_or(0) / 1'000'000'000;
}

std::optional<Blocker> check_annotation(const SnapshotPod& pod, std::int64_t now) {
  const std::string_view value = value_at(pod.annotations, kDoNotDisrupt);
  const std::int64_t span = seconds_of(value);
  if (value != "true" && span <= 0) return std::nullopt;
  std::string message = fmt::format("has the annotation {}={}", kDoNotDisrupt, value);
  if (span > 0 && pod.start_time > 0) {
    if (now >= pod.start_time + span) return std::nullopt;
    message += ", which blocks until " + time_text((pod.start_time + span) * 1000);
  }
  return Blocker{"DoNotDisrupt", &pod, std::move(message),
                 "Remove the annotation if the pod may be restarted."};
}

std::optional<Blocker> check_pod_budgets(const ScaleDownFacts& facts, const SnapshotPod& pod) {
  // Karpenter never evicts these, so their budgets do not matter.
  const std::vector<schedule::Taint> disrupted = {
      {kDisruptedTaint, "", schedule::TaintEffect::kNoSchedule}};
  if (is_static(pod) || schedule::untolerated_taint(disrupted, pod.tolerations) == nullptr) {
    return std::nullopt;
  }
  const BudgetList budgets = facts.budgets.matching(pod);
  if (budgets.empty()) return std::nullopt;
  const schedule::DisruptionBudget& budget = *budgets.front();
  const bool is_spared =
      budget.always_allow_unhealthy && pod.pod.status.ready == ReadyStatus::kFalse;
  if (budgets.size() > 1 || (!is_spared && budget.disruptions_allowed <= 0)) {
    return budget_blocker(pod, budgets);
  }
  return check_eviction(pod, budgets);
}

void check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod, std::vector<Blocker>& all) {
  if (pod.terminating) return;
  if (auto found = check_annotation(pod, facts.autoscaling.now)) all.push_back(std::move(*found));
  if (auto found = check_pod_budgets(facts, pod)) all.push_back(std::move(*found));
}

// A percentage is rounded up. What cannot be read allows nothing, as in Karpenter.
std::int64_t allowed_by(std::string_view nodes, std::int64_t pool_size) {
  if (nodes.empty()) nodes = "10%";
  std::int32_t number = 0;
  std::from_chars(nodes.data(), nodes.data() + nodes.size(), number);
  return nodes.ends_with('%') ? (number * pool_size + 99) / 100 : number;
}

void check_budgets(const ScaleDownFacts& facts, const NodePool& pool, std::string_view reason,
                   RuleFindings& found) {
  const ScaleDownFacts::PoolSize size = facts.pool_size(pool.name);
  if (size.nodes == 0) return;
  for (const NodePool::Budget& budget : pool.budgets) {
    const auto& reasons = budget.reasons;
    if (!reasons.empty() && std::count(reasons.begin(), reasons.end(), reason) == 0) continue;
    const std::int64_t allowed = allowed_by(budget.nodes, size.nodes);
    if (allowed > size.disrupted) continue;
    if (budget.scheduled) {
      found.doubts.push_back(
          fmt::format("a budget of NodePool {} blocks during its schedule", pool.name));
      continue;
    }
    found.blockers.push_back(
        {"NodePoolBudget", nullptr,
         allowed <= 0
             ? fmt::format("a budget of NodePool {} allows no disruption for the reason {}",
                           pool.name, reason)
             : fmt::format("nodes that are not ready or being deleted use up the budget of "
                           "NodePool {} ({} of {})",
                           pool.name, size.disrupted, allowed),
         "Raise spec.disruption.budgets of the NodePool."});
    return;
  }
}

void check_pool(const ScaleDownFacts& facts, const NodePool& pool, const NodePods& pods,
                RuleFindings& found) {
  std::vector<Blocker>& blockers = found.blockers;
  if (pool.is_static) {
    blockers.push_back({"StaticNodePool", nullptr,
                        fmt::format("NodePool {} has a fixed number of nodes", pool.name),
                        "Lower spec.replicas of the NodePool."});
    return;
  }
  const bool is_empty = found.is_empty;
  std::int64_t last_start = 0;
  for (const SnapshotPod* pod : pods) {
    if (moves(*pod)) last_start = std::max(last_start, pod->start_time);
  }
  const std::int64_t delay = seconds_of(pool.consolidate_after);
  const std::string setting =
      fmt::format("NodePool {} has consolidateAfter: {}", pool.name, pool.consolidate_after);
  if (pool.consolidate_after == "Never") {
    blockers.push_back(
        {"ConsolidationDisabled", nullptr, setting, "Set it to a duration, such as 5m."});
  } else if (last_start > 0 && facts.autoscaling.now < last_start + delay) {
    found.is_settling = true;
    blockers.push_back({"ConsolidateAfter", nullptr,
                        fmt::format("{}, and a pod started on the node at {}", setting,
                                    time_text(last_start * 1000)),
                        "Wait, or shorten consolidateAfter."});
  } else if (delay > 0) {
    found.doubts.push_back(setting + ", and a dump does not show when a pod last left a node");
  }
  if (!is_empty && pool.consolidation_policy == "WhenEmpty") {
    blockers.push_back(
        {"ConsolidationPolicy", nullptr,
         fmt::format("it has pods, and NodePool {} has consolidationPolicy: WhenEmpty", pool.name),
         "Set the policy to WhenEmptyOrUnderutilized."});
  }
  if (!is_empty && pool.consolidation_policy == "Balanced") {
    found.doubts.push_back(
        fmt::format("NodePool {} weighs the saving against the disruption (Balanced)", pool.name));
  }
  check_budgets(facts, pool, is_empty ? "Empty" : "Underutilized", found);
}

// Whether evicting the pod costs nothing: by its priority and its deletion cost, from 1 for most.
bool is_free(const SnapshotPod* pod) {
  return !moves(*pod) || 1 + pod->deletion_cost / 0x1p27 + pod->priority / 0x1p25 <= 0;
}

// It compares prices, for which it has to know what the node is.
void check_labels(const ScaleDownFacts& facts, const SnapshotNode& node, RuleFindings& found) {
  for (const std::string_view key : {std::string_view("node.kubernetes.io/instance-type"),
                                     std::string_view("karpenter.sh/capacity-type"), kZoneLabel}) {
    if (!value_at(node.labels, key).empty() || !facts.shows_label(key)) continue;
    found.blockers.push_back({"MissingLabel", nullptr,
                              fmt::format("it has no label {}, and so no price", key),
                              "Restore the label from its NodeClaim."});
  }
}

// Takes the heaviest one out.
template <typename Term>
bool drop_heaviest(std::vector<Term>& terms) {
  if (terms.empty()) return false;
  terms.erase(std::ranges::max_element(terms, {}, &Term::weight));
  return true;
}

bool drop_preference(schedule::Pod& pod) {
  if (drop_heaviest(pod.pod_affinity.preferred) || drop_heaviest(pod.pod_anti_affinity.preferred) ||
      drop_heaviest(pod.node_affinity.preferred)) {
    return true;
  }
  const auto soft = std::ranges::find(pod.spread_constraints, false,
                                      &schedule::TopologySpreadConstraint::do_not_schedule);
  if (soft == pod.spread_constraints.end()) return false;
  pod.spread_constraints.erase(soft);
  return true;
}

schedule::Pod require_preferences(schedule::Pod pod) {
  for (schedule::PodAffinity* affinity : {&pod.pod_affinity, &pod.pod_anti_affinity}) {
    for (const auto& each : affinity->preferred) affinity->required.push_back(each.term);
  }
  for (auto& constraint : pod.spread_constraints) constraint.do_not_schedule = true;
  schedule::NodeAffinity& nodes = pod.node_affinity;
  if (nodes.preferred.empty()) return pod;
  // Only the heaviest one counts.
  const auto& wanted =
      std::ranges::max_element(nodes.preferred, {}, &schedule::PreferredNodeTerm::weight)
          ->term.match_expressions;
  if (wanted.empty()) return pod;
  if (!nodes.required) nodes.required.emplace(1);
  for (schedule::NodeSelectorTerm& term : *nodes.required) {
    term.match_expressions.insert(term.match_expressions.end(), wanted.begin(), wanted.end());
  }
  return pod;
}

}  // namespace

bool moves(const SnapshotPod& pod) {
  // A StatefulSet replaces its pod only once that is gone.
  return !belongs_to_node(pod) && (!pod.terminating || is_owned_by(pod, "StatefulSet"));
}

bool is_initialized(const SnapshotNode& node) {
  // A node with none of these marks comes from an input that was written or trimmed by hand.
  return value_at(node.labels, "karpenter.sh/initialized") == "true" ||
         (value_at(node.labels, "karpenter.sh/registered").empty() &&
          !has_taint(node, "karpenter.sh/unregistered"));
}

bool is_being_deleted(const SnapshotNode& node) {
  return node.terminating || has_taint(node, kDisruptedTaint);
}

RuleFindings check(const ScaleDownFacts& facts, const SnapshotNode& node, const NodePods& pods) {
  RuleFindings found;
  found.being_deleted = is_being_deleted(node);
  std::vector<Blocker>& blockers = found.blockers;
  const std::string_view name = value_at(node.labels, kNodePoolLabel);
  // In a cluster without Karpenter, the user asks what it would do.
  if (name.empty() && (facts.autoscaling.shows_karpenter || is_control_plane(node))) {
    blockers.push_back({"NotAutoscaled", nullptr,
                        fmt::format("it is in no NodePool (label {})", kNodePoolLabel),
                        "Scale down the node group that it belongs to."});
    return found;
  }
  if (!is_initialized(node)) {
    blockers.push_back(
        {"NotInitialized", nullptr, "it is not initialized (label karpenter.sh/initialized)",
         "Check that it is ready, has no startup taint left, and reports all its resources."});
  }
  if (value_at(node.annotations, kDoNotDisrupt) == "true") {
    blockers.push_back({"DoNotDisrupt", nullptr,
                        fmt::format("it has the annotation {}=true", kDoNotDisrupt),
                        "Remove the annotation from the node."});
  }
  const std::vector<NodePool>& pools = facts.snapshot.node_pools;
  const auto pool = std::find_if(pools.begin(), pools.end(),
                                 [&](const NodePool& each) { return each.name == name; });
  found.is_empty = std::ranges::all_of(pods, is_free);
  if (pool == pools.end() && !pools.empty()) {
    blockers.push_back({"NodePoolNotFound", nullptr,
                        fmt::format("its NodePool {} is not in the input", name),
                        "Create the NodePool again, or delete the node."});
  } else if (pool == pools.end()) {
    found.doubts.emplace_back(
        "NodePools are missing from the input (kubectl get nodepools), so this assumes their "
        "defaults");
  } else if (!found.being_deleted) {
    check_pool(facts, *pool, pods, found);
  }
  const bool is_simulated = !found.is_empty && !found.being_deleted;
  if (is_simulated && !name.empty() && is_initialized(node)) check_labels(facts, node, found);
  for (const SnapshotPod* pod : pods) {
    check_pod(facts, *pod, blockers);
    if (!moves(*pod)) continue;
    if (found.is_empty) {
      found.doubts.emplace_back(
          "a node whose pods cost nothing to evict is empty for Karpenter at 2266468, but not "
          "for 1.15.2");
    } else if (is_simulated && facts.autoscaling.karpenter.ignores_claims &&
               !pod->resource_claims.empty()) {
      blockers.push_back({kClaimsRule, pod,
                          "has a ResourceClaim, and by default Karpenter moves no such pod",
                          "Set Karpenter's --ignore-dra-requests=false."});
    }
  }
  return found;
}

std::vector<schedule::Pod> with_preferences(const schedule::Pod& pod) {
  std::vector<schedule::Pod> steps;
  schedule::Pod rest = pod;
  for (schedule::Pod before = rest; drop_preference(rest); before = rest) {
    steps.push_back(require_preferences(before));
  }
  return steps;
}

const schedule::Taint* soft_taint(const Snapshot& snapshot, const SnapshotNode& node,
                                  const schedule::Pod& pod) {
  for (const schedule::Taint& taint : node.taints) {
    if (taint.effect != schedule::TaintEffect::kPreferNoSchedule) continue;
    if (std::ranges::any_of(snapshot.node_pools, &NodePool::has_soft_taint)) break;
    const auto tolerates = [&](const auto& each) { return schedule::tolerates(each, taint); };
    if (std::ranges::none_of(pod.tolerations, tolerates)) return &taint;
  }
  return nullptr;
}

}  // namespace tightfit::karpenter
