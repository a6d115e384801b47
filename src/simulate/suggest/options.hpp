// SPDX-License-Identifier: Apache-2.0
// The options of `suggest`, and the rule that chooses among them. An Option is a whole plan: its
// OptionChanges say what the user does, and its figures compare the forecast with one baseline, in
// which nothing is changed. A new kind of change needs a member in OptionChanges and an effort.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

#include "simulate/suggest/forecast_risks.hpp"
#include "simulate/suggest/plans.hpp"

namespace tightfit {

struct OptionChanges {
  // The user starts a node autoscaler or, with fixed nodes, removes the nodes that stay empty.
  bool removes_nodes = false;
  // The user raises the threshold of cluster-autoscaler, or lets all NodePools consolidate.
  bool tunes_autoscaler = false;
  std::size_t candidate = 0;  // the place in Suggestion::tried; 0 keeps today's scheduler

  // Whether these changes include all of the other ones.
  bool includes(const OptionChanges& other) const {
    return removes_nodes >= other.removes_nodes && tunes_autoscaler >= other.tunes_autoscaler &&
           (other.candidate == 0 || candidate == other.candidate);
  }
};

struct Option {
  OptionChanges changes{};
  int effort = 0;  // only the order of efforts has a meaning
  // Its saving is a share of the baseline's cost. Its harm is against today's settings.
  Recommendation verdict{};
  // The scheduler configuration pays by itself, so `compare` chooses it over today's.
  bool scheduler_pays = false;
  bool is_as_good = false;  // it is worth a change, and not clearly worse than the best option
  // The option is significantly better in these than the chosen one.
  bool evicts_fewer = false;
  bool exposes_fewer = false;  // the failure of one node takes down fewer workloads

  std::vector<std::int64_t> costs{};  // by run, in the unit of Plan::costs()
  // Means over the runs. Evictions are those of the whole period.
  double nodes = 0;
  double evictions = 0;
  std::optional<JobWait> job_wait{};  // only with a history
  std::int64_t unplaced_jobs = 0;     // its pods that never get a node, in the best run
  OptionRisks risks{};                // only of the chosen option and of the alternative
};

// Places in a list of options, whose first one is the baseline.
struct OptionChoice {
  std::size_t chosen = 0;  // 0: no option is worth a change
  // An option that is as good as the chosen one. Without such an option, one that is worth a change
  // and serves users who cannot or will not apply the chosen one. 0: there is none.
  std::size_t alternative = 0;
  // The option whose saving is so close to kWorthwhile that the verdict could have been another.
  std::size_t marginal = 0;
  // The option that could have been chosen instead, because a difference is that close.
  std::size_t close_rival = 0;
};

// Whether a slightly different cluster, or other runs, could put this saving on the other side of
// kWorthwhile.
bool is_marginal(const Estimate& saving);

// Forecasts options, and chooses the one with the least effort that is not clearly worse than the
// best. Not thread-safe. The plans must outlive it.
class OptionJudge {
 public:
  // What the placement of all pods afresh says about a change from one candidate to another.
  using Placing = std::function<PlacementVerdict(std::size_t before, std::size_t after)>;

  // `reference` is the forecast with today's settings. It is the baseline, unless `todays_cost` is
  // set: then nothing removes nodes today, and the baseline is that cost.
  OptionJudge(Plans& plans, Plan& reference, std::optional<std::int64_t> todays_cost,
              Placing placing);

  // Among options of equal effort, the earlier one is preferred.
  void add(OptionChanges changes, int effort, Plan& plan);
  // Gives every option so many runs.
  void extend_all(std::size_t runs);
  // Makes as many further runs as the choice needs, and returns the choice among options().
  OptionChoice choose();
  const std::vector<Option>& options() const { return options_; }
  const Plan& plan(std::size_t option) const { return *plans_of_[option]; }

 private:
  std::size_t all_runs() const;
  void assess(std::size_t option);
  void measure(std::size_t option);
  bool places_more(std::size_t option, std::size_t than) const;
  Saving saving_between(std::size_t before, std::size_t after);
  std::size_t find_best() const;
  bool is_clearly_better(std::size_t option, std::size_t than);
  bool keeps_up(std::size_t option, std::size_t best);
  OptionChoice choose_once();
  void compare_with_chosen(OptionChoice& choice);
  void find_margins(std::size_t best, OptionChoice& choice);

  Plans& plans_;
  Plan& reference_;
  std::optional<std::int64_t> todays_cost_;
  Placing placing_;
  std::vector<Option> options_;
  std::vector<Plan*> plans_of_;  // by option
};

}  // namespace tightfit
