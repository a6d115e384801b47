// SPDX-License-Identifier: Apache-2.0
// The parts of objects that kube-scheduler's plugins read, with the API server's defaults.
#include <gtest/gtest.h>

#include <string>

#include "kube/source/object_reader.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit::scheduled_objects_test {
namespace {

using schedule::LabelSelector;
using schedule::SelectorOperator;
using schedule::TaintEffect;
using schedule::Toleration;
using schedule::TolerationOperator;
using testing::lines;
using testing::read_text;

// The only pod of a manifest.
SnapshotPod read_pod(const std::string& spec, const std::string& others = "") {
  const Snapshot snapshot = read_text(
      "kind: Pod\nmetadata: {name: a, labels: {app: web, env: dev}}\nspec:\n" + spec + others);
  EXPECT_EQ(lines(snapshot.errors), "");
  EXPECT_EQ(lines(snapshot.warnings), "");
  return snapshot.pods.at(0);
}

TEST(ScheduledObjects, ReadsNodes) {
  const Snapshot snapshot = read_text(R"(
kind: Node
metadata: {name: n1, labels: {b: "2", a: "1"}}
spec:
  unschedulable: true
  taints:
  - {key: gpu, value: "yes", effect: NoSchedule}
  - {key: old, effect: PreferNoSchedule}
  - {key: gone, effect: NoExecute}
  - {key: odd}
status:
  allocatable: {cpu: 3920m, memory: 1Gi, ephemeral-storage: 1k, pods: 110, nvidia.com/gpu: 2}
  images:
  - {names: ["web:1", "web@sha256:0"], sizeBytes: 5000000000}
  declaredFeatures: [VolumeBindMountOptions]
)");
  ASSERT_EQ(lines(snapshot.errors), "");
  const SnapshotNode& node = snapshot.nodes.at(0);
  EXPECT_EQ(node.labels, (schedule::Labels{{"a", "1"}, {"b", "2"}}));
  EXPECT_TRUE(node.unschedulable);
  EXPECT_EQ(node.taints, (std::vector<schedule::Taint>{{"gpu", "yes", TaintEffect::kNoSchedule},
                                                       {"old", "", TaintEffect::kPreferNoSchedule},
                                                       {"gone", "", TaintEffect::kNoExecute},
                                                       {"odd", "", TaintEffect::kUnknown}}));
  EXPECT_EQ(node.allocatable, (schedule::Resources{3920, 1 << 30, 1000, {{"nvidia.com/gpu", 2}}}));
  EXPECT_EQ(node.allowed_pods, 110);
  EXPECT_EQ(node.images,
            (std::vector<schedule::NodeImage>{{{"web:1", "web@sha256:0"}, 5'000'000'000}}));
  EXPECT_EQ(node.declared_features, std::vector<std::string>{"VolumeBindMountOptions"});
}

TEST(ScheduledObjects, ReadsPods) {
  const Snapshot snapshot = read_text(R"({"kind":"List","items":[{
    "kind": "Pod",
    "metadata": {"name": "a", "namespace": "shop", "deletionTimestamp": "2026-01-01T00:00:00Z",
      "ownerReferences": [{"apiVersion": "v1", "kind": "Node", "name": "n"},
        {"apiVersion": "apps/v1", "kind": "ReplicaSet", "name": "a-1", "controller": true}]},
    "spec": {"schedulingGates": [{"name": "g"}], "preemptionPolicy": "Never", "priority": 7,
      "nodeSelector": {"disk": "ssd"},
      "tolerations": [{"key": "gpu", "operator": "Exists"},
        {"key": "old", "value": "1", "effect": "NoExecute", "tolerationSeconds": 5},
        {"key": "rank", "operator": "Gt", "value": "5"}]},
    "status": {"startTime": "1970-01-01T00:01:00Z"}}]})");
  ASSERT_EQ(lines(snapshot.errors), "");
  const SnapshotPod& pod = snapshot.pods.at(0);
  EXPECT_TRUE(pod.terminating);
  EXPECT_TRUE(pod.gated);
  EXPECT_TRUE(pod.never_preempts);
  EXPECT_EQ(pod.priority, 7);
  EXPECT_EQ(pod.start_time, 60);
  EXPECT_EQ(pod.controller, (schedule::ControllerReference{"apps/v1", "ReplicaSet", "a-1"}));
  EXPECT_EQ(pod.node_selector, (schedule::Labels{{"disk", "ssd"}}));
  EXPECT_EQ(pod.tolerations, (std::vector<Toleration>{
                                 {"gpu", TolerationOperator::kExists, "", TaintEffect::kAny},
                                 {"old", TolerationOperator::kEqual, "1", TaintEffect::kNoExecute},
                                 {"rank", TolerationOperator::kOther, "5", TaintEffect::kAny}}));
}

TEST(ScheduledObjects, ReadsAffinity) {
  const SnapshotPod pod = read_pod(R"(
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions: [{key: cores, operator: Gt, values: ["4"]}]
          matchFields: [{key: metadata.name, operator: In, values: [n1]}]
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 5, preference: {matchExpressions: [{key: zone, operator: Exists}]}}
    podAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
      - topologyKey: zone
        labelSelector: {matchLabels: {app: db}}
        matchLabelKeys: [env, absent]
        mismatchLabelKeys: [app]
        namespaces: [shop]
        namespaceSelector: {}
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - {weight: 9, podAffinityTerm: {topologyKey: host, matchLabelKeys: [env]}}
)");
  const schedule::NodeAffinity& nodes = pod.node_affinity;
  ASSERT_TRUE(nodes.required);
  EXPECT_EQ(*nodes.required, (std::vector<schedule::NodeSelectorTerm>{
                                 {{{"cores", SelectorOperator::kGreaterThan, {"4"}}},
                                  {{"metadata.name", SelectorOperator::kIn, {"n1"}}}}}));
  EXPECT_EQ(nodes.preferred, (std::vector<schedule::PreferredNodeTerm>{
                                 {5, {{{"zone", SelectorOperator::kExists, {}}}, {}}}}));
  // The API server adds the label keys that the pod has to the selector.
  const schedule::PodAffinityTerm near = {
      LabelSelector{
          {{"app", "db"}},
          {{"env", SelectorOperator::kIn, {"dev"}}, {"app", SelectorOperator::kNotIn, {"web"}}}},
      {"shop"},
      LabelSelector{},
      "zone"};
  EXPECT_EQ(pod.pod_affinity.required, std::vector<schedule::PodAffinityTerm>{near});
  const schedule::PodAffinityTerm nowhere = {std::nullopt, {}, std::nullopt, "host"};
  EXPECT_EQ(pod.pod_anti_affinity.preferred,
            (std::vector<schedule::WeightedPodAffinityTerm>{{9, nowhere}}));
}

TEST(ScheduledObjects, ReadsSpreadConstraints) {
  const SnapshotPod pod = read_pod(R"(
  topologySpreadConstraints:
  - {maxSkew: 2, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway}
  - maxSkew: 1
    topologyKey: host
    whenUnsatisfiable: DoNotSchedule
    minDomains: 3
    nodeAffinityPolicy: Ignore
    nodeTaintsPolicy: Honor
    matchLabelKeys: [app]
    labelSelector: {matchExpressions: [{key: app, operator: In, values: [web]}]}
)");
  schedule::TopologySpreadConstraint soft;
  soft.max_skew = 2;
  soft.topology_key = "zone";
  soft.do_not_schedule = false;
  schedule::TopologySpreadConstraint hard;
  hard.topology_key = "host";
  hard.min_domains = 3;
  hard.honor_node_affinity = false;
  hard.honor_node_taints = true;
  // As in a pod that the API server has stored: nothing is added twice.
  hard.label_selector = LabelSelector{{}, {{"app", SelectorOperator::kIn, {"web"}}}};
  EXPECT_EQ(pod.spread_constraints, (std::vector<schedule::TopologySpreadConstraint>{soft, hard}));
}

TEST(ScheduledObjects, ReadsContainers) {
  const SnapshotPod pod = read_pod(R"(
  hostNetwork: true
  hostUsers: false
  initContainers:
  - {name: setup, image: setup:1, ports: [{hostPort: 1}]}
  - {name: log, image: log, restartPolicy: Always, ports: [{hostPort: 2, protocol: UDP}]}
  containers:
  - name: web
    image: web:1
    ports: [{containerPort: 80}, {containerPort: 81, hostPort: 82, hostIP: 127.0.0.1}]
    restartPolicyRules: [{action: RestartAllContainers}]
    volumeMounts: [{name: v, bindMountOptions: [noexec]}]
  volumes:
  - {name: v, persistentVolumeClaim: {claimName: data}}
  - {name: w, iscsi: {}}
  - {name: z, emptyDir: {}}
  - {name: i, image: {reference: files:1}}
  resourceClaims: [{name: gpu}]
)");
  EXPECT_EQ(pod.host_ports, (std::vector<schedule::HostPort>{
                                {"", "UDP", 2}, {"", "TCP", 80}, {"127.0.0.1", "TCP", 82}}));
  EXPECT_EQ(pod.images, (std::vector<std::string>{"setup:1", "log", "web:1"}));
  EXPECT_EQ(pod.volume_images, std::vector<std::string>{"files:1"});
  EXPECT_EQ(pod.required_features, (std::vector<std::string>{"RestartAllContainersOnContainerExits",
                                                             "VolumeBindMountOptions",
                                                             "UserNamespacesHostNetworkSupport"}));
  using Needs = schedule::UnmodelledUse::Needs;
  EXPECT_EQ(pod.unmodelled, (std::vector<schedule::UnmodelledUse>{
                                {"VolumeBinding", "persistentVolumeClaim data", Needs::kClaim},
                                {"VolumeRestrictions", "iscsi w"},
                                {"DynamicResources", "resourceClaim gpu"},
                                {"NodeResourcesFit", "LimitRanges", Needs::kKind}}));
}

TEST(ScheduledObjects, ReadsStorage) {
  const Snapshot snapshot = read_text(R"(---
kind: PersistentVolumeClaim
metadata:
  {name: data, namespace: shop, uid: u, deletionTimestamp: "2026-01-01T00:00:00Z",
   annotations: {pv.kubernetes.io/bind-completed: "yes", volume.kubernetes.io/selected-node: host}}
spec:
  storageClassName: fast
  volumeName: v
  accessModes: [ReadWriteOncePod]
  volumeMode: Block
  volumeAttributesClassName: gold
  resources: {requests: {storage: 5Gi}}
  selector: {matchLabels: {a: b}}
status: {phase: Lost}
---
{kind: PersistentVolumeClaim, metadata: {name: new}, spec: {}}
---
{kind: PersistentVolumeClaim, metadata: {name: static}, spec: {storageClassName: ""}}
---
kind: PersistentVolume
metadata: {name: v, labels: {a: b}}
spec:
  capacity: {storage: 5Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: shop, name: data, uid: u}
  storageClassName: fast
  csi: {driver: disk.example.com, volumeHandle: h}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: z, operator: Exists}]}]}}
status: {phase: Available}
---
{kind: PersistentVolume, metadata: {name: w, annotations: {volume.beta.kubernetes.io/storage-class: old}},
 spec: {awsElasticBlockStore: {volumeID: x}}}
---
{kind: StorageClass, apiVersion: storage.k8s.io/v1, provisioner: disk.example.com,
 metadata: {name: fast, annotations: {storageclass.kubernetes.io/is-default-class: "true"}},
 volumeBindingMode: WaitForFirstConsumer,
 allowedTopologies: [{matchLabelExpressions: [{key: z, values: [a, b]}]}]}
---
{kind: CSINode, apiVersion: storage.k8s.io/v1, metadata: {name: host},
 spec: {drivers: [{name: disk.example.com, allocatable: {count: 25}}, {name: other}]}}
---
{kind: CSIDriver, apiVersion: storage.k8s.io/v1, metadata: {name: disk.example.com},
 spec: {storageCapacity: true, preventPodSchedulingIfMissing: true}}
---
{kind: CSIStorageCapacity, apiVersion: storage.k8s.io/v1, metadata: {name: c}, storageClassName: fast,
 nodeTopology: {matchLabels: {z: a}}, capacity: 100Gi, maximumVolumeSize: 10Gi}
---
{kind: VolumeAttachment, apiVersion: storage.k8s.io/v1, metadata: {name: a},
 spec: {nodeName: host, attacher: disk.example.com, source: {persistentVolumeName: v}}}
)");
  ASSERT_EQ(lines(snapshot.errors), "");
  EXPECT_EQ(lines(snapshot.warnings), "");
  const schedule::Storage& found = snapshot.surroundings.storage;
  constexpr std::int64_t kGi = 1 << 30;
  ASSERT_EQ(found.claims.size(), 3U);
  const schedule::PersistentVolumeClaim& data = found.claims[0];
  EXPECT_EQ(data.namespace_name + data.name + data.uid, "shopdatau");
  EXPECT_EQ(data.storage_class + data.volume_name + data.selected_node, "fastvhost");
  EXPECT_EQ(data.volume_mode + data.attributes_class, "Blockgold");
  EXPECT_EQ(data.access_modes, std::vector<std::string>{"ReadWriteOncePod"});
  EXPECT_EQ(data.request, 5 * kGi);
  EXPECT_TRUE(data.bound && data.lost && data.terminating && data.selector);
  EXPECT_EQ(found.claims[1].storage_class, "fast");  // the default one
  EXPECT_EQ(found.claims[2].storage_class, "");

  ASSERT_EQ(found.volumes.size(), 2U);
  const schedule::PersistentVolume& v = found.volumes[0];
  EXPECT_EQ(v.claim_namespace + v.claim_name + v.claim_uid, "shopdatau");
  EXPECT_EQ(v.csi_driver + v.csi_handle + v.volume_mode, "disk.example.comhFilesystem");
  EXPECT_EQ(v.capacity, 5 * kGi);
  EXPECT_TRUE(v.available && v.node_affinity && v.node_affinity->size() == 1);
  EXPECT_EQ(found.volumes[1].storage_class + found.volumes[1].in_tree_plugin,
            "oldkubernetes.io/aws-ebs");

  ASSERT_EQ(found.classes.size(), 1U);
  EXPECT_EQ(found.classes[0].name + found.classes[0].provisioner, "fastdisk.example.com");
  EXPECT_TRUE(found.classes[0].waits_for_consumer);
  ASSERT_EQ(found.classes[0].allowed_topologies.size(), 1U);
  EXPECT_EQ(found.classes[0].allowed_topologies[0],
            (std::vector<schedule::SelectorRequirement>{
                {"z", schedule::SelectorOperator::kIn, {"a", "b"}}}));
  ASSERT_EQ(found.csi_nodes.size(), 1U);
  ASSERT_EQ(found.csi_nodes[0].drivers.size(), 2U);
  EXPECT_EQ(found.csi_nodes[0].drivers[0].volumes, 25);
  EXPECT_FALSE(found.csi_nodes[0].drivers[1].volumes);
  ASSERT_EQ(found.csi_drivers.size(), 1U);
  EXPECT_TRUE(found.csi_drivers[0].tracks_capacity && found.csi_drivers[0].needs_driver);
  ASSERT_EQ(found.capacities.size(), 1U);
  EXPECT_EQ(found.capacities[0].capacity, 100 * kGi);
  EXPECT_EQ(found.capacities[0].largest_volume, 10 * kGi);
  ASSERT_EQ(found.attachments.size(), 1U);
  EXPECT_EQ(found.attachments[0].node_name + found.attachments[0].volume_name, "hostv");
  EXPECT_FALSE(found.unknown.claims || found.unknown.volumes || found.unknown.csi_nodes);
}

TEST(ScheduledObjects, CountsRequests) {
  const SnapshotPod pod = read_pod(R"(
  containers:
  - {name: a, resources: {limits: {cpu: 1, nvidia.com/gpu: 1}}}
  - {name: b}
)");
  const schedule::Resources plain = {1000, 0, 0, {{"nvidia.com/gpu", 1}}};
  EXPECT_EQ(pod.filter_request, plain);
  EXPECT_EQ(pod.node_request, plain);
  EXPECT_EQ(pod.score_request, (schedule::Resources{1100, 400 << 20, 0, {{"nvidia.com/gpu", 1}}}));
  EXPECT_EQ(pod.non_zero_milli_cpu, 1100);
  EXPECT_EQ(pod.non_zero_memory, 400 << 20);
}

TEST(ScheduledObjects, ReadsWhatStandsBesidePods) {
  const Snapshot snapshot = read_text(R"(---
{kind: Namespace, metadata: {name: shop, labels: {team: a}}}
---
{kind: Service, metadata: {name: s, namespace: shop}, spec: {selector: {app: web}}}
---
{kind: Service, metadata: {name: t}, spec: {externalName: x}}
---
{kind: ReplicationController, metadata: {name: rc}, spec: {selector: {app: old}}}
---
{kind: ReplicaSet, apiVersion: apps/v1, metadata: {name: rs, ownerReferences: [{controller: true}]},
 spec: {selector: {matchLabels: {app: web}}}}
---
{kind: PodDisruptionBudget, apiVersion: policy/v1, metadata: {name: b, namespace: shop},
 spec: {minAvailable: 2, selector: {matchLabels: {app: web}}},
 status: {disruptionsAllowed: 1, disruptedPods: {web-1: "2026-01-01T00:00:00Z"}}}
)");
  ASSERT_EQ(lines(snapshot.errors), "");
  EXPECT_EQ(lines(snapshot.warnings), "");
  const schedule::Surroundings& found = snapshot.surroundings;
  ASSERT_EQ(found.namespaces.size(), 1U);
  EXPECT_EQ(found.namespaces[0].labels,
            (schedule::Labels{{"team", "a"}, {"kubernetes.io/metadata.name", "shop"}}));
  ASSERT_EQ(found.services.size(), 2U);
  EXPECT_EQ(found.services[0].namespace_name, "shop");
  EXPECT_EQ(found.services[0].selector, (schedule::Labels{{"app", "web"}}));
  EXPECT_FALSE(found.services[1].selector);
  ASSERT_EQ(found.disruption_budgets.size(), 1U);
  const schedule::DisruptionBudget& budget = found.disruption_budgets[0];
  EXPECT_EQ(budget.namespace_name + "/" + budget.name, "shop/b");
  EXPECT_EQ(budget.selector, (LabelSelector{{{"app", "web"}}, {}}));
  EXPECT_EQ(budget.disruptions_allowed, 1);
  EXPECT_EQ(budget.disrupted_pods, std::vector<std::string>{"web-1"});
  ASSERT_EQ(found.controllers.size(), 2U);
  EXPECT_EQ(found.controllers[0].reference,
            (schedule::ControllerReference{"v1", "ReplicationController", "rc"}));
  EXPECT_EQ(found.controllers[0].selector, (LabelSelector{{{"app", "old"}}, {}}));
  EXPECT_EQ(found.controllers[1].reference,
            (schedule::ControllerReference{"apps/v1", "ReplicaSet", "rs"}));
  EXPECT_TRUE(snapshot.present.replica_sets);
  EXPECT_FALSE(snapshot.present.stateful_sets);
}

// Default spreading looks for the ReplicaSet of a pod.
TEST(ScheduledObjects, GivesPodsOfADeploymentTheirReplicaSet) {
  const std::string deployment = R"(
kind: Deployment
apiVersion: apps/v1
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      topologySpreadConstraints:
      - {topologyKey: zone, labelSelector: {}, matchLabelKeys: [pod-template-hash]}
)";
  const auto selected = [](const SnapshotPod& pod) {
    return pod.spread_constraints.at(0).label_selector->match_expressions.at(0).values.at(0);
  };
  const Snapshot alone = read_text(deployment);
  ASSERT_EQ(alone.pods.size(), 1U);
  ASSERT_EQ(alone.surroundings.controllers.size(), 1U);
  EXPECT_EQ(alone.pods[0].controller, alone.surroundings.controllers[0].reference);
  EXPECT_EQ(alone.surroundings.controllers[0].selector,
            (LabelSelector{{{"app", "web"}, {"pod-template-hash", "0"}}, {}}));
  EXPECT_EQ(selected(alone.pods[0]), "0");

  // Of two with the same template the later revision counts. Another template is another one.
  const auto replica_set = [](const std::string& hash, const std::string& revision,
                              const std::string& image = "") {
    return "---\n{kind: ReplicaSet, apiVersion: apps/v1, metadata: {name: web-" + hash +
           ", labels: {pod-template-hash: " + hash +
           "}, annotations: {deployment.kubernetes.io/revision: \"" + revision +
           "\"}, ownerReferences: [{kind: Deployment, name: web, controller: true}]}, spec: "
           "{selector: {}, template: {metadata: {labels: {app: web, pod-template-hash: " +
           hash + "}}, spec: {" + image +
           "topologySpreadConstraints: [{topologyKey: zone, labelSelector: {}, matchLabelKeys: "
           "[pod-template-hash]}]}}}}\n";
  };
  const Snapshot known =
      read_text(deployment + replica_set("b", "9") + replica_set("c", "10") +
                replica_set("d", "2") + replica_set("f", "11", "containers: [{image: new}], "));
  ASSERT_EQ(lines(known.errors), "");
  ASSERT_EQ(known.pods.size(), 1U);
  EXPECT_EQ(known.surroundings.controllers.size(), 4U);
  EXPECT_EQ(known.pods[0].controller->name, "web-c");
  EXPECT_EQ(known.pods[0].labels, (schedule::Labels{{"app", "web"}, {"pod-template-hash", "c"}}));
  EXPECT_EQ(selected(known.pods[0]), "c");
  const Snapshot changed =
      read_text(deployment + replica_set("f", "1", "containers: [{image: new}], "));
  EXPECT_EQ(changed.pods.at(0).controller->name, "web-0");
  EXPECT_EQ(selected(changed.pods[0]), "0");
}

TEST(ScheduledObjects, AdmitsManifests) {
  const std::string classes = R"(---
{kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: high}, value: 1000, preemptionPolicy: Never}
---
{kind: PriorityClass, apiVersion: scheduling.k8s.io/v1, metadata: {name: usual}, value: 10, globalDefault: true}
---
{kind: RuntimeClass, apiVersion: node.k8s.io/v1, metadata: {name: vm}, overhead: {podFixed: {cpu: 250m}},
 scheduling: {nodeSelector: {vm: "yes"}, tolerations: [{key: vm}]}}
---
{kind: LimitRange, metadata: {name: r}, spec: {limits: [{type: Container, default: {cpu: 2}, defaultRequest: {memory: 1Gi}}]}}
)";
  const SnapshotPod pod = read_pod(
      "  {priorityClassName: high, runtimeClassName: vm, containers: [{name: c}]}\n", classes);
  EXPECT_EQ(pod.priority, 1000);
  EXPECT_TRUE(pod.never_preempts);
  EXPECT_EQ(pod.filter_request, (schedule::Resources{2250, 1 << 30, 0, {}}));
  EXPECT_EQ(pod.node_selector, (schedule::Labels{{"vm", "yes"}}));
  ASSERT_EQ(pod.tolerations.size(), 3U);
  EXPECT_EQ(pod.tolerations[1],
            (Toleration{"node.kubernetes.io/not-ready", TolerationOperator::kExists, "",
                        TaintEffect::kNoExecute}));
  EXPECT_EQ(read_pod("  {}\n", classes).priority, 10);
  EXPECT_EQ(read_pod("  {priorityClassName: system-node-critical}\n").priority, 2'000'001'000);
}

// Stored objects already have the defaults.
TEST(ScheduledObjects, LeavesStoredPodsAsTheyAre) {
  const std::string range =
      R"({"kind":"LimitRange","metadata":{"name":"r"},"spec":{"limits":[{"type":"Container","default":{"cpu":2}}]}})";
  const std::string spec = R"("spec":{"containers":[{"name":"c"}]}})";
  const std::string stored[] = {
      R"({"kind":"List","items":[{"kind":"Pod","metadata":{"name":"a"},)" + spec + "]}",
      R"({"kind":"Pod","metadata":{"name":"a","uid":"1"},)" + spec,
      R"({"kind":"Pod","metadata":{"name":"a","creationTimestamp":"2026-01-01T00:00:00Z"},)" + spec,
  };
  for (const std::string& text : stored) {
    const Snapshot snapshot = read_text(text + range);
    ASSERT_EQ(lines(snapshot.errors), "");
    EXPECT_TRUE(snapshot.pods.at(0).tolerations.empty()) << text;
    EXPECT_EQ(snapshot.pods[0].filter_request.milli_cpu, 0) << text;
  }
  const Snapshot manifest = read_text(
      R"({"kind":"Pod","metadata":{"name":"a","creationTimestamp":null},)" + spec + range);
  EXPECT_EQ(manifest.pods.at(0).tolerations.size(), 2U);
  EXPECT_EQ(manifest.pods[0].filter_request.milli_cpu, 2000);
}

}  // namespace
}  // namespace tightfit::scheduled_objects_test
