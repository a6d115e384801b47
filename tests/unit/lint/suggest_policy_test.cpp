// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include "lint/lint.hpp"

namespace tightfit {
namespace {

SnapshotNode node(std::int64_t cores, std::int64_t gpus, bool tainted = false) {
  SnapshotNode node;
  node.allocatable.milli_cpu = cores * 1000;
  if (gpus > 0) node.allocatable.scalars = {{"amd.com/gpu", gpus}, {"hugepages-2Mi", 1}};
  if (tainted) node.taints = {{"gpu", "", schedule::TaintEffect::kNoSchedule}};
  return node;
}

PolicySuggestion suggest_for(const std::vector<SnapshotNode>& nodes) {
  Snapshot snapshot;
  for (const SnapshotNode& each : nodes) {
    snapshot.nodes.push_back(each);
    snapshot.nodes.back().name = std::to_string(snapshot.nodes.size());
  }
  return suggest_policy(snapshot);
}

TEST(SuggestPolicy, GoesByDevicesAndTaints) {
  EXPECT_EQ(suggest_for({node(8, 0), node(16, 0)}).policy, "pack-nodes");
  const PolicySuggestion mixed = suggest_for({node(8, 0), node(96, 8), node(96, 4, true)});
  EXPECT_EQ(mixed.policy, "pack-gpus-spread-cpu");
  EXPECT_EQ(mixed.reason, "2 of 3 nodes have amd.com/gpu, and no taint keeps other pods off them");
  EXPECT_EQ(suggest_for({node(8, 0), node(96, 8, true)}).policy, "pack-gpus");
  const PolicySuggestion all = suggest_for({node(128, 4), node(96, 8)});
  EXPECT_EQ(all.policy, "pack-gpus");
  EXPECT_EQ(all.device, "amd.com/gpu");
}

}  // namespace
}  // namespace tightfit
