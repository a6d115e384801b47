// SPDX-License-Identifier: Apache-2.0
// A cluster goes on shrinking without any change, so the first days overstate what an option saves.
// This repeats the forecasts of a search for a longer time, and at the cluster's own rate of
// rollouts.
#pragma once

#include <map>
#include <optional>
#include <tuple>

#include "simulate/suggest/plans.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {

// Returns how often the Deployment of the median pod has rolled out, by the ages of its
// ReplicaSets, in whole days. Returns nothing if the input has none that is a week old.
// Thread-safe.
std::optional<loop::Millis> observed_rollout_interval(const Snapshot& snapshot);

// Not thread-safe. Refers to its arguments. References to plans stay valid.
class Horizons {
 public:
  // `runs`: those of each option.
  Horizons(const Suggestion& suggestion, Plans& plans, std::size_t runs)
      : suggestion_(suggestion), plans_(plans), runs_(runs) {}

  // Returns the plan as Suggestion::period describes it. The search itself may have more rollouts,
  // because it has to find the harm of each.
  Plan& first(Plan& plan);
  // Returns the same without any rollout, with a few runs. REQUIRES: a period.
  Plan& without_rollouts(Plan& plan);

  // Returns what is left of `searched` in the long forecast, or nothing if that is not worth
  // making. `before` is null for today's nodes. With `settles`, a close result gets further runs.
  std::optional<Saving> lasting(const Saving& searched, Plan* before, Plan& after, bool settles);
  // Returns what the plan costs a month there, as Suggestion::monthly, if it has been forecast.
  std::optional<double> lasting_monthly(Plan& plan);

 private:
  Plan& retimed(Plan& plan, loop::Millis duration, loop::Millis rollout_interval);
  Plan& prolonged(Plan& plan);
  bool has_long_forecast() const {
    return suggestion_.period && suggestion_.period->long_duration > 0;
  }

  const Suggestion& suggestion_;
  Plans& plans_;
  std::size_t runs_;
  std::map<std::tuple<const Forecaster*, loop::Millis, loop::Millis>, Forecaster> forecasters_;
};

}  // namespace tightfit
