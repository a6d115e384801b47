// SPDX-License-Identifier: Apache-2.0
// The rule that chooses among the options of `suggest`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "simulate/suggest/horizons.hpp"
#include "simulate/suggest/option.hpp"
#include "simulate/suggest/plans.hpp"

namespace tightfit {

// Whether a slightly different cluster, or other runs, could put this saving on the other side of
// kWorthwhile.
bool is_marginal(const Estimate& saving);

// Forecasts options, and chooses the one with the least effort that is not clearly worse than the
// best. Not thread-safe. The plans must outlive it.
class OptionJudge {
 public:
  // What the placement of all pods afresh says about a change from one candidate to another.
  using Placing = std::function<PlacementVerdict(std::size_t before, std::size_t after)>;

  struct Baselines {
    Plan& unchanged;  // harm is judged against this forecast
    // Today's settings at work: with the node autoscaler, or with restarts.
    Plan& reference;
    // If nothing removes nodes today: the change that does, and the cost that savings are a share
    // of. Otherwise both forecasts are the same.
    const PlannedChange* removal = nullptr;
    std::optional<std::int64_t> todays_cost{};
    bool ignores_savings = false;  // The forecast cannot tell them, so only more room counts.
    std::string device{};          // "" if the nodes have none
  };

  OptionJudge(Plans& plans, Horizons& horizons, const Baselines& baselines, Placing placing);

  // Among options of equal effort, the earlier one is preferred.
  // An option that is known already is not added again.
  void add(const OptionChanges& changes, Plan& plan);
  // Gives every option so many runs.
  void extend_all(std::size_t runs);
  // Makes as many further runs as the choice needs, and returns the choice among options().
  OptionChoice choose();
  const std::vector<Option>& options() const { return options_; }
  Plan& plan(std::size_t option) const { return *plans_of_[option]; }

 private:
  void weigh_over_time(Option& own, Plan& plan);
  void assess(std::size_t option);
  std::size_t harmful_start(const OptionChanges& changes) const;
  void order_changes(Option& option);
  void measure(std::size_t option);
  bool places_more(std::size_t option, std::size_t than) const;
  Saving saving_between(std::size_t before, std::size_t after);
  std::size_t find_best() const;
  bool is_clearly_better(std::size_t option, std::size_t than);
  bool keeps_up(std::size_t option, std::size_t best);
  std::size_t stock_equal(std::size_t option);
  OptionChoice choose_once();
  void compare_with_chosen(OptionChoice& choice);
  void find_margins(std::size_t best, OptionChoice& choice);

  Plans& plans_;
  Horizons& horizons_;
  Plan& unchanged_;
  Plan& reference_;
  const PlannedChange* removal_;
  std::optional<std::int64_t> todays_cost_;
  bool ignores_savings_;
  std::string device_;
  Placing placing_;
  std::vector<Option> options_;
  std::vector<Plan*> plans_of_;  // by option
};

}  // namespace tightfit
