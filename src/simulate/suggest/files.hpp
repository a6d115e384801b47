// SPDX-License-Identifier: Apache-2.0
// The files with which a suggested configuration is applied. Thread-safe.
#pragma once

#include <string>
#include <vector>

#include "simulate/suggest/candidates.hpp"

namespace tightfit {

struct SuggestedFile {
  std::string name;  // without a folder
  std::string text;
};

// Whether the chart can route pods to its scheduler in a cluster of this release.
inline bool can_route(Semantics semantics) { return semantics >= Semantics::k136; }

// Returns the files of the candidate's route; a provider's packing profile has none. The first is
// the one that `compare` and `validate` read. The values of the chart come last, if there are any.
// REQUIRES: the candidate is of make_candidates() for `today`.
std::vector<SuggestedFile> suggested_files(const Candidate& candidate, const TodaysScheduler& today,
                                           Semantics semantics, const Snapshot& snapshot);

}  // namespace tightfit
