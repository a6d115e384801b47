// SPDX-License-Identifier: Apache-2.0
// The one rule by which `suggest`, `validate --suggest` and `compare` recommend a change. All
// functions only read.
//
// The saving is checked after 2, 3, 5, 11, 31 and 101 runs. A result is clear if the change saves
// as docs/advice.md demands, or if the saving is below 2 % and its whole interval lies below 5 %. A
// few runs may agree by luck, so before 11 runs the standard deviation counts as at least one node.
//
// The first clear result is kept. Further runs withdraw a saving only if their mean shows none.
// They withdraw "no saving" only if the whole interval reaches 5 %.
//
// A sign test gives the probability that a harm is chance. Below 1 % the option is rejected at
// once, and from 30 % on it is accepted. In between, `suggest` makes further runs.
//
// The long forecast has a quarter of the runs, and two more if its result is close. Its mean must
// reach 2 %, and one of the two forecasts must show that the saving is not chance.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "simulate/comparison.hpp"
#include "simulate/forecast/restarts.hpp"
#include "simulate/judgement.hpp"
#include "simulate/placement_check.hpp"

namespace tightfit {

class Forecaster;

// Whether the scenario moves all pods, so that a configuration can change the bill.
bool moves_all_pods(const Scenario& scenario);

// Returns the capacity_cost() of the nodes that the cluster has, or that are used.
Money capacity_of_nodes(const loop::ClusterState& state, bool only_used = false);

// Returns the mean capacity_cost() of a run that has ended in `state`.
Money capacity_of_run(const Scenario& scenario, const loop::ClusterState& state,
                      const std::vector<Sample>& samples);

// Returns where a run has what it costs; nothing if the scenario saves nothing.
std::optional<std::size_t> cost_place(const Forecaster& forecaster);

// Whether the runs have significantly less of a measure than the other ones, and at least a fifth
// less.
bool has_clearly_less(const std::vector<std::int64_t>& own, const std::vector<std::int64_t>& other);

// Karpenter packs by evicting pods, so a scheduler that packs spares evictions instead of nodes. A
// change has to spare at least ten, and one a day for every hundred pods.
bool spares_evictions(const Forecaster& forecaster, const ComparedConfiguration& before,
                      const ComparedConfiguration& after);

// Judges the change from `before` to `after`, by the runs that both have.
Recommendation recommend(const Forecaster& forecaster, const ComparedConfiguration& before,
                         const ComparedConfiguration& after, const PlacementVerdict& placement);

// Returns what PlacementCheck::judge() takes. It refers to both arguments.
PlacementCheck::Growth growth_of(const Forecaster& forecaster, const Configuration& configuration);

// Returns for each configuration how its placement compares with that of the first. They are not
// checked unless the scenario moves all pods.
std::vector<PlacementVerdict> check_placements(const Forecaster& forecaster,
                                               const std::vector<Configuration>& configurations);

// Returns the means over the runs. REQUIRES: the scenario has a history.
JobWait job_wait_of(const Forecaster& forecaster, const ComparedConfiguration& runs);

}  // namespace tightfit
