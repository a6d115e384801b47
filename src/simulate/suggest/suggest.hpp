// SPDX-License-Identifier: Apache-2.0
// Finds what a cluster can save, and by which changes. Candidates for the scheduler are first
// placed afresh, which is cheap. Those that lose no pods become options, with and without another
// setting of the node autoscaler, and an OptionJudge chooses among them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "simulate/forecast/forecast.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {

// A cluster as a forecast takes it. The snapshot must have nodes, and outlive this.
struct SuggestionInput {
  SuggestionInput(const Snapshot& snapshot, const Prices& prices, Semantics semantics);
  SuggestionInput(const SuggestionInput&) = delete;
  SuggestionInput& operator=(const SuggestionInput&) = delete;

  Scene scene;
  Measurer measurer;
  loop::LoadedCluster cluster;
  loop::NodeGroups groups;
  PlacementCheck placement;
};

struct SuggestionOptions {
  Situation situation;
  std::vector<Route> routes{};  // by which the scheduler may change, the least effort first
  std::optional<ClusterTrace> trace{};
  std::optional<loop::Millis> rollout_interval{};
  loop::Millis pod_stop = Scenario().pod_stop;
  bool has_fixed_nodes = false;   // no node autoscaler could be there
  bool loses_empty_dirs = false;  // restarts may
  // The caller wants a configuration, also where no saving can be given.
  bool wants_one_file = false;
  std::size_t runs = 0;          // of each forecast at most; 0: as many as the choice needs
  Progress* progress = nullptr;  // counts runs
};

// Fails, in one line, if the forecast is beyond its limits. The result does not depend on the
// number of threads. It refers to both arguments. Thread-safe.
Result<Suggestion, std::string> make_suggestion(const SuggestionInput& input,
                                                const SuggestionOptions& options);

}  // namespace tightfit
