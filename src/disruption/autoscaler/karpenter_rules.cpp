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

std::optional<Blocker> check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod) {
  if (pod.terminating) return std::nullopt;
  if (auto blocker = check_annotation(pod, facts.autoscaling.now)) return blocker;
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
  bool is_empty = true;
  std::int64_t last_start = 0;
  for (const SnapshotPod* pod : pods) {
    if (!moves(*pod)) continue;
    is_empty = false;
    last_start = std::max(last_start, pod->start_time);
  }
  const std::int64_t delay = seconds_of(pool.consolidate_after);
  const std::string setting =
      fmt::format("NodePool {} has consolidateAfter: {}", pool.name, pool.consolidate_after);
  if (pool.consolidate_after == "Never") {
    blockers.push_back(
        {"ConsolidationDisabled", nullptr, setting, "Set it to a duration, such as 5m."});
  } else if (last_start > 0 && facts.autoscaling.now < last_start + delay) {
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

bool has_preferences(const SnapshotPod* pod) {
  const auto& spreading = pod->spread_constraints;
  return moves(*pod) &&
         (!pod->node_affinity.preferred.empty() || !pod->pod_affinity.preferred.empty() ||
          !pod->pod_anti_affinity.preferred.empty() ||
          std::any_of(spreading.begin(), spreading.end(),
                      [](const auto& each) { return !each.do_not_schedule; }));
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
  if (pool == pools.end()) {
    found.doubts.emplace_back(
        "NodePools are missing from the input (kubectl get nodepools), so this assumes their "
        "defaults");
  } else if (!found.being_deleted) {
    check_pool(facts, *pool, pods, found);
  }
  for (const SnapshotPod* pod : pods) {
    if (auto blocker = check_pod(facts, *pod)) blockers.push_back(std::move(*blocker));
  }
  if (std::any_of(pods.begin(), pods.end(), has_preferences)) {
    found.doubts.emplace_back(
        "Karpenter may keep a node for the preferred affinity or spreading of its pods");
  }
  return found;
}

}  // namespace tightfit::karpenter
