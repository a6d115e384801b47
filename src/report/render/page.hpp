// SPDX-License-Identifier: Apache-2.0
// An answer as an HTML page. It needs no network, and is readable without scripts. These functions
// are thread-safe.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "report/render/answer.hpp"

namespace tightfit {

// An element with this text, which is escaped. `tag` may have attributes: "p class=soft".
std::string element(std::string_view tag, const std::string& text);

// The sentences of `warnings` stand above the verdict, and `notes` follow the assumptions.
std::string page_html(const Answer& answer, const std::vector<std::string>& warnings,
                      const std::vector<std::string>& notes);

}  // namespace tightfit
