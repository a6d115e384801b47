// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/forecast_risks.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "cluster/budgets.hpp"
#include "cluster/placeholders.hpp"
#include "cluster/protection.hpp"

namespace tightfit {
namespace {

Risk count_trouble(const Plan& plan, const Troubles& today, Risk::Kind kind,
                   Troubles::Workloads Troubles::*member) {
  const loop::ClusterState& state = plan.forecaster->cluster().state;
  Risk risk{kind, {}, 0, 0};
  std::map<loop::WorkloadIndex, int> counts;
  for (const Troubles& run : plan.troubles) {
    std::size_t hit = 0;
    for (const loop::WorkloadIndex index : run.*member) {
      // A workload that cannot roll out today has Pending pods already.
      const loop::LiveWorkload& workload = state.workload(index);
      if ((today.*member).contains(index) ||
          is_placeholder(*workload.revisions[workload.current].source) ||
          (kind == Risk::Kind::kStalled && workload.running < workload.replicas)) {
        continue;
      }
      ++counts[index];
      ++hit;
    }
    risk.most = std::max(risk.most, hit);
    risk.runs += hit > 0 ? 1 : 0;
  }
  std::vector<std::pair<loop::WorkloadIndex, int>> ranked(counts.begin(), counts.end());
  std::ranges::stable_sort(ranked, {}, [](const auto& each) { return -each.second; });
  risk.workloads.reserve(ranked.size());
  for (const auto& each : ranked) risk.workloads.push_back(state.workload(each.first).facts->title);
  return risk;
}

}  // namespace

OptionRisks find_forecast_risks(const Plan& plan) {
  const loop::ClusterState& state = plan.forecaster->cluster().state;
  OptionRisks risks{plan.runs()};
  const Troubles today(state);
  for (const auto& [kind, member] : {std::pair(Risk::Kind::kShortOfPods, &Troubles::short_of_pods),
                                     std::pair(Risk::Kind::kStalled, &Troubles::stalled),
                                     std::pair(Risk::Kind::kOnOneNode, &Troubles::on_one_node),
                                     std::pair(Risk::Kind::kInOneZone, &Troubles::in_one_zone)}) {
    Risk risk = count_trouble(plan, today, kind, member);
    if (risk.runs > 0) risks.troubles.push_back(std::move(risk));
  }
  if (!plan.forecaster->scenario().period) return risks;
  risks.longest_wait = std::ranges::max(plan.values(MeasureId::kLongestWaitSeconds));
  const Budgets budgets(state.scene().snapshot());
  for (const loop::WorkloadIndex index : restartable_workloads(state, *plan.configuration)) {
    const loop::LiveWorkload& workload = state.workload(index);
    if (workload.running != 1) continue;
    const SnapshotPod& pod = *state.pod(workload.pods.front()).source;
    if (!is_placeholder(pod) && protecting_annotation(pod).empty() &&
        can_evict(budgets.matching(pod))) {
      risks.single_replicas.push_back(workload.facts->title);
    }
  }
  return risks;
}

}  // namespace tightfit
