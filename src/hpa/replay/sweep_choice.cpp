// SPDX-License-Identifier: Apache-2.0
#include "hpa/replay/sweep_choice.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>

namespace tightfit::hpa {
namespace {

// So much more of the demand unmet weighs as much as this factor on the replica hours.
constexpr double kUnmetStep = 0.001;
constexpr double kHoursForAStep = 1.05;
// Costs up to this factor apart count as the same.
constexpr double kSameCost = 1.03;

// Returns the replica hours, with the price of the unmet demand. That price compounds, so that no
// saving makes up for a setting that leaves much of the demand unmet.
double weighed_cost(const ReplayTotals& totals) {
  return totals.replica_hours *
         std::pow(kHoursForAStep, totals.unmet_share.value_or(1) / kUnmetStep);
}

}  // namespace

std::vector<std::int64_t> usual_targets(const MetricSpec& metric) {
  if (effective_type(metric) == MetricTargetType::kUtilization) return {40, 50, 60, 70, 80, 90};
  const auto present = static_cast<double>(present_target(metric));
  std::vector<std::int64_t> targets;
  for (const double factor : {0.5, 0.75, 1.25, 1.5, 2.0}) {
    const std::int64_t target = saturate_int64(std::ceil(factor * present));
    if (target > 0 && std::ranges::count(targets, target) == 0) targets.push_back(target);
  }
  return targets;
}

std::optional<SweepChoice> choose_setting(const std::vector<SweepRow>& rows) {
  SweepChoice choice;
  std::vector<std::size_t> candidates;
  for (std::size_t i = 0; i < rows.size(); ++i) {
    const ReplayTotals& totals = rows[i].totals;
    if (rows[i].current) choice.current = i;
    if (totals.unmet_share && 2 * totals.failed_syncs < totals.syncs) candidates.push_back(i);
  }
  if (candidates.size() < 2) return std::nullopt;
  const auto hours = [&](std::size_t row) { return rows[row].totals.replica_hours; };
  const auto unmet = [&](std::size_t row) { return rows[row].totals.unmet_share.value_or(1); };
  const auto cost = [&](std::size_t row) { return weighed_cost(rows[row].totals); };
  const double least = cost(std::ranges::min(candidates, {}, cost));
  // A change has to be worth making, so the current setting wins a tie.
  const std::size_t chosen = std::ranges::min(candidates, {}, [&](std::size_t row) {
    return std::tuple(cost(row) > least * kSameCost, rows[row].totals.reversals, !rows[row].current,
                      cost(row));
  });
  choice.chosen = chosen;
  for (const std::size_t row : candidates) {
    if (hours(row) * kSameCost < hours(chosen) &&
        (!choice.cheaper || unmet(row) < unmet(*choice.cheaper))) {
      choice.cheaper = row;
    }
    if (unmet(row) + kUnmetStep <= unmet(chosen) &&
        (!choice.safer || hours(row) < hours(*choice.safer))) {
      choice.safer = row;
    }
  }
  if (choice.safer || !rows[chosen].setting.target) return choice;
  // A lower target leaves room for a peak that the series does not have.
  constexpr double kWithHeadroom = 0.85;
  const auto target = [&](std::size_t row) {
    return static_cast<double>(*rows[row].setting.target);
  };
  std::erase_if(candidates, [&](std::size_t row) {
    return target(row) >= target(chosen) || unmet(row) > unmet(chosen);
  });
  if (candidates.empty()) return choice;
  choice.safer = std::ranges::min(candidates, {}, [&](std::size_t row) {
    return std::pair(std::max(target(row), kWithHeadroom * target(chosen)), hours(row));
  });
  return choice;
}

}  // namespace tightfit::hpa
