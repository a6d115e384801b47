// SPDX-License-Identifier: Apache-2.0
#include "simulate/fitting_pods.hpp"

#include <gtest/gtest.h>

#include <random>

namespace tightfit {
namespace {

TEST(FittingPods, CountsAsALoopOverAllPodsDoes) {
  std::mt19937 random(1);
  const auto below = [&](unsigned end) { return static_cast<std::int64_t>(random() % end); };
  Snapshot snapshot;
  snapshot.nodes.emplace_back().name = "plain";
  snapshot.nodes.emplace_back().name = "ssd";
  snapshot.nodes.back().labels = {{"disk", "ssd"}};
  for (int i = 0; i < 400; ++i) {
    SnapshotPod& pod = snapshot.pods.emplace_back();
    pod.name = "p" + std::to_string(i);
    pod.filter_request = {below(12), below(12), below(2), {}};
    if (below(4) == 0) {
      pod.node_selector = {{"disk", "ssd"}};
    }
  }
  SnapshotCluster cluster(snapshot, {});
  const PodMix mix(cluster);
  const FittingPods fitting(mix, {schedule::kMemory, schedule::kMilliCpu});
  for (int i = 0; i < 200; ++i) {
    const std::vector<std::int64_t> free = {below(13), below(13)};
    const schedule::NodeId node = i % 3 == 2 ? schedule::kNoNode : i % 3;
    FittingPods::Count of_memory;
    for (const SnapshotPod& pod : snapshot.pods) {
      const schedule::Resources& request = pod.filter_request;
      if (request.memory > 0 && (node != 0 || pod.node_selector.empty())) {
        ++of_memory.pods;
        of_memory.fitting += request.memory <= free[0] && request.milli_cpu <= free[1] ? 1 : 0;
      }
    }
    const FittingPods::Count found = fitting.count(node, free).front();
    ASSERT_EQ(found.pods, of_memory.pods);
    ASSERT_EQ(found.fitting, of_memory.fitting);
  }
}

}  // namespace
}  // namespace tightfit
