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

// Whether kube-scheduler lacks a plugin that the candidate names.
bool needs_plugin(const Candidate& candidate);

// Whether the chart can route pods to its scheduler in a cluster of this release.
inline bool can_route(Semantics semantics) { return semantics >= Semantics::k136; }

// The first is the one that `compare` and `validate` read. Without a target, the second has the
// values of the chart.
std::vector<SuggestedFile> suggested_files(const Candidate& candidate, Target target,
                                           const Snapshot& snapshot);

}  // namespace tightfit
