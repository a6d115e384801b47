// SPDX-License-Identifier: Apache-2.0
#include "cluster/selector_text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace tightfit {

std::string first_few(const std::vector<std::string>& texts, std::string_view between) {
  constexpr std::size_t kShown = 4;
  std::string text;
  for (std::size_t i = 0; i < std::min(kShown, texts.size()); ++i) {
    text.append(i == 0 ? "" : between).append(texts[i]);
  }
  if (texts.size() > kShown) text.append(between).append("...");
  return text;
}

std::string requirement_text(const schedule::SelectorRequirement& wanted) {
  using schedule::SelectorOperator;
  const std::string values = first_few(wanted.values, ",");
  switch (wanted.op) {
    case SelectorOperator::kIn:
      return wanted.values.size() == 1 ? wanted.key + "=" + values
                                       : fmt::format("{} in ({})", wanted.key, values);
    case SelectorOperator::kNotIn:
      return fmt::format("{} notin ({})", wanted.key, values);
    case SelectorOperator::kExists:
      return wanted.key;
    case SelectorOperator::kDoesNotExist:
      return "!" + wanted.key;
    case SelectorOperator::kGreaterThan:
      return wanted.key + ">" + values;
    case SelectorOperator::kLessThan:
      return wanted.key + "<" + values;
    case SelectorOperator::kUnknown:
      break;
  }
  return fmt::format("{} with the unknown operator {}", wanted.key, wanted.unknown_op);
}

std::string node_terms_text(const std::vector<schedule::NodeSelectorTerm>& terms) {
  std::vector<std::string> all;
  for (const schedule::NodeSelectorTerm& term : terms) {
    std::vector<std::string> parts;
    for (const auto* list : {&term.match_expressions, &term.match_fields}) {
      for (const auto& wanted : *list) parts.push_back(requirement_text(wanted));
    }
    if (!parts.empty()) all.push_back(first_few(parts, ","));
  }
  return all.empty() ? "an empty term, which matches no node" : first_few(all, " or ");
}

}  // namespace tightfit
