// SPDX-License-Identifier: Apache-2.0
// The words of the recommendation of `compare`. All functions only read.
#pragma once

#include <string>
#include <vector>

#include "report/forecast/forecast_report.hpp"
#include "report/saving_words.hpp"

namespace tightfit {

inline constexpr char kCapacityAssumption[] =
    "Without prices (--prices), cost is capacity: a core counts as 7.5 GiB, and a GPU as 30 cores.";

// Why a change that is not chosen is not; it follows the name of the change, without a full stop.
// `frees_nodes`: its saving is in nodes that it leaves empty.
// REQUIRES: the reason is not kCrowdsOut.
std::string refusal_text(const Recommendation& verdict, const PlacementVerdict& placement,
                         bool frees_nodes);

// Which configuration of a forecast to take, and then the risks of one that is recommended.
// REQUIRES: there are several.
std::vector<Statement> recommendation_sentences(const ForecastView& view);

}  // namespace tightfit
