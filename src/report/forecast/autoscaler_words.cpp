// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/autoscaler_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "cluster/workloads.hpp"
#include "disruption/autoscaler/karpenter_rules.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "explain/phrases.hpp"
#include "report/forecast/forecast_report.hpp"
#include "report/render/amount_text.hpp"
#include "simulate/loop/karpenter.hpp"

namespace tightfit {
namespace {

void add_cluster_autoscaler(const Forecaster& forecaster, std::vector<std::string>& all) {
  const Period& period = *forecaster.scenario().period;
  const ClusterAutoscalerFlags& flags = period.autoscaling.flags;
  std::vector<std::string> limits;
  const std::vector<std::string> groups = forecaster.groups().names();
  for (const std::string& group : groups) {
    const auto most = flags.max_sizes.find(group);
    if (most == flags.max_sizes.end()) continue;
    limits.push_back(
        fmt::format("{} has {} to {} nodes", group, flags.min_sizes.at(group), most->second));
  }
  if (limits.size() < groups.size()) {
    limits.emplace_back(limits.empty() ? "all may shrink to 0 and grow without limit"
                        : period.autoscaling.names_all_groups ? "the others are not autoscaled"
                                                              : "the others have no limits");
  }
  all.push_back(fmt::format(
      "cluster-autoscaler removes nodes up to a utilization of {} "
      "(--autoscaler-flag scale-down-utilization-threshold=N). A node boots in {} (--node-start).",
      plain_number(flags.threshold), period_text(period.boot)));
  all.push_back(fmt::format("Node groups ({}): {} (--autoscaler-flag nodes=MIN:MAX:GROUP).",
                            listed_names(groups), fmt::join(limits, "; ")));
}

}  // namespace

const NodePool* pool_with_unknown_type(const Forecaster& forecaster, std::string* workload) {
  const Snapshot& snapshot = forecaster.measurer().scene().snapshot();
  const std::optional<Period>& period = forecaster.scenario().period;
  const NodeAutoscaling autoscaling =
      period ? period->autoscaling : find_node_autoscaling(snapshot, snapshot.semantics, {}, {});
  if (!autoscaling.shows_karpenter || !autoscaling.has(kKarpenterKind)) return nullptr;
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

Caveats autoscaler_caveats(const Forecaster& forecaster) {
  Caveats caveats;
  const auto doubt = [&](Effects effect, std::string sentence) {
    caveats.push_back({CaveatKind::kNodeAutoscaler, std::move(sentence), effect});
  };
  const std::optional<Period>& period = forecaster.scenario().period;
  const Snapshot& snapshot = forecaster.measurer().scene().snapshot();
  for (std::string& trouble : autoscaler_troubles(
           snapshot, period ? period->autoscaling
                            : find_node_autoscaling(snapshot, snapshot.semantics, {}, {}))) {
    doubt(kMayDiffer, std::move(trouble));
  }
  for (const Caveat& each : period ? period->autoscaling.unmatched : Caveats()) {
    doubt(kMayDiffer, each.subject);
  }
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
  const std::vector<NodePool>& pools = snapshot.node_pools;
  if (forecaster.scenario().finds_additions &&
      std::ranges::any_of(
          pools, [&](const NodePool& each) { return each.weight != pools.front().weight; })) {
    doubt(0,
          "Karpenter tries the heaviest NodePool first, so it may launch other nodes (--duration)");
  }
  if (!period || !period->autoscaling.shows_karpenter) return caveats;
  if (!period->autoscaling.has(kKarpenterKind)) {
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

std::vector<std::string> autoscaler_assumptions(const Period& period, const Forecaster* detailed) {
  std::vector<std::string> all;
  if (period.autoscaling.has(kClusterAutoscalerKind) && detailed != nullptr) {
    add_cluster_autoscaler(*detailed, all);
  } else if (period.autoscaling.has(kClusterAutoscalerKind)) {
    all.push_back(fmt::format("Node groups {}. A node boots in {}.",
                              period.autoscaling.flags.max_sizes.empty()
                                  ? "may shrink to 0 and grow without limit"
                                  : "keep their known limits",
                              spelled_period(period.boot)));
  }
  if (!period.autoscaling.has(kKarpenterKind)) return all;
  all.insert(
      all.end(),
      {fmt::format("Karpenter follows the policies, budgets and limits of its NodePools. A node "
                   "boots in {}.",
                   spelled_period(period.boot)),
       "Karpenter chooses among the instance types that the nodes or the prices show. With "
       "further types, or by merging several nodes into one, it may save more.",
       "No new node expires, and no spot node is taken away. Both would cause further evictions."});
  return all;
}

Caveats omitted_autoscaler(const Forecaster& forecaster,
                           const std::vector<Configuration>& configurations, const Forecast& made) {
  if (forecaster.scenario().period) return {};
  const Snapshot& snapshot = forecaster.measurer().scene().snapshot();
  const NodeAutoscaling autoscaling = find_node_autoscaling(snapshot, snapshot.semantics, {}, {});
  if (autoscaling.is_assumed()) return {};
  const auto names = stalls_without_autoscaler(forecaster, configurations, made, autoscaling);
  if (names.empty()) return {};
  return {
      {CaveatKind::kNodeAutoscaler,
       fmt::format("this forecast leaves out {}, whose new nodes would let the update of {} "
                   "finish; --duration 1d includes it",
                   autoscaling.running.front()->name, listed_names({names.begin(), names.end()})),
       kMayBeBetter}};
}

}  // namespace tightfit
