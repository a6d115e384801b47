// SPDX-License-Identifier: Apache-2.0
// The steps that put a scheduler configuration into the cluster, and that take it out again. All
// functions are thread-safe.
#pragma once

#include "simulate/suggest/change.hpp"

namespace tightfit {

// REQUIRES: the option has a candidate.
void add_configuration_steps(const StepContext& context, Procedure& out);

// Builds the image if there is none, installs or upgrades the release, and routes pods to it. In
// chart_steps.cpp. REQUIRES: the files have a chart.
void add_chart_steps(const SuggestedFiles& made, Procedure& out);

// Returns a command of tightfit that sees the cluster with the option's scheduler and restarts.
ToolCall question_afterwards(Tool tool, const StepContext& context);

}  // namespace tightfit
