// SPDX-License-Identifier: Apache-2.0
#include "simulate/paired_runs.hpp"

#include <algorithm>
#include <cmath>
#include <functional>
#include <iterator>
#include <numbers>

namespace tightfit {
namespace {

// With fewer runs, equal results may be luck.
constexpr std::size_t kEnoughRuns = 11;

// A saving that must not be missed. Between nothing and this, neither verdict is a great mistake.
constexpr double kLargeSaving = 0.05;

// The 95th percentile of Student's t.
double student_t(std::size_t degrees) {
  constexpr double kFirst[] = {6.314, 2.920, 2.353, 2.132, 2.015, 1.943, 1.895, 1.860, 1.833};
  return degrees <= std::size(kFirst) ? kFirst[degrees - 1]
                                      : 1.645 + 1.66 / static_cast<double>(degrees);
}

// `least_spread`: the standard deviation to assume at least, as a share of `whole`.
Estimate estimate_of(Values before, Values after, double whole, double least_spread) {
  const std::size_t runs = std::min(before.size(), after.size());
  if (runs == 0 || whole <= 0) return {};
  const double mean = (mean_of(before.first(runs)) - mean_of(after.first(runs))) / whole;
  if (runs == 1) return {mean, mean, mean};
  double squares = 0;
  for (std::size_t i = 0; i < runs; ++i) {
    const double off =
        (static_cast<double>(before[i]) - static_cast<double>(after[i])) / whole - mean;
    squares += off * off;
  }
  const double spread = std::max(least_spread, std::sqrt(squares / static_cast<double>(runs - 1)));
  const double margin = student_t(runs - 1) * spread / std::sqrt(static_cast<double>(runs));
  return {mean, mean - margin, mean + margin};
}

Saving::Verdict verdict_on(const Estimate& share) {
  using enum Saving::Verdict;
  if (share.mean >= kWorthwhile) return share.low > 0 ? kSaves : kUnclear;
  return share.high < kLargeSaving ? kNone : kUnclear;
}

}  // namespace

double mean_of(Values values) {
  double sum = 0;
  for (const std::int64_t value : values) sum += static_cast<double>(value);
  return values.empty() ? 0 : sum / static_cast<double>(values.size());
}

Estimate estimate_difference(Values before, Values after, double whole) {
  return estimate_of(before, after, whole, 0);
}

std::size_t next_look(std::size_t runs) {
  for (const std::size_t look : {2U, 3U, 5U, 11U, 31U, 101U}) {
    if (runs < look) return look;
  }
  return SIZE_MAX;
}

Saving weigh_costs(Values before, Values after, std::size_t nodes) {
  const auto first = [&](std::size_t runs, double least_spread) {
    return estimate_of(before.first(runs), after, mean_of(before.first(runs)), least_spread);
  };
  Saving saving{.runs = std::min(before.size(), after.size())};
  for (std::size_t i = 0; i < saving.runs; ++i) saving.cheaper += after[i] < before[i] ? 1 : 0;
  saving.share = first(saving.runs, 0);
  saving.verdict = verdict_on(saving.share);
  const double one_node = 1 / static_cast<double>(std::max<std::size_t>(1, nodes));
  for (std::size_t look = next_look(0); look <= saving.runs; look = next_look(look)) {
    const Saving::Verdict then = verdict_on(first(look, look < kEnoughRuns ? one_node : 0));
    const bool is_refuted =
        then == Saving::Verdict::kSaves ? saving.share.mean <= 0 : saving.share.low >= kLargeSaving;
    if (then == Saving::Verdict::kUnclear || is_refuted) continue;
    saving.verdict = then;
    saving.is_settled = true;
    break;
  }
  return saving;
}

Excess excess_of(Values before, Values after) {
  Excess excess{.runs = std::min(before.size(), after.size())};
  for (std::size_t i = 0; i < excess.runs; ++i) {
    excess.higher += after[i] > before[i] ? 1 : 0;
    excess.lower += after[i] < before[i] ? 1 : 0;
    excess.most = std::max(excess.most, after[i] - before[i]);
  }
  excess.is_significant = estimate_difference(before, after, 1).high < 0;
  const Values earlier = before.first(excess.runs);
  excess.was_steady = std::ranges::adjacent_find(earlier, std::not_equal_to()) == earlier.end();
  return excess;
}

double Excess::chance() const {
  const auto differing = static_cast<double>(higher + lower);
  // As a logarithm, because the first term of many runs is below the smallest double.
  double term = -differing * std::numbers::ln2;
  double sum = 0;
  for (std::size_t count = 0; count <= lower; ++count) {
    sum += std::exp(term);
    term += std::log((differing - static_cast<double>(count)) / static_cast<double>(count + 1));
  }
  return sum;
}

}  // namespace tightfit
