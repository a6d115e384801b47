// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace tightfit::cli {

// The TextMeaning of `snapshot --redact`. It asks each rule that reads more of a name than whether
// it equals another one. Thread-safe.
std::string meaning_for_rules(std::string_view text);

}  // namespace tightfit::cli
