// SPDX-License-Identifier: Apache-2.0
// Selectors as people read them. All functions are thread-safe.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/model.hpp"

namespace tightfit {

// "a,b,c,d,...".
std::string first_few(const std::vector<std::string>& texts, std::string_view between);

// "zone in (a,b)".
std::string requirement_text(const schedule::SelectorRequirement& wanted);

// "zone=a", "zone in (a,b),!spot or pool=big".
std::string node_terms_text(const std::vector<schedule::NodeSelectorTerm>& terms);

}  // namespace tightfit
