// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string_view>

#include "config/embedded_config.hpp"
#include "lint/lint.hpp"

namespace tightfit {

// Finds what keeps a valid configuration from working where it is deployed. `embedded` is its place
// in `file`, or null if it is the whole file.
void lint_deployment(const RuleInput& input, const EmbeddedConfig* embedded, std::string_view file);

// Checks the ClusterRoles that `file` gives the pods which mount the configuration. In
// rights_rules.cpp.
void lint_rights(const RuleInput& input, const EmbeddedConfig& embedded, std::string_view file);

}  // namespace tightfit
