// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string_view>

#include "kube/redact/pseudonyms.hpp"

namespace tightfit {

// Redacts the member `key` of `field` in an object of resource.k8s.io, if selectors or allocations
// refer to it. Nothing for any other member. A selector keeps its result, or becomes one that is
// not evaluated.
std::optional<nlohmann::ordered_json> redact_device_member(std::string_view field,
                                                           std::string_view key,
                                                           const nlohmann::ordered_json& value,
                                                           Pseudonyms& names);

}  // namespace tightfit
