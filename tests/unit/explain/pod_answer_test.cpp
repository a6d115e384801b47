// SPDX-License-Identifier: Apache-2.0
#include "explain/pod_answer.hpp"

#include <gtest/gtest.h>

#include <string>

#include "config/scheduler_config.hpp"
#include "report/cause_words.hpp"
#include "report/explain_words.hpp"
#include "report/render/answer.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit {
namespace {

constexpr const char* kCluster = R"(
kind: List
apiVersion: v1
items:
- {kind: Service, apiVersion: v1, metadata: {name: web}, spec: {selector: {app: web}}}
- kind: Node
  apiVersion: v1
  metadata: {name: small, labels: {disk: ssd}}
  status: {allocatable: {cpu: 2, memory: 4Gi, pods: 10}}
- kind: Node
  apiVersion: v1
  metadata: {name: large, labels: {disk: hdd}}
  status: {allocatable: {cpu: 8, memory: 16Gi, pods: 10}}
- kind: Node
  apiVersion: v1
  metadata: {name: gpu}
  spec: {taints: [{key: dedicated, value: gpu, effect: NoSchedule}]}
  status: {allocatable: {cpu: 32, memory: 64Gi, pods: 10}}
- kind: Pod
  apiVersion: v1
  metadata: {name: db, namespace: shop}
  spec: {nodeName: large, containers: [{name: c, resources: {requests: {cpu: 6, memory: 1Gi}}}]}
)";

class PodAnswerTest : public ::testing::Test {
 protected:
  // Asks about a pod with this spec, or about the cluster's pod with this name.
  const PodAnswer& ask(const std::string& spec, const std::string& name = "new",
                       const std::string& rival = "", const std::string& more = "") {
    std::string text = kCluster + more;
    if (!spec.empty()) {
      text +=
          "- {kind: Pod, apiVersion: v1, metadata: {name: new, labels: {app: new}}, spec: " + spec +
          "}\n";
    }
    snapshot_ = testing::read_text(text);
    EXPECT_EQ(testing::lines(snapshot_.errors), "");
    const SnapshotPod* pod = nullptr;
    for (const SnapshotPod& each : snapshot_.pods) {
      if (each.name == name) pod = &each;
    }
    cluster_.emplace(snapshot_, std::vector<const SnapshotPod*>{pod});
    config_ = load_scheduler_config(configuration_);
    answer_ = explain_pod(*cluster_, *pod, config_.profiles.front(),
                          cluster_->scheduled().find_node(rival));
    return answer_;
  }
  // With the caveats that stand above it.
  std::string headline() const {
    Caveats caveats = pod_caveats(*cluster_, answer_.placement, answer_.doubts);
    std::erase_if(caveats, [](const Caveat& caveat) { return !caveat.decides(); });
    std::string text;
    for (const std::string& each : caveat_sentences(caveats)) text += "Not sure: " + each + ". ";
    return text + tightfit::headline(*cluster_, answer_).text();
  }
  std::string name(schedule::NodeId node) const { return cluster_->node(node).name; }
  std::string remedy() const {
    return answer_.remedy ? remedy_text(*cluster_, *answer_.remedy) : "";
  }

  std::string configuration_;
  Snapshot snapshot_;
  std::optional<SnapshotCluster> cluster_;
  SchedulerConfig config_;
  PodAnswer answer_;
};

TEST_F(PodAnswerTest, NamesTheNodeAndItsLead) {
  const PodAnswer& answer = ask("{containers: [{name: c, resources: {requests: {cpu: 1}}}]}");
  ASSERT_TRUE(answer.placement.placed());
  EXPECT_EQ(answer.placement.ranking.size(), 2u);
  ASSERT_EQ(answer.rival, 1u);
  std::int64_t lead = 0;
  for (const PluginDuel& duel : answer.duels) lead += duel.lead();
  EXPECT_EQ(lead, *answer.placement.total(0) - *answer.placement.total(1));
  EXPECT_NE(headline().find(std::to_string(lead) + " more than"), std::string::npos) << headline();
  EXPECT_TRUE(answer.doubts.empty());
}

TEST_F(PodAnswerTest, SaysWhyNowhereInTheSchedulersWords) {
  ask("{containers: [{name: c, resources: {requests: {cpu: 20}}}]}");
  EXPECT_EQ(
      headline(),
      "default/new fits nowhere: 0/3 nodes are available: 1 node(s) had untolerated taint(s), "
      "2 Insufficient cpu.");
  EXPECT_EQ(remedy(), "It would go to gpu if it tolerated dedicated=gpu:NoSchedule.");
}

// With cpu 2 both nodes are full. small scores (0 + 95) / 2 = 47 by NodeResourcesFit and 50 by its
// balance (cpu from 0 to 100 %, memory at 0), large (0 + 92) / 2 = 46 and 69 (cpu from 75 to 100 %,
// memory at 6 %): 97 against 115.
TEST_F(PodAnswerTest, SuggestsASlightlySmallerRequest) {
  ask("{containers: [{name: c, resources: {requests: {cpu: 2100m}}}]}");
  EXPECT_EQ(remedy(), "It would go to large if it requested cpu 2 instead of 2100m.");
  ask("{containers: [{name: c, resources: {requests: {cpu: 30, memory: 2Gi}}}]}");
  EXPECT_EQ(remedy(), "It would go to gpu if it tolerated dedicated=gpu:NoSchedule.");
}

TEST_F(PodAnswerTest, SuggestsTheLabelThatWasMeant) {
  // "hdd" is as similar, but the first letter of a typo is usually right.
  ask("{nodeSelector: {disk: sdd}, containers: [{name: c}]}");
  EXPECT_EQ(remedy(),
            "It would go to small if its nodeSelector had disk=ssd instead of disk=sdd, which no "
            "node has.");
  ask("{nodeSelector: {dsik: ssd}, containers: [{name: c}]}");
  EXPECT_EQ(remedy(),
            "It would go to small if its nodeSelector had disk=ssd instead of dsik=ssd, which no "
            "node has.");
  for (const char* selector : {"{zone: a}", "{disk: hdx}", "{disk: hdd2}", "{disk: nvme}"}) {
    ask("{nodeSelector: " + std::string(selector) + ", containers: [{name: c}]}");
    EXPECT_EQ(remedy(), "") << selector;
  }
}

TEST_F(PodAnswerTest, SuggestsTheUnitThatWasForgotten) {
  ask("{containers: [{name: c, resources: {requests: {cpu: 500, memory: 1Gi}}}]}");
  EXPECT_EQ(remedy(), "It would go to small if it requested cpu 500m instead of 500.");
  ASSERT_TRUE(answer_.oversize);
  EXPECT_EQ(oversize_text(*answer_.oversize),
            "It is too large for every node: the largest one has 32 of 500 cores.");
}

// A node with 4 CPUs has slightly less for pods.
TEST_F(PodAnswerTest, SaysWhatNeverFits) {
  const PodAnswer& answer =
      ask("{tolerations: [{operator: Exists}], containers: [{name: c, resources: {requests: {cpu: "
          "33}}}]}");
  ASSERT_TRUE(answer.oversize);
  EXPECT_EQ(answer.oversize->largest, 32'000);
  EXPECT_FALSE(answer.holders);  // removing pods would not help
  EXPECT_EQ(shortages_text(answer.refused.front().least), "32 cores in total (needs 33)");
  EXPECT_EQ(remedy(), "It would go to gpu if it requested cpu 32 instead of 33.");
}

TEST_F(PodAnswerTest, NamesWhoHoldsTheNode) {
  const PodAnswer& answer =
      ask("{containers: [{name: c, resources: {requests: {cpu: 7}}}], priority: 5}");
  ASSERT_TRUE(answer.holders);
  EXPECT_EQ(name(answer.holders->node), "large");
  ASSERT_EQ(answer.holders->pods.size(), 1u);
  EXPECT_EQ(answer.holders->pods.front().pod->name, "db");
  EXPECT_EQ(answer.holders->pods.front().amount, 6'000);
}

TEST_F(PodAnswerTest, APodThatRunsLeavesItsNodeForTheQuestion) {
  const PodAnswer& answer = ask("", "db");
  ASSERT_TRUE(answer.placement.placed());
  EXPECT_EQ(name(answer.placement.decision.node), "large");
  EXPECT_EQ(cluster_->scheduled().node(answer.placement.decision.node).pods.size(), 1u);
  EXPECT_EQ(headline(),
            "shop/db is on large. Placed now, it would go there again, the only node "
            "where it fits.");
}

TEST_F(PodAnswerTest, TellsAllThatKeepsAPodOffANode) {
  const PodAnswer& answer =
      ask("{nodeSelector: {disk: ssd}, containers: [{name: c, resources: {requests: {cpu: 40}}}]}",
          "new", "gpu");
  ASSERT_EQ(answer.obstacles.size(), 3u);
  EXPECT_EQ(answer.obstacles[0].taint->key, "dedicated");
  EXPECT_EQ(answer.obstacles[1].selector->key, "disk");
  EXPECT_EQ(answer.obstacles[2].shortages.front().name, "cpu");
}

// Of 153 nodes kube-scheduler compares only the first 100 where the pod fits. The answer still
// counts all, and can compare one that was passed over.
TEST_F(PodAnswerTest, LooksAtNodesThatWouldBePassedOver) {
  std::string nodes;
  for (int i = 0; i < 150; ++i) {
    nodes += "- {kind: Node, apiVersion: v1, metadata: {name: n" + std::to_string(i) +
             "}, status: {allocatable: {cpu: " + (i == 140 ? "64" : "4") +
             ", memory: 64Gi, pods: 10}}}\n";
  }
  const PodAnswer& answer =
      ask("{containers: [{name: c, resources: {requests: {cpu: 1}}}]}", "new", "n140", nodes);
  EXPECT_EQ(answer.placement.ranking.size(), 101u);
  EXPECT_EQ(answer.fitting(), 152u);
  ASSERT_EQ(answer.refused.size(), 1u);
  EXPECT_EQ(answer.refused.front().nodes.size(), 1u);
  ASSERT_TRUE(answer.rival);
  EXPECT_EQ(name(answer.placement.node(*answer.rival)), "n140");
  EXPECT_LT(*answer.placement.total(0), *answer.placement.total(*answer.rival));
  EXPECT_TRUE(headline().starts_with("Not sure: kube-scheduler compares only some")) << headline();
  EXPECT_TRUE(headline().ends_with(" fewer than n140.")) << headline();
}

TEST_F(PodAnswerTest, SaysWhatItDoesNotConsider) {
  ask("{containers: [{name: c}], volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}");
  EXPECT_NE(headline().find(" may go to "), std::string::npos) << headline();
  EXPECT_NE(headline().find("this does not consider persistentVolumeClaim data"), std::string::npos)
      << headline();
}

TEST(DoubtsText, SaysOnceWhatTheInputLacks) {
  const auto missing = [](const std::string& kind) { return Doubt{DoubtKind::kMissingKind, kind}; };
  const Doubt plugin{DoubtKind::kPlugin, "Mine"};
  EXPECT_EQ(caveat_sentences(
                {missing("Services").caveat(), missing("CSINodes").caveat(), plugin.caveat()}),
            (std::vector<std::string>{"this does not consider Mine",
                                      "the input has no Services, CSINodes"}));
}

TEST_F(PodAnswerTest, IsSureOfTheNominatedNode) {
  ask("", "next", "",
      "- {kind: Pod, apiVersion: v1, metadata: {name: next}, spec: {containers: [{name: c}]}, "
      "status: {nominatedNodeName: small}}\n");
  EXPECT_EQ(headline(),
            "default/next would go to small, which its status names (nominatedNodeName).");
}

TEST_F(PodAnswerTest, AsksAnExtenderOnlyAboutWhatItManages) {
  configuration_ =
      "apiVersion: kubescheduler.config.k8s.io/v1\nkind: KubeSchedulerConfiguration\n"
      "extenders: [{urlPrefix: 'http://share', filterVerb: f, managedResources: [{name: "
      "a.io/mem}]}]";
  EXPECT_TRUE(ask("{containers: [{name: c}]}").doubts.empty());
  ask("{containers: [{name: c, resources: {limits: {a.io/mem: 0}}}]}");
  EXPECT_NE(headline().find("this does not consider extender http://share."), std::string::npos)
      << headline();
}

// What is not in the input may be what lets the pod on a node.
TEST_F(PodAnswerTest, IsNotSureThatAPodFitsNowhere) {
  ask("{affinity: {podAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: "
      "disk, labelSelector: {}, namespaceSelector: {matchLabels: {team: a}}}]}}, containers: "
      "[{name: c}]}");
  EXPECT_EQ(
      headline(),
      "Not sure: the input has no labels of Namespaces. "
      "default/new fits nowhere, as far as the input tells. Reason: 0/3 nodes are available: 1 "
      "node(s) had untolerated taint(s), 2 node(s) didn't match pod affinity rules.");
  const std::string device = "{containers: [{name: c, resources: {limits: {a.io/fpga: 1}}}]}";
  EXPECT_TRUE(ask(device).doubts.empty());
  ask(device, "new", "",
      "- {kind: DeviceClass, apiVersion: resource.k8s.io/v1, metadata: {name: fpga}, spec: "
      "{extendedResourceName: a.io/fpga}}\n");
  EXPECT_EQ(
      headline(),
      "Not sure: this does not consider a.io/fpga by a DeviceClass. "
      "default/new fits nowhere, as far as the input tells. Reason: 0/3 nodes are available: 1 "
      "node(s) had untolerated taint(s), 2 Insufficient a.io/fpga.");
}

TEST_F(PodAnswerTest, MissesTheRuntimeClassOfANewPod) {
  const std::string spec = "{runtimeClassName: kata, containers: [{name: c}]}";
  ask(spec);
  const std::string missing =
      "this does not consider overhead of RuntimeClass kata, which is not in the input";
  // Those of a List are there already, and have their overhead.
  EXPECT_EQ(headline().find(missing), std::string::npos) << headline();
  ask("", "job", "",
      "- {kind: Job, apiVersion: batch/v1, metadata: {name: job}, spec: {template: {spec: " + spec +
          "}}}\n");
  EXPECT_NE(headline().find(missing), std::string::npos) << headline();
}

TEST_F(PodAnswerTest, ADaemonSetHasEachNode) {
  const std::string daemon =
      "- {kind: DaemonSet, apiVersion: apps/v1, metadata: {name: agent}, spec: {template: {spec: "
      "{containers: [{name: c, resources: {requests: {cpu: 1m, memory: 1Mi}}, ports: "
      "[{containerPort: 9100, hostPort: 9100}]}]}}}}\n";
  // The one that it has already makes room for the new one.
  const std::string old =
      "- {kind: Pod, apiVersion: v1, metadata: {name: agent-x, ownerReferences: [{apiVersion: "
      "apps/v1, kind: DaemonSet, name: agent, controller: true}]}, spec: {nodeName: small, "
      "containers: [{name: c, ports: [{containerPort: 9100, hostPort: 9100}]}]}}\n";
  const PodAnswer& answer = ask("", "agent", "", daemon + old);
  EXPECT_EQ(headline(), "default/daemonset/agent has a pod on each node that takes it: 2 of 3.");
  EXPECT_FALSE(answer.rival);
  EXPECT_EQ(cluster_->scheduled().node(0).pods.size(), 1u) << "it is back";
}

// Whoever does not ask for GPUs has no business there.
TEST_F(PodAnswerTest, SuggestsNoTolerationForNodesWithAResourceOfTheirOwn) {
  ask("{containers: [{name: c, resources: {requests: {cpu: 40}}}]}", "new", "",
      "- {kind: Node, apiVersion: v1, metadata: {name: dgx}, spec: {taints: [{key: nvidia.com/gpu, "
      "effect: NoSchedule}]}, status: {allocatable: {cpu: 64, memory: 64Gi, pods: 10, "
      "nvidia.com/gpu: 8}}}\n");
  EXPECT_EQ(remedy(), "");
}

TEST_F(PodAnswerTest, SuggestsNoTolerationForNodesThatComeOrGo) {
  const auto remedy_for = [&](const std::string& key) {
    ask("{containers: [{name: c, resources: {requests: {cpu: 40}}}]}", "new", "",
        "- {kind: Node, apiVersion: v1, metadata: {name: huge}, spec: {taints: [{key: " + key +
            ", effect: NoSchedule}]}, status: {allocatable: {cpu: 64, memory: 64Gi, pods: 10}}}\n");
    return remedy();
  };
  EXPECT_EQ(remedy_for("team-a"), "It would go to huge if it tolerated team-a:NoSchedule.");
  for (const char* key : {"ToBeDeletedByClusterAutoscaler", "karpenter.sh/disrupted",
                          "node.cilium.io/agent-not-ready", "node.kubernetes.io/not-ready"}) {
    EXPECT_EQ(remedy_for(key), "") << key;
  }
}

TEST_F(PodAnswerTest, MissesNoReplicaSetOfANewDeployment) {
  const std::string deployment =
      "- {kind: Deployment, apiVersion: apps/v1, metadata: {name: web}, spec: {selector: "
      "{matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: "
      "[{name: c, resources: {requests: {cpu: 1m, memory: 1Mi}}}]}}}}\n";
  EXPECT_TRUE(ask("", "web", "", deployment).doubts.empty());
  const std::string pod =
      "- {kind: Pod, apiVersion: v1, metadata: {name: web-7c9f-x, labels: {app: web}, "
      "ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web-7c9f, controller: "
      "true}]}, spec: {nodeName: small, containers: [{name: c}]}}\n";
  // Those of web-api are others.
  const std::string other =
      std::string(pod).replace(pod.find("name: web-7c9f,"), 14, "name: web-api");
  EXPECT_TRUE(ask("", "web", "", deployment + other).doubts.empty()) << headline();
  ask("", "web", "", deployment + pod);
  EXPECT_NE(headline().find("the input has no ReplicaSets"), std::string::npos) << headline();
}

}  // namespace
}  // namespace tightfit
