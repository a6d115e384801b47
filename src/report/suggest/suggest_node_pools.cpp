// SPDX-License-Identifier: Apache-2.0
// What `suggest` says about Karpenter's NodePools below its table.
#include <fmt/format.h>

#include <algorithm>

#include "disruption/autoscaler/karpenter_rules.hpp"
#include "report/scale_down_report.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {

std::vector<std::string> node_pool_sentences(const SuggestView& view) {
  const NodeAutoscaling& autoscaling = view.cluster().autoscaling;
  if (!view.suggestion.autoscales() || !autoscaling.has(kKarpenterKind)) return {};
  const Snapshot& snapshot = *view.cluster().snapshot;
  const ScaleDownFacts facts(snapshot, autoscaling);
  std::vector<std::string> sentences;
  for (const NodePool& pool : snapshot.node_pools) {
    const std::int64_t nodes = facts.pool_size(pool.name).nodes;
    if (nodes == 0 || pool.is_static) continue;
    if (pool.consolidate_after == "Never") {
      sentences.push_back(fmt::format(
          "NodePool {} has consolidateAfter: Never, so Karpenter removes none of its nodes.",
          pool.name));
    } else if (pool.consolidation_policy == "WhenEmpty") {
      sentences.push_back(fmt::format(
          "NodePool {} has consolidationPolicy: WhenEmpty, so Karpenter removes only nodes that "
          "have no pods.",
          pool.name));
    }
    if (karpenter::allowed_disruptions(pool, "Underutilized", {nodes, 0}) > 0) continue;
    sentences.push_back(fmt::format(
        "A budget of NodePool {} lets Karpenter consolidate no node that has pods. No option "
        "changes spec.disruption.budgets.",
        pool.name));
  }
  const bool consolidates = std::ranges::any_of(
      view.suggestion.chosen().changes.list,
      [](const auto* each) { return each->traits.member == "consolidationPolicy"; });
  const char* const condition =
      consolidates ? " once it may consolidate" : ", as the forecast does";
  append(sentences, replacement_sentences(view.suggestion.blocked.all, nullptr, condition));
  return sentences;
}

}  // namespace tightfit
