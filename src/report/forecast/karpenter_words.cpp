// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/karpenter_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cluster/workloads.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "report/forecast/forecast_report.hpp"
#include "simulate/loop/karpenter.hpp"

namespace tightfit {

const NodePool* pool_with_unknown_type(const Forecaster& forecaster, std::string* workload) {
  const Snapshot& snapshot = forecaster.measurer().scene().snapshot();
  const std::optional<Period>& period = forecaster.scenario().period;
  const NodeAutoscaling autoscaling =
      period ? period->autoscaling : find_node_autoscaling(snapshot, snapshot.semantics, {}, {});
  if (!autoscaling.shows_karpenter || !autoscaling.has(NodeAutoscaler::kKarpenter)) return nullptr;
  karpenter::Offers offers(
      snapshot, loop::karpenters_shapes(snapshot, forecaster.groups(), autoscaling),
      [&](const NodeShape& shape) {
        return karpenter::daemons_on(forecaster.measurer().scene().snapshot_cluster(), shape.like);
      });
  for (const SnapshotPod* pod : forecaster.pods_to_place()) {
    // A pod that runs has a node of a known type.
    if (pod->state == PodState::kBound || belongs_to_node(*pod) || pod->gated) continue;
    const NodePool* const pool = offers.pool_with_unknown_types(*pod);
    if (pool == nullptr) continue;
    karpenter::Load load;
    load.add(*pod);
    const std::vector<bool> admitting = offers.admitting(*pod);
    if (std::ranges::any_of(offers.all(), [&](const karpenter::Offer& each) {
          return admitting[&each - offers.all().data()] && each.holds(load);
        })) {
      continue;
    }
    if (workload != nullptr) *workload = workload_title(workload_name(*pod));
    return pool;
  }
  return nullptr;
}

Caveats karpenter_caveats(const Forecaster& forecaster) {
  Caveats caveats;
  const auto doubt = [&](Effects effect, std::string sentence) {
    caveats.push_back({CaveatKind::kNodeAutoscaler, std::move(sentence), effect});
  };
  const std::optional<Period>& period = forecaster.scenario().period;
  std::string workload;
  const NodePool* const open = period || forecaster.scenario().finds_additions
                                   ? pool_with_unknown_type(forecaster, &workload)
                                   : nullptr;
  if (open != nullptr) {
    doubt(kMayBeBetter | kMayCostMore,
          fmt::format("no known instance type fits {}, and the input does not show whether another "
                      "type of {} does (--node-group)",
                      workload, open->name.empty() ? "the NodePools" : "NodePool " + open->name));
  }
  const std::vector<NodePool>& pools = forecaster.measurer().scene().snapshot().node_pools;
  if (forecaster.scenario().finds_additions &&
      std::ranges::any_of(
          pools, [&](const NodePool& each) { return each.weight != pools.front().weight; })) {
    doubt(0,
          "Karpenter tries the heaviest NodePool first, so it may launch other nodes (--duration)");
  }
  if (!period || !period->autoscaling.shows_karpenter) return caveats;
  if (!period->autoscaling.has(NodeAutoscaler::kKarpenter)) {
    doubt(kMayDiffer, "the cluster has Karpenter, and this applies cluster-autoscaler's rules");
    return caveats;
  }
  if (pools.empty()) {
    caveats.push_back({CaveatKind::kNodeAutoscaler, karpenter::kMissingPools, kMayDiffer,
                       CaveatId::kMissingNodePools});
  }
  for (const NodePool& pool : pools) {
    if (pool.is_static) continue;
    if (pool.consolidation_policy == "Balanced") {
      doubt(kMayDiffer,
            fmt::format("NodePool {} has the policy Balanced, and this applies {}, which "
                        "evicts more pods",
                        pool.name, karpenter::kConsolidatingPolicy));
    }
    if (std::ranges::any_of(pool.budgets, [](const NodePool::Budget& each) {
          return each.scheduled && each.reasons != std::vector<std::string>{"Drifted"};
        })) {
      doubt(kMayDiffer,
            fmt::format("NodePool {} has a budget with a schedule, and this leaves that budget out",
                        pool.name));
    }
  }
  return caveats;
}

std::vector<std::string> karpenter_assumptions(const Period& period) {
  return {fmt::format("Karpenter follows the policies, budgets and limits of its NodePools. A node "
                      "boots in {}.",
                      spelled_period(period.boot)),
          "Karpenter chooses among the instance types that the nodes or the prices show. With "
          "further types, or by merging several nodes into one, it may save more.",
          "No node expires, and no spot node is taken away. Both would cause further evictions."};
}

}  // namespace tightfit
