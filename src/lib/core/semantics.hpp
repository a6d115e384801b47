// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

namespace tightfit {

// The Kubernetes release whose rules hold. Only what differs on purpose between releases depends on
// it: in scheduling, where an older release's int64 wraps or drops to 0, the result here is the
// exact one, saturated at the ends of int64, as 1.38 has it. (The autoscaler's sums of pods wrap as
// the controller's do.)
enum class Semantics : std::uint8_t { k134, k135, k136, k137, k138 };

inline constexpr Semantics kDefaultSemantics = Semantics::k137;
inline constexpr std::array<std::string_view, 5> kSemanticsNames = {
    "k8s-1.34", "k8s-1.35", "k8s-1.36", "k8s-1.37", "k8s-1.38"};

constexpr std::string_view semantics_name(Semantics semantics) noexcept {
  return kSemanticsNames[static_cast<std::size_t>(semantics)];
}

// The release with exactly this name, or nothing.
constexpr std::optional<Semantics> parse_semantics(std::string_view name) noexcept {
  for (std::size_t i = 0; i < kSemanticsNames.size(); ++i) {
    if (kSemanticsNames[i] == name) return static_cast<Semantics>(i);
  }
  return std::nullopt;
}

// Reads a release as people write it: "1.35", "k8s-1.35" or "upstream-1.35", and "v1.35.2" as
// kubectl prints it.
constexpr std::optional<Semantics> parse_release(std::string_view text) noexcept {
  constexpr std::string_view kPrefixes[] = {"k8s-", "upstream-", "v"};
  for (const std::string_view prefix : kPrefixes) {
    if (text.starts_with(prefix)) {
      text.remove_prefix(prefix.size());
      break;
    }
  }
  const std::size_t minor_end = text.find('.', text.find('.') + 1);
  const bool has_patch = minor_end != text.npos && minor_end + 1 < text.size();
  if (has_patch && text.find_first_not_of("0123456789", minor_end + 1) == text.npos) {
    text = text.substr(0, minor_end);
  }
  for (std::size_t i = 0; i < kSemanticsNames.size(); ++i) {
    if (kSemanticsNames[i].substr(kPrefixes[0].size()) == text) return static_cast<Semantics>(i);
  }
  return std::nullopt;
}

}  // namespace tightfit
