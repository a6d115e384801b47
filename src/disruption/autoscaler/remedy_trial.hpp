// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <vector>

#include "disruption/autoscaler/scale_down_rules.hpp"

namespace tightfit {

// Follows the remedies that are an annotation or a flag, asks the autoscaler's rules again, and
// sets Blocker::is_tried where the blocker has gone and no other one has come. Thread-safe.
void try_remedies(const Snapshot& snapshot, const NodeAutoscaling& autoscaling,
                  const SnapshotNode& node, std::vector<Blocker>& blockers);

}  // namespace tightfit
