// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <compare>
#include <cstdint>
#include <optional>
#include <string_view>

namespace tightfit {

// A version by semver.org 2.0.0. It points into the text that it was read from.
struct SemanticVersion {
  std::array<std::int64_t, 3> numbers = {};  // major, minor, patch
  std::string_view pre_release;              // without the dash; build metadata is dropped

  // Nothing if the text is no such version, or has a number of more than 18 digits.
  static std::optional<SemanticVersion> parse(std::string_view text);
  std::strong_ordering compare(const SemanticVersion& other) const;
};

}  // namespace tightfit
