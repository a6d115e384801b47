// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "api/resource_list.hpp"

namespace tightfit {

bool is_in_bytes(std::string_view resource);

// As a Kubernetes quantity, exact: "500m", "1536Mi", "3".
std::string quantity_text(std::string_view resource, std::int64_t amount);

}  // namespace tightfit
