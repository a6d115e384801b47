// SPDX-License-Identifier: Apache-2.0
// Gives the judge invented runs, because few clusters have each pattern of harm.
#include <gtest/gtest.h>

#include <deque>
#include <vector>

#include "simulate/suggest/options.hpp"
#include "simulate/suggest/suggest.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit::option_judge_test {
namespace {

struct InventedChange final : PlannedChange {
  using PlannedChange::PlannedChange;
  void alter(Scenario& /*scenario*/) const override {}
  void add_steps(const StepContext& /*context*/, Procedure& /*out*/) const override {}
};

Scenario one_hour() {
  Scenario scenario;
  scenario.period.emplace().duration = loop::kHour;
  return scenario;
}

struct Judging : ::testing::Test {
  static constexpr std::size_t kRuns = 11;

  Plan& plan(std::int64_t cost, std::int64_t stalls = 0) {
    std::vector<std::int64_t> run(forecaster.value_count());
    run[*cost_place(forecaster)] = cost;
    run[*forecaster.find(MeasureId::kRolloutsStalled)] = stalls;
    Plan& made = invented.emplace_back(Plan{&forecaster});
    made.made.runs.assign(kRuns, run);
    return made;
  }

  // The two changes are harmless together, and save most.
  const Option& both(std::int64_t stalls_of_stock, std::int64_t stalls_of_tuning) {
    judge.add({{&tuning}}, plan(900, stalls_of_tuning));
    judge.add({{&stock}}, plan(900, stalls_of_stock));
    judge.add({{&stock, &tuning}}, plan(700));
    judge.choose();
    return judge.options().back();
  }

  using Order = std::vector<const PlannedChange*>;
  Snapshot snapshot = testing::read_text(
      "{kind: Node, metadata: {name: a}, status: {allocatable: {cpu: 1, memory: 1Gi, pods: 9}}}");
  Prices prices;
  SuggestionInput input{snapshot, prices, kDefaultSemantics};
  Forecaster forecaster{input.measurer, input.cluster, input.groups, one_hour()};
  InventedChange tuning{ChangeTraits{.effort = 1}};
  InventedChange stock{ChangeTraits{.role = ChangeRole::kPlacement, .effort = 3, .candidate = 1}};
  InventedChange image{ChangeTraits{
      .role = ChangeRole::kPlacement, .effort = 9, .candidate = 2, .needs_image = true}};
  std::deque<Plan> invented;
  Plans plans{kRuns, kRuns, nullptr};
  Plan& today = plan(1000);
  Suggestion without_period;
  Horizons horizons{without_period, plans, kRuns};
  OptionJudge judge{
      plans, horizons, {today, today}, [](std::size_t, std::size_t) { return PlacementVerdict(); }};
};

TEST_F(Judging, AHarmfulTuningComesLast) {
  EXPECT_EQ(both(0, 1).changes.list, (Order{&stock, &tuning}));
}

TEST_F(Judging, AHarmfulSchedulerComesLast) {
  EXPECT_EQ(both(1, 0).changes.list, (Order{&tuning, &stock}));
}

TEST_F(Judging, AnOptionWithoutASafeOrderIsRuledOut) {
  EXPECT_TRUE(both(1, 1).verdict.is_harmful());
  EXPECT_EQ(judge.choose().chosen, 0U);
}

TEST_F(Judging, OurImageIsOfferedOnlyIfItIsClearlyBetter) {
  judge.add({{&stock}}, plan(900));
  judge.add({{&image}}, plan(895));
  EXPECT_EQ(judge.choose().chosen, 1U);
  EXPECT_EQ(judge.choose().alternative, 0U);
  judge.add({{&image, &tuning}}, plan(800));
  EXPECT_EQ(judge.choose().chosen, 3U);
}

}  // namespace
}  // namespace tightfit::option_judge_test
