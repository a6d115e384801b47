// SPDX-License-Identifier: Apache-2.0
// The words for savings, gains and harm, which `compare` and `suggest` share. Durations are in
// milliseconds. All functions only read.
#pragma once

#include <cstdint>
#include <string>

#include "simulate/judgement.hpp"
#include "simulate/placement_check.hpp"

namespace tightfit {

std::int64_t whole_percent(double share);
// Compares how many workloads have all their replicas on one `host`. Returns "" unless they are
// more.
std::string exposure_text(std::string_view host, const std::string& first, std::int64_t before,
                          const std::string& other, std::int64_t after);

// In whole percent: "7%", and "7% (5 to 9%)" without a range that says nothing more.
std::string percent_text(double share);
std::string estimate_text(const Estimate& share);

// With two significant digits, which is as much as the model can tell: "1200 USD".
std::string rough_money(double money, const std::string& currency = "");

// "up to 2 more rollouts stall, in 3 of 11 runs". REQUIRES: the harm exists.
std::string harm_text(const Recommendation& verdict);

// "up to 2 more workloads can lose their quorum with one node, in 3 of 11 runs"
std::string quorum_text(const QuorumHarm& harm);
// Returns the advice for these workloads, which may be "such a workload". `harmed` is a measure of
// quorums.
std::string spread_advice(const std::string& workloads, MeasureId harmed);

// "the worst node's memory limits rise from 87% to 136% of its memory, which risks OOM kills"
std::string overcommitment_text(const Overcommitment& limits);

inline constexpr char kRisksUnknown[] =
    "Quorums and memory limits are not judged, because parts of an older release lack them.";

// "with all pods placed again, Pending pods go from 4 to 1 (today: 3)"
// REQUIRES: it places more.
std::string gain_text(const PlacementVerdict& placement);

// The gain of Recommendation::Reason::kEvictsFewer, as a clause.
std::string fewer_evictions_text(std::int64_t before, std::int64_t after, std::int64_t duration);

// "jobs wait 38 seconds for a node on average instead of 19, and ..."
std::string wait_change_text(const JobWait& before, const JobWait& after);

}  // namespace tightfit
