// SPDX-License-Identifier: Apache-2.0

// clang-format off
//go:build !tightfit_archive

// clang-format on

// The sources that load a configuration.
// NOLINTBEGIN(bugprone-suspicious-include)
#include "config/config_schema.cpp"
#include "config/embedded_config.cpp"
#include "config/enabled_plugins.cpp"
#include "config/fit_args.cpp"
#include "config/installer_config.cpp"
#include "config/named_policy.cpp"
#include "config/plugin_args_validation.cpp"
#include "config/plugin_init_validation.cpp"
#include "config/profile_reader.cpp"
#include "config/scheduler_config.cpp"
#include "config/tightfit_args.cpp"
#include "config/validation.cpp"
// NOLINTEND(bugprone-suspicious-include)
