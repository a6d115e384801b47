// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/model.hpp"
#include "api/pod_choice.hpp"
#include "base/special_members.hpp"
#include "core/policy.hpp"
#include "core/replica_limits.hpp"
#include "core/semantics.hpp"

namespace tightfit::schedule {

// The plugins of the default profile that filter or score nodes.
enum class Plugin : std::uint8_t {
  kNodeName,
  kNodeUnschedulable,
  kTaintToleration,
  kNodeAffinity,
  kNodePorts,
  kNodeResourcesFit,
  // These five skip a pod without claims, devices and certain volumes. Certain volumes without a
  // claim are not implemented: see Pod::unmodelled.
  kVolumeRestrictions,
  kNodeVolumeLimits,
  kVolumeBinding,
  kVolumeZone,
  kDynamicResources,
  kPodTopologySpread,
  kInterPodAffinity,
  kNodeResourcesBalancedAllocation,
  kImageLocality,
  kNodeDeclaredFeatures,
  kTightFitReplicas,  // ours: see core/replica_rule.hpp
};
inline constexpr std::size_t kPluginCount = 17;

// Upstream's name of the plugin.
std::string_view plugin_name(Plugin plugin) noexcept;
// The plugin with exactly this name, or nothing.
std::optional<Plugin> parse_plugin(std::string_view name) noexcept;
inline bool contains(const std::vector<Plugin>& plugins, Plugin plugin) {
  return std::find(plugins.begin(), plugins.end(), plugin) != plugins.end();
}

struct ScorePlugin {
  Plugin plugin = Plugin::kNodeResourcesFit;
  std::int64_t weight = 1;
};

// PodTopologySpreadArgs.
struct SpreadDefaults {
  bool system = true;                                 // defaultingType System; false: List
  std::vector<TopologySpreadConstraint> constraints;  // of List, without selectors
};

// DefaultPreemption, and its arguments: the minimum number of nodes to search for victims.
struct PreemptionSettings {
  bool enabled = false;
  std::int32_t least_percentage = 10;  // minCandidateNodesPercentage
  std::int32_t least_nodes = 100;      // minCandidateNodesAbsolute
};

// A rule of TightFitArgs.
struct FitRule {
  PodChoice pods;
  Policy policy;
};

// An entry of deviceClasses in TightFitArgs: when scoring, the devices of a DeviceClass count as an
// extended resource.
struct DeviceClassResource {
  std::string name;      // of the DeviceClass; no two entries have the same
  std::string resource;  // several classes may have the same
  bool operator==(const DeviceClassResource&) const = default;
};

// An extender that filters or scores: a server that kube-scheduler asks about pods.
struct Extender {
  std::string url;
  // It is asked only about pods that request one of these; empty: about all.
  std::vector<std::string> managed_resources;
  bool operator==(const Extender&) const = default;
};

// A profile of the scheduler's configuration, with all defaults filled in. A default-constructed
// one has no plugins.
struct Profile {
  TIGHTFIT_DECLARE_SPECIAL_MEMBERS(Profile);

  std::string scheduler_name = "default-scheduler";
  Semantics semantics = kDefaultSemantics;

  // The plugins at the extension points, in their order there.
  std::vector<Plugin> pre_filter;
  std::vector<Plugin> filter;
  std::vector<Plugin> pre_score;
  std::vector<ScorePlugin> score;
  PreemptionSettings preemption;
  bool sets_deletion_cost = false;      // TightFitDeletionCost binds before DefaultBinder
  std::vector<std::string> unmodelled;  // enabled plugins that are not known here, by name
  std::vector<Extender> extenders;
  bool unmodelled_scores = false;  // at least one of those plugins or extenders scores

  // The profile's own percentageOfNodesToScore or the global one. 0: depends on the number of
  // nodes.
  std::int32_t percentage_of_nodes_to_score = 0;

  Policy fit;                                       // NodeResourcesFitArgs, or TightFitArgs
  std::vector<FitRule> fit_rules;                   // of TightFitArgs
  std::vector<DeviceClassResource> device_classes;  // likewise
  std::vector<std::string> scarce_node_labels;      // likewise: keys, see NodePressure
  std::vector<ReplicaLimit> replica_limits;         // likewise
  bool ignores_absent = false;                      // likewise: ignoreAbsentResources
  bool ignores_unusable = false;                    // likewise: ignoreUnusableNodes
  bool protects_replicas = false;                   // likewise
  std::string domain_key;                           // likewise: the topologyKey of packDomains
  std::vector<std::string> avoided_resources;       // likewise: the scarceResources with avoidNodes
  std::vector<std::string> balanced_resources;      // of NodeResourcesBalancedAllocationArgs
  NodeAffinity added_affinity;                      // of NodeAffinityArgs
  SpreadDefaults spread;
  std::int32_t hard_pod_affinity_weight = 1;  // 0..100
  bool ignore_preferred_terms_of_existing_pods = false;
  // From VolumeBindingArgs: the score of a node by how full its storage would be.
  std::vector<UtilizationShapePoint> volume_shape = {{0, 10}, {100, 0}};
};

// The first rule that applies to the pod, or null.
const FitRule* fit_rule(const Profile& profile, const Pod& pod) noexcept;

// The policy for the pod: that of fit_rule(), or Profile::fit.
const Policy& fit_policy(const Profile& profile, const Pod& pod) noexcept;

// The policies are numbered from 0 to fit_rules.size(): one for each rule, then Profile::fit.
inline const Policy& numbered_policy(const Profile& profile, std::size_t number) noexcept {
  return number < profile.fit_rules.size() ? profile.fit_rules[number].policy : profile.fit;
}
inline Policy& numbered_policy(Profile& profile, std::size_t number) noexcept {
  return number < profile.fit_rules.size() ? profile.fit_rules[number].policy : profile.fit;
}

// Returns the profile for a cluster, as for_cluster() does for one policy. largest_of(policy, i)
// gives the largest allocatable amount of the policy's i-th resource.
template <typename LargestOf>
Profile profile_for_cluster(Profile profile, const LargestOf& largest_of) {
  for (std::size_t number = 0; number <= profile.fit_rules.size(); ++number) {
    Policy& policy = numbered_policy(profile, number);
    std::vector<std::int64_t> largest(policy.resources.size());
    for (std::size_t i = 0; i < largest.size(); ++i) largest[i] = largest_of(policy, i);
    policy = for_cluster(policy, largest, profile.ignores_absent);
  }
  return profile;
}

// Whether the profile has protectReplicas or avoidNodes.
inline bool has_replica_rule(const Profile& profile) noexcept {
  return profile.protects_replicas || !profile.avoided_resources.empty();
}

// Whether a pod with this request avoids the nodes that have this resource of its policy.
bool avoids_nodes_with(const Profile& profile, const ResourceSpec& resource,
                       std::int64_t request) noexcept;

// The plugin's weight, or nothing if it does not score.
std::optional<std::int64_t> score_weight(const Profile& profile, Plugin plugin) noexcept;
// Whether the plugin filters.
bool has_filter(const Profile& profile, Plugin plugin) noexcept;

}  // namespace tightfit::schedule
