// SPDX-License-Identifier: Apache-2.0
// Configurations that need no file.
#pragma once

#include <string>
#include <string_view>

#include "base/status.hpp"

namespace tightfit::cli {

// The text of a file in configs/policies, by its name without the extension; "" for other names.
// CMake makes the function of the files.
std::string_view ready_policy(std::string_view name);

// The text of the file. If there is none, the name may be `default`, a strategy such as
// MostAllocated, or a ready-made policy such as pack-nodes.
Result<std::string> read_named_config(const std::string& name);

}  // namespace tightfit::cli
