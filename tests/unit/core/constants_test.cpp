// SPDX-License-Identifier: Apache-2.0
// Kubernetes, the C ABI or the manual fixes these values.
#include "core/replica_limits.hpp"
#include "core/score_bands.hpp"
#include "core/semantics.hpp"

namespace tightfit {

static_assert(kMaxNodeScore == 100);
static_assert(kMaxUtilization == 100);
static_assert(kMaxCustomPriorityScore == 10);
static_assert(kMaxResourceWeight == 100);
static_assert(ShapeTable().size() == 101);
static_assert(kMostReplicaLimits == 4);
static_assert(kMostBands == 50);
static_assert(kDefaultSemantics == Semantics::k137);
static_assert(kSemanticsNames.back() == "k8s-1.38");

}  // namespace tightfit
