// SPDX-License-Identifier: Apache-2.0
// Lets all NodePools of Karpenter consolidate nodes that have pods.
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "disruption/autoscaler/karpenter_rules.hpp"
#include "explain/phrases.hpp"
#include "lint/rewrite.hpp"
#include "simulate/forecast/scenario.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {
namespace {

ToolCall patch_pool(const NodePool& from, const NodePool& to) {
  Tree patch;
  Tree& disruption = patch["spec"]["disruption"];
  if (to.consolidation_policy != from.consolidation_policy) {
    disruption["consolidationPolicy"] = to.consolidation_policy;
  }
  if (to.consolidate_after != from.consolidate_after) {
    disruption["consolidateAfter"] = to.consolidate_after;
  }
  return {Tool::kKubectl,
          {"patch", "nodepools.karpenter.sh", to.name, "--type", "merge", "-p", patch.dump()}};
}

class ConsolidatePools final : public PlannedChange {
 public:
  // `pools`: "NodePool default".
  explicit ConsolidatePools(const std::string& pools)
      : PlannedChange({.effort = 1,
                       .name = "consolidation",
                       .short_name = "NodePool",
                       .action = "let Karpenter consolidate the nodes of " + pools,
                       .object = "NodePool",
                       .risk = fmt::format(
                           "Karpenter then evicts running pods in {}, also long jobs and pods with "
                           "GPUs. The annotation karpenter.sh/do-not-disrupt protects a pod. You "
                           "can also leave a NodePool as it is, and save less.",
                           pools),
                       .member = "consolidationPolicy",
                       .value = std::string(karpenter::kConsolidatingPolicy),
                       .step_kind = "ConsolidationPolicy",
                       .step_name = std::string(karpenter::kConsolidatingPolicy)}) {}

  void alter(Scenario& scenario) const override {
    scenario.period->autoscaling.karpenter.consolidates_all = true;
  }

  void add_steps(const StepContext& context, Procedure& out) const override {
    UserStep step{
        "Let Karpenter consolidate nodes that have pods. If a tool such as Helm or Argo CD manages "
        "a NodePool, make the change there."};
    UserStep back{"Give the NodePools their former settings."};
    for (const NodePool& pool : context.suggestion.situation->snapshot->node_pools) {
      const auto changed = karpenter::consolidating(pool);
      if (!changed) continue;
      step.calls.push_back(patch_pool(pool, *changed));
      back.calls.push_back(patch_pool(*changed, pool));
    }
    out.change(std::move(step), std::move(back));
  }
};

}  // namespace

OwnedChange consolidate_pools(const Suggestion& suggestion) {
  const Situation& cluster = *suggestion.situation;
  std::vector<std::string> names;
  for (const NodePool& pool : cluster.snapshot->node_pools) {
    if (karpenter::consolidating(pool)) names.push_back(pool.name);
  }
  if (!suggestion.autoscales() || !cluster.autoscaling.has(kKarpenterKind) || names.empty()) {
    return nullptr;
  }
  return std::make_unique<ConsolidatePools>((names.size() == 1 ? "NodePool " : "the NodePools ") +
                                            listed_names(names));
}

}  // namespace tightfit
