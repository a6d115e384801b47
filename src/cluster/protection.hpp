// SPDX-License-Identifier: Apache-2.0
// The annotations by which people keep cluster-autoscaler and Karpenter away from nodes and pods.
// All functions only read.
#pragma once

#include <string>
#include <string_view>

#include "cluster/predicates.hpp"

namespace tightfit {

// The annotation of either autoscaler that protects the object, as "key=value"; "" if it has none.
// It tells the owner's wish, whichever autoscaler runs: those of old releases count, and so does a
// duration that may be over. A pod that has finished or is terminating has none, and neither has
// one that cluster-autoscaler's annotation would protect but that belongs to its node.
std::string protecting_annotation(const SnapshotNode& node);
std::string protecting_annotation(const SnapshotPod& pod);

// Whether safe-to-evict or safe-to-evict-local-volumes says that the pod may lose this volume.
bool may_lose_volume(const SnapshotPod& pod, std::string_view volume);

}  // namespace tightfit
