// SPDX-License-Identifier: Apache-2.0
// What a loss of nodes does to the control plane, and before the Node objects are deleted. All
// functions only read.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "report/render/answer.hpp"
#include "simulate/forecast/node_loss.hpp"

namespace tightfit {

// REQUIRES: the control plane fails.
Statement control_plane_text(const LossResult& loss);

// Returns the delayed workloads and the remedy, for each cause.
std::vector<std::string> delay_texts(const LossResult& loss);

// Returns "" if there is no such workload. `what` is the node or the zone that is lost.
std::string unready_text(const std::string& what, const LostReadiness& workloads);

// Adds a verdict on all zones, its causes and risks, and a table with a row for each zone.
void tell_zones(std::vector<ZoneLoss> zones, Answer& out);

// The names in documents.
std::string_view cause_name(ControlPlaneFailure::Cause cause);
std::string_view cause_name(DelayedWorkload::Cause cause);

}  // namespace tightfit
