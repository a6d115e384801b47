// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "explain/compat/counterfactual.hpp"
#include "explain/pod_answer.hpp"

namespace tightfit {

// All nodes as NodeResourcesFit alone filters and ranks them. It is not where the pod goes: see
// PodAnswer for that.
struct FitRanking {
  struct Candidate {
    schedule::NodeId node = schedule::kNoNode;
    FitArithmetic fit;
  };
  struct Filtered {
    schedule::NodeId node = schedule::kNoNode;
    std::vector<schedule::Shortage> shortages;
  };
  std::vector<Candidate> candidates;  // by score, then by name
  std::vector<Filtered> filtered;     // by name
  std::size_t winners = 0;            // the first candidates; all if the plugin does not score
  // The first candidate with a lower score or, if all tie, the first with other amounts.
  std::optional<std::size_t> runner_up;
  std::vector<Counterfactual> counterfactuals;
  std::vector<std::string> notes;
};

// A running pod is taken off its node for this and put back. The result refers to the profile.
FitRanking rank_by_fit(SnapshotCluster& cluster, const SnapshotPod& pod,
                       const schedule::Profile& profile);

}  // namespace tightfit
