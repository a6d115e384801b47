// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

#include "kube/redact/pseudonyms.hpp"

namespace tightfit {

// Returns a KubeSchedulerConfiguration as JSON, with only what decides where pods go, and with the
// names that the objects of the snapshot get. Returns "" for an invalid configuration, in which any
// word may be the user's.
std::string redact_scheduler_config(std::string_view text, Pseudonyms& names);

}  // namespace tightfit
