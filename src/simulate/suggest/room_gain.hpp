// SPDX-License-Identifier: Apache-2.0
// On fixed nodes, an option pays if pods start that would not, or if more devices can be used. All
// functions only read.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "simulate/suggest/option.hpp"
#include "simulate/suggest/plans.hpp"

namespace tightfit {

// Returns by run how many devices pods have or could get after the restarts: all but the stranded
// ones. Returns none for a period, and if no pod requests the device.
std::vector<std::int64_t> usable_devices(const Plan& plan, const std::string& device);

// Judges by the runs that both plans have. There is no gain under a node autoscaler.
RoomGain find_room_gain(const Plan& before, const Plan& after, const std::string& device);

}  // namespace tightfit
