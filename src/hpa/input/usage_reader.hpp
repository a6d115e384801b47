// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "hpa/input/cluster_reader.hpp"

namespace tightfit::hpa {

inline constexpr const char* kPodMetricsPath = "/apis/metrics.k8s.io/v1beta1/pods";

// Reads what read_snapshot() does into Cluster::objects, and besides only PodMetrics and
// HorizontalPodAutoscalers. A live cluster that does not give these is read without them.
Cluster read_with_usage(const SnapshotInputs& inputs, Semantics semantics, Progress* progress);

}  // namespace tightfit::hpa
