// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/enough_runs.hpp"

#include <algorithm>

#include "base/require.hpp"
#include "simulate/paired_runs.hpp"

namespace tightfit {
namespace {

// How well a mean must be known, as a share of itself.
constexpr double kHarmMargin = 0.1;
constexpr double kCostMargin = kWorthwhile;

// Whether the confidence interval reaches no further from the mean than that, or than one.
bool is_steady(Values values, double margin) {
  const std::vector<std::int64_t> zeros(values.size());
  const Estimate estimate = estimate_difference(values, zeros, 1);
  return estimate.high - estimate.mean <= std::max(1.0, margin * estimate.mean);
}

// Whether one side is significantly higher, or they have never differed.
bool is_decided(Values before, Values after) {
  return std::ranges::equal(before, after) || excess_of(before, after).is_significant ||
         excess_of(after, before).is_significant;
}

}  // namespace

bool can_end_early(const Forecaster& forecaster) {
  return forecaster.measurer().scene().snapshot().pods.size() >= kLeastPodsToEndEarly &&
         forecaster.updates().empty() && !forecaster.scenario().finds_additions;
}

bool runs_suffice(const Forecaster& forecaster, const std::vector<ComparedConfiguration>& so_far) {
  TIGHTFIT_REQUIRE(so_far.front().runs.size() >= 2);
  using enum MeasureId;
  const std::size_t nodes = forecaster.measurer().scene().node_count();
  const std::optional<std::size_t> cost = cost_place(forecaster);
  const ComparedConfiguration& first = so_far.front();
  for (const ComparedConfiguration& each : so_far) {
    // The verdict is that of the worst run, so no later one can take this back.
    if (each.lowest(*forecaster.find(kPodsLost)) == 0 &&
        each.lowest(*forecaster.find(kRolloutsStalled)) == 0) {
      return false;
    }
    for (const MeasureId id : {kPodsLost, kRolloutsStalled, kPodsWaiting, kWorkloadsDown}) {
      const std::optional<std::size_t> place = forecaster.find(id);
      if (place && (!is_steady(each.column(*place), kHarmMargin) ||
                    !is_decided(first.column(*place), each.column(*place)))) {
        return false;
      }
    }
    if (!cost) continue;
    if (!is_steady(each.column(*cost), kCostMargin) ||
        (&each != &first &&
         !weigh_costs(first.column(*cost), each.column(*cost), nodes).is_settled)) {
      return false;
    }
  }
  return true;
}

}  // namespace tightfit
