// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "simulate/comparison.hpp"
#include "simulate/suggest/candidates.hpp"

namespace tightfit {

struct TriedCandidate {
  enum class Verdict : std::uint8_t { kBaseline, kLosesPods, kNoGain, kGood };
  Candidate candidate;
  ComparedConfiguration result{};
  Verdict verdict = Verdict::kBaseline;
};

struct Suggestion {
  TargetKind target = TargetKind::kTightFit;
  PolicySuggestion by_nodes;
  std::vector<RequiredNodes> sets;
  // kube-scheduler's defaults first. Without pods to place, one candidate that has no runs.
  std::vector<TriedCandidate> tried{};
  std::size_t best = 0;  // of the good ones the first that places most pods; 0 if none is good
};

// Simulates the candidates that the target accepts, policy by policy, until one is good: in no
// order of arrival does it leave more pods without a node than `defaults`, the configuration of
// default_candidate(). Fails, in one line, if the cluster's names make a candidate invalid.
// Thread-safe.
// REQUIRES: the scene has nodes, and places all pods again.
Result<Suggestion, std::string> suggest_configuration(const Measurer& measurer,
                                                      const Configuration& defaults, Target target,
                                                      Progress* progress);

}  // namespace tightfit
