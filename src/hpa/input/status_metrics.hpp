// SPDX-License-Identifier: Apache-2.0
// An autoscaler's status has the averages of its last sync. They stand in for an input without
// metrics. All functions are thread-safe.
#pragma once

#include <optional>
#include <vector>

#include "hpa/input/sync_view.hpp"

namespace tightfit::hpa {

// Returns an entry for each of status.currentMetrics. A value that cannot be read is left out,
// because no other answer needs it.
std::vector<MetricStatus> read_current_metrics(const Value& autoscaler, Semantics semantics);

// Returns the time of the latest scaling, or 0 without one, if some status has metrics.
std::optional<Millis> time_of_statuses(const Cluster& cluster);

// Gives the view pods and samples that have the status's averages. Their requests are made up.
// Returns false, and changes nothing, unless the status has a current value of every metric.
bool take_status_metrics(const AutoscalerObject& autoscaler, Millis now, SyncView& view);

// Removes all that rests on the made-up requests.
void forget_pod_usage(const AutoscalerObject& autoscaler, Explanation& explanation);

}  // namespace tightfit::hpa
