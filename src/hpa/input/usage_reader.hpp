// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "hpa/input/cluster_reader.hpp"

namespace tightfit::hpa {

// Reads what read_snapshot() does into Cluster::objects, and besides only PodMetrics and
// HorizontalPodAutoscalers. A live cluster that does not give these is read without them.
Cluster read_with_usage(const SnapshotInputs& inputs, Semantics semantics, Progress* progress);

}  // namespace tightfit::hpa
