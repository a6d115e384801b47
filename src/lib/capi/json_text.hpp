// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <string>

#include "api/profile.hpp"
#include "core/policy.hpp"
#include "core/semantics.hpp"

namespace tightfit {

// The policy as defaulted NodeResourcesFitArgs: one line of JSON, keys sorted. Reading it back
// gives an equal policy. The strategy and the shape are those of the first resource.
std::string policy_to_json(const Policy& policy);
// The same for all policies of a profile whose rules have only the condition `requests`.
std::string rules_to_json(const schedule::Profile& profile);

// The arithmetic behind a node's score as one JSON object on one line; tightfit.h shows its
// members. `semantics` is the release that the policy was made for.
std::string explain_node_json(const Policy& policy, Semantics semantics,
                              const std::int64_t* allocatable, const std::int64_t* allocated,
                              const std::int64_t* pod_request);

}  // namespace tightfit
