// SPDX-License-Identifier: Apache-2.0
// Evaluates a parsed expression for one device.
#include <algorithm>
#include <compare>
#include <optional>
#include <string>
#include <variant>

#include "base/text.hpp"
#include "kube/devices/cel_selector.hpp"
#include "kube/devices/semantic_version.hpp"

namespace tightfit {
namespace {

template <typename Entry>
auto entry_named(const std::string& domain, const std::string* id) {
  return [&domain, id](const Entry& entry) {
    return (id == nullptr || entry.id == *id) && entry.domain == domain;
  };
}

}  // namespace

class CelEvaluation {
 public:
  explicit CelEvaluation(const DeviceProperties& device) : device_(device) {}

  schedule::DeviceMatch match(const CelSelector& selector) const {
    using schedule::DeviceMatch;
    // Upstream fails for such a device, whatever the expression is. The API server refuses it.
    for (const DeviceAttribute& attribute : device_.attributes) {
      if (attribute.type == DeviceAttribute::Type::kVersion &&
          !SemanticVersion::parse(attribute.text)) {
        return DeviceMatch::kNotSure;
      }
    }
    const Value value = of(selector.root_);
    if (const bool* const result = std::get_if<bool>(&value)) {
      return *result ? DeviceMatch::kYes : DeviceMatch::kNo;
    }
    return std::holds_alternative<Error>(value) ? DeviceMatch::kError : DeviceMatch::kNotSure;
  }

 private:
  using Node = CelSelector::Node;
  using Op = CelSelector::Op;
  struct NotSure {};
  struct Error {};
  using Value = std::variant<NotSure, Error, bool, std::int64_t, std::string, const Quantity*,
                             SemanticVersion>;

  Value of(const Node& node) const {
    switch (node.op) {
      case Op::kBool:
        return node.number != 0;
      case Op::kInt:
        return node.number;
      case Op::kString:
        return node.text;
      case Op::kQuantity:
        return &node.quantity;
      case Op::kVersion:
        return *SemanticVersion::parse(node.text);
      case Op::kDriver:
        return string_value(device_.driver);
      case Op::kMultipleAllocations:
        return device_.allows_multiple_allocations;
      case Op::kEntry:
        return node.of_capacity ? entry(device_.capacity, node) : entry(device_.attributes, node);
      case Op::kHasDomain:
      case Op::kHasEntry:
        return node.of_capacity ? has(device_.capacity, node) : has(device_.attributes, node);
      case Op::kAnd:
      case Op::kOr:
        return logical(node, /*deciding=*/node.op == Op::kOr);
      default:
        return call(node);
    }
  }

  template <typename Entry>
  static bool has(const std::vector<Entry>& entries, const Node& node) {
    const std::string* const id = node.op == Op::kHasEntry ? &node.text : nullptr;
    return std::any_of(entries.begin(), entries.end(), entry_named<Entry>(node.domain, id));
  }

  // An unknown domain is an empty map, and a missing key is an error.
  template <typename Entry>
  static Value entry(const std::vector<Entry>& entries, const Node& node) {
    const auto is_it = entry_named<Entry>(node.domain, &node.text);
    const auto found = std::find_if(entries.begin(), entries.end(), is_it);
    if (found == entries.end()) return Error();
    // If it is there with and without the driver's domain, upstream takes either.
    return std::any_of(found + 1, entries.end(), is_it) ? NotSure() : value_of(*found);
  }

  static Value value_of(const DeviceCapacity& capacity) { return &capacity.value; }
  static Value value_of(const DeviceAttribute& attribute) {
    switch (attribute.type) {
      case DeviceAttribute::Type::kBool:
        return attribute.number != 0;
      case DeviceAttribute::Type::kInt:
        return attribute.number;
      case DeviceAttribute::Type::kString:
        return string_value(attribute.text);
      case DeviceAttribute::Type::kVersion:
        return *SemanticVersion::parse(attribute.text);
      case DeviceAttribute::Type::kList:
        break;
    }
    return NotSure();
  }
  static Value string_value(const std::string& text) {
    return text.size() <= CelSelector::kLongestString ? Value(text) : NotSure();
  }

  // An operand that decides hides the errors of all others. It does not hide what is not sure:
  // upstream can abort there, as for a version in a list of strings.
  Value logical(const Node& node, bool deciding) const {
    bool failed = false;
    for (const Node& operand : node.operands) {
      const Value value = of(operand);
      const bool* const truth = std::get_if<bool>(&value);
      if (truth != nullptr && *truth == deciding) return deciding;
      if (truth == nullptr && !std::holds_alternative<Error>(value)) return NotSure();
      failed = failed || truth == nullptr;
    }
    return failed ? Value(Error()) : Value(!deciding);
  }

  // All other operations fail if an operand does.
  Value call(const Node& node) const {
    const Value first = of(node.operands.front());
    const Value second = node.operands.size() > 1 ? of(node.operands[1]) : first;
    if (std::holds_alternative<NotSure>(first) || std::holds_alternative<NotSure>(second)) {
      return NotSure();
    }
    if (std::holds_alternative<Error>(first) || std::holds_alternative<Error>(second)) {
      return Error();
    }
    if (node.op == Op::kEqual) return equal(first, second);
    if (node.op == Op::kNotEqual) return negated(equal(first, second));
    if (node.op == Op::kNot) return negated(first);
    if (node.op == Op::kInList) return in_list(first, node);
    if (first.index() != second.index()) return NotSure();
    if (const auto* const number = std::get_if<std::int64_t>(&first)) {
      return of_numbers(node.op, *number, std::get<std::int64_t>(second));
    }
    if (const auto* const text = std::get_if<std::string>(&first)) {
      return of_strings(node.op, *text, std::get<std::string>(second));
    }
    const auto* const version = std::get_if<SemanticVersion>(&first);
    if (version != nullptr && node.op >= Op::kMajor) {
      return version->numbers.at(static_cast<std::size_t>(node.op) -
                                 static_cast<std::size_t>(Op::kMajor));
    }
    const std::optional<std::strong_ordering> order = compare(first, second);
    return order ? of_order(node.op, *order) : NotSure();
  }

  static Value negated(const Value& value) {
    const bool* const truth = std::get_if<bool>(&value);
    return truth != nullptr ? Value(!*truth) : NotSure();
  }

  static bool is_primitive(const Value& value) {
    return std::holds_alternative<bool>(value) || std::holds_alternative<std::int64_t>(value) ||
           std::holds_alternative<std::string>(value);
  }

  // Of two quantities, or two versions.
  static std::optional<std::strong_ordering> compare(const Value& a, const Value& b) {
    if (a.index() != b.index()) return std::nullopt;
    if (const auto* const amount = std::get_if<const Quantity*>(&a)) {
      return (*amount)->compare(*std::get<const Quantity*>(b));
    }
    const auto* const version = std::get_if<SemanticVersion>(&a);
    if (version == nullptr) return std::nullopt;
    return version->compare(std::get<SemanticVersion>(b));
  }

  static Value equal(const Value& a, const Value& b) {
    if (!is_primitive(a) || !is_primitive(b)) {
      const std::optional<std::strong_ordering> order = compare(a, b);
      return order ? Value(std::is_eq(*order)) : NotSure();
    }
    if (a.index() != b.index()) return false;
    if (const bool* const truth = std::get_if<bool>(&a)) return *truth == std::get<bool>(b);
    if (const auto* const text = std::get_if<std::string>(&a)) {
      return *text == std::get<std::string>(b);
    }
    return std::get<std::int64_t>(a) == std::get<std::int64_t>(b);
  }

  Value in_list(const Value& value, const Node& node) const {
    if (!is_primitive(value)) return NotSure();
    return std::any_of(node.operands.begin() + 1, node.operands.end(),
                       [&](const Node& item) { return std::get<bool>(equal(value, of(item))); });
  }

  static Value of_numbers(Op op, std::int64_t a, std::int64_t b) {
    if (op == Op::kLess) return a < b;
    if (op == Op::kLessOrEqual) return a <= b;
    if (op == Op::kGreater) return a > b;
    return op == Op::kGreaterOrEqual ? Value(a >= b) : NotSure();
  }

  static Value of_order(Op op, std::strong_ordering order) {
    if (op == Op::kIsGreaterThan) return std::is_gt(order);
    if (op == Op::kIsLessThan) return std::is_lt(order);
    if (op != Op::kCompareTo) return NotSure();
    return std::int64_t{std::is_gt(order) ? 1 : 0} - (std::is_lt(order) ? 1 : 0);
  }

  static Value of_strings(Op op, std::string text, const std::string& other) {
    if (op == Op::kStartsWith) return text.starts_with(other);
    if (op == Op::kEndsWith) return text.ends_with(other);
    if (op == Op::kContains) return text.find(other) != std::string::npos;
    if (op == Op::kMatches) return matches(text, other);
    if (op == Op::kLowerAscii) return lower_case(text);
    if (op != Op::kUpperAscii) return NotSure();
    for (char& c : text) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
    return text;
  }

  static Value matches(const std::string& text, const std::string& pattern) {
    // "." is a whole character, and no line break.
    if (std::any_of(text.begin(), text.end(), [](char c) { return c < ' ' || c > '~'; })) {
      return NotSure();
    }
    // By length: whether the pattern so far matches that beginning of the text.
    std::vector<bool> reached(text.size() + 1);
    reached[0] = true;
    for (const char wanted : pattern) {
      if (wanted == CelSelector::kAnyText) {
        std::fill(std::find(reached.begin(), reached.end(), true), reached.end(), true);
        continue;
      }
      for (std::size_t i = text.size(); i > 0; --i) {
        reached[i] =
            reached[i - 1] && (wanted == CelSelector::kAnyCharacter || wanted == text[i - 1]);
      }
      reached[0] = false;
    }
    return static_cast<bool>(reached.back());
  }

  const DeviceProperties& device_;
};

schedule::DeviceMatch CelSelector::evaluate(const DeviceProperties& device) const {
  return CelEvaluation(device).match(*this);
}

}  // namespace tightfit
