// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/karpenter_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <utility>

#include "base/time.hpp"
#include "cluster/predicates.hpp"
#include "cluster/taints.hpp"
#include "document/scalar_parsers.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::karpenter {
namespace {

std::int64_t seconds_of(std::string_view duration) {
  return parse_duration(duration).value_or(0) / 1'000'000'000;
}

std::optional<Blocker> check_annotation(const SnapshotPod& pod, std::int64_t started,
                                        std::int64_t now) {
  const std::string_view value = value_at(pod.annotations, kDoNotDisrupt);
  const std::int64_t span = seconds_of(value);
  if (value != "true" && span <= 0) return std::nullopt;
  std::string message = fmt::format("has the annotation {}={}", kDoNotDisrupt, value);
  if (span > 0 && started > 0) {
    if (now >= started + span) return std::nullopt;
    message += ", which blocks until " + time_text((started + span) * 1000);
  }
  return Blocker{&keep::kDoNotDisruptPod, &pod, std::move(message), annotation_remedy(pod)};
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

// A percentage is rounded up. What cannot be read allows nothing, as in Karpenter.
std::int64_t allowed_by(std::string_view nodes, std::int64_t pool_size) {
  if (nodes.empty()) nodes = "10%";
  std::int32_t number = 0;
  std::from_chars(nodes.data(), nodes.data() + nodes.size(), number);
  return nodes.ends_with('%') ? (number * pool_size + 99) / 100 : number;
}

bool applies_to(const NodePool::Budget& budget, std::string_view reason) {
  return budget.reasons.empty() || std::ranges::count(budget.reasons, reason) > 0;
}

Blocker pool_budget_blocker(const NodePool& pool, std::string_view reason, std::int64_t allowed,
                            const ScaleDownFacts::PoolSize& size) {
  if (allowed <= 0) {
    return {&keep::kNodePoolBudget, nullptr,
            fmt::format("a budget of NodePool {} allows no disruption for the reason {}", pool.name,
                        reason),
            fmt::format("Raise spec.disruption.budgets of NodePool {}.", pool.name)};
  }
  return {&keep::kNodePoolBudget, nullptr,
          fmt::format("nodes that are not ready or being deleted use up the budget of NodePool {}, "
                      "which is {} of its {} nodes",
                      pool.name, allowed, size.nodes),
          fmt::format("Repair {}{} or wait for the deletion, or raise spec.disruption.budgets of "
                      "the NodePool to {}.",
                      size.first_disrupted->name,
                      size.disrupted > 1 ? fmt::format(" and {} more", size.disrupted - 1) : "",
                      size.disrupted + 1)};
}

void check_budgets(const ScaleDownFacts& facts, const NodePool& pool, std::string_view reason,
                   RuleFindings& found) {
  const ScaleDownFacts::PoolSize size = facts.pool_size(pool.name);
  if (size.nodes == 0) return;
  if (const std::int64_t allowed = allowed_disruptions(pool, reason, {size.nodes, 0});
      allowed <= size.disrupted) {
    found.blockers.push_back(pool_budget_blocker(pool, reason, allowed, size));
  } else if (std::ranges::any_of(pool.budgets, [&](const NodePool::Budget& each) {
               return applies_to(each, reason) &&
                      allowed_by(each.nodes, size.nodes) <= size.disrupted;
             })) {
    found.doubts.push_back(
        fmt::format("a budget of NodePool {} blocks during its schedule", pool.name));
  }
}

std::string delay_setting(const NodePool& pool) {
  return fmt::format("NodePool {} has consolidateAfter: {}", pool.name, pool.consolidate_after);
}

void check_delay(const ScaleDownFacts& facts, const SnapshotNode& node, const NodePool& pool,
                 const NodePods& pods, RuleFindings& found) {
  if (delay_of(pool) <= 0) return;
  const NodeClaim* const claim = facts.claim_of(node);
  const std::int64_t last = last_pod_event(facts, node, pods);
  // The dump may be younger than its latest timestamp, and Karpenter knew the time.
  found.is_settling = last > 0 && facts.autoscaling.now < last + delay_of(pool) &&
                      (claim == nullptr || !claim->is_consolidatable);
  if (found.is_settling) {
    found.blockers.push_back(
        {&keep::kConsolidateAfter, nullptr,
         fmt::format("{}, and a pod {} at {}", delay_setting(pool),
                     claim != nullptr ? "last came to the node or left it" : "started on the node",
                     time_text(last * 1000)),
         "Wait, or shorten spec.disruption.consolidateAfter of the NodePool."});
  } else if (claim == nullptr) {
    found.doubts.push_back(delay_setting(pool) +
                           ", and only NodeClaims show when a pod last left a node");
  }
}

void check_policy(const NodePool& pool, bool is_empty, std::vector<Blocker>& blockers) {
  if (pool.is_static) {
    blockers.push_back({&keep::kStaticNodePool, nullptr,
                        fmt::format("NodePool {} has a fixed number of nodes", pool.name),
                        "Lower spec.replicas of the NodePool."});
    return;
  }
  if (pool.consolidate_after == "Never") {
    blockers.push_back(
        {&keep::kConsolidationDisabled, nullptr, delay_setting(pool),
         fmt::format("Set its spec.disruption.consolidateAfter to a duration, such as {}.",
                     kUsualDelay)});
  }
  if (!is_empty && pool.consolidation_policy == "WhenEmpty") {
    blockers.push_back(
        {&keep::kConsolidationPolicy, nullptr,
         fmt::format("it has pods, and NodePool {} has consolidationPolicy: WhenEmpty", pool.name),
         fmt::format("Set its spec.disruption.consolidationPolicy to {}.", kConsolidatingPolicy)});
  }
}

// The rules of a NodePool that depend on the moment, or that the input cannot settle.
void check_moment(const ScaleDownFacts& facts, const SnapshotNode& node, const NodePool& pool,
                  const NodePods& pods, RuleFindings& found) {
  check_delay(facts, node, pool, pods, found);
  if (!found.is_empty && pool.consolidation_policy == "Balanced") {
    found.doubts.push_back(
        fmt::format("NodePool {} weighs the saving against the disruption (Balanced)", pool.name));
  }
  check_budgets(facts, pool, found.is_empty ? "Empty" : "Underutilized", found);
  const NodeClaim* const claim = facts.claim_of(node);
  found.drifts = claim != nullptr && claim->is_drifted &&
                 allowed_disruptions(pool, "Drifted", facts.pool_size(pool.name)) > 0;
}

// It compares prices, for which it has to know what the node is.
void check_labels(const ScaleDownFacts& facts, const SnapshotNode& node,
                  std::vector<Blocker>& blockers) {
  for (const std::string_view key : {kInstanceTypeLabel, kCapacityTypeLabel, kZoneLabel}) {
    if (!value_at(node.labels, key).empty() || !facts.shows_label(key)) continue;
    blockers.push_back({&keep::kMissingLabel, nullptr,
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

bool needs_place(const SnapshotPod& pod) {
  return !belongs_to_node(pod) && (!pod.terminating || is_awaited(pod));
}

// Karpenter begins to drain an expired node whatever the budgets of its NodePool say.
void remark_on_lifetime(const ScaleDownFacts& facts, const NodeClaim& claim, RuleFindings& found) {
  constexpr std::int64_t kSoon = 86'400;
  const bool expires = claim.expiry_time > 0 && claim.expiry_time < facts.autoscaling.now + kSoon;
  if (expires) {
    found.remarks.push_back(fmt::format(
        "The expireAfter of its NodeClaim ends at {}. From then on Karpenter drains the node{}.",
        time_text(claim.expiry_time * 1000),
        claim.grace_seconds ? "" : ", but waits for protected pods and PodDisruptionBudgets"));
  }
  const auto yields = [](const Blocker& each) { return each.rule->yields_to_grace_period; };
  if (claim.grace_seconds && (expires || found.drifts || found.being_deleted) &&
      std::ranges::any_of(found.blockers, yields)) {
    found.remarks.push_back(
        fmt::format("Its NodeClaim has a terminationGracePeriod of {} seconds. Within that time "
                    "Karpenter deletes all pods, in spite of annotations and PodDisruptionBudgets.",
                    *claim.grace_seconds));
  }
}

class Rules final : public AutoscalerRules {
 public:
  std::vector<Blocker> check_node(const ScaleDownFacts& facts, const SnapshotNode& node,
                                  bool is_empty) const override;
  std::vector<Blocker> check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod,
                                 std::int64_t started, bool must_move) const override;
  RuleFindings check(const ScaleDownFacts& facts, const SnapshotNode& node,
                     const NodePods& pods) const override;

  bool sees(const ScaleDownFacts& /*facts*/, const schedule::Pod& /*pod*/) const override {
    return true;
  }
  bool moves(const ScaleDownFacts& /*facts*/, const SnapshotPod& pod) const override {
    return needs_place(pod);
  }
  bool takes_moved_pods(const ScaleDownFacts& facts, const SnapshotNode& node) const override {
    return !is_out_of_service(node) && !has_taint(node, kDisruptedTaint) &&
           is_initialized(facts, node);
  }
  std::optional<GroupMinimum> minimum_of(const ScaleDownFacts& facts,
                                         const SnapshotNode& node) const override {
    const NodePool* const pool = facts.pool_of(node);
    if (pool == nullptr || !pool->is_static) return std::nullopt;
    return GroupMinimum{value_at(node.labels, kNodePoolLabel), facts.pool_size(pool->name).nodes};
  }
  Caveats assumed_flags(const NodeAutoscaling& autoscaling) const override {
    if (autoscaling.karpenter.is_given) return {};
    return {{CaveatKind::kNodeAutoscaler,
             "Karpenter's flags are not read; assuming its defaults (--autoscaler-flag)",
             kMayBeBetter}};
  }
  std::vector<std::string> troubles(const ScaleDownFacts& facts) const override {
    std::vector<std::string> found;
    for (const NodePool& pool : facts.snapshot.node_pools) {
      if (pool.is_static || pool.can_grow()) continue;
      found.push_back(fmt::format("Karpenter launches no node of NodePool {}, because it is {}",
                                  pool.name, pool.terminating ? "being deleted" : "not Ready"));
    }
    return found;
  }
};

}  // namespace

const AutoscalerRules& rules() {
  static const Rules kRules;
  return kRules;
}

// A StatefulSet replaces its pod only once that is gone.
bool is_awaited(const SnapshotPod& pod) {
  return is_owned_by(pod, "StatefulSet") || pod.workload_kind == "StatefulSet";
}

bool is_initialized(const ScaleDownFacts& facts, const SnapshotNode& node) {
  if (value_at(node.labels, kInitializedLabel) == "true") return true;
  // Inputs that were written by hand omit the labels of progress. Their absence means something
  // only where other nodes have them.
  return value_at(node.labels, "karpenter.sh/registered").empty() &&
         !has_taint(node, kUnregisteredTaint) &&
         (value_at(node.labels, kNodePoolLabel).empty() || !facts.shows_label(kInitializedLabel));
}

bool is_being_deleted(const ScaleDownFacts& facts, const SnapshotNode& node) {
  if (node.terminating || has_taint(node, kDisruptedTaint)) return true;
  const NodeClaim* const claim = facts.claim_of(node);
  return claim != nullptr && (claim->terminating || (claim->expiry_time > 0 &&
                                                     claim->expiry_time <= facts.autoscaling.now));
}

// By its priority and its deletion cost, from 1 for most.
bool is_free(const SnapshotPod& pod) {
  return !needs_place(pod) || 1 + pod.deletion_cost / 0x1p27 + pod.priority / 0x1p25 <= 0;
}

std::int64_t last_pod_event(const ScaleDownFacts& facts, const SnapshotNode& node,
                            const NodePods& pods) {
  if (const NodeClaim* const claim = facts.claim_of(node)) return claim->last_pod_event;
  std::int64_t last = 0;
  for (const SnapshotPod* pod : pods) {
    if (needs_place(*pod)) last = std::max(last, pod->start_time);
  }
  return last;
}

std::int64_t delay_of(const NodePool& pool) { return seconds_of(pool.consolidate_after); }

std::int64_t allowed_disruptions(const NodePool& pool, std::string_view reason,
                                 ScaleDownFacts::PoolSize size) {
  std::int64_t allowed = INT32_MAX;
  for (const NodePool::Budget& budget : pool.budgets) {
    if (budget.scheduled || !applies_to(budget, reason)) continue;
    allowed = std::min(allowed, allowed_by(budget.nodes, size.nodes));
  }
  return allowed - size.disrupted;
}

std::optional<NodePool> consolidating(const NodePool& pool) {
  const bool only_empty = pool.consolidation_policy == "WhenEmpty";
  const bool never = pool.consolidate_after == "Never";
  if (pool.is_static || (!only_empty && !never)) return std::nullopt;
  NodePool changed = pool;
  if (only_empty) changed.consolidation_policy = kConsolidatingPolicy;
  if (never) changed.consolidate_after = kUsualDelay;
  return changed;
}

std::vector<Blocker> Rules::check_node(const ScaleDownFacts& facts, const SnapshotNode& node,
                                       bool is_empty) const {
  const std::string_view name = value_at(node.labels, kNodePoolLabel);
  // In a cluster without Karpenter, the user asks what it would do.
  if (name.empty() && (facts.autoscaling.shows_karpenter || is_control_plane(node))) {
    return {{&keep::kNotAutoscaled, nullptr,
             fmt::format("it is in no NodePool (label {})", kNodePoolLabel),
             "Scale down the node group that it belongs to."}};
  }
  std::vector<Blocker> blockers;
  if (!is_initialized(facts, node)) {
    blockers.push_back(
        {&keep::kNotInitialized, nullptr, "it is not initialized (label karpenter.sh/initialized)",
         "Check that it is ready, has no startup taint left, and reports all its resources."});
  }
  if (value_at(node.annotations, kDoNotDisrupt) == "true") {
    blockers.push_back({&keep::kDoNotDisruptNode, nullptr,
                        fmt::format("it has the annotation {}=true", kDoNotDisrupt),
                        "Remove the annotation from the node."});
  }
  const NodePool* const pool = facts.pool_of(node);
  if (pool == nullptr && !facts.snapshot.node_pools.empty()) {
    blockers.push_back({&keep::kNodePoolNotFound, nullptr,
                        fmt::format("its NodePool {} is not in the input", name),
                        "Create the NodePool again, or delete the node."});
  }
  if (is_being_deleted(facts, node)) return blockers;
  if (pool != nullptr) check_policy(*pool, is_empty, blockers);
  if (pool != nullptr && !pool->is_static && !is_empty &&
      std::ranges::none_of(facts.snapshot.node_pools, &NodePool::can_grow)) {
    blockers.push_back(
        {&keep::kNodePoolNotReady, nullptr,
         "no NodePool is Ready, so Karpenter cannot simulate where its pods would go",
         "Look at the conditions of the NodePool and of its node class."});
  }
  if (!is_empty && !name.empty() && is_initialized(facts, node)) {
    check_labels(facts, node, blockers);
  }
  return blockers;
}

std::vector<Blocker> Rules::check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod,
                                      std::int64_t started, bool must_move) const {
  std::vector<Blocker> blockers;
  for (std::optional<Blocker> each :
       {check_annotation(pod, started, facts.autoscaling.now), check_pod_budgets(facts, pod)}) {
    if (each && !pod.terminating) blockers.push_back(std::move(*each));
  }
  if (must_move && needs_place(pod) && facts.autoscaling.karpenter.ignores_claims &&
      !pod.resource_claims.empty()) {
    blockers.push_back({&keep::kResourceClaim, &pod,
                        "has a ResourceClaim, and by default Karpenter moves no such pod",
                        "Set Karpenter's --ignore-dra-requests=false."});
  }
  return blockers;
}

RuleFindings Rules::check(const ScaleDownFacts& facts, const SnapshotNode& node,
                          const NodePods& pods) const {
  RuleFindings found;
  found.being_deleted = is_being_deleted(facts, node);
  const bool is_empty = std::ranges::all_of(pods, [](auto* pod) { return is_free(*pod); });
  found.blockers = check_node(facts, node, is_empty);
  if (!found.blockers.empty() && found.blockers.front().rule == &keep::kNotAutoscaled) return found;
  found.is_empty = is_empty;
  const NodePool* const pool = facts.pool_of(node);
  if (facts.snapshot.node_pools.empty()) {
    found.doubts.emplace_back(kMissingPools);
  } else if (pool != nullptr && !pool->is_static && !found.being_deleted) {
    check_moment(facts, node, *pool, pods, found);
  }
  for (const SnapshotPod* pod : pods) {
    for (Blocker& each :
         check_pod(facts, *pod, pod->start_time, !is_empty && !found.being_deleted)) {
      found.blockers.push_back(std::move(each));
    }
    if (!is_empty || !needs_place(*pod)) continue;
    found.doubts.emplace_back(
        "a node whose pods cost nothing to evict is empty for Karpenter at 2266468, but not "
        "for 1.15.2");
  }
  if (const NodeClaim* const claim = facts.claim_of(node)) {
    found.drifts = found.drifts && std::ranges::none_of(found.blockers, [&](const Blocker& each) {
                     return stops_drift(each, claim->grace_seconds.has_value());
                   });
    remark_on_lifetime(facts, *claim, found);
  }
  return found;
}

bool has_preferences(const schedule::Pod& pod) {
  return !pod.pod_affinity.preferred.empty() || !pod.pod_anti_affinity.preferred.empty() ||
         !pod.node_affinity.preferred.empty() ||
         !std::ranges::all_of(pod.spread_constraints,
                              [](auto& each) { return each.do_not_schedule; });
}

std::vector<schedule::Pod> demands_of(const schedule::Pod& pod, bool respects_preferences) {
  const std::size_t terms = pod.node_affinity.required ? pod.node_affinity.required->size() : 0;
  const bool prefers = respects_preferences && has_preferences(pod);
  if (terms < 2 && !prefers) return {};
  std::vector<schedule::Pod> steps;
  schedule::Pod rest = pod;
  // The terms go first, and one that has gone does not come back.
  for (std::size_t term = 0; term < terms; ++term) {
    rest.node_affinity.required = std::vector(1, (*pod.node_affinity.required)[term]);
    if (term + 1 < terms) steps.push_back(prefers ? require_preferences(rest) : rest);
  }
  for (schedule::Pod before = rest; prefers && drop_preference(rest); before = rest) {
    steps.push_back(require_preferences(before));
  }
  steps.push_back(std::move(rest));
  return steps;
}

const schedule::Taint* soft_taint(const Snapshot& snapshot, const SnapshotNode& node,
                                  const schedule::Pod& pod) {
  for (const schedule::Taint& taint : node.taints) {
    if (taint.effect != schedule::TaintEffect::kPreferNoSchedule) continue;
    const auto has_such = [&](const NodePool& pool) {
      return std::ranges::count(pool.taints, taint.effect, &schedule::Taint::effect) > 0;
    };
    if (std::ranges::any_of(snapshot.node_pools, has_such)) break;
    const auto tolerates = [&](const auto& each) { return schedule::tolerates(each, taint); };
    if (std::ranges::none_of(pod.tolerations, tolerates)) return &taint;
  }
  return nullptr;
}

}  // namespace tightfit::karpenter
