// SPDX-License-Identifier: Apache-2.0
// The words of a recommendation, which `compare` and `suggest` share. All functions only read.
#pragma once

#include <string>
#include <vector>

#include "report/forecast/forecast_report.hpp"

namespace tightfit {

inline constexpr char kCapacityAssumption[] =
    "Without prices (--prices), cost is capacity: a core counts as 7.5 GiB, and a GPU as 30 cores.";

// In whole percent: "7%", "5 to 9%", and "7% (5 to 9%)" without a range that says nothing more.
std::string percent_text(double share);
std::string interval_text(const Estimate& share);
std::string estimate_text(const Estimate& share);

// With two significant digits, which is as much as the model can tell: "1200 USD".
std::string rough_money(double money, const std::string& currency = "");

// "up to 2 more rollouts stall, in 3 of 11 runs". REQUIRES: the harm exists.
std::string harm_text(const Recommendation& verdict);

// "with all pods placed again, Pending pods go from 4 to 1 (today: 3)"
// REQUIRES: it places more.
std::string gain_text(const PlacementVerdict& placement);

// Why a change that is not chosen is not; it follows the name of the change, without a full stop.
// `frees_nodes`: its saving is in nodes that it leaves empty.
// REQUIRES: the reason is not kCrowdsOut.
std::string refusal_text(const Recommendation& verdict, const PlacementVerdict& placement,
                         bool frees_nodes);

// Which configuration of a forecast to take, and then the risks of one that is recommended.
// REQUIRES: there are several.
std::vector<Statement> recommendation_sentences(const ForecastView& view);

// The gain of Recommendation::Reason::kEvictsFewer, as a clause.
std::string fewer_evictions_text(std::int64_t before, std::int64_t after, loop::Millis duration);

}  // namespace tightfit
