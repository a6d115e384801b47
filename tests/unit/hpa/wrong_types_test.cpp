// SPDX-License-Identifier: Apache-2.0
// Puts a value of a wrong type at every path of every kind of object. It must either be ignored or
// be refused with this path. The address sanitizer checks that no path points to freed memory.
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "kube/schema/object_kinds.hpp"
#include "support/cluster_text.hpp"
#include "support/snapshot_text.hpp"

namespace tightfit::hpa::wrong_types_test {
namespace {

using Json = nlohmann::ordered_json;

constexpr const char* kPodSpec = R"({
  "nodeName":"n","schedulerName":"s","priority":1,"priorityClassName":"high",
  "preemptionPolicy":"Never","hostNetwork":true,"hostUsers":true,"runtimeClassName":"r",
  "overhead":{"cpu":"1"},"resources":{"requests":{"cpu":"1"},"limits":{"cpu":"2"}},
  "schedulingGates":[{"name":"g"}],"nodeSelector":{"disk":"ssd"},
  "tolerations":[{"key":"k","operator":"Equal","value":"v","effect":"NoSchedule"}],
  "affinity":{
    "nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[
        {"matchExpressions":[{"key":"k","operator":"In","values":["v"]}],
         "matchFields":[{"key":"metadata.name","operator":"In","values":["n"]}]}]},
      "preferredDuringSchedulingIgnoredDuringExecution":[{"weight":1,"preference":
        {"matchExpressions":[{"key":"k","operator":"Exists"}]}}]},
    "podAntiAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":[
      {"labelSelector":{"matchLabels":{"app":"web"}},"namespaces":["x"],"topologyKey":"zone",
       "namespaceSelector":{},"matchLabelKeys":["app"],"mismatchLabelKeys":["tier"]}]}},
  "topologySpreadConstraints":[{"maxSkew":1,"topologyKey":"zone","minDomains":1,
    "whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"web"}},
    "matchLabelKeys":["app"],"nodeAffinityPolicy":"Honor","nodeTaintsPolicy":"Ignore"}],
  "volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"c"}},
             {"name":"i","image":{"reference":"x"}}],
  "resourceClaims":[{"name":"gpu"}],
  "initContainers":[{"name":"i","restartPolicy":"Always","resources":{"requests":{"cpu":"1"}}}],
  "containers":[{"name":"c","image":"x","ports":[{"hostPort":1,"containerPort":1,"protocol":"UDP",
      "hostIP":"::"}],"restartPolicyRules":[{"action":"Restart"}],
    "volumeMounts":[{"bindMountOptions":["x"]}],
    "resources":{"requests":{"cpu":"1","memory":"1Gi"},"limits":{"cpu":1}}}]})";

// Kinds and fields that only scheduling needs.
constexpr const char* kSchedulingObjects = R"([
  {"apiVersion":"v1","kind":"Pod","metadata":{"generateName":"a-",
      "deletionTimestamp":"2026-12-01T08:00:00Z"},
    "spec":{"containers":[{"name":"c"}],"schedulingGroup":{"podGroupName":"g"},
      "volumes":[{"name":"e","emptyDir":{}},{"name":"f","ephemeral":{}},{"name":"r","rbd":{}}],
      "affinity":{"podAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":[
        {"weight":1,"podAffinityTerm":{"labelSelector":{},"topologyKey":"zone"}}]}}},
    "status":{"initContainerStatuses":[{"name":"i","resources":{"requests":{"cpu":"1"}}}]}},
  {"apiVersion":"apps/v1","kind":"StatefulSet","metadata":{"name":"a"},
    "spec":{"volumeClaimTemplates":[{"metadata":{"name":"data"}}],
      "template":{"metadata":{"annotations":{"x":"y"}},"spec":{"containers":[{"name":"c"}]}}}},
  {"apiVersion":"batch/v1","kind":"Job","metadata":{"name":"a"},
    "spec":{"parallelism":2,"completions":3,"template":{"spec":{"containers":[{"name":"c"}]}}}},
  {"apiVersion":"batch/v1","kind":"CronJob","metadata":{"name":"a"},"spec":{"jobTemplate":
    {"spec":{"parallelism":2,"template":{"metadata":{"labels":{"app":"web"}},
      "spec":{"containers":[{"name":"c"}]}}}}}},
  {"apiVersion":"v1","kind":"Namespace","metadata":{"name":"a","labels":{"team":"x"}}},
  {"apiVersion":"v1","kind":"Service","metadata":{"name":"a"},"spec":{"selector":{"app":"web"}}},
  {"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"a"},"spec":{"limits":[
    {"type":"Container","default":{"cpu":"2"},"defaultRequest":{"cpu":"1"},"max":{"cpu":"4"},
     "min":{"cpu":"1"}}]}},
  {"apiVersion":"scheduling.k8s.io/v1","kind":"PriorityClass","metadata":{"name":"a"},"value":1,
    "globalDefault":true,"preemptionPolicy":"Never"},
  {"apiVersion":"node.k8s.io/v1","kind":"RuntimeClass","metadata":{"name":"a"},
    "overhead":{"podFixed":{"cpu":"1"}},"scheduling":{"nodeSelector":{"k":"v"},
      "tolerations":[{"key":"k","effect":"NoExecute","tolerationSeconds":1}]}},
  {"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"name":"a"},
    "spec":{"selector":{"matchLabels":{"app":"web"}}},
    "status":{"disruptionsAllowed":1,"disruptedPods":{"p":"2026-12-01T08:00:00Z"}}},
  {"apiVersion":"v1","kind":"PersistentVolumeClaim","metadata":{"name":"a","uid":"1",
      "annotations":{"volume.beta.kubernetes.io/storage-class":"s",
        "pv.kubernetes.io/bind-completed":"yes","volume.kubernetes.io/selected-node":"n"}},
    "spec":{"storageClassName":"s","volumeName":"v","resources":{"requests":{"storage":"1Gi"}},
      "selector":{"matchLabels":{"k":"v"}},"volumeMode":"Block","accessModes":["ReadWriteOnce"],
      "volumeAttributesClassName":"c"},"status":{"phase":"Bound"}},
  {"apiVersion":"v1","kind":"PersistentVolume","metadata":{"name":"a",
      "annotations":{"volume.beta.kubernetes.io/storage-class":"s"}},
    "spec":{"storageClassName":"s","capacity":{"storage":"1Gi"},"cinder":{},
      "claimRef":{"namespace":"b","name":"c","uid":"1"},"csi":{"driver":"d","volumeHandle":"h"},
      "nodeAffinity":{"required":{"nodeSelectorTerms":[
        {"matchExpressions":[{"key":"k","operator":"Exists"}]}]}},
      "volumeMode":"Block","accessModes":["ReadWriteOnce"],"volumeAttributesClassName":"c"},
    "status":{"phase":"Bound"}},
  {"apiVersion":"storage.k8s.io/v1","kind":"StorageClass","metadata":{"name":"a",
      "annotations":{"storageclass.kubernetes.io/is-default-class":"true"}},
    "provisioner":"d","volumeBindingMode":"Immediate",
    "allowedTopologies":[{"matchLabelExpressions":[{"key":"k","values":["v"]}]}]},
  {"apiVersion":"storage.k8s.io/v1","kind":"CSINode","metadata":{"name":"a"},
    "spec":{"drivers":[{"name":"d","allocatable":{"count":1}}]}},
  {"apiVersion":"storage.k8s.io/v1","kind":"CSIDriver","metadata":{"name":"a"},
    "spec":{"storageCapacity":true,"preventPodSchedulingIfMissing":true,"attachRequired":true}},
  {"apiVersion":"storage.k8s.io/v1","kind":"CSIStorageCapacity","metadata":{"name":"a"},
    "storageClassName":"s","nodeTopology":{"matchLabels":{"k":"v"}},"capacity":"2Gi",
    "maximumVolumeSize":"1Gi"},
  {"apiVersion":"storage.k8s.io/v1","kind":"VolumeAttachment","metadata":{"name":"a"},
    "spec":{"nodeName":"n","attacher":"d","source":{"persistentVolumeName":"v"}}},
  {"apiVersion":"v1","kind":"ResourceQuota","metadata":{"name":"a"},
    "spec":{"hard":{"pods":"2"},"scopes":["Terminating"],"scopeSelector":{"matchExpressions":[
      {"scopeName":"PriorityClass","operator":"In","values":["p"]}]}},
    "status":{"used":{"pods":"1"}}},
  {"apiVersion":"karpenter.sh/v1","kind":"NodePool","metadata":{"name":"a"},
    "spec":{"disruption":{"consolidationPolicy":"WhenEmpty","consolidateAfter":"1m",
      "budgets":[{"nodes":"10%","reasons":["Empty"]}]}}},
  {"apiVersion":"karpenter.sh/v1","kind":"NodeClaim","metadata":{"name":"a"},
    "status":{"nodeName":"n"}},
  {"apiVersion":"resource.k8s.io/v1","kind":"DeviceClass","metadata":{"name":"a"},
    "spec":{"extendedResourceName":"example.com/gpu","selectors":[{"cel":{"expression":"true"}}]}},
  {"apiVersion":"resource.k8s.io/v1","kind":"ResourceSlice","metadata":{"name":"a"},
    "spec":{"driver":"d","nodeName":"n","pool":{"name":"p","generation":1,"resourceSliceCount":1},
      "sharedCounters":[{"name":"s","counters":{"memory":{"value":"1Gi"}}}],
      "devices":[{"name":"gpu-0","bindsToNode":true,"bindingConditions":["c"],
        "allowMultipleAllocations":false,"capacity":{"memory":{"value":"1Gi"}},
        "attributes":{"a":{"int":1},"b":{"bool":true},"c":{"string":"s"},"d":{"version":"1.0.0"}},
        "consumesCounters":[{"counterSet":"s","counters":{"memory":{"value":"1Gi"}}}],
        "taints":[{"key":"k","value":"v","effect":"NoSchedule"}]}]}},
  {"apiVersion":"resource.k8s.io/v1","kind":"ResourceClaim","metadata":{"name":"a"},
    "spec":{"devices":{"constraints":[{"requests":["r"],"matchAttribute":"d/a"}],
      "requests":[{"name":"r","exactly":{"deviceClassName":"c","allocationMode":"ExactCount",
        "count":1,"adminAccess":false,"selectors":[{"cel":{"expression":"true"}}],
        "tolerations":[{"key":"k","operator":"Exists"}],"capacity":{"requests":{"memory":"1"}}}}]}},
    "status":{"reservedFor":[{"resource":"pods","name":"p"}],"allocation":{
      "nodeSelector":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"k","operator":"Exists"}]}]},
      "devices":{"results":[{"request":"r","driver":"d","pool":"p","device":"gpu-0"}]}}}},
  {"apiVersion":"resource.k8s.io/v1","kind":"ResourceClaimTemplate","metadata":{"name":"a"},
    "spec":{"spec":{"devices":{"requests":[
      {"name":"r","firstAvailable":[{"name":"s","deviceClassName":"c","count":2}]}]}}}},
  {"apiVersion":"resource.k8s.io/v1","kind":"DeviceTaintRule","metadata":{"name":"a"},
    "spec":{"deviceSelector":{"driver":"d","pool":"p","device":"gpu-0"},
      "taint":{"key":"k","value":"v","effect":"NoSchedule"}}}])";

std::vector<Json> objects() {
  const Json spec = Json::parse(kPodSpec);
  const Json metadata = Json::parse(R"({"name":"a","namespace":"b","labels":{"app":"web"},
    "uid":"1","creationTimestamp":"2026-12-01T08:00:00Z","annotations":{"x":"y"},
    "ownerReferences":[{"controller":true,"apiVersion":"v1","kind":"Custom","name":"o"}]})");
  std::vector<Json> all;
  all.push_back({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", metadata}, {"spec", spec}});
  all.back()["status"] = Json::parse(R"({"phase":"Running","startTime":"2026-12-01T08:00:00Z",
    "nominatedNodeName":"n","conditions":[{"type":"Ready","status":"True","reason":"r",
    "message":"m","lastTransitionTime":"2026-12-01T08:00:00Z"}],
    "allocatedResources":{"cpu":"1"},"resources":{"requests":{"cpu":"1"}},
    "containerStatuses":[{"name":"c","allocatedResources":{"cpu":"1"},
                          "resources":{"limits":{"cpu":"1"}}}]})");
  // A template is read as a pod is.
  const Json small =
      Json::parse(R"({"containers":[{"name":"c","resources":{"limits":{"cpu":1}}}]})");
  for (const std::string kind :
       {"Deployment", "StatefulSet", "ReplicaSet", "DaemonSet", "Rollout"}) {
    const char* const version = kind == "Rollout" ? "argoproj.io/v1alpha1" : "apps/v1";
    all.push_back({{"apiVersion", version}, {"kind", kind}, {"metadata", metadata}});
    all.back()["spec"] = Json::parse(R"({"replicas":2,"selector":{"matchLabels":{"app":"web"},
      "matchExpressions":[{"key":"k","operator":"In","values":["v"]}]},
      "strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1}}})");
    all.back()["spec"]["template"] = {{"metadata", {{"labels", {{"app", "web"}}}}},
                                      {"spec", small}};
    all.back()["status"] = {{kind == "DaemonSet" ? "desiredNumberScheduled" : "replicas", 2}};
    // Each kind has only its own fields.
    Json& own = all.back()["spec"];
    if (kind == "DaemonSet") own.erase("replicas");
    if (kind == "DaemonSet" || kind == "StatefulSet") own["updateStrategy"] = Json(own["strategy"]);
    if (kind == "StatefulSet") own["updateStrategy"]["rollingUpdate"] = {{"partition", 1}};
    if (kind == "Rollout") own["strategy"] = {{"canary", {{"maxSurge", 1}}}};
    if (kind != "Deployment" && kind != "Rollout") own.erase("strategy");
  }
  // Its selector is by default that of its pods.
  all.push_back(Json::parse(R"({"apiVersion":"v1","kind":"ReplicationController",
    "metadata":{"name":"rc"},"spec":{"template":{"metadata":{"labels":{"app":"old"}}}}})"));
  all.push_back(Json::parse(R"({"apiVersion":"v1","kind":"Node","metadata":{"name":"n",
    "labels":{"zone":"a"}},"spec":{"unschedulable":false,"taints":[{"key":"k","value":"v",
    "effect":"NoSchedule"}]},"status":{"allocatable":{"cpu":"4"},"capacity":{"cpu":"4"},
    "images":[{"names":["x"],"sizeBytes":5}],"declaredFeatures":["f"]}})"));
  all.push_back(Json::parse(R"({"apiVersion":"autoscaling/v2","kind":"HorizontalPodAutoscaler",
    "metadata":{"name":"h","namespace":"b","generation":1,"annotations":{"x":"y"}},
    "spec":{"minReplicas":1,"maxReplicas":9,
      "scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"a"},
      "metrics":[{"type":"Resource","resource":{"name":"cpu","target":{"type":"Utilization",
          "averageUtilization":50}}},
        {"type":"External","external":{"metric":{"name":"q","selector":{"matchLabels":{"a":"b"},
          "matchExpressions":[{"key":"k","operator":"In","values":["v"]}]}},
          "target":{"type":"Value","value":"1"}}}],
      "behavior":{"scaleUp":{"stabilizationWindowSeconds":0,"selectPolicy":"Max",
        "tolerance":"0.1","policies":[{"type":"Pods","value":1,"periodSeconds":15}]}}},
    "status":{"currentReplicas":1,"conditions":[{"type":"ScaledToZero","status":"True"}]}})"));
  all.push_back(Json::parse(R"({"apiVersion":"autoscaling/v1","kind":"HorizontalPodAutoscaler",
    "metadata":{"name":"h"},"spec":{"maxReplicas":9,"targetCPUUtilizationPercentage":50,
    "scaleTargetRef":{"apiVersion":"apps/v1","kind":"Deployment","name":"a"}}})"));
  all.push_back(Json::parse(R"({"kind":"PodMetrics","metadata":{"name":"a","namespace":"b",
    "labels":{"app":"web"}},"timestamp":"2026-12-01T08:00:00Z","window":"30s",
    "containers":[{"name":"c","usage":{"cpu":"1"}}]})"));
  all.push_back(Json::parse(R"({"kind":"MetricValue","describedObject":{"kind":"Pod","name":"a",
    "namespace":"b","apiVersion":"/v1"},"metric":{"name":"rps","selector":{"matchLabels":{"a":"b"}}},
    "timestamp":"2026-12-01T08:00:00Z","windowSeconds":60,"value":"1"})"));
  all.push_back(Json::parse(R"({"kind":"ExternalMetricValue","metricName":"q",
    "metricLabels":{"a":"b"},"timestamp":"2026-12-01T08:00:00Z","value":"1"})"));
  return all;
}

// The steps of a path such as spec.containers[0].resources.requests[cpu], in any notation.
std::string steps(std::string path) {
  std::string out;
  for (const char c : path) {
    if (c == ']') continue;
    out += c == '.' || c == '[' || c == '/' ? '/' : c;
  }
  return out;
}

// The same of a JSON pointer, which writes a slash in a key as ~1.
std::string steps(Json::json_pointer at) {
  std::string out;
  for (; !at.empty(); at.pop_back()) out.insert(0, "/" + steps(at.back()));
  return out.substr(1);
}

using Reader = std::vector<Finding> (*)(const Json& object);

std::vector<Finding> read_for_autoscaling(const Json& object) {
  Cluster cluster;
  return read_cluster(object.dump(), "f", {}, cluster);
}

std::vector<Finding> read_for_scheduling(const Json& object) {
  const Snapshot snapshot = tightfit::testing::read_text(object.dump());
  return snapshot.unreadable.empty() ? snapshot.errors : snapshot.unreadable.front().findings;
}

struct Tried {
  std::size_t values = 0;
  std::size_t refused = 0;
};

// Replaces each value below `at` by ones of other types and reads the whole.
void try_all(Reader read, const Json& whole, const Json::json_pointer& at, Tried& tried) {
  for (const Json& wrong : {Json(7.5), Json("text"), Json(true), Json::array({1}),
                            Json::object({{"k", "v"}}), Json(nullptr)}) {
    Json changed = whole;
    changed[at] = wrong;
    const auto findings = read(changed);
    ++tried.values;
    const std::string path = steps(at);
    for (const Finding& finding : findings) {
      ++tried.refused;
      std::string text = field_and_message(finding);
      // An unknown field comes after its object.
      const std::string object = whole["kind"].get<std::string>() + ": ";
      if (text.starts_with(object)) text.erase(0, object.size());
      const std::string field = steps(text.substr(0, text.find(": ")));
      EXPECT_EQ(field.find("//"), std::string::npos) << text;
      EXPECT_EQ(text.find_first_of("\n\r"), std::string::npos);
      // A value of another kind of object may make others wrong, too.
      const bool same = field.starts_with(path) || path.starts_with(field);
      // If a field is missing, the finding may name the field that can replace it.
      const std::string parent = path.substr(0, path.rfind('/') + 1);
      const bool missing = wrong.is_null() && field.starts_with(parent);
      const bool of_whole = path == "kind" || path == "apiVersion" || path.ends_with("/type");
      EXPECT_TRUE(same || of_whole || missing) << path << " = " << wrong << ": " << text;
    }
  }
  const Json& value = whole[at];
  if (value.is_object()) {
    for (const auto& [key, inner] : value.items()) try_all(read, whole, at / key, tried);
  } else if (value.is_array()) {
    for (std::size_t i = 0; i < value.size(); ++i) try_all(read, whole, at / i, tried);
  }
}

void try_object(Reader read, const Json& object, Tried& tried) {
  SCOPED_TRACE(object["kind"].dump());
  const auto sound = read(object);
  ASSERT_TRUE(sound.empty()) << to_string(sound.front());
  for (const auto& [key, value] : object.items()) {
    try_all(read, object, Json::json_pointer("/" + key), tried);
  }
}

TEST(WrongTypes, AreRefusedWithTheirPath) {
  Tried tried;
  for (const Json& object : objects()) try_object(read_for_autoscaling, object, tried);
  EXPECT_GT(tried.values, 1500u);
  EXPECT_GT(tried.refused, tried.values / 3);
}

TEST(WrongTypes, AreRefusedInEveryKindOfASnapshot) {
  std::vector<Json> all = objects();
  for (const Json& object : Json::parse(kSchedulingObjects)) all.push_back(object);
  std::set<ObjectKind> kinds;
  for (const Json& object : all) {
    const auto kind = object_kind("", object["kind"].get<std::string>());
    if (!kind) continue;
    kinds.insert(*kind);
    Tried tried;
    try_object(read_for_scheduling, object, tried);
    EXPECT_GT(tried.refused, tried.values / 3) << object["kind"];
  }
  // A new kind needs an object here. Values that are not a kind have the name of a list.
  for (int value = 0; value <= UINT8_MAX; ++value) {
    const auto kind = static_cast<ObjectKind>(value);
    EXPECT_TRUE(kinds.contains(kind) || kind_name(kind) == "List") << kind_name(kind);
  }
}

}  // namespace
}  // namespace tightfit::hpa::wrong_types_test
