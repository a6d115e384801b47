// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>

#include "lint/migrate.hpp"

namespace tightfit {

// Rewrites a scheduling Policy as a KubeSchedulerConfiguration, in JSON if the Policy is JSON.
// Returns nothing for other texts. Errors in the result are reported at the Policy's kind.
// Thread-safe.
std::optional<Migration> migrate_policy(std::string_view text, const LintOptions& options);

}  // namespace tightfit
