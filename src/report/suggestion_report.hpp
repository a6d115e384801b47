// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "report/render/answer.hpp"
#include "simulate/suggest/suggest.hpp"

namespace tightfit {

// The best candidate's file, after comments with the results of all.
// Thread-safe, as is the next.
Answer suggestion_report(const Measurer& measurer, const Suggestion& suggestion);

// The sets of nodes that the rule packing-crowds-out warns of.
std::vector<ClusterFacts::NeededNodes> find_needed_nodes(const Snapshot& snapshot);

}  // namespace tightfit
