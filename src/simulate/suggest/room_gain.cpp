// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/room_gain.hpp"

#include <algorithm>

namespace tightfit {

std::vector<std::int64_t> usable_devices(const Plan& plan, const std::string& device) {
  const std::vector<Measure>& measures = plan.forecaster->measures();
  const auto stranded = std::ranges::find_if(measures, [&](const Measure& each) {
    return each.id == MeasureId::kStranded && each.resource() == device;
  });
  Int128 all = 0;
  for (const SnapshotNode& node : plan.forecaster->measurer().scene().snapshot().nodes) {
    all += amount_of(node.allocatable, device);
  }
  if (plan.forecaster->scenario().period || stranded == measures.end() || all == 0) return {};
  std::vector<std::int64_t> usable =
      plan.made.column(static_cast<std::size_t>(stranded - measures.begin()));
  for (std::int64_t& tenths : usable) tenths = saturated((all * (1000 - tenths) + 500) / 1000);
  return usable;
}

RoomGain find_room_gain(const Plan& before, const Plan& after, const std::string& device) {
  const std::optional<Period>& period = after.forecaster->scenario().period;
  if (period && !period->has_fixed_nodes) return {};
  const auto is_higher = [](Values high, Values low, double least) {
    return excess_of(low, high).is_significant && mean_of(high) - mean_of(low) >= least;
  };
  RoomGain gain;
  constexpr double kInMostRuns = 0.5;
  auto earlier = before.values(MeasureId::kPodsWaiting);
  auto later = after.values(MeasureId::kPodsWaiting);
  if (is_higher(later, earlier, kInMostRuns)) return {};
  if (is_higher(earlier, later, kInMostRuns)) gain.pending = {mean_of(earlier), mean_of(later)};
  if (period) {
    constexpr double kLeastMinutes = 60;
    earlier = before.values(MeasureId::kWaitMinutes);
    later = after.values(MeasureId::kWaitMinutes);
    if (has_clearly_less(later, earlier) && is_higher(earlier, later, kLeastMinutes)) {
      gain.wait_minutes = {mean_of(earlier), mean_of(later)};
    }
    return gain;
  }
  earlier = usable_devices(before, device);
  later = usable_devices(after, device);
  if (is_higher(later, earlier, std::max(1.0, kWorthwhile * mean_of(earlier)))) {
    gain.usable_devices = {mean_of(earlier), mean_of(later)};
  }
  return gain;
}

}  // namespace tightfit
