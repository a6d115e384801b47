// SPDX-License-Identifier: Apache-2.0
#include "kube/objects/snapshot.hpp"

namespace tightfit {

TIGHTFIT_DEFINE_SPECIAL_MEMBERS(SnapshotPod);

Snapshot::Snapshot() = default;
// NOLINTBEGIN(performance-noexcept-move-constructor): moving a deque allocates.
Snapshot::Snapshot(Snapshot&&) = default;
Snapshot& Snapshot::operator=(Snapshot&&) = default;
// NOLINTEND(performance-noexcept-move-constructor)
Snapshot::~Snapshot() = default;

}  // namespace tightfit
