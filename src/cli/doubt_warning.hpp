// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/log.hpp"
#include "report/cause_words.hpp"
#include "report/explain_words.hpp"

namespace tightfit::cli {

// Says on stderr that an answer is not sure, if its format has no place for that. Pod groups and
// devices can turn the whole answer around, so for these it also warns beside JSON and YAML.
inline void warn_of_doubts(const std::vector<std::string>& not_considered,
                           const OutputStyle& style) {
  const bool is_document = style.is_document();
  const bool is_bare = !is_document && !style.is_text() && style.format != OutputFormat::kHtml;
  if (is_bare ? !not_considered.empty() : is_document && !group_caveat(not_considered).empty()) {
    log_warning("not sure: this does not consider " + listed_names(not_considered));
  }
}

}  // namespace tightfit::cli
