// SPDX-License-Identifier: Apache-2.0
// Compares two alternatives run by run. Both lists have a value for each seed, and runs that only
// one of them has do not count. docs/advice.md states the rule. All is thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "kube/objects/snapshot.hpp"
#include "prices/prices.hpp"

namespace tightfit {

using Values = std::span<const std::int64_t>;

// A mean with its 90 % confidence interval, as shares of some whole.
struct Estimate {
  double mean = 0;
  double low = 0;
  double high = 0;
};

// Returns by how much `after` is less than `before`, as a share of `whole`; zeros if that is 0.
Estimate estimate_difference(Values before, Values after, double whole);

double mean_of(Values values);  // 0 without any

// The share of the cost from which a change is worth making.
inline constexpr double kWorthwhile = 0.02;

struct Saving {
  enum class Verdict : std::uint8_t { kNone, kUnclear, kSaves };
  Verdict verdict = Verdict::kNone;
  bool is_settled = false;  // further runs would only sharpen the estimate
  Estimate share{};         // of the cost before
  std::size_t runs = 0;
  std::size_t cheaper = 0;  // in so many of them
};

// Returns the number of runs at which weigh_costs() next looks for a verdict.
std::size_t next_look(std::size_t runs);

// A sequential test: the first look with a clear verdict decides, unless all runs together refute
// it. So whoever stops there agrees with whoever goes on. `nodes`: the size of the cluster.
Saving weigh_costs(Values before, Values after, std::size_t nodes);

// How a count, such as that of Pending pods, is higher after than before.
struct Excess {
  std::size_t runs = 0;
  std::size_t higher = 0;  // in so many of them
  std::size_t lower = 0;
  std::int64_t most = 0;        // the largest difference
  bool is_significant = false;  // the interval of the mean difference is above 0
  bool was_steady = false;      // all runs had the same count before

  bool exists() const { return higher > lower; }
  // Whether it is more than chance, however rare.
  bool is_real() const { return is_significant || (higher > 0 && lower == 0); }
  // The same, but a count that varies anyway may be higher in a few runs by luck.
  bool is_added() const { return is_significant || (was_steady && is_real()); }
  bool is_frequent() const { return is_real() && higher * 8 >= runs; }
  // The probability of so many higher runs, or more, if the change had no effect: a sign test.
  double chance() const;
};
Excess excess_of(Values before, Values after);

}  // namespace tightfit
