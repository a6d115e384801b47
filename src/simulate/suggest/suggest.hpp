// SPDX-License-Identifier: Apache-2.0
// Finds what a cluster can save, and by which changes. Candidates are first placed afresh, which is
// cheap. Those that lose no pods are forecast, with and without a higher threshold of the node
// autoscaler, and every change must pay by recommend() with the others in place.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "disruption/autoscaler/scale_down.hpp"
#include "simulate/forecast/forecast.hpp"
#include "simulate/forecast/recommendation.hpp"
#include "simulate/suggest/candidates.hpp"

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
  Target target;
  Configuration today;
  NodeAutoscaling autoscaling;
  bool has_fixed_nodes = false;  // no node autoscaler could be there
  bool keeps_threshold = false;
  std::size_t runs = 0;          // of each forecast at most; 0: as many as `compare` makes
  Progress* progress = nullptr;  // counts runs

  bool has_karpenter() const {
    return autoscaling.chosen
               ? autoscaling.chosen == NodeAutoscaler::kKarpenter
               : autoscaling.shows_karpenter && !autoscaling.shows_cluster_autoscaler;
  }
};

struct TriedCandidate {
  Candidate candidate;
  Configuration configuration{};
  ComparedConfiguration placed{};
  PlacementVerdict placement{};  // against today's configuration
  bool harms = false;            // in the forecast
};

// One change, on top of the steps before it that are taken.
struct Step {
  enum class Kind : std::uint8_t { kAutoscaler, kScheduler, kThreshold };
  Kind kind = Kind::kAutoscaler;
  bool is_taken = false;  // of an autoscaler that is there: always
  Recommendation verdict{};
  Estimate saving{};  // as a share of today's cost
  // Means over the runs. Evictions are those of the whole period.
  double nodes = 0;
  double evictions = 0;
  double evictions_before = 0;
};

// Trouble that workloads have at the end of some runs with all changes, and not today.
struct Risk {
  enum class Kind : std::uint8_t { kShortOfPods, kStalled, kOnOneNode, kInOneZone };
  Kind kind = Kind::kShortOfPods;
  std::vector<std::string> workloads;  // titles, the most frequent first
  std::size_t most = 0;                // in one run
  std::size_t runs = 0;
};

// Refers to the input.
struct Suggestion {
  TargetKind target = TargetKind::kTightFit;
  PolicySuggestion by_nodes;
  // Today's configuration first. Without pods to place, one candidate and nothing below.
  std::vector<TriedCandidate> tried{};
  std::size_t lead = 0;  // the best candidate, also if it is not worth it; 0: all lose pods
  std::size_t best = 0;  // what to apply: `lead` or 0

  std::unique_ptr<Forecaster> forecaster{};  // with today's threshold
  std::size_t runs = 0;                      // of the steps that are taken
  bool has_autoscaler = false;               // the input shows one
  std::vector<Step> steps{};                 // those that are taken first
  // Shares of today's cost: what all steps save, and those after the autoscaler's.
  Estimate total{};
  Estimate of_settings{};
  // What `lead` would save without the higher threshold, if only that makes it needless.
  std::optional<Estimate> without_threshold{};
  Money monthly = 0;  // today's cost; without prices, by capacity_cost()

  std::vector<Risk> risks{};
  std::vector<std::string> single_replicas{};  // workloads that an eviction takes down
  std::int64_t longest_wait = 0;               // of a pod for a new node, in seconds

  // The candidate whose files are of use; 0: none.
  std::size_t to_write() const { return without_threshold ? lead : best; }
  const Step* find(Step::Kind kind) const;
  bool takes(Step::Kind kind) const { return find(kind) != nullptr && find(kind)->is_taken; }
};

// Fails, in one line, if the cluster's names make a candidate invalid, or if the forecast is beyond
// its limits. The result does not depend on the number of threads. Thread-safe.
Result<Suggestion, std::string> make_suggestion(const SuggestionInput& input,
                                                const SuggestionOptions& options);

// The workloads that keep nodes from going now, and what these nodes cost.
struct BlockedNodes {
  std::vector<BlockingWorkload> workloads;  // the one with most nodes first
  std::size_t nodes = 0;
  double share = 0;  // of today's cost
};
// Applies the suggested threshold. Finds nothing for fixed nodes. Thread-safe.
BlockedNodes find_blocked_nodes(const SuggestionInput& input, const SuggestionOptions& options,
                                const Suggestion& suggestion);

}  // namespace tightfit
