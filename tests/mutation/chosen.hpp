// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdlib>

namespace mutation {

inline int read_choice() noexcept {
  const char* const text = std::getenv("TIGHTFIT_MUTANT");  // NOLINT(concurrency-mt-unsafe)
  return text == nullptr ? 0 : static_cast<int>(std::strtol(text, nullptr, 10));
}

inline const int kChoice = read_choice();

// Returns the number of the mutant that runs, or 0 for the original. See switches.py.
constexpr int chosen() noexcept { return __builtin_is_constant_evaluated() ? 0 : kChoice; }

}  // namespace mutation
