// SPDX-License-Identifier: Apache-2.0
// Makes options of the candidates and of the other changes, and forecasts them. Thread-safe.
#pragma once

#include <cstddef>
#include <vector>

#include "simulate/suggest/suggest.hpp"

namespace tightfit {

// Returns the node's part of Suggestion::monthly. Thread-safe.
Money monthly_cost(const Prices& prices, const SnapshotNode& node);

// Places in Suggestion::tried: for each policy of one route, its variants.
using Policies = std::vector<std::vector<std::size_t>>;

// From this size on, the forecast is shorter and makes no run that the verdict does not need. One
// run of such a cluster has more rollouts than all runs of a small one.
bool is_large(const SuggestionInput& input, const SuggestionOptions& options);

// Fills in the options, the choice, and all that follows from them.
// REQUIRES: `made` has its candidates, its forecaster and its period.
void search_options(const SuggestionInput& input, const SuggestionOptions& options,
                    const std::vector<Policies>& routes, Suggestion& made);

}  // namespace tightfit
