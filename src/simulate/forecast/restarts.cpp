// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/restarts.hpp"

#include <algorithm>
#include <functional>
#include <queue>
#include <span>
#include <utility>

#include "simulate/forecast/ending_pods.hpp"
#include "simulate/forecast/recommendation.hpp"
#include "simulate/loop/controllers.hpp"
#include "simulate/loop/node_autoscalers.hpp"

namespace tightfit {
namespace {

using loop::Millis;
using loop::WorkloadIndex;

// The default of progressDeadlineSeconds, after which `kubectl rollout status` gives up.
constexpr Millis kProgressDeadline = 10 * loop::kMinute;

// Without a control plane the nodes and pods stay as they are.
PeriodResult idle_period(const loop::ClusterState& state, Millis duration) {
  Sample sample{.waiting = state.counts().waiting};
  for (const loop::LiveNode& node : state.nodes()) {
    if (node.source == nullptr) continue;
    ++sample.nodes;
    sample.price += node.price;
  }
  return {{sample.nodes, sample.price, Int128{sample.nodes} * duration,
           Int128{sample.price} * duration},
          std::vector<Sample>(kPeriodSamples + 1, sample)};
}

}  // namespace

std::vector<WorkloadIndex> restartable_workloads(const loop::ClusterState& state,
                                                 const Configuration& configuration) {
  std::vector<std::tuple<loop::WorkloadKind, std::string, WorkloadIndex>> listed;
  for (WorkloadIndex index = 0; index < state.workloads().size(); ++index) {
    const loop::LiveWorkload& workload = state.workload(index);
    if ((workload.kind == loop::WorkloadKind::kDeployment ||
         workload.kind == loop::WorkloadKind::kStatefulSet) &&
        profile_of(configuration, *workload.revisions[workload.current].source)) {
      listed.emplace_back(workload.kind,
                          workload.facts->namespace_name + "/" + workload.facts->name, index);
    }
  }
  std::sort(listed.begin(), listed.end());
  std::vector<WorkloadIndex> workloads;
  workloads.reserve(listed.size());
  for (const auto& each : listed) workloads.push_back(std::get<WorkloadIndex>(each));
  return workloads;
}

std::vector<Sample> restart_all(loop::EventLoop& events, const Restarts& restarts,
                                const std::set<WorkloadIndex>& exempt,
                                const RunObserver& observer) {
  loop::ClusterState& state = events.state();
  std::vector<WorkloadIndex> workloads = restartable_workloads(state, events.configuration());
  std::erase_if(workloads, [&](WorkloadIndex each) { return exempt.contains(each); });
  const std::int64_t all = restarts.rounds * std::ssize(workloads);
  std::int64_t done = 0;
  std::vector<Sample> samples;
  const auto sample_up_to = [&](std::int64_t percent) {
    while (std::ssize(samples) <= percent) {
      Money price = 0;
      for (const loop::LiveNode& node : state.nodes()) price += node.tenants > 0 ? node.price : 0;
      if (observer) observer(static_cast<double>(samples.size()) / 100);
      samples.push_back({state.counts().nodes_used, price, state.counts().waiting});
    }
  };
  sample_up_to(0);
  for (std::int64_t round = 0; round < restarts.rounds; ++round) {
    const std::vector<std::size_t> order =
        arrival_order(workloads.size(), restarts.listed ? 0 : state.random() | 1);
    std::vector<WorkloadIndex> active;
    for (std::size_t next = 0; next < order.size() || !active.empty();) {
      for (; next < order.size() && std::ssize(active) < restarts.at_once; ++next) {
        const WorkloadIndex workload = workloads[order[next]];
        if (loop::restart_workload(state, workload)) active.push_back(workload);
      }
      const bool is_at_rest = !events.step();
      std::erase_if(active, [&](WorkloadIndex index) {
        const loop::LiveWorkload& workload = state.workload(index);
        const Millis patience = kProgressDeadline + workload.strategy->min_ready_seconds * 1000LL;
        return is_at_rest || !workload.rolling || state.now() - workload.progress > patience;
      });
      done = round * std::ssize(order) + static_cast<std::int64_t>(next - active.size());
      sample_up_to(std::min<std::int64_t>(99, done * 100 / std::max<std::int64_t>(1, all)));
    }
    events.settle();
  }
  sample_up_to(100);
  return samples;
}

PeriodResult run_period(loop::EventLoop& events, const loop::NodeGroups& groups,
                        const Period& period, const std::set<WorkloadIndex>& exempt,
                        const RunObserver& observer) {
  loop::ClusterState& state = events.state();
  if (events.is_halted()) return idle_period(state, period.duration);
  JobStarts jobs(state, period);
  loop::NodeAutoscalers autoscaler(state, events.configuration(), groups, period.autoscaling,
                                   period.boot);
  if (!period.has_fixed_nodes) events.set_periodic(&autoscaler);
  const Millis begin = state.now();

  using Rollout = std::pair<Millis, WorkloadIndex>;
  std::priority_queue<Rollout, std::vector<Rollout>, std::greater<>> rollouts;
  for (const WorkloadIndex workload : restartable_workloads(state, events.configuration())) {
    if (period.rollout_interval == 0 || exempt.contains(workload)) continue;
    // Not from the state's series, so that all configurations meet the same rollouts.
    const std::uint64_t draw = schedule::mix(schedule::mix(state.seed(), workload), workload);
    rollouts.emplace(draw % static_cast<std::uint64_t>(period.rollout_interval), workload);
  }
  std::span<const ScaleChange> changes;
  if (period.trace) changes = period.trace->trace->changes;
  const Millis first_change = changes.empty() ? 0 : changes.front().time;

  PeriodResult result;
  for (std::int64_t part = 0; part <= kPeriodSamples;) {
    const Millis sample = period.duration * part / kPeriodSamples;
    Millis time = std::min(sample, jobs.next());
    if (!rollouts.empty()) time = std::min(time, rollouts.top().first);
    if (!changes.empty()) time = std::min(time, changes.front().time - first_change);
    events.run_until(begin + time);
    if (time == sample) {
      result.bill = autoscaler.bill(state.now());
      result.samples.push_back(
          {result.bill.nodes, result.bill.price, state.counts().waiting, capacity_of_nodes(state)});
      if (observer) observer(static_cast<double>(part) / kPeriodSamples);
      ++part;
    }
    jobs.start_until(time);
    for (; !changes.empty() && changes.front().time - first_change == time;
         changes = changes.subspan(1)) {
      loop::scale_workload(state, period.trace->workloads[changes.front().workload],
                           changes.front().replicas);
    }
    while (!rollouts.empty() && rollouts.top().first == time) {
      const WorkloadIndex workload = rollouts.top().second;
      rollouts.pop();
      rollouts.emplace(time + period.rollout_interval, workload);
      loop::restart_workload(state, workload);
    }
  }
  // Pods that are Pending only because their node is still booting are no finding.
  autoscaler.stop_scale_down();
  const Millis latest = state.now() + 6 * loop::kHour;
  for (int calm = 0; calm < 2 && !period.has_fixed_nodes && state.now() < latest;) {
    // With two autoscalers, the second one may be due now.
    events.run_until(std::max(autoscaler.next_scan(), state.now() + 1));
    calm = autoscaler.is_busy() || state.next_timer() ? 0 : calm + 1;
  }
  events.set_periodic(nullptr);
  events.settle();
  return result;
}

}  // namespace tightfit
