// SPDX-License-Identifier: Apache-2.0
#include "core/policy.hpp"

#include <gtest/gtest.h>

namespace tightfit {
namespace {

TEST(Policy, WhatIsNotSaidIsKubeSchedulersDefault) {
  const ResourceSpec spec;
  EXPECT_EQ(spec.weight, 1);
  EXPECT_EQ(spec.strategy, ScoringStrategyType::kLeastAllocated);
  EXPECT_FALSE(spec.scalar);
  EXPECT_EQ(Policy{}.rounding, Rounding::kTruncate);
  EXPECT_EQ(UtilizationShapePoint{}, (UtilizationShapePoint{0, 0}));
}

TEST(Policy, OnlyConfigurableStrategiesAreParsed) {
  EXPECT_EQ(parse_strategy("BestFit"), ScoringStrategyType::kBestFit);
  EXPECT_EQ(parse_strategy("Scarce"), std::nullopt);
}

TEST(Policy, BothChecksOfAShapeAgreeAtItsLimits) {
  ResourceSpec spec;
  spec.strategy = ScoringStrategyType::kRequestedToCapacityRatio;
  const auto expect = [&](bool is_sound, const std::vector<UtilizationShapePoint>& shape) {
    spec.shape = shape;
    EXPECT_EQ(is_sound_shape(shape), is_sound);
    EXPECT_EQ(resource_problems(spec).empty(), is_sound);
  };
  expect(true, {{0, 0}, {1, 10}, {100, 10}});
  expect(false, {{5, 0}, {5, 1}});
  for (const auto point : {UtilizationShapePoint{-1, 0}, {101, 0}, {0, -1}, {0, 11}})
    expect(false, {point});
  spec.shape = {{60, 0}, {50, 0}};
  EXPECT_EQ(resource_problems(spec).at(0).message,
            "must be greater than the point before it, 60, got 50");
}

TEST(Policy, FollowsFromItsResources) {
  ResourceSpec spec;
  spec.name = "nvidia.com/gpu";
  spec.strategy = ScoringStrategyType::kBestFit;
  EXPECT_TRUE(resource_problems(spec).empty());
  EXPECT_TRUE(tightfit::make_policy({spec}).resources.at(0).scalar);
  spec.strategy = ScoringStrategyType::kPairing;
  EXPECT_EQ(tightfit::make_policy({spec}).resources.at(2).weight, 0);
  spec.strategy = ScoringStrategyType::kRequestedToCapacityRatio;
  spec.shape = {{0, 3}};
  const Policy ratio = tightfit::make_policy({spec});
  EXPECT_EQ(ratio.rounding, Rounding::kHalfAwayFromZero);
  EXPECT_EQ(ratio.resources.at(0).shape_table[50], 30);
}

}  // namespace
}  // namespace tightfit
