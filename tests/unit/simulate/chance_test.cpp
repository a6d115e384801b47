// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <vector>

#include "simulate/paired_runs.hpp"

namespace tightfit {
namespace {

TEST(Chance, IsTheTailOfFairCoins) {
  EXPECT_DOUBLE_EQ(Excess().chance(), 1);
  EXPECT_NEAR((Excess{.higher = 2}).chance(), 1.0 / 4, 1e-12);
  EXPECT_NEAR((Excess{.higher = 8, .lower = 2}).chance(), 56.0 / 1024, 1e-12);
  EXPECT_NEAR((Excess{.higher = 5000, .lower = 4999}).chance(), 0.5, 1e-6);
}

TEST(Chance, OneRunAddsARiskOnlyToASteadyCount) {
  using Runs = std::vector<std::int64_t>;
  EXPECT_TRUE(excess_of(Runs{0, 0, 0, 0}, Runs{0, 1, 0, 0}).is_added());
  EXPECT_FALSE(excess_of(Runs{1, 0, 1, 0}, Runs{1, 1, 1, 0}).is_added());
  EXPECT_TRUE(excess_of(Runs{1, 0, 1, 0}, Runs{2, 1, 2, 1}).is_added());
}

}  // namespace
}  // namespace tightfit
