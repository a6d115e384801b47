// SPDX-License-Identifier: Apache-2.0
// Writes the files of `suggest`.
#pragma once

#include <optional>
#include <string>

#include "cli/command.hpp"
#include "report/suggest/suggest_view.hpp"

namespace tightfit::cli {

// Writes all files or none, and notes their folder in the view. `folder` is the value of
// --output-dir, or "". Fails with kUsage rather than replace an input. Not thread-safe.
std::optional<Failure> write_suggestion(const std::string& folder, SuggestView& view);

}  // namespace tightfit::cli
