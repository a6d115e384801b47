// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "api/model.hpp"
#include "kube/objects/admission.hpp"
#include "kube/objects/device_objects.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit {

enum class ObjectKind : std::uint8_t {
  kNode,
  kPod,
  kList,
  kDeployment,
  kRollout,  // of Argo
  kReplicaSet,
  kStatefulSet,
  kReplicationController,
  kDaemonSet,
  kJob,
  kCronJob,
  kNamespace,
  kService,
  kPriorityClass,
  kRuntimeClass,
  kLimitRange,
  kCustomWorkload,  // a custom resource that is built like a ReplicaSet
  kDisruptionBudget,
  kVolumeClaim,
  kVolume,
  kStorageClass,
  kCsiNode,
  kCsiDriver,
  kStorageCapacity,
  kVolumeAttachment,
  kDeviceClass,
  kResourceSlice,
  kResourceClaim,
  kResourceClaimTemplate,
  kDeviceTaintRule,
  kResourceQuota,
  kNodePool,
  kNodeClaim,
};

// The kind of an object, if it is one that is read here. A kind of the same name in another API
// group is a different kind.
std::optional<ObjectKind> object_kind(std::string_view api_version, std::string_view kind);
// The reverse: "Pod".
std::string_view kind_name(ObjectKind kind);
// Whether objects of the kind have no namespace.
bool is_cluster_scoped(ObjectKind kind);

// The API server's answer if it cannot return objects, with a message that says why. A file that
// `curl` wrote may contain it.
inline constexpr std::string_view kStatus = "Status";
std::string no_objects(std::string_view message);

// The name in quotes, with the API group if the name alone would be ambiguous.
std::string kind_for_message(std::string_view api_version, std::string_view kind);

// An object that was read, or just the name of its kind if that is not read here. Only the members
// that belong to its kind are set.
struct ReadObject {
  std::optional<ObjectKind> kind;
  std::string other_kind;              // if `kind` is empty
  std::optional<std::string> refusal;  // the message of a Status
  SnapshotNode node;
  SnapshotPod pod;            // the pod, or the pod that a workload's template describes
  AdmissionFields admission;  // of the pod
  bool created = false;       // the API server has given the object a uid or a time of creation
  bool names_namespace = false;
  bool has_template = false;
  // The object that controls this one.
  std::optional<schedule::ControllerReference> owner;
  schedule::Namespace name_space;
  schedule::Service service;
  Workload workload;
  std::optional<UpdateStrategy> update;  // without the names of its workload
  schedule::DisruptionBudget disruption_budget;
  std::int64_t revision = 0;  // of a ReplicaSet, among those of its Deployment
  PriorityClass priority_class;
  RuntimeClass runtime_class;
  DeviceObjects devices;  // with the one object, if it is of resource.k8s.io
  LimitRange limit_range;
  ResourceQuota quota;
  NodePool node_pool;
  NodeClaim node_claim;
  std::optional<SchedulerConfigMap> scheduler_config;  // `kind` is empty
  schedule::Storage storage;     // with the one object, if it is of a storage kind
  bool names_its_class = false;  // a PersistentVolumeClaim, maybe ""
  bool is_default_class = false;
};

// Puts an object that does not name its namespace there.
void put_in_namespace(const std::string& name, ReadObject& object);

// The value of hash_label() for pods of a template while their ReplicaSet is not known. Real
// values never contain a 0.
inline constexpr std::string_view kNewTemplate = "0";

}  // namespace tightfit
