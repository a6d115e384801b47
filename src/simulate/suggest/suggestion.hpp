// SPDX-License-Identifier: Apache-2.0
// What the search of `suggest` has found. Many threads can read it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "disruption/autoscaler/growth_limits.hpp"
#include "disruption/autoscaler/scale_down.hpp"
#include "simulate/suggest/option.hpp"

namespace tightfit {

// What the input and the user say about the cluster.
struct Situation {
  const Snapshot* snapshot = nullptr;
  Provider provider = Provider::kSelfManaged;
  Semantics semantics = kDefaultSemantics;
  TodaysScheduler today{};
  NodeAutoscaling autoscaling{};
  bool keeps_threshold = false;
  bool lacks_most_pods = false;
};

struct TriedCandidate {
  Candidate candidate;
  ComparedConfiguration placed{};
  PlacementVerdict placement{};  // against today's configuration
  bool harms = false;            // in the forecast
  bool risks_quorums = false;    // that is its harm
  RestartList restarts{};
};

// What "change nothing" is taken to mean.
enum class Baseline : std::uint8_t {
  kAutoscaler,  // the forecast with the node autoscaler that the input shows
  // The input shows none, but one would add nodes for Pending pods or follow a trace. Today's cost
  // is that of other pods, so options cannot be measured against it.
  kAssumedAutoscaler,
  kTodaysNodes,  // nothing removes nodes, so every option that saves has to
};

// The time that a forecast covers, in milliseconds.
struct ForecastSpan {
  std::int64_t duration = 0;
  std::int64_t rollout_interval = 0;
  std::int64_t boot = 0;
  bool is_interval_given = false;  // by the user
  bool has_trace = false;
  bool has_history = false;  // that trace is one of jobs
  bool has_fixed_nodes = false;
  bool is_interval_observed = false;   // in the input
  std::int64_t searched_interval = 0;  // the rollout interval with which harm and risks were found
  // The second half of a forecast of this length tells what lasts. It is 0 with a trace.
  std::int64_t long_duration = 0;
};

// With fixed nodes, the forecast has so many restarts.
inline constexpr std::int64_t kRestartRounds = 3;

// The workloads that keep nodes from going now, and what these nodes cost.
struct BlockedNodes {
  std::vector<BlockingWorkload> workloads;  // the one with most nodes first
  std::size_t nodes = 0;
  double share = 0;       // of today's cost
  ScaleDownAnswer all{};  // but for its workloads
};

// Why a suggestion has no options.
enum class Withheld : std::uint8_t { kNothing, kLacksPods, kBillsRequests, kNeedsHistory };

class Forecaster;

struct Suggestion {
  const Situation* situation = nullptr;
  Withheld withheld = Withheld::kNothing;
  // The size of the cluster, and when it was read, in seconds since 1970 or 0.
  std::size_t nodes = 0;
  std::size_t pods = 0;
  std::int64_t pending = 0;
  std::int64_t taken = 0;

  PolicySuggestion by_nodes{};
  // Today's configuration first. Without pods to place, one candidate and nothing below.
  std::vector<TriedCandidate> tried{};
  // For each route that has candidates, the one that does best, also if it is not worth a change.
  std::vector<std::size_t> leads{};
  std::size_t lead = 0;  // the first of these, or the one that is chosen; 0: all lose pods
  std::size_t best = 0;  // the candidate of the chosen option
  std::string scheduler_problem{};  // why no candidate could be made, in one line; else ""

  std::shared_ptr<const Forecaster> forecaster{};  // with today's settings
  std::optional<ForecastSpan> period{};            // absent after restarts alone
  std::size_t usual_runs = 0;          // a forecast gets more only if its harm is unclear
  std::vector<OwnedChange> changes{};  // of all options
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
  std::optional<double> lasting_monthly{};  // the baseline's in the long forecast, if that was made
  // What the chosen option saves if no workload rolls out. It is set only if that is clearly less.
  std::optional<double> without_rollouts{};
  bool drift_needs_rollouts = false;  // `with_todays_settings` is clearly less without them
  // The nodes that `drain` lists, if nothing is chosen or the nodes are fixed.
  std::optional<std::vector<std::string>> drainable{};
  std::vector<NodeFill> fill{};  // of the nodes as they are

  std::vector<ExceededLimit> limits{};        // for which pods stay Pending if nothing is changed
  std::vector<std::string> stalled_anyway{};  // workloads, in most runs if nothing is changed
  std::map<std::string, std::int64_t> at_minimum{};  // node groups, with that size
  BlockedNodes blocked{};  // with the chosen settings of the node autoscalers
  // What the chosen option saves if the workloads that its restarts leave out never roll out. It is
  // set only if that is clearly less.
  std::optional<Estimate> without_left_out{};

  // Many pods end, and no trace says when. So the forecast cannot tell a saving.
  bool needs_history = false;

  bool autoscales() const { return period && !period->has_fixed_nodes; }
  const Option& chosen() const { return options[choice.chosen]; }
  const TriedCandidate& tried_of(const Option& option) const {
    return tried[option.changes.candidate()];
  }
  bool changes_scheduler(const Option& option) const {
    return option.changes.candidate() != 0 && tried_of(option).candidate.route != Route::kTaint;
  }
  // Returns the option that has this candidate and these tunings, or null.
  const Option* find(std::size_t candidate, const OptionChanges& tunings = {}) const;
  // Returns the places of the options whose steps are given, the first to try first.
  std::vector<std::size_t> offered() const;
};

}  // namespace tightfit
