// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <array>

#include "core/node_score.hpp"
#include "core/policy.hpp"

namespace tightfit::for_cluster_test {
namespace {

using enum ScoringStrategyType;

struct Case {
  ScoringStrategyType strategy;
  std::int64_t written;  // largestNode
  bool ignores_absent;
  bool depends;
};

constexpr Case kCases[] = {
    {kBestFit, 0, false, true},       {kBestFit, 1, false, false}, {kBestFit, 1, true, true},
    {kScarce, 0, false, false},       {kScarce, 0, true, true},    {kCompanion, 0, true, false},
    {kMostAllocated, 0, true, false},
};

Policy policy_of(const Case& each) {
  Policy policy;
  policy.resources.resize(2);
  for (ResourceSpec& spec : policy.resources) {
    spec.strategy = each.strategy;
    spec.largest_node = each.written;
  }
  return policy;
}

TEST(ForCluster, FillsInOnlyWhatDependsOnTheNodes) {
  for (const Case& each : kCases) {
    EXPECT_EQ(depends_on_cluster(policy_of(each), each.ignores_absent), each.depends);
    for (const std::int64_t largest : {-1, 0, 1, 8}) {
      const Policy made =
          for_cluster(policy_of(each), std::array{largest, largest}, each.ignores_absent);
      const bool is_filled = each.strategy == kBestFit && each.written == 0 && largest > 0;
      for (const ResourceSpec& spec : made.resources) {
        EXPECT_EQ(spec.absent, each.depends && largest < 1);
        EXPECT_EQ(spec.largest_node, is_filled ? largest : each.written);
      }
    }
  }
}

TEST(ForCluster, UntilThenEachNodeIsTheLargest) {
  ResourceSpec spec = policy_of(kCases[0]).resources[0];
  EXPECT_EQ(score_resource(spec, {8, 1, 1}).score, 25);
  spec.absent = true;
  EXPECT_EQ(score_resource(spec, {8, 1, 1}).left_out, LeftOut::kAbsent);
  EXPECT_TRUE(is_left_out(spec, 1));
}

}  // namespace
}  // namespace tightfit::for_cluster_test
