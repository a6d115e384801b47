// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/fit_filter.hpp"
#include "schedule/plugins/plugin.hpp"

namespace tightfit::schedule {

// NodeName

// Requires the node in spec.nodeName, if it is set. From 1.37 on no other node is tried.
FilterPlan filter_node_name(const Cycle& cycle);

// NodeUnschedulable

// Refuses cordoned nodes, unless the pod tolerates the taint node.kubernetes.io/unschedulable.
FilterPlan filter_node_unschedulable(const Cycle& cycle);

// NodePorts

// Whether two pods with these ports cannot share a node.
// Source: HostPortInfo of k8s.io/kube-scheduler/framework.
bool ports_clash(const Port& a, const Port& b, const Texts& texts);

FilterPlan filter_node_ports(const Cycle& cycle);

// TaintToleration

// Source: ToleratesTaint of k8s.io/api/core/v1.
bool tolerates(const Toleration& toleration, const Taint& taint);

// The first taint that keeps the pod off the node, or null.
const Taint* untolerated_taint(const std::vector<Taint>& taints,
                               const std::vector<Toleration>& tolerations);

// How many PreferNoSchedule taints the pod does not tolerate.
std::int64_t untolerated_preferences(const std::vector<Taint>& taints,
                                     const std::vector<Toleration>& tolerations);

FilterPlan filter_taint_toleration(const Cycle& cycle);
ScorePlan score_taint_toleration(const Cycle& cycle);

// NodeAffinity

// A term of node affinity that is neither empty nor invalid.
class NodeTerm {
 public:
  // Returns nothing if the term is invalid.
  static std::optional<NodeTerm> make(const NodeSelectorTerm& term, Texts& texts);
  bool matches(const NodeState& node, const Texts& texts) const;

 private:
  struct Field {
    bool is_name = true;  // metadata.name, the only field that nodes have here
    bool equal = true;
    TextId value = 0;
  };
  Selector labels_;
  std::vector<Field> fields_;
};

// A pod's nodeSelector and required node affinity together.
// Source: GetRequiredNodeAffinity of k8s.io/component-helpers.
class RequiredNodeAffinity {
 public:
  RequiredNodeAffinity(const Labels& node_selector, const NodeAffinity& affinity, Texts& texts);
  bool matches(const NodeState& node, const Texts& texts) const;

 private:
  Selector node_selector_;
  bool has_terms_ = false;
  std::vector<NodeTerm> terms_;  // one must match
};

// Tells the nodes that a pod could use if they had room, for ignoreUnusableNodes. The pod must
// outlive this.
class UsableNodes {
 public:
  UsableNodes(const Pod& pod, Texts& texts)
      : pod_(pod), texts_(texts), affinity_(pod.node_selector, pod.node_affinity, texts) {}
  bool has(const NodeState& node) const {
    return untolerated_taint(node.taints, pod_.tolerations) == nullptr &&
           affinity_.matches(node, texts_);
  }

 private:
  const Pod& pod_;
  const Texts& texts_;
  RequiredNodeAffinity affinity_;
};

// Whether each required term names nodes, so that no others are tried.
bool names_its_nodes(const NodeAffinity& affinity);

FilterPlan filter_node_affinity(const Cycle& cycle);
// `prepared`: the profile also has the plugin's preScore, which may skip the pod.
ScorePlan score_node_affinity(const Cycle& cycle, bool prepared);

// NodeResourcesFit

// What the filter requires of a node for one pod: cpu, memory, ephemeral-storage, then scalar
// resources by name. It has only amounts above 0, and no resources that the profile ignores.
class FitRequest {
 public:
  explicit FitRequest(const Cycle& cycle);

  Code fit(const Cluster& cluster, NodeId node) const;
  // For a pod without devices, both together say faster whether there are no shortages.
  bool fits_common(const NodeRoom& room) const {
    bool fits = room.pods > 0;
    for (std::size_t i = 0; i < kCommonResources; ++i) fits &= common_[i] <= room.free[i];
    return fits;
  }
  bool fits_scalars(const Cluster& cluster, NodeId node) const;
  bool has_scalars() const { return has_scalars_; }
  // All resources that are insufficient on the node, pods first. Empty if the pod fits.
  std::vector<Shortage> shortages(const Cluster& cluster, NodeId node) const;
  const std::vector<Amount>& amounts() const { return amounts_; }
  // Whether a DeviceClass provides the resource. On nodes without any of it, DynamicResources
  // decides then.
  bool is_provided_by_devices(ResourceId resource) const;

 private:
  std::vector<Amount> amounts_;
  std::vector<ResourceId> by_devices_;
  std::array<std::int64_t, kCommonResources> common_;  // the lowest number: nothing is required
  bool has_scalars_ = false;
};

FilterPlan filter_node_resources_fit(const Cycle& cycle);
ScorePlan score_node_resources_fit(const Cycle& cycle);

// NodeResourcesBalancedAllocation

// `prepared`: the profile also has the plugin's preScore, which skips a pod without requests.
// Otherwise all nodes score 0 for such a pod.
ScorePlan score_node_resources_balanced_allocation(const Cycle& cycle, bool prepared);

// DynamicResources

struct DeviceNeeds;
// Null if the pod needs no devices.
const DeviceNeeds* device_needs(const Cluster& cluster, const Pod& pod);

// Requires that the node can use the claims that have devices, and has devices for the others.
FilterPlan filter_dynamic_resources(const Cycle& cycle);
// Prefers nodes that have the earlier choices of firstAvailable.
ScorePlan score_dynamic_resources(const Cycle& cycle);

// ImageLocality

// The name of the image as nodes report it: with the tag "latest" if it has neither tag nor digest.
std::string normalized_image_name(const std::string& image);

ScorePlan score_image_locality(const Cycle& cycle);

// Another number if the plugin's scores for the pod may have changed since, though
// Cluster::node_version() has not.
std::uint64_t image_state(const Cluster& cluster, const Pod& pod);

// InterPodAffinity

// The position of the score between min and max in percent. The division comes first and is in
// floating point, so 29 of 50 gives 57. Source: NormalizeScore of the plugin.
std::int64_t normalized_affinity(std::int64_t score, std::int64_t min, std::int64_t max) noexcept;

// The terms of the pod to be placed, with the namespaces that they select now. Returns nothing if a
// term is invalid.
std::optional<std::vector<AffinityTerm>> incoming_terms(const Cycle& cycle,
                                                        const std::vector<PodAffinityTerm>& terms);

FilterPlan filter_inter_pod_affinity(const Cycle& cycle);
ScorePlan score_inter_pod_affinity(const Cycle& cycle);

// PodTopologySpread

inline constexpr std::string_view kHostnameKey = "kubernetes.io/hostname";

// Selects the pods that default constraints spread the pod among: those of its Services and of its
// controller. It is empty for a pod that has neither. Returns nothing if it is invalid.
std::optional<Selector> default_spread_selector(const Cycle& cycle);

struct SpreadConstraint {
  std::int64_t max_skew = 1;
  TextId topology_key = 0;
  bool by_hostname = false;  // the key is kubernetes.io/hostname
  Selector selector;
  std::int64_t min_domains = 1;
  bool honor_node_affinity = true;
  bool honor_node_taints = false;
};

// The pod's own constraints of one kind, or the profile's defaults if the pod has none. Returns
// nothing if a selector is invalid.
std::optional<std::vector<SpreadConstraint>> spread_constraints(const Cycle& cycle,
                                                                bool do_not_schedule);

bool has_all_topologies(const NodeState& node, const std::vector<SpreadConstraint>& constraints);

// Decides whether the pods of a node count for a constraint.
class SpreadEligibility {
 public:
  explicit SpreadEligibility(const Cycle& cycle);
  bool counts(const NodeState& node, const SpreadConstraint& constraint) const;

 private:
  const Cycle& cycle_;
  RequiredNodeAffinity affinity_;
};

// By NodeId: the pods of the cycle's namespace that the constraint selects.
std::vector<std::int64_t> count_selected_pods(const Cycle& cycle,
                                              const SpreadConstraint& constraint);

// The weight of a matching pod in a topology with `size` domains: the natural logarithm of size +
// 2, with exactly the same bits as in Go on amd64.
double topology_weight(std::size_t size) noexcept;

// `score`, 0 or more, rounded half up.
constexpr std::int64_t rounded_spread(double score) noexcept {
  const auto whole = static_cast<std::int64_t>(score);
  return score - static_cast<double>(whole) < 0.5 ? whole : whole + 1;
}

// The reversed score, where `min` is best. Nodes without the topology do not count in min and max.
std::int64_t normalized_spread(std::int64_t score, std::int64_t min, std::int64_t max) noexcept;

FilterPlan filter_pod_topology_spread(const Cycle& cycle);
ScorePlan score_pod_topology_spread(const Cycle& cycle, const std::vector<NodeId>& feasible);

// Requires nodes to declare the features that the release needs for the pod's spec.
FilterPlan filter_node_declared_features(const Cycle& cycle);

// Limits the volumes of each CSI driver on a node to the number in its CSINode.
FilterPlan filter_node_volume_limits(const Cycle& cycle);

// Requires that the node can use the pod's volumes. A claim that waits for its first consumer needs
// a volume for this node, or a class that can create one.
FilterPlan filter_volume_binding(const Cycle& cycle);
// From 1.37 on: scores how much of the available storage the pod's volumes would use.
ScorePlan score_volume_binding(const Cycle& cycle, const std::vector<NodeId>& feasible);

// Binds the pod's claims as kube-scheduler does after it has chosen the node. Other pods then see
// that the volumes are taken.
void reserve_volumes(Cluster& cluster, const Profile& profile, const Pod& pod, NodeId node);
// Creates the volumes for which the pod's node was selected. Until then other pods with these
// claims can go only to that node, and afterwards wherever the volumes can be used.
void provision_volumes(Cluster& cluster, const Pod& pod, NodeId node);

// The API's message for a PersistentVolumeClaim that does not exist.
std::string no_such_claim(std::string_view name);

// Allows only one pod at a time for a claim with the access mode ReadWriteOncePod.
FilterPlan filter_volume_restrictions(const Cycle& cycle);

// Requires the node to be in the zone and region that the labels of the pod's volumes name.
FilterPlan filter_volume_zone(const Cycle& cycle);

}  // namespace tightfit::schedule
