// SPDX-License-Identifier: Apache-2.0
#include "kube/schema/object_kinds.hpp"

#include <algorithm>
#include <iterator>

#include "base/names.hpp"
#include "base/text.hpp"
#include "document/document.hpp"

namespace tightfit {
namespace {

struct Known {
  std::string_view kind;
  std::string_view group;
  ObjectKind is;
};

constexpr Known kKnown[] = {
    {"Node", "", ObjectKind::kNode},
    {"Pod", "", ObjectKind::kPod},
    {"ReplicationController", "", ObjectKind::kReplicationController},
    {"Deployment", "apps", ObjectKind::kDeployment},
    {"Rollout", "argoproj.io", ObjectKind::kRollout},
    {"ReplicaSet", "apps", ObjectKind::kReplicaSet},
    {"StatefulSet", "apps", ObjectKind::kStatefulSet},
    {"DaemonSet", "apps", ObjectKind::kDaemonSet},
    {"Job", "batch", ObjectKind::kJob},
    {"CronJob", "batch", ObjectKind::kCronJob},
    {"Namespace", "", ObjectKind::kNamespace},
    {"Service", "", ObjectKind::kService},
    {"LimitRange", "", ObjectKind::kLimitRange},
    {"PriorityClass", "scheduling.k8s.io", ObjectKind::kPriorityClass},
    {"RuntimeClass", "node.k8s.io", ObjectKind::kRuntimeClass},
    {"PodDisruptionBudget", "policy", ObjectKind::kDisruptionBudget},
    {"PersistentVolumeClaim", "", ObjectKind::kVolumeClaim},
    {"PersistentVolume", "", ObjectKind::kVolume},
    {"StorageClass", "storage.k8s.io", ObjectKind::kStorageClass},
    {"CSINode", "storage.k8s.io", ObjectKind::kCsiNode},
    {"CSIDriver", "storage.k8s.io", ObjectKind::kCsiDriver},
    {"CSIStorageCapacity", "storage.k8s.io", ObjectKind::kStorageCapacity},
    {"VolumeAttachment", "storage.k8s.io", ObjectKind::kVolumeAttachment},
    {"DeviceClass", "resource.k8s.io", ObjectKind::kDeviceClass},
    {"ResourceSlice", "resource.k8s.io", ObjectKind::kResourceSlice},
    {"ResourceClaim", "resource.k8s.io", ObjectKind::kResourceClaim},
    {"ResourceClaimTemplate", "resource.k8s.io", ObjectKind::kResourceClaimTemplate},
    {"DeviceTaintRule", "resource.k8s.io", ObjectKind::kDeviceTaintRule},
    {"ResourceQuota", "", ObjectKind::kResourceQuota},
    {"NodePool", "karpenter.sh", ObjectKind::kNodePool},
    {"NodeClaim", "karpenter.sh", ObjectKind::kNodeClaim},
};

const Known* find(std::string_view kind) {
  for (const Known& known : kKnown) {
    if (known.kind == kind) return &known;
  }
  return nullptr;
}

}  // namespace

std::optional<ObjectKind> object_kind(std::string_view api_version, std::string_view kind) {
  const Known* const known = find(kind);
  const bool same_group =
      api_version.empty() || known == nullptr || known->group == api_group(api_version);
  if (known != nullptr && same_group) return known->is;
  // Lists such as PodList or DeploymentList: their items have a kind of their own.
  if (kind == "List") return ObjectKind::kList;
  constexpr std::string_view kSuffix = "List";
  if (kind.ends_with(kSuffix) && find(kind.substr(0, kind.size() - kSuffix.size())) != nullptr) {
    return ObjectKind::kList;
  }
  return std::nullopt;
}

std::string_view kind_name(ObjectKind kind) {
  for (const Known& known : kKnown) {
    if (known.is == kind) return known.kind;
  }
  return "List";
}

bool is_cluster_scoped(ObjectKind kind) {
  using enum ObjectKind;
  constexpr ObjectKind kScoped[] = {
      kNode,          kNamespace,       kPriorityClass, kRuntimeClass,     kVolume,
      kStorageClass,  kCsiNode,         kCsiDriver,     kVolumeAttachment, kDeviceClass,
      kResourceSlice, kDeviceTaintRule, kNodePool,      kNodeClaim};
  return std::ranges::find(kScoped, kind) != std::end(kScoped);
}

void put_in_namespace(const std::string& name, ReadObject& object) {
  for (std::string* each : {&object.pod.namespace_name, &object.service.namespace_name,
                            &object.disruption_budget.namespace_name,
                            &object.limit_range.namespace_name, &object.quota.namespace_name}) {
    *each = name;
  }
  for (schedule::PersistentVolumeClaim& claim : object.storage.claims) claim.namespace_name = name;
  for (ClaimObject& claim : object.devices.claims) claim.namespace_name = name;
  for (ClaimObject& claim : object.devices.templates) claim.namespace_name = name;
}

std::string no_objects(std::string_view message) {
  std::string text = "expected objects, got the API server's answer ";
  append_json_string(text, message);
  return text;
}

std::string kind_for_message(std::string_view api_version, std::string_view kind) {
  std::string text = quoted(kind);
  if (find(kind) != nullptr) text += " of " + quoted(api_version);
  return text;
}

}  // namespace tightfit
