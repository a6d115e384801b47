// SPDX-License-Identifier: Apache-2.0
// How the pods of a hard topology spread constraint are spread. Nobody else may use the cluster
// meanwhile.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "schedule/plugins/plugins.hpp"

namespace tightfit {

// Returns the pods that count for the constraint, which is one of `all`, by the value of its
// topologyKey. Source: calPreFilterState of the plugin podtopologyspread.
std::map<std::string, std::int64_t> pods_by_domain(
    const schedule::Cycle& cycle, const std::vector<schedule::SpreadConstraint>& all,
    const schedule::SpreadConstraint& constraint);

// Returns the place in Pod::spread_constraints of the first one with DoNotSchedule whose fullest
// and emptiest domain differ by more than maxSkew.
std::optional<std::size_t> exceeded_spread(const schedule::Cycle& cycle);

}  // namespace tightfit
