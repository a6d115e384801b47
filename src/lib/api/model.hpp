// SPDX-License-Identifier: Apache-2.0
// The parts of a cluster's objects that kube-scheduler's plugins read, as plain values that any
// source can fill.
//
// The values are as the API server would store them: with its defaults, and with matchLabelKeys and
// mismatchLabelKeys added to the selectors. Amounts are milli-CPU for cpu, bytes for memory and
// storage, and counts for others, all rounded up.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/special_members.hpp"

namespace tightfit::schedule {

struct Label {
  std::string key;
  std::string value;
  bool operator==(const Label&) const = default;
};

// In any order, without repeated keys.
using Labels = std::vector<Label>;

enum class SelectorOperator : std::uint8_t {
  kIn,
  kNotIn,
  kExists,
  kDoesNotExist,
  kGreaterThan,  // "Gt" and "Lt": only in terms of node affinity
  kLessThan,
  kUnknown,  // any other text: the selector is invalid
};

struct SelectorRequirement {
  std::string key;
  SelectorOperator op = SelectorOperator::kIn;
  std::vector<std::string> values;
  std::string unknown_op{};  // the text of an operator that is kUnknown
  bool operator==(const SelectorRequirement&) const = default;
};

// An absent selector is not the same as an empty one. Where it may be absent, it is a
// std::optional.
struct LabelSelector {
  Labels match_labels;
  std::vector<SelectorRequirement> match_expressions;
  bool operator==(const LabelSelector&) const = default;
};

struct NodeSelectorTerm {
  std::vector<SelectorRequirement> match_expressions;  // on labels
  std::vector<SelectorRequirement> match_fields;       // on metadata.name
  bool operator==(const NodeSelectorTerm&) const = default;
};

struct PreferredNodeTerm {
  std::int32_t weight = 0;  // 1..100
  NodeSelectorTerm term;
  bool operator==(const PreferredNodeTerm&) const = default;
};

struct NodeAffinity {
  // One of the terms must match. Present but without terms, it matches no node.
  std::optional<std::vector<NodeSelectorTerm>> required;
  std::vector<PreferredNodeTerm> preferred;
  bool operator==(const NodeAffinity&) const = default;
};

struct PodAffinityTerm {
  std::optional<LabelSelector> label_selector;  // absent: selects no pod
  std::vector<std::string> namespaces;
  std::optional<LabelSelector> namespace_selector;
  std::string topology_key;
  bool operator==(const PodAffinityTerm&) const = default;
};

struct WeightedPodAffinityTerm {
  std::int32_t weight = 0;  // 1..100
  PodAffinityTerm term;
  bool operator==(const WeightedPodAffinityTerm&) const = default;
};

// podAffinity or podAntiAffinity.
struct PodAffinity {
  std::vector<PodAffinityTerm> required;
  std::vector<WeightedPodAffinityTerm> preferred;
  bool operator==(const PodAffinity&) const = default;
};

struct TopologySpreadConstraint {
  std::int32_t max_skew = 1;
  std::string topology_key;
  bool do_not_schedule = true;  // whenUnsatisfiable; false: ScheduleAnyway
  std::optional<LabelSelector> label_selector;
  std::int32_t min_domains = 1;
  bool honor_node_affinity = true;  // nodeAffinityPolicy
  bool honor_node_taints = false;   // nodeTaintsPolicy
  bool operator==(const TopologySpreadConstraint&) const = default;
};

enum class TaintEffect : std::uint8_t {
  kAny,  // of a toleration without an effect
  kNoSchedule,
  kPreferNoSchedule,
  kNoExecute,
  kUnknown,  // any other text: such a taint has no effect
};

struct Taint {
  std::string key;
  std::string value;
  TaintEffect effect = TaintEffect::kNoSchedule;
  bool operator==(const Taint&) const = default;
};

enum class TolerationOperator : std::uint8_t {
  kEqual,
  kExists,
  kOther,  // tolerates nothing: "Gt" and "Lt" need a feature gate that is off by default
};

struct Toleration {
  std::string key;  // "": any
  TolerationOperator op = TolerationOperator::kEqual;
  std::string value;
  TaintEffect effect = TaintEffect::kAny;
  bool operator==(const Toleration&) const = default;
};

// An extended resource, hugepages-*, attachable-volumes-* or a name with "kubernetes.io/".
struct ScalarAmount {
  std::string name;
  std::int64_t amount = 0;
  bool operator==(const ScalarAmount&) const = default;
};

struct Resources {
  std::int64_t milli_cpu = 0;
  std::int64_t memory = 0;
  std::int64_t ephemeral_storage = 0;
  std::vector<ScalarAmount> scalars;  // in any order, without repeated names
  bool operator==(const Resources&) const = default;
};

struct HostPort {
  std::string ip;  // "": all addresses, as "0.0.0.0"
  std::string protocol = "TCP";
  std::int32_t port = 0;  // 1..65535
  bool operator==(const HostPort&) const = default;
};

// The owner reference with `controller: true`.
struct ControllerReference {
  std::string api_version;  // "apps/v1"
  std::string kind;         // "ReplicaSet"
  std::string name;
  bool operator==(const ControllerReference&) const = default;
};

// Something in a pod for which a plugin has rules that are not implemented here.
struct UnmodelledUse {
  std::string plugin;  // "VolumeBinding"
  std::string what;    // "persistentVolumeClaim data-0"
  // What the input would need: the claim that `what` names, or objects of the kind that it names.
  enum class Needs : std::uint8_t { kOther, kClaim, kKind } needs = Needs::kOther;
  bool operator==(const UnmodelledUse&) const = default;
};

// With this annotation a pod chooses a rule of TightFitArgs.
inline constexpr std::string_view kStrategyAnnotation = "tightfit.dev/strategy";

// A PersistentVolumeClaim that a volume of the pod refers to, in the pod's namespace.
struct PodClaim {
  std::string name;
  bool ephemeral = false;  // created for this pod, by an ephemeral volume
  bool operator==(const PodClaim&) const = default;
};

// What a pod requires of a node. It is the same for all pods of a template.
struct PodRequirements {
  TIGHTFIT_DECLARE_SPECIAL_MEMBERS(PodRequirements);

  // For NodeResourcesFit's filter: the requests without defaults.
  Resources filter_request;
  // For its score: with 100m cpu and 200Mi memory for each container that does not request them.
  Resources score_request;
  // What the pod adds to the sums of its node, where its status counts too.
  // NodeResourcesBalancedAllocation uses it for scoring. The two amounts below include the defaults
  // for containers that do not request cpu or memory.
  Resources node_request;
  std::int64_t non_zero_milli_cpu = 0;
  std::int64_t non_zero_memory = 0;

  std::vector<Toleration> tolerations;
  Labels node_selector;
  NodeAffinity node_affinity;
  // Where the bound volumes can be used, if the caller has resolved the claims itself: a node must
  // match a term of each.
  std::vector<std::vector<NodeSelectorTerm>> volume_node_selectors;
  PodAffinity pod_affinity;
  PodAffinity pod_anti_affinity;
  std::vector<TopologySpreadConstraint> spread_constraints;
  // What the default constraints select, if that is known already. Otherwise it is found from the
  // Services and controllers of the cluster.
  std::optional<LabelSelector> default_selector;
  std::vector<HostPort> host_ports;  // of containers and of init containers that keep running
  // As written in the pod: one for each init container and container, and one for each image
  // volume.
  std::vector<std::string> images;
  std::vector<std::string> volume_images;
  // The names of the features that a node must declare to run this spec, in any release.
  std::vector<std::string> required_features;
  std::string strategy;  // the annotation kStrategyAnnotation
  // The devices that it needs, by number in Devices::needs; 0: none.
  std::uint32_t devices = 0;
  // If the caller has resolved the claims itself, and they are shares: how many thousandths of the
  // devices in score_request the pod leaves to others, on nodes that have Node::device_amounts.
  std::vector<ScalarAmount> unclaimed_parts;
  bool operator==(const PodRequirements&) const = default;
};

// A pod's place among pods that work together, for packDomains.
struct Membership {
  static constexpr std::int64_t kJustNow = INT64_MAX;

  std::string group;      // a kind and a name, such as Job/train; empty if the pod has no group
  std::int32_t size = 0;  // 0: unknown
  std::int64_t created = kJustNow;  // the pod's creationTimestamp, in seconds since 1970

  bool counts() const noexcept { return !group.empty() && size != 1; }
};

struct Pod : PodRequirements {
  TIGHTFIT_DECLARE_SPECIAL_MEMBERS(Pod);

  std::string namespace_name;
  std::string name;
  Labels labels;
  std::optional<ControllerReference> controller;
  std::string scheduler_name;
  std::string node_name;            // spec.nodeName; "": not on a node
  std::string nominated_node_name;  // status.nominatedNodeName
  std::int32_t priority = 0;
  bool terminating = false;  // has a deletionTimestamp
  bool preempted = false;    // kube-scheduler removes it to make room for another pod
  bool gated = false;        // has schedulingGates
  bool never_preempts = false;
  bool runs_to_completion = false;  // Its restartPolicy is not Always.
  bool is_group_member = false;     // Its annotations give it a group of several pods.
  std::int64_t start_time = 0;      // status.startTime, seconds since 1970; 0: none
  Membership membership;
  std::vector<PodClaim> claims;
  std::vector<UnmodelledUse> unmodelled;
  // The devices that it has on the node where it runs, by number in Devices::running; 0: none.
  std::uint32_t allocation = 0;
};

struct NodeImage {
  std::vector<std::string> names;
  std::int64_t size = 0;  // bytes
  bool operator==(const NodeImage&) const = default;
};

// Shares of a device count in thousandths.
inline constexpr std::int64_t kWholeDevice = 1000;

// The devices of a node that count as one resource, in thousandths.
struct DeviceCount {
  std::int64_t total = 0;
  std::int64_t in_use = 0;
  bool operator==(const DeviceCount&) const = default;
};
struct DeviceAmount {
  std::string resource;
  DeviceCount count;
  bool operator==(const DeviceAmount&) const = default;
};

struct Node {
  std::string name;
  Labels labels;
  std::vector<Taint> taints;
  bool unschedulable = false;
  Resources allocatable;
  std::int64_t allowed_pods = 0;  // allocatable "pods"
  std::vector<NodeImage> images;
  std::vector<std::string> declared_features;
  // For the resources of Profile::device_classes, if the caller counts devices itself and so gives
  // no Surroundings::devices.
  std::vector<DeviceAmount> device_amounts{};
};

struct Namespace {
  std::string name;
  Labels labels;  // with kubernetes.io/metadata.name
};

struct Service {
  std::string namespace_name;
  std::optional<Labels> selector;  // absent: selects no pod
};

// A ReplicationController, ReplicaSet or StatefulSet.
struct Controller {
  std::string namespace_name;
  ControllerReference reference;
  std::optional<LabelSelector> selector;  // of a ReplicationController: match_labels alone
};

// A PodDisruptionBudget and its status.
struct DisruptionBudget {
  std::string namespace_name;
  std::string name;
  std::optional<LabelSelector> selector;
  std::int32_t disruptions_allowed = 0;
  std::vector<std::string> disrupted_pods;  // pods that are being removed and are counted already
  // Only the eviction API and node autoscalers read the rest.
  std::int32_t current_healthy = 0;
  std::int32_t desired_healthy = 0;
  bool always_allow_unhealthy = false;  // unhealthyPodEvictionPolicy: AlwaysAllow
  bool stale = false;                   // status.observedGeneration is behind metadata.generation
  // Only explanations read these. Snapshots of earlier releases lack them.
  std::int32_t expected_pods = 0;
  std::string min_available{};  // as written: "1", "50%"; "": not set
  std::string max_unavailable{};
};

struct PersistentVolumeClaim {
  std::string namespace_name;
  std::string name;
  std::string uid;
  std::string storage_class;     // "": none
  std::string attributes_class;  // the same
  std::string volume_name;       // "": none yet
  std::string selected_node;     // where its volume will be created; "": not decided yet
  std::string owner;             // the pod that it was created for; "": none
  std::string volume_mode = "Filesystem";
  std::vector<std::string> access_modes;
  std::int64_t request = 0;  // bytes
  std::optional<LabelSelector> selector;
  bool bound = false;  // the binding is complete
  bool lost = false;   // its volume is gone
  bool terminating = false;
};

struct PersistentVolume {
  std::string name;
  Labels labels;
  std::string storage_class;
  std::string attributes_class;
  std::string volume_mode = "Filesystem";
  std::vector<std::string> access_modes;
  std::int64_t capacity = 0;  // bytes
  // The claim that the volume is reserved for; "": any. Without a uid any claim with that name
  // matches.
  std::string claim_namespace;
  std::string claim_name;
  std::string claim_uid;
  std::optional<std::vector<NodeSelectorTerm>> node_affinity;  // required
  bool available = false;                                      // its phase
  bool terminating = false;
  std::string csi_driver;
  std::string csi_handle;
  std::string
      in_tree_plugin;  // "kubernetes.io/aws-ebs": of an old volume that a CSI driver handles now
};

struct StorageClass {
  std::string name;
  std::string provisioner;
  bool waits_for_consumer = false;  // volumeBindingMode WaitForFirstConsumer
  // allowedTopologies, which apply to labels of nodes. One must match. Without any, all nodes
  // match.
  std::vector<std::vector<SelectorRequirement>> allowed_topologies;
};

// The CSI drivers on a node, and how many volumes each can attach there.
struct CsiNode {
  struct Driver {
    std::string name;
    std::optional<std::int64_t> volumes;
  };
  std::string name;  // the node's
  std::vector<Driver> drivers;
};

struct CsiDriver {
  std::string name;
  bool tracks_capacity = false;    // storageCapacity
  bool needs_driver = false;       // preventPodSchedulingIfMissing
  std::optional<bool> attaches{};  // attachRequired; earlier snapshots lack it
};

// A CSIStorageCapacity.
struct StorageCapacity {
  std::string storage_class;
  std::optional<LabelSelector> nodes;  // nodeTopology
  std::int64_t capacity = 0;           // bytes
  std::int64_t largest_volume = 0;     // the same; 0: up to the capacity
};

struct VolumeAttachment {
  std::string node_name;
  std::string attacher;
  std::string volume_name;
};

// The objects that the volume plugins look up.
struct Storage {
  TIGHTFIT_DECLARE_SPECIAL_MEMBERS(Storage);

  std::vector<PersistentVolumeClaim> claims;
  std::vector<PersistentVolume> volumes;
  std::vector<StorageClass> classes;
  std::vector<CsiNode> csi_nodes;
  std::vector<CsiDriver> csi_drivers;
  std::vector<StorageCapacity> capacities;
  std::vector<VolumeAttachment> attachments;
  // Kinds that are missing from the input. Checks that need them never refuse a node.
  struct Unknown {
    bool claims = false;
    bool volumes = false;
    bool classes = false;
    bool csi_nodes = false;
    bool capacities = false;
    bool attachments = false;
  } unknown;
};

struct Devices;  // of schedule/device_model.hpp

// The objects other than nodes and pods that plugins look up.
struct Surroundings {
  TIGHTFIT_DECLARE_SPECIAL_MEMBERS(Surroundings);

  std::vector<Namespace> namespaces;
  std::vector<Service> services;
  std::vector<Controller> controllers;
  std::vector<DisruptionBudget> disruption_budgets;
  Storage storage;
  std::shared_ptr<const Devices> devices{};  // null: there are none, or they are not known
};

}  // namespace tightfit::schedule
