// SPDX-License-Identifier: Apache-2.0
// The limits of the CEL subset, and devices in a cluster that changes. What selectors and the
// allocator answer is compared with upstream in plugins/test/differential/devices.
#include <gtest/gtest.h>

#include <algorithm>
#include <random>
#include <string>
#include <vector>

#include "kube/devices/cel_selector.hpp"
#include "schedule/state/cluster.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit::devices_test {
namespace {

TEST(CelSelector, HasLimitsOfLengthAndDepth) {
  const auto nested = [](std::size_t depth) {
    return std::string(depth, '(') + "true" + std::string(depth, ')');
  };
  EXPECT_TRUE(CelSelector::parse(nested(CelSelector::kMostDepth - 1)));
  EXPECT_FALSE(CelSelector::parse(nested(CelSelector::kMostDepth)));
  EXPECT_TRUE(CelSelector::parse("true" + std::string(CelSelector::kMostBytes - 4, ' ')));
  EXPECT_FALSE(CelSelector::parse("true" + std::string(CelSelector::kMostBytes - 3, ' ')));
  std::string calls = "device.driver";
  std::string choices = "false";
  for (int i = 0; i < 500; ++i) {
    calls += ".lowerAscii()";
    choices += " || false";
  }
  EXPECT_FALSE(CelSelector::parse(calls + " == ''"));
  EXPECT_TRUE(CelSelector::parse(choices));
}

// The node has four devices. The running pods own and shares have the last two.
constexpr const char* kObjects = R"(
- {kind: Node, metadata: {name: node}}
- {kind: DeviceClass, metadata: {name: any}}
- kind: ResourceSlice
  metadata: {name: s}
  spec: {driver: d, nodeName: node, pool: {name: p, resourceSliceCount: 1},
         devices: [{name: a}, {name: b}, {name: c}, {name: d}]}
- kind: ResourceClaim
  metadata: {name: generated}
  spec: &one {devices: {requests: [{name: r, exactly: {deviceClassName: any}}]}}
  status: {allocation: {devices: {results: [{request: r, driver: d, pool: p, device: c}]}}}
- kind: ResourceClaim
  metadata: {name: shared}
  spec: *one
  status: {allocation: {devices: {results: [{request: r, driver: d, pool: p, device: d}]}}}
- kind: Pod
  metadata: {name: own}
  spec: {nodeName: node, resourceClaims: [{name: g, resourceClaimTemplateName: t}]}
  status: {resourceClaimStatuses: [{name: g, resourceClaimName: generated}]}
- kind: Pod
  metadata: {name: shares}
  spec: {nodeName: node, resourceClaims: [{name: g, resourceClaimName: shared}]}
)";

struct ClusterDevices : ::testing::Test {
  using Users = std::vector<std::uint32_t>;

  void SetUp() override {
    ASSERT_NE(snapshot.surroundings.devices, nullptr) << testing::lines(snapshot.errors);
    cluster.set_node(snapshot.nodes.front());
    for (const SnapshotPod& pod : snapshot.pods) pods.push_back(cluster.add_pod(pod, "node"));
  }
  const Users& users() const { return cluster.devices().users(); }

  Snapshot snapshot = testing::read_text(kObjects);
  schedule::Cluster cluster{snapshot.surroundings};
  std::vector<schedule::PodId> pods;
};

TEST_F(ClusterDevices, AClaimIsFreedWithItsLastPod) {
  const schedule::PodId second = cluster.place_pod(snapshot.pods[1], 0);
  cluster.remove_pod(pods[1]);
  EXPECT_EQ(users(), (Users{0, 0, 1, 1}));
  cluster.remove_pod(second);
  EXPECT_EQ(users(), (Users{0, 0, 1, 0}));
}

TEST_F(ClusterDevices, APodGetsItsDevicesBackButANewOneTheFirst) {
  for (const schedule::PodId pod : pods) cluster.remove_pod(pod);
  schedule::Cluster other = cluster;
  for (const SnapshotPod& pod : snapshot.pods) {
    cluster.add_pod(pod, schedule::NodeId{0});
    other.place_pod(pod, 0);
  }
  EXPECT_EQ(users(), (Users{0, 0, 1, 1}));
  EXPECT_EQ(other.devices().users(), (Users{1, 1, 0, 0}));
}

TEST_F(ClusterDevices, RollbackRestoresAllocations) {
  std::mt19937 random(1);
  struct State {
    Users users;
    std::vector<schedule::PodId> pods;
    std::int64_t sharing;
  };
  std::vector<State> open;
  for (int step = 0; step < 5000; ++step) {
    const auto action = random() % 6;
    if (action == 0) {
      cluster.checkpoint();
      open.push_back({users(), pods, cluster.devices().claim(0).pods});
    } else if (action == 1 && !open.empty()) {
      cluster.rollback();
      ASSERT_EQ(users(), open.back().users);
      ASSERT_EQ(cluster.devices().claim(0).pods, open.back().sharing);
      pods = open.back().pods;
      open.pop_back();
    } else if (action < 4 && pods.size() < 4) {
      const SnapshotPod& pod = snapshot.pods[random() % 2];
      pods.push_back(action == 2 ? cluster.add_pod(pod, "node") : cluster.place_pod(pod, 0));
    } else if (!pods.empty()) {
      std::swap(pods[random() % pods.size()], pods.back());
      cluster.remove_pod(pods.back());
      pods.pop_back();
    }
    ASSERT_LE(*std::max_element(users().begin(), users().end()), 1U);
  }
  for (const schedule::PodId pod : pods) cluster.remove_pod(pod);
  EXPECT_EQ(users(), (Users{0, 0, 0, 0}));
}

}  // namespace
}  // namespace tightfit::devices_test
