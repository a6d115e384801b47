// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <array>
#include <vector>

#include "core/node_score.hpp"
#include "support/policies.hpp"

namespace tightfit::explain_node_test {
namespace {

using enum ScoringStrategyType;

TEST(ExplainNode, HasTheArithmeticOfEachResource) {
  Policy policy = testing::make_policy(
      kRequestedToCapacityRatio,
      {{"counts", 3}, {"scores 0", 5}, {"not requested", 7}, {"missing", 2}}, {{50, 0}, {100, 10}});
  policy.resources[2].scalar = true;
  policy.resources[3].strategy = kScarce;
  const std::int64_t allocatable[] = {10, 10, 10, 0};
  const std::int64_t allocated[] = {5, 1, 9, 1};
  const std::int64_t request[] = {2, 1, 0, 0};
  const NodeExplanation node = explain_node(policy, allocatable, allocated, request);
  using Rows = std::vector<std::array<std::int64_t, 2>>;
  Rows got;
  for (const ResourceExplanation& each : node.resources) {
    got.push_back({each.utilization, each.term});
  }
  EXPECT_EQ(got, (Rows{{70, 3L * 40}, {20, 0}, {0, 0}, {0, 2L * 100}}));
  EXPECT_EQ(node.score, 320 / 5);
  EXPECT_EQ(rounding_text(policy.rounding), "half away from zero");
}

TEST(ExplainNode, AnEmptyExplanationHasOnlyZeros) {
  const ResourceExplanation none;
  const ResourceAmounts amounts;
  for (const std::int64_t each :
       {none.allocatable, none.allocated, none.pod_request, none.result.requested,
        amounts.allocatable, amounts.allocated, amounts.pod_request, NodeExplanation().score}) {
    EXPECT_EQ(each, 0);
  }
}

// The kernels leave out whole columns by is_left_out().
TEST(IsLeftOut, AgreesWithTheScoreOfANode) {
  ResourceSpec spec;
  for (const ScoringStrategyType strategy : {kMostAllocated, kBestFit, kScarce}) {
    spec.strategy = strategy;
    for (const int variant : {0, 1, 2, 3}) {
      spec.scalar = variant >= 2;
      const std::int64_t request = variant % 2;
      EXPECT_EQ(is_left_out(spec, request),
                score_resource(spec, {8, 1, request}).left_out != LeftOut::kCounted);
    }
  }
}

}  // namespace
}  // namespace tightfit::explain_node_test
