// SPDX-License-Identifier: Apache-2.0
// The answers of `suggest` and `validate --suggest`. All functions only read.
#pragma once

#include <vector>

#include "report/render/answer.hpp"
#include "report/suggest/suggest_view.hpp"

namespace tightfit {

// Returns the text of steps.md. REQUIRES: the advice has routes.
std::string steps_file(const SuggestView& view);

// One screen, a page, a picture or a document.
Answer suggest_report(const SuggestView& view, const OutputStyle& style);

// For `validate --suggest`: the file of the best candidate, after comments with the results of all.
Answer suggested_configuration(const PlacementCheck& check, const TodaysScheduler& today,
                               const Suggestion& suggestion);

// Whether that is today's configuration, because no candidate does better.
bool writes_default(const Suggestion& suggestion);

// The sets of nodes that the rule packing-crowds-out warns of.
std::vector<ClusterFacts::NeededNodes> find_needed_nodes(const Snapshot& snapshot);

}  // namespace tightfit
