// SPDX-License-Identifier: Apache-2.0
// The configurations that `suggest` chooses from.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "lint/lint.hpp"
#include "simulate/required_nodes.hpp"

namespace tightfit {

struct Candidate {
  std::string policy;    // "pack-nodes", "default"
  std::string addition;  // the field that keeps required nodes free; "": none
  std::string text;      // a KubeSchedulerConfiguration; for EKS its own setting, as a line of JSON

  std::string name() const { return addition.empty() ? policy : policy + " + " + addition; }
};

// From this pressure on, in percent, a set of nodes is worth keeping free even where a simulation
// shows no harm.
inline constexpr std::int64_t kHighPressure = 25;

// Of the sets with the highest pressure, so many get terms and count for scarceNodeLabels.
inline constexpr std::size_t kMostSets = 20;

// kube-scheduler's defaults.
Candidate default_candidate(TargetKind target = TargetKind::kUpstream);

// What the target accepts: a list for each policy, with and without additions for `sets`. Both
// levels are in the order of preference, and no list is empty.
std::vector<std::vector<Candidate>> make_candidates(const PolicySuggestion& suggestion,
                                                    const std::vector<RequiredNodes>& sets,
                                                    TargetKind target);

}  // namespace tightfit
