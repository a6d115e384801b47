// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>

namespace tightfit {

// Returns what the rules of the commands make of a text, in any form that can be compared. Returns
// "" for a text that is only a name to them. Redaction keeps as much of a text as keeps this equal.
using TextMeaning = std::string (*)(std::string_view text);

}  // namespace tightfit
