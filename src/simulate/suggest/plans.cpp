// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/plans.hpp"

#include <algorithm>
#include <utility>

#include "simulate/forecast/node_addition.hpp"
#include "simulate/forecast/scenario_run.hpp"

namespace tightfit {
namespace {

std::int64_t late_cost(const Forecaster& forecaster, const std::vector<Sample>& samples) {
  const std::span<const Sample> late = std::span(samples).last(samples.size() / 2);
  Int128 sum = 0;
  for (const Sample& each : late) sum += forecaster.counts_capacity() ? each.capacity : each.price;
  return late.empty() ? 0 : saturated(sum / std::ssize(late));
}

}  // namespace

Plan& Plans::of(const Forecaster& forecaster, const Configuration& configuration) {
  for (Plan& plan : plans_) {
    if (plan.forecaster == &forecaster && plan.configuration == &configuration) return plan;
  }
  return plans_.emplace_back(Plan{&forecaster, &configuration});
}

void Plans::extend(const std::vector<Plan*>& plans, std::size_t runs) {
  make_runs(plans, std::min(runs, most_runs_));
}

void Plans::make_runs(const std::vector<Plan*>& plans, std::size_t runs) {
  ComparisonOptions options{runs};
  std::vector<Plan*> short_ones;
  for (Plan* const plan : plans) {
    if (plan->runs() >= options.orders || std::ranges::count(short_ones, plan) > 0) continue;
    short_ones.push_back(plan);
    options.known.push_back(plan->made.runs);
    plan->troubles.resize(options.orders);
    plan->late_costs.resize(options.orders);
    runs_made_ += options.orders - plan->runs();
  }
  const auto run = [&](std::size_t place, std::size_t number) {
    Plan& plan = *short_ones[place];
    if (number < plan.runs()) return plan.made.runs[number];
    ScenarioRun one(*plan.forecaster, *plan.configuration, {}, number);
    // Replicas stay where they are for hours or days, so a look at some samples finds them.
    constexpr int kSamplesForOneLook = 4;
    int samples = 0;
    one.run(/*for_details=*/false, [&](double /*share*/) {
      if (++samples % kSamplesForOneLook != 0) return;
      plan.troubles[number].note_places(one.events().state());
    });
    plan.troubles[number].note_end(one.events().state());
    plan.late_costs[number] = late_cost(*plan.forecaster, one.samples());
    if (number == 0) plan.limits = find_exceeded_limits(one.events(), *plan.forecaster, {});
    if (number == 0) plan.end = loop::live_fill(one.events().state());
    // There is no total, since the runs decide how many more are needed.
    if (progress_ != nullptr) ++progress_->done;
    return one.values();
  };
  std::vector<ComparedConfiguration> made =
      run_study(std::vector<Configuration>(short_ones.size()), options, 0, run);
  for (std::size_t i = 0; i < made.size(); ++i) short_ones[i]->made = std::move(made[i]);
}

Recommendation Plans::judge(Plan& before, Plan& after, const PlacementVerdict& placement) {
  for (std::size_t runs = std::min(next_look(0), most_runs_);;) {
    make_runs({&before, &after}, runs);
    const Recommendation made = recommend(*before.forecaster, before.made, after.made, placement);
    const Excess& harm = made.harm;
    runs = std::min(before.runs(), after.runs());
    const bool is_open = harm.exists() && harm.chance() >= kBeyondChance;
    const bool may_turn = made.reason == Recommendation::Reason::kHarms ||
                          (made.is_chosen() && harm.chance() < kLikelyLuck);
    if (runs < most_runs_ && (!made.saving.is_settled || (is_open && !harm.is_significant))) {
      runs = std::min(next_look(runs), most_runs_);
    } else if (runs < runs_for_harm_ && is_open && may_turn) {
      runs = std::min(next_look(runs), runs_for_harm_);
    } else {
      return made;
    }
  }
}

Saving Plans::weigh(Plan& before, Plan& after) {
  const std::size_t nodes = after.forecaster->measurer().scene().node_count();
  for (std::size_t runs = next_look(0);; runs = next_look(runs)) {
    extend({&before, &after}, runs);
    const Saving saving = weigh_costs(before.costs(), after.costs(), nodes);
    if (runs >= most_runs_ || saving.is_settled) return saving;
  }
}

Saving Plans::weigh(std::int64_t before, Plan& after) {
  const std::size_t nodes = after.forecaster->measurer().scene().node_count();
  for (std::size_t runs = next_look(0);; runs = next_look(runs)) {
    extend({&after}, runs);
    const Saving saving = weigh_costs(std::vector(after.runs(), before), after.costs(), nodes);
    if (runs >= most_runs_ || saving.is_settled) return saving;
  }
}

}  // namespace tightfit
