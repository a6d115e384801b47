// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>

namespace tightfit::schedule {

// Folds `value` into a hash.
constexpr std::uint64_t mix(std::uint64_t hash, std::uint64_t value) noexcept {
  hash = (hash ^ value) * 0x9E3779B97F4A7C15u;
  return hash ^ (hash >> 32);
}

}  // namespace tightfit::schedule
