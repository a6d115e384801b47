// SPDX-License-Identifier: Apache-2.0
// Checks a precondition in the builds that tests use. This is not assert(), because those builds
// define NDEBUG, and because a parent project without NDEBUG must not get a library that aborts.
#pragma once

#if defined(TIGHTFIT_ASSERTIONS)

#include <cstdio>
#include <cstdlib>

namespace tightfit {

// Prints the place and the condition, and aborts, unless the condition holds. Thread-safe.
inline void check_precondition(bool holds, const char* file, int line, const char* text) noexcept {
  if (holds) return;
  static_cast<void>(std::fprintf(stderr, "%s:%d: precondition failed: %s\n", file, line, text));
  std::abort();
}

}  // namespace tightfit

#define TIGHTFIT_REQUIRE(condition) \
  ::tightfit::check_precondition(condition, __FILE__, __LINE__, #condition)

#else

// The condition must still compile, but it is not evaluated.
#define TIGHTFIT_REQUIRE(condition) static_cast<void>(noexcept(condition))

#endif
