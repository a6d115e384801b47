// SPDX-License-Identifier: Apache-2.0
// What `suggest` recognizes in a cluster before it searches.
#include <gtest/gtest.h>

#include "cluster/placeholders.hpp"
#include "cluster/provider.hpp"
#include "kube/source/input_gaps.hpp"
#include "lint/lint.hpp"
#include "simulate/suggest/idle_requests.hpp"
#include "simulate/suggest/packing_risks.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit::recognition_test {
namespace {

std::string node(const std::string& name, const std::string& labels = "",
                 const std::string& version = "v1.36.0", const std::string& id = "") {
  return "---\n{kind: Node, metadata: {name: " + name + ", labels: {" + labels +
         "}}, spec: {providerID: '" + id + "'}, status: {nodeInfo: {kubeletVersion: " + version +
         "}, allocatable: {cpu: 4, memory: 16Gi, pods: 110, nvidia.com/gpu: 4, amd.com/gpu: 2, "
         "vpc.amazonaws.com/pod-eni: 9}}}\n";
}

// A pod of the StatefulSet, or of the other owner, that has its name up to the dash.
std::string pod(const std::string& name, const std::string& on, const std::string& requests,
                const std::string& more = "", const std::string& owner = "StatefulSet",
                const std::string& image = "app") {
  return "---\n{kind: Pod, metadata: {name: " + name +
         ", uid: u, ownerReferences: [{apiVersion: apps/v1, controller: true, kind: " + owner +
         ", name: " + name.substr(0, name.find('-')) + "}]}, spec: {nodeName: " + on +
         ", containers: [{name: main, image: '" + image + "', resources: {requests: {" + requests +
         "}}}], " + more + "}}\n";
}

Snapshot read(const std::string& text) {
  Snapshot snapshot = testing::read_text(text);
  EXPECT_EQ(testing::lines(snapshot.errors) + testing::lines(snapshot.warnings), "");
  return snapshot;
}

std::string provider_of(const std::string& nodes) {
  const DetectedProvider found = detect_provider(read(nodes));
  return std::string(provider_rules(found.provider).name) + ": " + found.evidence;
}

TEST(Provider, IsKnownByLabelsVersionsNamesAndIds) {
  EXPECT_EQ(provider_of(node("a") + node("b", "eks.amazonaws.com/nodegroup: x")),
            "eks: node b has the label eks.amazonaws.com/nodegroup");
  EXPECT_EQ(provider_of(node("a", "", "v1.36.3-eks-1a2b")),
            "eks: node a has the version v1.36.3-eks-1a2b");
  EXPECT_EQ(provider_of(node("a", "kubernetes.azure.com/cluster: x")),
            "aks: node a has the label kubernetes.azure.com/cluster");
  EXPECT_EQ(provider_of(node("gke-a", "", "v1.36.3-gke.1")),
            "gke: node gke-a has the version v1.36.3-gke.1");
  EXPECT_EQ(provider_of(node("gk3-a", "cloud.google.com/gke-nodepool: x")),
            "gke-autopilot: the names of all nodes begin with gk3-");
  EXPECT_EQ(provider_of(node("a", "node.openshift.io/os_id: rhcos")),
            "openshift: node a has the label node.openshift.io/os_id");
  EXPECT_EQ(provider_of(node("a", "", "v1.36.3+k3s1")), "k3s: node a has the version v1.36.3+k3s1");
  EXPECT_EQ(provider_of(node("a", "", "v1.36.3", "k3s://a")),
            "k3s: node a has a providerID of k3s");
}

TEST(Provider, ACloudAloneTellsNothing) {
  EXPECT_EQ(provider_of(node("gk3-a", "kops.k8s.io/instancegroup: x", "v1.36.3", "aws:///z/i-1")),
            "self-managed: ");
}

TEST(Provider, GkeShowsItsPackingProfileInPods) {
  const std::string packed =
      pod("web-0", "a", "cpu: 1", "schedulerName: gke.io/optimize-utilization-scheduler");
  EXPECT_EQ(packing_profile_evidence(read(node("a") + packed), Provider::kGke),
            "pod default/web-0 has the schedulerName gke.io/optimize-utilization-scheduler");
  EXPECT_EQ(packing_profile_evidence(read(node("a") + pod("web-0", "a", "cpu: 1")), Provider::kGke),
            "");
}

TEST(Accelerators, AreThoseThatPodsRequest) {
  const auto device = [](const std::string& requests) {
    return suggest_policy(read(node("a") + pod("web-0", "a", requests))).device;
  };
  EXPECT_EQ(device("amd.com/gpu: 1"), "amd.com/gpu");
  EXPECT_EQ(device("nvidia.com/gpu: 1, vpc.amazonaws.com/pod-eni: 1"), "nvidia.com/gpu");
  EXPECT_EQ(device("vpc.amazonaws.com/pod-eni: 1"), "");
  EXPECT_EQ(device("cpu: 1"), "");
  EXPECT_EQ(suggest_policy(read(node("a"))).device, "nvidia.com/gpu");
}

TEST(Placeholders, HaveANegativePriorityAndDoNothing) {
  const auto holds_room = [](const std::string& more, const std::string& image) {
    return is_placeholder(read(pod("p-0", "a", "cpu: 1", more, "StatefulSet", image)).pods.front());
  };
  EXPECT_TRUE(holds_room("priority: -10", "registry.k8s.io/pause:3.10"));
  EXPECT_TRUE(holds_room("priority: -1, priorityClassName: overprovisioning", "busybox"));
  EXPECT_FALSE(holds_room("priority: -10", "batch/pausewatch:1"));
  EXPECT_FALSE(holds_room("priority: 0", "registry.k8s.io/pause:3.10"));
}

TEST(IdleRequests, LeaveOutPlaceholdersAndSayWhyMetricsAreMissing) {
  hpa::Cluster cluster;
  cluster.objects = read(node("a") + pod("web-0", "a", "cpu: 1") +
                         pod("spare-0", "a", "cpu: 2", "priority: -10", "StatefulSet", "pause"));
  for (const char* name : {"web-0", "spare-0"}) {
    hpa::ResourceMetrics& metrics = cluster.resource_metrics.emplace_back();
    metrics.namespace_name = "default";
    metrics.sample.pod = name;
    metrics.sample.containers.emplace_back().usage =
        read(pod("x-0", "a", "cpu: 10m")).pods.front().pod.containers.front().requests;
  }
  const IdleRequests idle = find_idle_requests(cluster);
  ASSERT_EQ(idle.workloads.size(), 1U);
  EXPECT_EQ(idle.workloads.front().title, "default/statefulset/web");
  EXPECT_EQ(idle.placeholders, std::vector<std::string>{"default/statefulset/spare"});
  EXPECT_EQ(idle.unavailable, "");

  std::string& failure = cluster.objects.failed_calls["/apis/metrics.k8s.io/v1beta1/pods"];
  failure = "listing pods.metrics.k8s.io is forbidden";
  EXPECT_NE(find_idle_requests(cluster).unavailable.find("forbidden"), std::string::npos);
  failure = "Error from server (NotFound): the server could not find the requested resource";
  EXPECT_EQ(find_idle_requests(cluster).unavailable, "");
}

TEST(MostPods, AreMissingIfMostNodesHaveNone) {
  const std::string nodes = node("a") + node("b") + node("c") + node("d");
  InputRecord record;
  add_gap(record, {GapReason::kUnreadFolders, "", ""});
  EXPECT_EQ(gap_of_most_pods(record), nullptr);
  add_gap(record, guess_missing_pods(read(nodes + pod("web-0", "a", "cpu: 1"))).value());
  ASSERT_NE(gap_of_most_pods(record), nullptr);
  EXPECT_TRUE(gap_of_most_pods(record)->message.starts_with("3 of 4 nodes have no pod"));
}

// Ten nodes with an agent each. Two databases need the first two, and 24 web pods run anywhere.
struct PackedCluster {
  explicit PackedCluster(const std::string& priority) {
    std::string text;
    for (int i = 0; i < 10; ++i) {
      const std::string name = "n" + std::to_string(i);
      text += node(name, i < 2 ? "group: memory" : "");
      text += pod("agent-" + name, name, "cpu: 100m", priority, "DaemonSet");
      if (i >= 2) continue;
      text += pod("db-" + std::to_string(i), name, "cpu: 1",
                  "nodeSelector: {group: memory}, " + priority);
    }
    for (int i = 0; i < 24; ++i) {
      text += pod("web-" + std::to_string(i), "n" + std::to_string(2 + i % 8), "cpu: 480m");
    }
    snapshot = read(text);
    check.emplace(snapshot);
    placed = check->place(
        {{"default", load_scheduler_config("").profiles, true},
         {"pack-nodes", load_scheduler_config(ready_policy("pack-nodes")).profiles, true}});
  }

  Snapshot snapshot;
  std::optional<PlacementCheck> check;
  std::vector<Placements> placed;
};

TEST(PackingRisks, NameCrowdedWorkloads) {
  const PackedCluster cluster("");
  const auto crowded = find_crowded_groups(*cluster.check, cluster.placed[0], cluster.placed[1]);
  ASSERT_EQ(crowded.size(), 1U);
  EXPECT_EQ(crowded[0].nodes->text(), "the 2 nodes with group=memory");
  EXPECT_EQ(crowded[0].workloads, std::vector<std::string>{"default/statefulset/db"});
  EXPECT_TRUE(find_crowded_groups(*cluster.check, cluster.placed[1], cluster.placed[1]).empty());
}

TEST(PackingRisks, APriorityIsTheRemedy) {
  const PackedCluster cluster("priority: 1000");
  EXPECT_TRUE(find_crowded_groups(*cluster.check, cluster.placed[0], cluster.placed[1]).empty());
}

}  // namespace
}  // namespace tightfit::recognition_test
