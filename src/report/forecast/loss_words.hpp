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

// Names the workloads that lose a quorum or their last Ready pod, by the node or zone that causes
// it. `lost` stands for the lost nodes if no others were tried.
std::vector<std::string> unready_texts(const LossResult& loss, const std::string& lost);

// Adds a verdict on all zones, its causes and risks, and a table with a row for each zone.
void tell_zones(std::vector<ZoneLoss> zones, Answer& out);

// The names in documents.
std::string_view cause_name(ControlPlaneFailure::Cause cause);
std::string_view cause_name(DelayedWorkload::Cause cause);

}  // namespace tightfit
