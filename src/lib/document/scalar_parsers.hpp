// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "document/document.hpp"

namespace tightfit {

// These read numbers as Go's strconv does. The whole text must be the number.

// An optional sign and decimal digits.
std::optional<std::int64_t> parse_decimal(std::string_view text);

// As above, or with a prefix 0b, 0o, 0x or the octal 0; magnitude and sign.
struct Integer {
  std::uint64_t magnitude = 0;
  bool negative = false;
  std::optional<std::int64_t> as_int64() const;
};
std::optional<Integer> parse_integer(std::string_view text);

// A decimal number with an optional fraction and exponent; empty if it overflows. Underflow is 0.
std::optional<double> parse_real(std::string_view text);

// A duration as Go's time.ParseDuration reads it ("1h30m", "-1.5s", "0"), in nanoseconds. Empty if
// the text is not a duration or is out of range.
std::optional<std::int64_t> parse_duration(std::string_view text);

// A YAML scalar as a JSON value, by the YAML 1.1 rules of the library that kube-scheduler uses: 010
// is 8, 0b101, 0o17, 1_000, yes/on/y are booleans, ~ and nothing are null, 1:30 is a string. For
// `tag` see DocumentBuilder::yaml_scalar. On failure `error` says why and the result is empty.
std::optional<Value> resolve_scalar(std::string_view tag, std::string text, bool plain,
                                    std::string& error);

// A scalar as the key of a mapping: its text in JSON and an identity under which duplicates are
// found. Empty for what cannot be a key.
struct YamlKey {
  std::string text;
  std::string identity;
};
std::optional<YamlKey> yaml_key(const Value& value);

// Base64 as Go's StdEncoding reads it: line breaks are skipped, padding is required.
std::optional<std::string> decode_base64(std::string_view text);

}  // namespace tightfit
