// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "explain/compat/fit_trial.hpp"
#include "explain/compat/request_edit.hpp"

namespace tightfit {

// One change after which NodeResourcesFit would prefer the runner-up, and its scores then.
struct Counterfactual {
  enum class Kind : std::uint8_t { kWeight, kRequest, kNodeUse, kStrategy };
  Kind kind = Kind::kWeight;
  std::string resource;                       // not for kStrategy
  schedule::NodeId node = schedule::kNoNode;  // kNodeUse
  // The weight, the request, or what is requested on the node; milli-CPU for cpu.
  std::int64_t from = 0;
  std::int64_t to = 0;
  Requester requester = Requester::kContainers;                         // kRequest
  StatedRequest stated;                                                 // kRequest
  ScoringStrategyType strategy = ScoringStrategyType::kLeastAllocated;  // kStrategy
  std::vector<UtilizationShapePoint> shape;                             // of that strategy
  std::int64_t runner_up_score = 0;
  std::size_t ties = 0;                      // other nodes with that score
  std::optional<std::int64_t> winner_score;  // nothing: the pod no longer fits there
};

// Finds the smallest change of each kind that puts `runner_up` above all nodes that scoring can
// tell from it. The pod fits on both nodes. Changes of different resources compare by their share
// of the runner-up's allocatable. The search is exact for upstream's strategies, whose scores
// change only at whole percents of allocatable; the policy must have no others, and no patterns.
std::vector<Counterfactual> find_counterfactuals(const FitTrials& trials, schedule::NodeId winner,
                                                 schedule::NodeId runner_up);

}  // namespace tightfit
