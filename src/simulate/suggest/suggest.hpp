// SPDX-License-Identifier: Apache-2.0
// Finds what a cluster can save, and by which changes. Candidates for the scheduler are first
// placed afresh, which is cheap. Those that lose no pods become options, with and without another
// setting of the node autoscaler, and an OptionJudge chooses among them.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/provider.hpp"
#include "disruption/autoscaler/scale_down.hpp"
#include "simulate/forecast/forecast.hpp"
#include "simulate/forecast/recommendation.hpp"
#include "simulate/suggest/candidates.hpp"
#include "simulate/suggest/options.hpp"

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
  Provider provider = Provider::kSelfManaged;
  Semantics semantics = kDefaultSemantics;
  TodaysScheduler today;
  std::vector<Route> routes;  // by which the scheduler may change, the least effort first
  NodeAutoscaling autoscaling;
  std::optional<ClusterTrace> trace{};  // it excludes `has_fixed_nodes`
  bool has_fixed_nodes = false;         // no node autoscaler could be there
  bool keeps_threshold = false;
  std::size_t runs = 0;          // of each forecast at most; 0: as many as `compare` makes
  Progress* progress = nullptr;  // counts runs

  bool has_karpenter() const { return autoscaling.main() == NodeAutoscaler::kKarpenter; }
};

struct TriedCandidate {
  Candidate candidate;
  ComparedConfiguration placed{};
  PlacementVerdict placement{};  // against today's configuration
  bool harms = false;            // in the forecast
};

// What "change nothing" is taken to mean.
enum class Baseline : std::uint8_t {
  kAutoscaler,  // the forecast with the node autoscaler that the input shows
  // The input shows none, but one would add nodes for Pending pods or follow a trace. Today's cost
  // is that of other pods, so options cannot be measured against it.
  kAssumedAutoscaler,
  kTodaysNodes,  // nothing removes nodes, so every option that saves has to
};

// Refers to the input.
struct Suggestion {
  PolicySuggestion by_nodes;
  // Today's configuration first. Without pods to place, one candidate and nothing below.
  std::vector<TriedCandidate> tried{};
  // For each route that has candidates, the one that does best, also if it is not worth a change.
  std::vector<std::size_t> leads{};
  std::size_t lead = 0;  // the first of these, or the one that is chosen; 0: all lose pods
  std::size_t best = 0;  // the candidate of the chosen option
  std::string scheduler_problem{};  // why no candidate could be made, in one line; else ""

  std::unique_ptr<Forecaster> forecaster{};  // with today's threshold
  Baseline baseline = Baseline::kAutoscaler;
  std::vector<Option> options{};  // the baseline first
  OptionChoice choice{};
  // What the node autoscaler, or the removal of empty nodes, saves with today's settings, as a
  // share of today's cost.
  Estimate with_todays_settings{};
  // What GKE's profile would save if its threshold, which is not published, were kHigherThreshold.
  std::optional<Estimate> profile_with_threshold{};
  // The option with that profile, if it is not chosen but may so save as much; else 0.
  std::size_t profile_to_try = 0;
  // Without prices these are by capacity_cost().
  Money monthly = 0;  // today's cost
  double baseline_monthly = 0;

  std::vector<ExceededLimit> limits{};  // for which pods stay Pending if nothing is changed

  // Many pods end, and no trace says when. So the forecast cannot tell a saving.
  bool needs_history = false;

  const Option& chosen() const { return options[choice.chosen]; }
  // Returns the option with these settings, or null.
  const Option* find(std::size_t candidate, bool tunes_autoscaler) const;
};

// Fails, in one line, if the forecast is beyond its limits. The result does not depend on the
// number of threads. Thread-safe.
Result<Suggestion, std::string> make_suggestion(const SuggestionInput& input,
                                                const SuggestionOptions& options);

// Returns the NodePools whose policy an option of Karpenter changes.
std::vector<const NodePool*> pools_to_tune(const Snapshot& snapshot);

// The workloads that keep nodes from going now, and what these nodes cost.
struct BlockedNodes {
  std::vector<BlockingWorkload> workloads;  // the one with most nodes first
  std::size_t nodes = 0;
  double share = 0;       // of today's cost
  ScaleDownAnswer all{};  // but for its workloads
};
// Applies the suggested setting of the autoscaler. Finds nothing for fixed nodes. Thread-safe.
BlockedNodes find_blocked_nodes(const SuggestionInput& input, const SuggestionOptions& options,
                                const Suggestion& suggestion);

}  // namespace tightfit
