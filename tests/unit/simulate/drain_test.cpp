// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/drain.hpp"

#include <gtest/gtest.h>

#include "config/scheduler_config.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit {
namespace {

constexpr const char* kDrained = R"(
kind: List
apiVersion: v1
items:
- {kind: Node, apiVersion: v1, metadata: {name: a}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}}}
- {kind: Node, apiVersion: v1, metadata: {name: b}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}}}
- {kind: Node, apiVersion: v1, metadata: {name: c}, status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}}}
- {kind: Node, apiVersion: v1, metadata: {name: d, labels: {node-role.kubernetes.io/control-plane: ""}}, spec: {taints: [{key: x, effect: NoSchedule}]},
   status: {allocatable: {cpu: 4, memory: 8Gi, pods: 9}}}
- kind: Pod
  apiVersion: v1
  metadata: {name: web-1, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, controller: true}]}
  spec: {nodeName: a, containers: [{name: c, resources: {requests: {cpu: 1}}}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: web-2, labels: {app: web}, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: web, uid: u, controller: true}]}
  spec: {nodeName: b, containers: [{name: c, resources: {requests: {cpu: 2}}}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: agent-a, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: agent, uid: u, controller: true}]}
  spec: {nodeName: a, containers: [{name: c}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: big, labels: {app: big}}
  spec: {nodeName: c, volumes: [{name: tmp, emptyDir: {}}], containers: [{name: c, resources: {requests: {cpu: 3}}}]}
- kind: Pod
  apiVersion: v1
  metadata: {name: etcd}
  spec: {nodeName: d, containers: [{name: c}]}
- {kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: one}, spec: {selector: {matchLabels: {app: big}}}, status: {disruptionsAllowed: 0}}
- {kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}}, status: {disruptionsAllowed: 1}}
)";

// "a: web-1>b", "c: big NoController".
std::vector<std::string> lines(const Scene& scene, const DrainPlan& plan) {
  static const char* const kReasons[] = {"no controller", "emptyDir",        "budget",
                                         "budgets",       "other scheduler", "no node"};
  std::vector<std::string> lines;
  for (const DrainedNode& node : plan.nodes) {
    std::string& line = lines.emplace_back(scene.node(node.node).name + ":");
    for (const MovedPod& moved : node.moved) {
      line += " " + moved.pod->name + ">" + scene.node(moved.to).name;
    }
    for (const SnapshotPod* pod : node.deleted) line += " " + pod->name + " deleted";
    for (const Hold& hold : node.holds) {
      line += " " + hold.pod->name + " " + kReasons[static_cast<int>(hold.reason)];
      if (!hold.detail.empty()) line += " (" + hold.detail + ")";
    }
  }
  return lines;
}

TEST(Drain, MovesPodsOrSaysWhatHoldsThem) {
  const Snapshot snapshot = testing::read_text(kDrained);
  ASSERT_EQ(testing::lines(snapshot.errors), "");
  const Scene scene(snapshot, {});
  const Configuration defaults{"", load_scheduler_config("").profiles, false};

  using Lines = std::vector<std::string>;
  // Both are cordoned first, so the pod of `a` does not go to `b`.
  EXPECT_EQ(lines(scene, drain_nodes(scene, defaults, {0, 1}, {})),
            (Lines{"a: web-1>c",
                   "b: web-2 no node (0/4 nodes are available: 1 Insufficient cpu, 1 node(s) had "
                   "untolerated taint(s), 2 node(s) were unschedulable.)"}));
  EXPECT_EQ(lines(scene, drain_nodes(scene, defaults, {2}, {})),
            (Lines{"c: big no controller big emptyDir (tmp) big budget (one)"}));
  EXPECT_EQ(lines(scene, drain_nodes(scene, defaults, {2}, {true, true, true})),
            (Lines{"c: big deleted"}));
}

}  // namespace
}  // namespace tightfit
