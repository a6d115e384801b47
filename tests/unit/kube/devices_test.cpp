// SPDX-License-Identifier: Apache-2.0
// The limits of the CEL subset, and devices in a cluster that changes. What selectors and the
// allocator answer is compared with upstream in plugins/test/differential/devices.
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <iterator>
#include <random>
#include <string>
#include <tuple>
#include <vector>

#include "config/scheduler_config.hpp"
#include "kube/devices/cel_selector.hpp"
#include "schedule/cycle/scheduler.hpp"
#include "schedule/state/cluster.hpp"
#include "support/repository.hpp"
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
  const Users& users() const { return cluster.devices().tally().users; }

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
  EXPECT_EQ(other.devices().tally().users, (Users{1, 1, 0, 0}));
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

// Nodes with whole, shared or no GPUs, and a pod for each of several claims. The first has none.
std::string shared_gpus(std::mt19937& random) {
  std::string text = "- {kind: DeviceClass, metadata: {name: gpu.nvidia.com}}\n";
  const auto add = [&text](std::string line, const std::string& name) {
    for (std::size_t at = 0; (at = line.find('@')) != line.npos;) line.replace(at, 1, name);
    text += line + "\n";
  };
  for (int node = 0; node < 130; ++node) {
    const std::string name = "n" + std::to_string(node);
    add("- {kind: Node, metadata: {name: @}, status: {allocatable: {cpu: 16, memory: 64Gi, pods: "
        "20}}}",
        name);
    const std::array<std::string, 3> kinds = {
        "", ", allowMultipleAllocations: true, capacity: {memory: {value: 40Gi}}",
        ", allowMultipleAllocations: true, capacity: {memory: {value: 24Gi}}"};
    const std::string& kind = kinds[random() % kinds.size()];
    add("- kind: ResourceSlice\n  metadata: {name: @}\n  spec:\n    driver: d\n    nodeName: @\n"
        "    pool: {name: @, resourceSliceCount: 1}\n    devices:",
        name);
    for (auto gpu = random() % 4; gpu > 0; --gpu) {
      add(std::string("    - {name: g@").append(kind).append("}"), std::to_string(gpu));
    }
  }
  const std::string container = "containers: [{name: c, resources: {requests: {cpu: 2}}}]";
  add("- {kind: Pod, metadata: {name: @}, spec: {" + container + "}}", "none");
  const std::string pod = "- {kind: Pod, metadata: {name: @}, spec: {" + container +
                          ", resourceClaims: [{name: g, resourceClaimTemplateName: @}]}}";
  int number = 0;
  for (const char* more : {"count: 1", "count: 2", "capacity: {requests: {memory: 7Gi}}",
                           "count: 2, capacity: {requests: {memory: 20Gi}}"}) {
    const std::string name = "t" + std::to_string(++number);
    add(std::string("- {kind: ResourceClaimTemplate, metadata: {name: @}, spec: {spec: {devices: "
                    "{requests: [{name: r, exactly: {deviceClassName: gpu.nvidia.com, ")
            .append(more)
            .append("}}]}}}}"),
        name);
    add(pod, name);
  }
  return text;
}

TEST(SharedDevices, TheSchedulerDecidesAsTheWholeCycleDoes) {
  std::mt19937 random(1);
  const Snapshot snapshot = testing::read_text(shared_gpus(random));
  ASSERT_NE(snapshot.surroundings.devices, nullptr) << testing::lines(snapshot.warnings);
  ASSERT_TRUE(snapshot.surroundings.devices->needs.back().is_local);
  const auto told = [](const schedule::Decision& made) {
    return std::tuple(made.outcome, made.node, made.evaluated_nodes, made.feasible_nodes,
                      made.tied_nodes);
  };
  for (const char* policy : {"pack-gpus.yaml", "pack-gpus-spread-cpu.yaml"}) {
    std::ifstream file(testing::repository() / "configs/policies" / policy);
    const std::string text(std::istreambuf_iterator<char>(file), {});
    const schedule::Profile profile = load_scheduler_config(text).profiles.at(0);
    schedule::Cluster cluster(snapshot.surroundings);
    for (const SnapshotNode& node : snapshot.nodes) cluster.set_node(node);
    schedule::Scheduler viewing(cluster, profile, {}, schedule::Views::kAlways);
    schedule::Scheduler scanning(cluster, profile, {}, schedule::Views::kNever);
    schedule::Memory memory;
    std::vector<schedule::PodId> pods;
    std::vector<schedule::PodId> at_checkpoint;
    int refused = 0;
    for (int step = 0; step < 800; ++step) {
      if (step % 50 == 30) {
        cluster.checkpoint();
        at_checkpoint = pods;
      } else if (step % 50 == 40) {
        cluster.rollback();
        pods = at_checkpoint;
      } else if (random() % 4 == 0 && !pods.empty()) {
        std::swap(pods[random() % pods.size()], pods.back());
        cluster.remove_pod(pods.back());
        pods.pop_back();
      }
      const SnapshotPod& pod = snapshot.pods[random() % snapshot.pods.size()];
      const schedule::Decision decision = schedule::decide(cluster, profile, pod, memory);
      ASSERT_EQ(told(viewing.decide(pod)), told(decision)) << policy << ", step " << step;
      ASSERT_EQ(told(scanning.decide(pod)), told(decision)) << policy << ", step " << step;
      if (decision.node == schedule::kNoNode) {
        ++refused;
      } else {
        pods.push_back(cluster.place_pod(pod, decision.node));
      }
    }
    EXPECT_GT(refused, 10);
    for (const schedule::PodId pod : pods) cluster.remove_pod(pod);
    EXPECT_TRUE(std::ranges::all_of(cluster.devices().tally().consumed,
                                    [](Int128 amount) { return amount == 0; }));
  }
}

}  // namespace
}  // namespace tightfit::devices_test
