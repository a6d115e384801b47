// SPDX-License-Identifier: Apache-2.0
// The members of Explanation and ScoreList that describe NodeResourcesFit alone. Programs read
// them, so they keep their meaning; docs/upgrade.md names their successors.
#pragma once

#include "explain/compat/fit_ranking.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {

// Adds filtered, candidates, winners, runnerUp, why, counterfactuals, notes and scope.
void add_deprecated_members(const SnapshotCluster& cluster, const Placement& placement,
                            const FitRanking& ranking, Json& explanation);

// Adds resources and unschedulable to a node of a ScoreList.
void add_deprecated_members(const SnapshotNode& node, const FitArithmetic& fit, Json& scored);

}  // namespace tightfit
