// SPDX-License-Identifier: Apache-2.0

// clang-format off
//go:build !tightfit_archive

// clang-format on

// The sources that judge a configuration.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "rules/edits.cpp"
#include "rules/general_rules.cpp"
#include "rules/hints.cpp"
#include "rules/known_plugins.cpp"
#include "rules/managed_clusters.cpp"
#include "rules/plugin_rules.cpp"
#include "rules/problems.cpp"
#include "rules/resource_rules.cpp"
#include "rules/templates.cpp"
#include "rules/verdict.cpp"
// NOLINTEND(bugprone-suspicious-include)
