// SPDX-License-Identifier: Apache-2.0
// The part of the Common Expression Language that device selectors use; docs/modelled.md lists it.
// Whatever is beyond it is "not sure", never a guess.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/device_objects.hpp"

namespace tightfit {

// An expression whose types are checked. Any number of threads may use it.
class CelSelector {
 public:
  static constexpr std::size_t kMostBytes = 10 * std::size_t{1024};  // the API's limit
  static constexpr std::size_t kMostDepth = 32;       // of parentheses, calls and members
  static constexpr std::size_t kLongestString = 256;  // keeps far from upstream's cost limit

  // Nothing if the text is beyond the subset or these limits, or is not valid.
  static std::optional<CelSelector> parse(std::string_view text);

  // What k8s.io/dynamic-resource-allocation/cel says about the device, or kNotSure.
  schedule::DeviceMatch evaluate(const DeviceProperties& device) const;

  // The expression with other strings and names of attributes. For a device that is renamed in the
  // same way it has the same result. Nothing if it looks into strings, or has a version with
  // letters. `rename` must return letters, digits and punctuation other than quotes.
  std::optional<std::string> renamed(
      const std::function<std::string(std::string_view)>& rename) const;

 private:
  friend class CelParser;
  friend class CelEvaluation;

  enum class Op : std::uint8_t {
    kBool,
    kInt,
    kString,
    kQuantity,
    kVersion,
    kDevice,
    kDriver,
    kMultipleAllocations,
    kDomains,  // device.attributes or device.capacity
    kDomain,   // one of its maps
    kEntry,    // a value in that
    kHasDomain,
    kHasEntry,
    kNot,
    kAnd,
    kOr,
    kEqual,
    kNotEqual,
    kLess,
    kLessOrEqual,
    kGreater,
    kGreaterOrEqual,
    kInList,
    kStartsWith,
    kEndsWith,
    kContains,
    kMatches,
    kLowerAscii,
    kUpperAscii,
    kCompareTo,
    kIsGreaterThan,
    kIsLessThan,
    kMajor,
    kMinor,
    kPatch,
  };
  // kAny: an attribute, whose type only the device tells. kMap: what can only be looked into.
  enum class Type : std::uint8_t { kBool, kInt, kString, kQuantity, kVersion, kAny, kMap };

  struct Node {
    Op op = Op::kBool;
    Type type = Type::kBool;
    std::vector<Node> operands{};
    std::string text{};  // of a literal, a pattern, or the id of an entry
    std::string domain{};
    std::int64_t number = 0;
    Quantity quantity{};
    bool of_capacity = false;
    std::size_t depth = 1;
  };

  struct Token {
    enum class Kind : std::uint8_t { kName, kNumber, kString, kSymbol, kEnd };
    Kind kind = Kind::kEnd;
    std::string text{};        // of a string: its value
    bool is_own_name = false;  // a string or key that the user has chosen
  };

  // In a pattern of matches(), where all other bytes stand for themselves.
  static constexpr char kAnyCharacter = '\1';
  static constexpr char kAnyText = '\2';

  Node root_;
  std::vector<Token> tokens_;
  bool can_be_renamed_ = true;
};

}  // namespace tightfit
