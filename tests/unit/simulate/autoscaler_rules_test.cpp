// SPDX-License-Identifier: Apache-2.0
#include <gtest/gtest.h>

#include <string>

#include "cluster/taints.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "disruption/autoscaler/scale_down_rules.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {
namespace {

// A node with one pod of a ReplicaSet, which no rule keeps.
struct AutoscalerRule : ::testing::Test {
  static constexpr std::int64_t kNow = 1'000'000;

  AutoscalerRule() {
    node.name = "a";
    node.heartbeat_time = kNow;
    pod.controller = {"apps/v1", "ReplicaSet", "web"};
    pod.state = PodState::kBound;
    pod.node_name = "a";
  }

  static schedule::Label label(std::string_view key, const char* value) {
    return {std::string(key), value};
  }

  NodePool& join_pool() {
    node.labels.push_back(label(kNodePoolLabel, "main"));
    snapshot.node_pools.emplace_back().name = "main";
    return snapshot.node_pools.back();
  }

  std::string kept_by(const std::vector<std::string>& flags = {}) {
    const NodeAutoscaling autoscaling =
        find_node_autoscaling(snapshot, kDefaultSemantics, nullptr, flags);
    const ScaleDownFacts facts(snapshot, autoscaling);
    const AutoscalerRules& rules = autoscaling.of(node).rules();
    found = rules.check(facts, node, {&pod});
    takes_pods = rules.takes_moved_pods(facts, node);
    std::string names;
    for (const Blocker& each : found.blockers) {
      names.append(names.empty() ? "" : " ").append(each.rule->name);
    }
    return names;
  }

  Snapshot snapshot;
  SnapshotNode& node = snapshot.nodes.emplace_back();
  SnapshotPod& pod = snapshot.pods.emplace_back();
  RuleFindings found;
  bool takes_pods = false;
};

TEST_F(AutoscalerRule, PodsKeepANodeOfClusterAutoscaler) {
  EXPECT_EQ(kept_by(), "");
  pod.empty_dirs = {"tmp"};
  pod.controller.reset();
  EXPECT_EQ(kept_by(), "NotReplicated LocalStorageRequested");
  EXPECT_EQ(kept_by({"skip-nodes-with-local-storage=false"}), "NotReplicated");
  pod.annotations = {label(kSafeToEvict, "true")};
  EXPECT_EQ(kept_by(), "");
}

TEST_F(AutoscalerRule, ASystemPodBlocksForAnHour) {
  pod.namespace_name = "kube-system";
  pod.creation_time = kNow - 3600;
  EXPECT_EQ(kept_by(), "UnmovableKubeSystemPod");
  --pod.creation_time;
  EXPECT_EQ(kept_by(), "");
}

TEST_F(AutoscalerRule, EachHeedsOnlyItsOwnAnnotations) {
  pod.annotations = {label(kSafeToEvict, "false"), label(kDoNotDisrupt, "true")};
  node.annotations = {label(kScaleDownDisabled, "true")};
  EXPECT_EQ(kept_by(), "ScaleDownDisabledAnnotation NotSafeToEvictAnnotation");
  join_pool();
  EXPECT_EQ(kept_by(), "DoNotDisrupt");
}

TEST_F(AutoscalerRule, FourUnreadyNodesOfFiveStopClusterAutoscaler) {
  snapshot.nodes.emplace_back().not_ready = true;
  snapshot.nodes.emplace_back().not_ready = true;
  snapshot.nodes.emplace_back().taints = {{"startup-taint.cluster-autoscaler.kubernetes.io/a", ""}};
  EXPECT_EQ(kept_by(), "");
  snapshot.nodes.emplace_back().labels = {label("cloud.google.com/gke-accelerator", "a100")};
  EXPECT_EQ(kept_by(), "ClusterUnhealthy");
  EXPECT_EQ(kept_by({"max-total-unready-percentage=80"}), "");
  snapshot.nodes.back().creation_time = kNow - 60;
  EXPECT_EQ(kept_by(), "");
}

TEST_F(AutoscalerRule, ANodePoolKeepsItsNodes) {
  NodePool& pool = join_pool();
  EXPECT_EQ(kept_by(), "");
  pool.consolidation_policy = "WhenEmpty";
  pool.budgets = {{"0", {"Underutilized"}}};
  pool.not_ready = true;
  EXPECT_EQ(kept_by(), "ConsolidationPolicy NodePoolNotReady NodePoolBudget");
  pod.controller->kind = "DaemonSet";
  EXPECT_EQ(kept_by(), "");
  pool.is_static = true;
  EXPECT_EQ(kept_by(), "StaticNodePool");
}

TEST_F(AutoscalerRule, ANodeThatIsNotInitializedStaysAndTakesNoPod) {
  join_pool();
  snapshot.nodes.emplace_back().labels = {label(kInitializedLabel, "true")};
  EXPECT_EQ(kept_by(), "NotInitialized");
  EXPECT_FALSE(takes_pods);
}

TEST_F(AutoscalerRule, AGracePeriodOverridesPodsButNotTheNodesAnnotation) {
  join_pool();
  snapshot.node_claims = {{.node = "a", .is_drifted = true}};
  pod.annotations = {label(kDoNotDisrupt, "true")};
  kept_by();
  EXPECT_FALSE(found.drifts);
  snapshot.node_claims[0].grace_seconds = 60;
  kept_by();
  EXPECT_TRUE(found.drifts);
  node.annotations = pod.annotations;
  kept_by();
  EXPECT_FALSE(found.drifts || found.being_deleted);
  snapshot.node_claims[0].expiry_time = kNow;
  kept_by();
  EXPECT_TRUE(found.being_deleted);
}

TEST_F(AutoscalerRule, OnlyAKnownSchemeOfNamesGivesASize) {
  join_pool().requirements.emplace();
  node.allocatable.milli_cpu = 2000;
  node.labels.push_back(label(kInstanceTypeLabel, ""));
  const auto knows = [&](const char* own, const char* other) {
    node.labels.back().value = own;
    Prices prices;
    prices.by_name = {{own, 1}, {other, 2}};
    return karpenter::known_shapes(SnapshotCluster(snapshot, {}), prices).size() == 2;
  };
  EXPECT_TRUE(knows("Standard_D2s_v5", "Standard_D8s_v5"));
  EXPECT_TRUE(knows("m5.large", "m5.2xlarge"));
  EXPECT_TRUE(knows("n2-standard-2", "n2-standard-8"));
  EXPECT_FALSE(knows("Standard_DS2_v2", "Standard_DS11_v2"));
  EXPECT_FALSE(knows("Standard_B2s", "Standard_B1s"));
  EXPECT_FALSE(knows("rack-2", "rack-16"));
}

TEST(Taints, AreClassifiedByTheirKey) {
  EXPECT_EQ(taint_kind("nvidia.com/gpu"), TaintKind::kDedicated);
  EXPECT_EQ(taint_kind("node-role.kubernetes.io/control-plane"), TaintKind::kSystem);
  EXPECT_EQ(taint_kind("node.cilium.io/agent-not-ready"), TaintKind::kCondition);
  EXPECT_EQ(taint_kind("karpenter.sh/disrupted"), TaintKind::kLeaving);
}

}  // namespace
}  // namespace tightfit
