// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/usual_harm.hpp"

#include <algorithm>
#include <functional>
#include <mutex>
#include <utility>

#include "threads/for_each_index.hpp"

namespace tightfit {
namespace {

std::int64_t waiting_pods_of(const loop::ClusterState& state, const loop::LiveWorkload& workload) {
  if (workload.running == std::ssize(workload.pods)) return 0;
  return std::ranges::count_if(workload.pods,
                               [&](loop::PodIndex pod) { return state.pod(pod).is_waiting(); });
}

void add_harm_of(const loop::ClusterState& state, UsualHarm& usual) {
  usual.workloads.resize(std::max(usual.workloads.size(), state.workloads().size()));
  for (loop::WorkloadIndex index = 0; index < state.workloads().size(); ++index) {
    const loop::LiveWorkload& workload = state.workload(index);
    UsualHarm::OfWorkload& own = usual.workloads[index];
    own.waiting = std::max(own.waiting, waiting_pods_of(state, workload));
    own.lost = std::max(own.lost, loop::lost_pods(workload));
    own.is_stuck |= !workload.is_recorded && (workload.rolling || own.waiting > 0);
  }
}

// Those with a manifest that changes them, and those that a trace scales.
std::vector<loop::WorkloadIndex> changed_workloads(const Forecaster& forecaster) {
  const std::optional<Period>& period = forecaster.scenario().period;
  std::vector<loop::WorkloadIndex> all;
  if (period && period->trace) all = period->trace->workloads;
  for (const Change& each : forecaster.changes()) {
    if (each.kind != ChangeKind::kNone) all.push_back(each.manifest.workload);
  }
  std::ranges::sort(all);
  return all;
}

void add_waits_of(const loop::ClusterState& state, const loop::LiveWorkload& workload,
                  loop::Counts& counts) {
  counts.waited += workload.waited;
  counts.longest_wait = std::max(counts.longest_wait, workload.longest_wait);
  for (const loop::PodIndex index : workload.pods) {
    const loop::LivePod& pod = state.pod(index);
    if (pod.phase == loop::Phase::kPending) counts.add_wait(state.now() - pod.created, false);
  }
}

}  // namespace

bool has_own_value(MeasureId id) {
  using enum MeasureId;
  return id == kPodsWaiting || id == kPodsLost || id == kRolloutsStalled || id == kWaitMinutes ||
         id == kLongestWaitSeconds;
}

UsualHarm find_usual_harm(const Forecaster& forecaster,
                          const std::vector<Configuration>& configurations,
                          const ComparisonOptions& options) {
  Scenario scenario = forecaster.scenario();
  UsualHarm usual;
  usual.has_change = !forecaster.changes().empty() || configurations.size() > 1 ||
                     scenario.loss.kind != NodeLoss::Kind::kNone;
  add_harm_of(forecaster.cluster().state, usual);
  if (!usual.has_change || !moves_all_pods(scenario)) return usual;

  scenario.applies_manifests = false;
  scenario.loss = {};
  for (const Change& update : forecaster.updates()) {
    scenario.spared.insert(update.manifest.workload);
  }
  const Forecaster unchanged(forecaster.measurer(), forecaster.cluster(), forecaster.groups(),
                             std::move(scenario));
  if (options.progress != nullptr) options.progress->total += options.orders * RunProgress::kSteps;
  std::mutex lock;
  for_each_index(options.orders, 1, options.threads, [&](std::size_t number) {
    ScenarioRun run(unchanged, configurations.front(), unchanged.scenario().additions,
                    options.seed + number);
    RunProgress progress(options.progress);
    run.run(/*for_details=*/false, std::ref(progress));
    const std::lock_guard guard(lock);
    add_harm_of(run.events().state(), usual);
  });
  return usual;
}

OwnValues own_values(const Forecaster& forecaster, ScenarioRun& run,
                     const std::vector<std::int64_t>& values) {
  const UsualHarm* const usual = forecaster.scenario().usual_harm.get();
  if (usual == nullptr) return {};
  const loop::ClusterState& state = run.events().state();
  const std::vector<loop::WorkloadIndex> changed = changed_workloads(forecaster);
  const bool has_waits = forecaster.scenario().period.has_value() && usual->has_change;
  loop::Counts own;
  std::int64_t stalled = run.stalled_rollouts();
  for (loop::WorkloadIndex index = 0; index < state.workloads().size(); ++index) {
    const loop::LiveWorkload& workload = state.workload(index);
    const auto anyway =
        index < usual->workloads.size() ? usual->workloads[index] : UsualHarm::OfWorkload();
    const std::int64_t lost = std::max<std::int64_t>(0, loop::lost_pods(workload) - anyway.lost);
    const std::int64_t waiting =
        std::max<std::int64_t>(0, waiting_pods_of(state, workload) - anyway.waiting);
    const bool is_stuck = anyway.is_stuck && !std::ranges::binary_search(changed, index);
    own.lost += lost;
    own.waiting += is_stuck ? std::min(lost, waiting) : waiting;
    if (is_stuck && workload.rolling && !run.waits_for_hook()) --stalled;
    if (!is_stuck && has_waits) add_waits_of(state, workload, own);
  }
  const auto value = [&](MeasureId id, std::int64_t added, bool excuses) {
    const std::size_t place = *forecaster.find(id);
    return OwnValue{place, added, added == 0 && excuses ? 0 : values[place]};
  };
  OwnValues all = {value(MeasureId::kPodsWaiting, own.waiting, usual->has_change),
                   value(MeasureId::kPodsLost, own.lost, true),
                   value(MeasureId::kRolloutsStalled, stalled, true)};
  if (!has_waits) return all;
  const auto add_time = [&](MeasureId id, loop::Millis time, loop::Millis unit) {
    const std::size_t place = *forecaster.find(id);
    const std::int64_t units = std::min(values[place], (time + unit - 1) / unit);
    all.push_back({place, units, units});
  };
  add_time(MeasureId::kWaitMinutes, own.waited, loop::kMinute);
  add_time(MeasureId::kLongestWaitSeconds, own.longest_wait, loop::kSecond);
  return all;
}

}  // namespace tightfit
