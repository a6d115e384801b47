// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/forecast_risks.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <map>
#include <utility>

#include "base/require.hpp"
#include "cluster/placeholders.hpp"

namespace tightfit {
namespace {

// For each workload and run: 1 if the workload has the trouble then, and not today.
using TroubleRuns = std::map<loop::WorkloadIndex, std::vector<std::int64_t>>;

TroubleRuns trouble_runs(const Plan& plan, Troubles::Workloads Troubles::*member,
                         std::size_t runs) {
  const loop::ClusterState& state = plan.forecaster->cluster().state;
  const Troubles today(state);
  TroubleRuns all;
  for (std::size_t run = 0; run < runs; ++run) {
    for (const loop::WorkloadIndex index : plan.troubles[run].*member) {
      if (index >= state.workloads().size()) continue;  // a job of the history
      // A workload that cannot roll out today has Pending pods already.
      const loop::LiveWorkload& workload = state.workload(index);
      if ((today.*member).contains(index) ||
          is_placeholder(*workload.revisions[workload.current].source) ||
          (member == &Troubles::stalled && workload.running < workload.replicas)) {
        continue;
      }
      all.try_emplace(index, runs).first->second[run] = 1;
    }
  }
  return all;
}

std::vector<std::int64_t> troubled_by_run(const TroubleRuns& all, std::size_t runs) {
  std::vector<std::int64_t> sums(runs);
  for (const auto& each : all) std::ranges::transform(sums, each.second, sums.begin(), std::plus());
  return sums;
}

Risk added_trouble(const Plan& unchanged, const Plan& plan, Risk::Kind kind,
                   Troubles::Workloads Troubles::*member) {
  const std::size_t runs = std::min(unchanged.runs(), plan.runs());
  TroubleRuns before = trouble_runs(unchanged, member, runs);
  TroubleRuns after = trouble_runs(plan, member, runs);
  // Among many workloads, some have bad luck. So one counts alone only if that is beyond doubt.
  const bool adds_in_all =
      excess_of(troubled_by_run(before, runs), troubled_by_run(after, runs)).is_added();
  std::erase_if(after, [&](const auto& each) {
    const Excess excess =
        excess_of(before.try_emplace(each.first, runs).first->second, each.second);
    return adds_in_all ? !excess.exists() : excess.chance() >= kBeyondChance;
  });
  std::erase_if(before, [&](const auto& each) { return !after.contains(each.first); });
  const auto runs_with_any = [&](const TroubleRuns& all) {
    return runs - static_cast<std::size_t>(std::ranges::count(troubled_by_run(all, runs), 0));
  };
  Risk risk{kind,
            {},
            static_cast<std::size_t>(std::ranges::max(troubled_by_run(after, runs))),
            runs_with_any(after),
            runs_with_any(before)};
  std::multimap<double, loop::WorkloadIndex> ranked;
  for (const auto& [index, own] : after) {
    ranked.emplace(mean_of(before[index]) - mean_of(own), index);
  }
  for (const auto& each : ranked) {
    risk.workloads.push_back(plan.forecaster->cluster().state.workload(each.second).facts->title);
  }
  return risk;
}

std::vector<std::int64_t> counts_of(const Plan& plan, std::int64_t Troubles::*member) {
  std::vector<std::int64_t> counts(plan.troubles.size());
  std::ranges::transform(plan.troubles, counts.begin(), member);
  return counts;
}

std::optional<DaemonSetRoom> find_daemon_set_room(const Plan& unchanged, const Plan& plan) {
  const std::vector<std::int64_t> full = counts_of(plan, &Troubles::full_nodes);
  DaemonSetRoom room;
  room.full_nodes = std::llround(mean_of(full));
  room.full_nodes_today = Troubles(plan.forecaster->cluster().state).full_nodes;
  if (room.full_nodes <= room.full_nodes_today ||
      !excess_of(counts_of(unchanged, &Troubles::full_nodes), full).is_added()) {
    return std::nullopt;
  }
  room.daemon_sets = usually_troubled(plan, &Troubles::cramped_daemon_sets);
  return room;
}

}  // namespace

std::vector<std::string> usually_troubled(const Plan& plan,
                                          Troubles::Workloads Troubles::*trouble) {
  std::vector<std::string> titles;
  for (const auto& [index, runs] : trouble_runs(plan, trouble, plan.runs())) {
    if (2 * mean_of(runs) <= 1) continue;
    titles.push_back(plan.forecaster->cluster().state.workload(index).facts->title);
  }
  return titles;
}

OptionRisks find_forecast_risks(const Plan& unchanged, const Plan& plan, bool starts_evicting) {
  TIGHTFIT_REQUIRE(unchanged.runs() > 0 && plan.runs() > 0);
  const loop::ClusterState& state = plan.forecaster->cluster().state;
  OptionRisks risks{.runs = std::min(unchanged.runs(), plan.runs()),
                    .stopping = usually_troubled(plan, &Troubles::short_of_pods)};
  for (const auto& [kind, member] :
       {std::pair(Risk::Kind::kShortOfPods, &Troubles::short_of_pods),
        std::pair(Risk::Kind::kStalled, &Troubles::stalled),
        std::pair(Risk::Kind::kQuorumOnOneNode, &Troubles::quorum_on_one_node),
        std::pair(Risk::Kind::kQuorumInOneZone, &Troubles::quorum_in_one_zone),
        std::pair(Risk::Kind::kOnOneNode, &Troubles::on_one_node),
        std::pair(Risk::Kind::kInOneZone, &Troubles::in_one_zone)}) {
    Risk risk = added_trouble(unchanged, plan, kind, member);
    if (risk.runs > 0) risks.troubles.push_back(std::move(risk));
  }
  risks.memory = find_added_risks(plan.forecaster->measures(), unchanged.made, plan.made).memory;
  risks.daemon_sets = find_daemon_set_room(unchanged, plan);
  if (!plan.forecaster->scenario().period) return risks;

  const auto earlier = counts_of(unchanged, &Troubles::waits_for_nodes);
  const auto later = counts_of(plan, &Troubles::waits_for_nodes);
  if (excess_of(earlier, later).is_added()) {
    risks.waits_for_nodes = {mean_of(earlier), mean_of(later)};
  }
  const Excess evictions =
      excess_of(unchanged.values(MeasureId::kEvictions), plan.values(MeasureId::kEvictions));
  if (!starts_evicting && !evictions.is_added()) return risks;
  const TroubleRuns evicted = trouble_runs(plan, &Troubles::evicted, plan.runs());
  for (const loop::WorkloadIndex index : restartable_workloads(state, *plan.configuration)) {
    const loop::LiveWorkload& workload = state.workload(index);
    if (workload.running == 1 && evicted.contains(index)) {
      risks.single_replicas.push_back(workload.facts->title);
    }
  }
  return risks;
}

}  // namespace tightfit
