// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "core/arithmetic.hpp"
#include "support/limits.hpp"

namespace tightfit {
namespace {

TEST(SaturatingAdd, StopsAtTheEndsOfInt64) {
  const struct {
    std::int64_t a, b, sum;
  } kCases[] = {
      {0, 0, 0},          {1, 2, 3},           {-1, 1, 0},           {kMax, 0, kMax},
      {kMax, 1, kMax},    {kMax - 1, 1, kMax}, {1, kMax, kMax},      {kMax, kMax, kMax},
      {kMin, 0, kMin},    {kMin, -1, kMin},    {kMin + 1, -1, kMin}, {-1, kMin, kMin},
      {kMin, kMin, kMin}, {kMin, kMax, -1},    {kMax, kMin, -1},
  };
  for (const auto& c : kCases) EXPECT_EQ(saturating_add(c.a, c.b), c.sum) << c.a << " + " << c.b;
}

TEST(SaturatingSubtract, StopsAtTheEndsOfInt64) {
  const struct {
    std::int64_t a, b, difference;
  } kCases[] = {
      {0, 0, 0},
      {3, 2, 1},
      {kMax, 0, kMax},
      {kMax, -1, kMax},
      {kMax - 1, -1, kMax},
      {0, kMin, kMax},
      {-1, kMin, kMax},
      {kMin, 1, kMin},
      {kMin, kMax, kMin},
      {kMin, kMin, 0},
      {kMax, kMax, 0},
      {-2, kMax, kMin},
      {-1, kMax, kMin},
      {kMin + 1, 1, kMin},
  };
  for (const auto& c : kCases) {
    EXPECT_EQ(saturating_subtract(c.a, c.b), c.difference) << c.a << " - " << c.b;
  }
}

TEST(Saturated, StopsAtTheEndsOfInt64) {
  EXPECT_EQ(saturated(Int128{kMax} + 1), kMax);
  EXPECT_EQ(saturated(Int128{kMin} - 1), kMin);
  EXPECT_EQ(saturated(-7), -7);
}

}  // namespace
}  // namespace tightfit
