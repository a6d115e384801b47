// SPDX-License-Identifier: Apache-2.0
#include "core/rounding.hpp"

#include <gtest/gtest.h>

#include <bit>
#include <cstdint>

namespace tightfit::rounding_test {
namespace {

TEST(MultiplyAdd, RoundsOnceOrTwice) {
  EXPECT_EQ(multiply_add<false>(0.1, 10, -1), 0);
  EXPECT_EQ(multiply_add<true>(0.1, 10, -1), 0x1p-54);
}

// The same loop over math.Log gave this digest with Go 1.26 on amd64.
TEST(GoLog, EqualsGosToTheLastBit) {
  std::uint64_t digest = 0;
  for (int x = 2; x < 20000; ++x) digest = 31 * digest + std::bit_cast<std::uint64_t>(go_log(x));
  EXPECT_EQ(digest, 15079253261857645526U);
}

}  // namespace
}  // namespace tightfit::rounding_test
