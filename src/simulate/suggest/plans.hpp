// SPDX-License-Identifier: Apache-2.0
// The forecasts of a search. A plan's runs are made when a question needs them, and only once.
#pragma once

#include <cstddef>
#include <deque>
#include <vector>

#include "simulate/forecast/forecast.hpp"
#include "simulate/forecast/recommendation.hpp"
#include "simulate/suggest/troubles.hpp"

namespace tightfit {

// Below this Excess::chance(), further runs are not needed to rule out luck.
inline constexpr double kBeyondChance = 0.01;
// From this one on, a harm that rules nothing out is taken for luck.
inline constexpr double kLikelyLuck = 0.3;

// A scheduler configuration together with the settings of the node autoscaler.
struct Plan {
  const Forecaster* forecaster = nullptr;
  const Configuration* configuration = nullptr;
  ComparedConfiguration made{};
  std::vector<Troubles> troubles{};  // by run
  // By run of a period: the mean price of an hour in its second half, or else the mean capacity.
  std::vector<std::int64_t> late_costs{};
  std::vector<ExceededLimit> limits{};  // for which pods stay Pending in the first run
  std::vector<NodeFill> end{};          // of the first run

  std::size_t runs() const { return made.runs.size(); }
  std::vector<std::int64_t> costs() const { return made.column(*cost_place(*forecaster)); }
  std::vector<std::int64_t> values(MeasureId id) const {
    return made.column(*forecaster->find(id));
  }
};

// Not thread-safe, but makes its runs on all processors.
class Plans {
 public:
  // A harm that may be chance gets up to `runs_for_harm`. `progress` counts runs, and may be null.
  Plans(std::size_t most_runs, std::size_t runs_for_harm, Progress* progress)
      : most_runs_(most_runs), runs_for_harm_(runs_for_harm), progress_(progress) {}

  std::size_t runs_made() const { return runs_made_; }
  std::size_t most_runs() const { return most_runs_; }
  // Both arguments must outlive this. The reference stays valid.
  Plan& of(const Forecaster& forecaster, const Configuration& configuration);
  // Gives each plan so many runs, or most_runs(). They are the runs that `compare` makes.
  void extend(const std::vector<Plan*>& plans, std::size_t runs);
  // Makes runs until the verdict is settled, or no more are allowed.
  Recommendation judge(Plan& before, Plan& after, const PlacementVerdict& placement = {});
  // The same for the costs alone. `before` is a plan, or a cost that is the same in every run.
  Saving weigh(Plan& before, Plan& after);
  Saving weigh(std::int64_t before, Plan& after);

 private:
  void make_runs(const std::vector<Plan*>& plans, std::size_t runs);

  std::size_t most_runs_;
  std::size_t runs_for_harm_;
  std::size_t runs_made_ = 0;
  Progress* progress_;
  std::deque<Plan> plans_;
};

}  // namespace tightfit
