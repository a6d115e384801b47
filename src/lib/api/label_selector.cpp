// SPDX-License-Identifier: Apache-2.0
#include "api/label_selector.hpp"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "base/names.hpp"
#include "base/text.hpp"

namespace tightfit {
namespace {

using schedule::Labels;
using schedule::LabelSelector;
using schedule::SelectorOperator;
using schedule::SelectorRequirement;

// The entries of matchLabels as requirements, then the others.
std::vector<SelectorRequirement> requirements_of(const LabelSelector& selector) {
  std::vector<SelectorRequirement> requirements;
  for (const schedule::Label& label : selector.match_labels) {
    requirements.push_back({label.key, SelectorOperator::kIn, {label.value}});
  }
  requirements.insert(requirements.end(), selector.match_expressions.begin(),
                      selector.match_expressions.end());
  return requirements;
}

std::string requirement_problem(const SelectorRequirement& requirement) {
  const std::string op = operator_text(requirement);
  const bool listed =
      requirement.op == SelectorOperator::kIn || requirement.op == SelectorOperator::kNotIn;
  const bool bare = requirement.op == SelectorOperator::kExists ||
                    requirement.op == SelectorOperator::kDoesNotExist;
  if (!listed && !bare) {
    return "the operator must be In, NotIn, Exists or DoesNotExist, got " + tightfit::quoted(op);
  }
  std::string problem = qualified_name_problem(requirement.key);
  if (!problem.empty()) return "label " + tightfit::quoted(requirement.key) + ": " + problem;
  if (listed && requirement.values.empty()) return "the operator " + op + " needs a value";
  if (bare && !requirement.values.empty()) return "the operator " + op + " takes no values";
  for (const std::string& value : requirement.values) {
    problem = label_value_problem(value);
    if (!problem.empty()) return "value " + tightfit::quoted(value) + ": " + problem;
  }
  return "";
}

}  // namespace

std::string operator_text(const SelectorRequirement& requirement) {
  for (const auto& [name, op] : kSelectorOperators) {
    if (op == requirement.op) return std::string(name);
  }
  return requirement.unknown_op;
}

std::string selector_problem(const LabelSelector& selector) {
  for (const SelectorRequirement& requirement : requirements_of(selector)) {
    std::string problem = requirement_problem(requirement);
    if (!problem.empty()) return problem;
  }
  return "";
}

bool same_requirements(const LabelSelector& a, const LabelSelector& b) {
  using Requirement = std::tuple<std::string, std::string, std::set<std::string>>;
  const auto all = [](const LabelSelector& selector) {
    std::set<Requirement> result;
    for (const SelectorRequirement& each : requirements_of(selector)) {
      result.emplace(each.key, operator_text(each),
                     std::set(each.values.begin(), each.values.end()));
    }
    return result;
  };
  return all(a) == all(b);
}

std::string selector_query(const LabelSelector& selector) {
  std::string text;
  const auto add = [&](const std::string& part) { text += (text.empty() ? "" : ",") + part; };
  for (const schedule::Label& label : selector.match_labels) add(label.key + '=' + label.value);
  for (const SelectorRequirement& each : selector.match_expressions) {
    if (each.op == SelectorOperator::kExists || each.op == SelectorOperator::kDoesNotExist) {
      add((each.op == SelectorOperator::kExists ? "" : "!") + each.key);
      continue;
    }
    std::string values;
    for (const std::string& value : each.values) values += (values.empty() ? "" : ",") + value;
    add(each.key + (each.op == SelectorOperator::kIn ? " in (" : " notin (") + values + ')');
  }
  return text;
}

std::string selector_text(const std::optional<LabelSelector>& selector) {
  if (!selector) return "nil";
  std::string text = "&LabelSelector{MatchLabels:map[string]string{";
  for (const schedule::Label& label : selector->match_labels) {
    text += label.key + ": " + label.value + ",";
  }
  text += "},MatchExpressions:[]LabelSelectorRequirement{";
  for (const SelectorRequirement& each : selector->match_expressions) {
    text += "LabelSelectorRequirement{Key:" + each.key + ",Operator:" + operator_text(each) +
            ",Values:[";
    for (std::size_t i = 0; i < each.values.size(); ++i) {
      text += (i == 0 ? "" : " ") + each.values[i];
    }
    text += "],},";
  }
  return text + "},}";
}

namespace {

std::optional<std::int64_t> integer(std::string_view text) {
  std::int64_t value = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
  if (error != std::errc() || end != text.data() + text.size()) return std::nullopt;
  return value;
}

}  // namespace

// Reads the query word by word: names, values, operators, parentheses and commas.
// Source: Lexer and Parser of k8s.io/apimachinery pkg/labels.
class LabelQuery::Reader {
 public:
  explicit Reader(std::string_view text) : rest_(text) { take(); }

  // Reads the whole query. Returns what is wrong, or "".
  std::string read(std::vector<Requirement>& requirements) {
    if (next_.empty()) return "";
    do {
      std::string problem = read(requirements.emplace_back());
      if (!problem.empty()) return problem;
    } while (take_if(","));
    return next_.empty() ? "" : unexpected("\",\" or the end");
  }

 private:
  static constexpr std::string_view kSpaces = " \t\r\n";
  static constexpr std::string_view kSymbols = "=!(),<>";
  static bool is_symbol(char c) { return kSymbols.find(c) != kSymbols.npos; }

  std::string_view take() {
    const std::string_view taken = next_;
    rest_.remove_prefix(std::min(rest_.find_first_not_of(kSpaces), rest_.size()));
    std::size_t length = 0;
    if (rest_.starts_with("==") || rest_.starts_with("!=")) {
      length = 2;
    } else if (!rest_.empty() && is_symbol(rest_.front())) {
      length = 1;
    } else {
      length = std::min(rest_.find_first_of(" \t\r\n=!(),<>"), rest_.size());
    }
    next_ = rest_.substr(0, length);
    rest_.remove_prefix(length);
    return taken;
  }
  bool take_if(std::string_view word) {
    const bool is_next = next_ == word;
    if (is_next) take();
    return is_next;
  }
  bool at_text() const { return !next_.empty() && !is_symbol(next_.front()); }
  // Values may be empty.
  std::string take_value() { return at_text() ? std::string(take()) : ""; }

  std::string unexpected(const std::string& expected) const {
    return "expected " + expected + ", got " +
           (next_.empty() ? "the end" : "\"" + std::string(next_) + "\"");
  }

  std::string read(Requirement& requirement) {
    requirement.negated = take_if("!");
    if (!at_text()) return unexpected("the name of a label");
    requirement.key = take();
    std::string problem = qualified_name_problem(requirement.key);
    if (!problem.empty()) return problem;
    requirement.any_value = requirement.negated || next_.empty() || next_ == ",";
    if (requirement.any_value) return "";
    const std::string_view sign = take();
    if (sign == "in" || sign == "notin") {
      if (!take_if("(")) return unexpected("\"(\"");
      do {
        requirement.values.push_back(take_value());
      } while (take_if(","));
      if (!take_if(")")) return unexpected("\",\" or \")\"");
    } else if (sign == "=" || sign == "==" || sign == "!=" || sign == "<" || sign == ">") {
      requirement.values.push_back(take_value());
    } else {
      return "expected =, ==, !=, in, notin, < or >, got \"" + std::string(sign) + "\"";
    }
    requirement.negated = sign == "notin" || sign == "!=";
    if (sign == "<" || sign == ">") {
      const std::optional<std::int64_t> bound = integer(requirement.values.front());
      if (!bound) return "< and > compare with an integer";
      requirement.order = sign == "<" ? -1 : 1;
      requirement.bound = *bound;
    }
    for (const std::string& value : requirement.values) {
      problem = label_value_problem(value);
      if (!problem.empty()) return problem;
    }
    return "";
  }

  std::string_view next_;  // "": the end
  std::string_view rest_;  // behind it
};

Result<LabelQuery> LabelQuery::parse(std::string_view text) {
  LabelQuery query;
  query.text_ = text;
  const std::string problem = Reader(text).read(query.requirements_);
  if (problem.empty()) return query;
  return Status{StatusCode::kInvalidArgument, 0, 0,
                "must be requirements such as app=web, tier!=cache, env in (a, b), !old or rank>3, "
                "got \"" +
                    std::string(text) + "\": " + problem};
}

bool LabelQuery::matches(const schedule::Labels& labels) const {
  return std::all_of(
      requirements_.begin(), requirements_.end(), [&labels](const Requirement& requirement) {
        const auto label = std::find_if(labels.begin(), labels.end(), [&](const auto& entry) {
          return entry.key == requirement.key;
        });
        if (label == labels.end()) return requirement.negated;
        return matches(requirement, label->value);
      });
}

bool LabelQuery::matches(const Requirement& requirement, const std::string& value) {
  if (requirement.order != 0) {
    const std::optional<std::int64_t> number = integer(value);
    if (!number) return false;
    return requirement.order < 0 ? *number < requirement.bound : *number > requirement.bound;
  }
  const auto& values = requirement.values;
  const bool listed =
      requirement.any_value || std::find(values.begin(), values.end(), value) != values.end();
  return listed != requirement.negated;
}

}  // namespace tightfit
