// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/horizons.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "kube/objects/workload_name.hpp"

namespace tightfit {

std::optional<loop::Millis> observed_rollout_interval(const Snapshot& snapshot) {
  constexpr std::int64_t kDaySeconds = 86'400;
  struct History {
    std::int64_t seconds = 0;  // since its oldest ReplicaSet was made
    std::int64_t rollouts = 0;
    std::int64_t pods = 0;
  };
  const std::int64_t now = latest_time(snapshot);
  std::map<WorkloadName, History> histories;
  std::int64_t oldest = 0;
  std::int64_t pods = 0;
  for (const Workload& each : snapshot.workloads) {
    if (each.creation_time <= 0 || !each.owner) continue;
    History& own = histories[{each.namespace_name, each.owner->kind, each.owner->name}];
    own.seconds = std::max(own.seconds, now - each.creation_time);
    ++own.rollouts;
    own.pods += each.replicas.value_or(1);
    pods += each.replicas.value_or(1);
    oldest = std::max(oldest, own.seconds);
  }
  if (oldest < 7 * kDaySeconds || pods <= 0) return std::nullopt;
  std::map<std::int64_t, std::int64_t> pods_by_days;
  for (const auto& [name, own] : histories) {
    pods_by_days[(own.seconds / own.rollouts + kDaySeconds / 2) / kDaySeconds] += own.pods;
  }
  auto median = pods_by_days.begin();
  for (std::int64_t below = median->second; 2 * below < pods;) below += (++median)->second;
  return std::clamp<std::int64_t>(median->first, 1, 365) * kDaySeconds * loop::kSecond;
}

Plan& Horizons::retimed(Plan& plan, loop::Millis duration, loop::Millis rollout_interval) {
  const Forecaster& own = *plan.forecaster;
  Scenario scenario = own.scenario();
  Period& period = *scenario.period;
  if (period.duration == duration && period.rollout_interval == rollout_interval) return plan;
  period.duration = duration;
  period.rollout_interval = rollout_interval;
  const auto known = forecasters_.try_emplace({&own, duration, rollout_interval}, own.measurer(),
                                              own.cluster(), own.groups(), std::move(scenario));
  return plans_.of(known.first->second, *plan.configuration);
}

Plan& Horizons::prolonged(Plan& plan) {
  return retimed(plan, suggestion_.period->long_duration, suggestion_.period->rollout_interval);
}

Plan& Horizons::first(Plan& plan) {
  if (!suggestion_.period) return plan;
  Plan& own = retimed(plan, suggestion_.period->duration, suggestion_.period->rollout_interval);
  plans_.extend({&own}, plan.runs());
  return own;
}

Plan& Horizons::without_rollouts(Plan& plan) {
  Plan& own = retimed(plan, suggestion_.period->duration, 0);
  plans_.extend({&own}, (runs_ + 3) / 4);
  return own;
}

std::optional<Saving> Horizons::lasting(const Saving& searched, Plan* before, Plan& after,
                                        bool settles) {
  using enum Saving::Verdict;
  if (!has_long_forecast()) return std::nullopt;
  Plan& later = prolonged(after);
  Plan& earlier = before != nullptr ? prolonged(*before) : later;
  const Period& period = *after.forecaster->scenario().period;
  const bool may_pay_late = 2 * period.rollout_interval > period.duration;
  if (searched.share.mean < kWorthwhile && !may_pay_late &&
      (earlier.runs() == 0 || later.runs() == 0)) {
    return std::nullopt;
  }
  const auto weigh = [&](std::size_t runs) {
    plans_.extend({&earlier, &later}, runs);
    const std::vector<std::int64_t> today(later.runs(), suggestion_.monthly / kHoursAMonth);
    return weigh_costs(before != nullptr ? earlier.late_costs : today, later.late_costs,
                       suggestion_.nodes);
  };
  // These runs are long, so there are few. The many of the search tell whether a saving is chance.
  const std::size_t few = (runs_ + 3) / 4;
  Saving late = weigh(few);
  const auto is_real = [&] {
    return searched.verdict == kSaves ||
           (late.verdict == kSaves &&
            (late.is_settled || late.runs > std::max<std::size_t>(few, 2)));
  };
  const bool is_close = late.share.low < kWorthwhile && kWorthwhile <= late.share.high;
  if (settles && (is_real() ? is_close : late.share.mean >= kWorthwhile)) late = weigh(few + 2);
  late.verdict = late.share.mean < kWorthwhile ? kNone : is_real() ? kSaves : searched.verdict;
  return late;
}

std::optional<double> Horizons::lasting_monthly(Plan& plan) {
  if (!has_long_forecast() || prolonged(plan).runs() == 0) return std::nullopt;
  return mean_of(prolonged(plan).late_costs) * kHoursAMonth;
}

}  // namespace tightfit
