// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/model.hpp"
#include "base/status.hpp"

// Label selectors: as objects have them, and as kubectl's -l takes them.

namespace tightfit {

inline constexpr std::pair<std::string_view, schedule::SelectorOperator> kSelectorOperators[] = {
    {"In", schedule::SelectorOperator::kIn},
    {"NotIn", schedule::SelectorOperator::kNotIn},
    {"Exists", schedule::SelectorOperator::kExists},
    {"DoesNotExist", schedule::SelectorOperator::kDoesNotExist},
    {"Gt", schedule::SelectorOperator::kGreaterThan},
    {"Lt", schedule::SelectorOperator::kLessThan}};

// "In", "Exists", ...: kUnknown for any other text.
constexpr schedule::SelectorOperator selector_operator(std::string_view text) {
  for (const auto& [name, op] : kSelectorOperators) {
    if (name == text) return op;
  }
  return schedule::SelectorOperator::kUnknown;
}
// The reverse, also for unknown operators.
std::string operator_text(const schedule::SelectorRequirement& requirement);

// Why the selector is invalid, in one line; "" if it is valid. The API server does not validate the
// selector of a metric, so the controller finds errors only at run time.
// Source: LabelSelectorAsSelector of k8s.io/apimachinery pkg/apis/meta/v1.
std::string selector_problem(const schedule::LabelSelector& selector);

// Whether the labels meet the requirement. Gt and Lt are never met.
inline bool is_met_by(const schedule::SelectorRequirement& requirement,
                      const schedule::Labels& labels) {
  const auto label = std::find_if(labels.begin(), labels.end(), [&](const schedule::Label& each) {
    return each.key == requirement.key;
  });
  const bool there = label != labels.end();
  const auto& values = requirement.values;
  const bool listed =
      there && std::find(values.begin(), values.end(), label->value) != values.end();
  switch (requirement.op) {
    case schedule::SelectorOperator::kIn:
      return listed;
    case schedule::SelectorOperator::kNotIn:
      return !listed;
    case schedule::SelectorOperator::kExists:
      return there;
    case schedule::SelectorOperator::kDoesNotExist:
      return !there;
    default:
      return false;
  }
}

// Whether the labels meet all requirements of the selector, which must be valid. An empty selector
// selects everything. It is inline, because the scheduler compiles nothing else of this file.
inline bool selects(const schedule::LabelSelector& selector, const schedule::Labels& labels) {
  const auto has = [&](const schedule::Label& label) {
    return std::find(labels.begin(), labels.end(), label) != labels.end();
  };
  const auto met = [&](const schedule::SelectorRequirement& requirement) {
    return is_met_by(requirement, labels);
  };
  return std::all_of(selector.match_labels.begin(), selector.match_labels.end(), has) &&
         std::all_of(selector.match_expressions.begin(), selector.match_expressions.end(), met);
}

// Whether two selectors have the same requirements, in any order. An entry of matchLabels equals
// the operator In with one value.
bool same_requirements(const schedule::LabelSelector& a, const schedule::LabelSelector& b);

// The selector as kubectl takes it: "queue=orders,tier in (a,b),!old"; "" if it is empty.
std::string selector_query(const schedule::LabelSelector& selector);

// The selector as Kubernetes' controllers print it in messages; "nil" where there is none.
std::string selector_text(const std::optional<schedule::LabelSelector>& selector);

// A label selector as kubectl's -l takes it: "app=web,tier!=cache,env in (a, b),!old,rank>3".
class LabelQuery {
 public:
  // Errors: kInvalidArgument with what was expected.
  static Result<LabelQuery> parse(std::string_view text);

  // "" matches everything. != and notin also match if the label is absent; < and > match only if
  // its value is a 64-bit integer.
  bool matches(const schedule::Labels& labels) const;

  const std::string& text() const { return text_; }  // as it was given

 private:
  struct Requirement {
    std::string key;
    bool negated = false;
    bool any_value = false;  // the label only has to exist
    int order = 0;           // -1: below `bound`, 1: above it
    std::int64_t bound = 0;
    std::vector<std::string> values;
  };
  class Reader;
  static bool matches(const Requirement& requirement, const std::string& value);

  std::string text_;
  std::vector<Requirement> requirements_;
};

}  // namespace tightfit
