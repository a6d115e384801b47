// SPDX-License-Identifier: Apache-2.0
// Configurations that need no file.
#pragma once

#include <string>

#include "base/status.hpp"

namespace tightfit::cli {

// The text of the file. If there is none, the name may be `default`, a strategy such as
// MostAllocated, or a ready-made policy such as pack-nodes.
Result<std::string> read_named_config(const std::string& name);
// Whether it looks like such a name, but is neither built in nor a file.
bool is_unknown_name(const std::string& name);

// Whether read_named_config() takes the name for such a one.
bool is_built_in_config(const std::string& name);

}  // namespace tightfit::cli
