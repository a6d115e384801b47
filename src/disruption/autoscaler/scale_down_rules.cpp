// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/scale_down_rules.hpp"

#include <fmt/format.h>

#include "cluster/predicates.hpp"
#include "disruption/autoscaler/cluster_autoscaler_rules.hpp"
#include "disruption/autoscaler/karpenter_rules.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {

ScaleDownFacts::ScaleDownFacts(const Snapshot& objects, const NodeAutoscaling& found)
    : snapshot(objects), autoscaling(found), budgets(objects), workloads(objects) {
  node_pools_.reserve(snapshot.node_pools.size());
  for (const NodePool& pool : snapshot.node_pools) {
    node_pools_.push_back(autoscaling.karpenter.consolidates_all
                              ? karpenter::consolidating(pool).value_or(pool)
                              : pool);
  }
  std::map<std::string_view, const NodeClaim*> claims;
  for (const NodeClaim& claim : snapshot.node_claims) claims[claim.node] = &claim;
  for (const SnapshotNode& node : snapshot.nodes) {
    if (const auto own = claims.find(node.name); own != claims.end()) claims_[&node] = own->second;
    if (cluster_autoscaler::counts_as_unready(*this, node)) ++unready_nodes_;
    if (value_at(node.labels, kInitializedLabel) == "true") {
      pool_labels_.insert(kInitializedLabel);
    }
  }
  for (const SnapshotNode& node : snapshot.nodes) {
    if (!karpenter::is_initialized(*this, node) || value_at(node.labels, kNodePoolLabel).empty()) {
      continue;
    }
    for (const schedule::Label& label : node.labels) pool_labels_.insert(label.key);
    PoolSize& pool = pools_[value_at(node.labels, kNodePoolLabel)];
    ++pool.nodes;
    if (!node.not_ready && !karpenter::is_being_deleted(*this, node)) continue;
    if (++pool.disrupted == 1) pool.first_disrupted = &node;
  }
}

ScaleDownFacts::PoolSize ScaleDownFacts::pool_size(std::string_view name) const {
  const auto found = pools_.find(name);
  return found != pools_.end() ? found->second : PoolSize();
}

const NodePool* ScaleDownFacts::pool_of(const SnapshotNode& node) const {
  const auto found =
      std::ranges::find(node_pools_, value_at(node.labels, kNodePoolLabel), &NodePool::name);
  return found != node_pools_.end() ? &*found : nullptr;
}

const NodeClaim* ScaleDownFacts::claim_of(const SnapshotNode& node) const {
  const auto found = claims_.find(&node);
  return found != claims_.end() ? found->second : nullptr;
}

Blocker budget_blocker(const SnapshotPod& pod, const BudgetList& budgets) {
  if (budgets.size() > 1) {
    return {&keep::kMultiplePdbs, &pod,
            fmt::format("is under several PodDisruptionBudgets ({}), so it cannot be evicted",
                        budget_names(budgets)),
            "Change their selectors so that only one matches."};
  }
  const schedule::DisruptionBudget& budget = *budgets.front();
  const bool only_stale = budget.stale && budget.disruptions_allowed > 0;
  return {&keep::kNotEnoughPdb, &pod,
          fmt::format("is under PodDisruptionBudget {}, {}", budget.name,
                      only_stale ? "whose status is out of date" : "which allows no disruption"),
          "", &budget};
}

std::string annotation_remedy(const SnapshotPod& pod) {
  if (!pod.controller || is_static(pod)) {
    return "Remove the annotation if the pod may be restarted.";
  }
  return fmt::format("Remove the annotation from the template of {} if its pods may be restarted.",
                     workload_title(workload_name(pod)));
}

std::optional<Blocker> check_eviction(const SnapshotPod& pod, const BudgetList& matching) {
  if (can_evict(charged_budgets(pod, matching))) return std::nullopt;
  return budget_blocker(pod, matching);
}

std::vector<std::string> autoscaler_troubles(const Snapshot& snapshot,
                                             const NodeAutoscaling& autoscaling) {
  if (autoscaling.is_assumed()) return {};
  const ScaleDownFacts facts(snapshot, autoscaling);
  std::vector<std::string> all;
  for (const NodeAutoscaler* each : autoscaling.running) {
    std::ranges::move(each->rules().troubles(facts), std::back_inserter(all));
  }
  return all;
}

}  // namespace tightfit
