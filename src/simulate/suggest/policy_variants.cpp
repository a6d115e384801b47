// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/policy_variants.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "lint/scoring_change.hpp"

namespace tightfit {
namespace {

// The policies name this device in every list, whereas a pattern may stand for NVIDIA's.
constexpr const char* kModelDevice = "amd.com/gpu";

void rename_device(Tree& tree, const char* from, const std::string& to) {
  if (tree == from) tree = to;
  if (!tree.is_structured()) return;
  for (Tree& inner : tree) rename_device(inner, from, to);
}

// Repeats each entry of a list that is about kModelDevice, for another device.
void add_device(Tree& tree, const std::string& device) {
  if (!tree.is_structured()) return;
  Tree copies = Tree::array();
  for (Tree& inner : tree) {
    const Tree name =
        inner.is_object() ? inner.value("requests", inner.value("name", Tree())) : Tree();
    if (name == kModelDevice) {
      rename_device(copies.emplace_back(inner), kModelDevice, device);
    } else {
      add_device(inner, device);
    }
  }
  for (Tree& copy : copies) tree.push_back(std::move(copy));
}

// A ready-made policy, with those of the cluster's devices that it does not know.
Tree filled_in(std::string_view policy, const PolicySuggestion& cluster) {
  Tree config = read_tree(ready_policy(policy));
  Tree& profile = config["profiles"][0];
  if (!find_plugin_args(profile, "TightFit").contains("deviceClasses")) return config;
  for (const PolicySuggestion::Device& device : cluster.devices) {
    Tree& args = plugin_args(profile, "TightFit");
    Tree& classes = args["deviceClasses"];
    const auto listed = std::find_if(classes.begin(), classes.end(), [&](const Tree& each) {
      return each["name"] == device.device_class;
    });
    if (listed != classes.end()) {
      if (device.only_claims) continue;
      (*listed)["resource"] = device.resource;
    } else if (!device.device_class.empty()) {
      classes.push_back({{"name", device.device_class}, {"resource", device.resource}});
    }
    if (!scores_resource(args, device.resource)) add_device(profile, device.resource);
  }
  return config;
}

// Lists the devices that pods can request as extended resources.
void list_devices(const PolicySuggestion& cluster, int weight, Tree& resources) {
  for (const PolicySuggestion::Device& device : cluster.devices) {
    if (!device.only_claims) resources.push_back({{"name", device.resource}, {"weight", weight}});
  }
}

// Packing that needs no TightFit.
Tree in_tree_packing(const PolicySuggestion& cluster, int device_weight = 1) {
  Tree config = read_tree(ready_policy("pack-nodes"));
  Tree& args = plugin_args(config["profiles"][0], "NodeResourcesFit");
  list_devices(cluster, device_weight, args["scoringStrategy"]["resources"]);
  return config;
}

// MostAllocated, for a scheduler that takes neither the weight of a plugin nor a size of samples.
Tree strategy_alone(const PolicySuggestion& cluster) {
  Tree config = in_tree_packing(cluster);
  config.erase("percentageOfNodesToScore");
  config["profiles"][0].erase("plugins");
  return config;
}

std::string_view operator_name(schedule::SelectorOperator op) {
  switch (op) {
    case schedule::SelectorOperator::kIn:
      return "In";
    case schedule::SelectorOperator::kNotIn:
      return "NotIn";
    case schedule::SelectorOperator::kExists:
      return "Exists";
    default:
      return "DoesNotExist";
  }
}

Tree preferred_term(std::int64_t weight, const std::vector<schedule::SelectorRequirement>& all) {
  Tree made = {{"weight", weight}};
  for (const schedule::SelectorRequirement& wanted : all) {
    Tree expression = {{"key", wanted.key}, {"operator", operator_name(wanted.op)}};
    if (!wanted.values.empty()) expression["values"] = wanted.values;
    made["preference"]["matchExpressions"].push_back(std::move(expression));
  }
  return made;
}

// Terms that prefer the nodes outside each set.
Tree preferred_terms(const std::vector<RequiredNodes>& sets) {
  Tree terms = Tree::array();
  for (std::size_t i = 0; i < std::min(sets.size(), kMostSets); ++i) {
    for (const schedule::NodeSelectorTerm& term : sets[i].other_nodes) {
      terms.push_back(preferred_term(std::clamp<std::int64_t>(sets[i].pressure, 1, 100),
                                     term.match_expressions));
    }
  }
  return terms;
}

Tree with_added_affinity(Tree config, const Tree& terms) {
  Tree& added = plugin_args(config["profiles"][0], "NodeAffinity")["addedAffinity"];
  for (const Tree& term : terms) {
    added["preferredDuringSchedulingIgnoredDuringExecution"].push_back(term);
  }
  return config;
}

// The two policies below follow the best stock rivals of bench/policies.py.
void weigh_as_packing(Tree& profile, const char* plugin, int times = 1) {
  const auto packing = profile["plugins"]["score"]["enabled"][0]["weight"].get<int>();
  profile["plugins"]["multiPoint"]["enabled"].push_back(
      {{"name", plugin}, {"weight", times * packing}});
}

// Against the resources, taints and affinities count as much as in the default configuration.
Tree keeping_preferences(Tree config) {
  Tree& profile = config["profiles"][0];
  weigh_as_packing(profile, "TaintToleration", 3);
  weigh_as_packing(profile, "NodeAffinity", 2);
  weigh_as_packing(profile, "InterPodAffinity", 2);
  return config;
}

// Default spreading over nodes outvotes packing. Over zones alone, it still keeps replicas apart.
Tree spread_over_zones_only(Tree config) {
  Tree& profile = config["profiles"][0];
  weigh_as_packing(profile, "PodTopologySpread", 2);
  Tree& args = plugin_args(profile, "PodTopologySpread");
  args["defaultingType"] = "List";
  args["defaultConstraints"].push_back({{"maxSkew", 1},
                                        {"topologyKey", "topology.kubernetes.io/zone"},
                                        {"whenUnsatisfiable", "ScheduleAnyway"}});
  return config;
}

// BalancedAllocation keeps cpu beside free devices, and an addedAffinity keeps other pods away.
Tree balancing_devices(const PolicySuggestion& cluster) {
  Tree config = in_tree_packing(cluster, 10);
  Tree& profile = config["profiles"][0];
  // 7 is the least weight with which the other plugins together do not outvote the packing.
  profile["plugins"]["score"]["enabled"][0]["weight"] = 7;
  weigh_as_packing(profile, "NodeResourcesBalancedAllocation");
  Tree& balanced = plugin_args(profile, "NodeResourcesBalancedAllocation")["resources"];
  balanced.push_back({{"name", "cpu"}, {"weight", 1}});
  list_devices(cluster, 1, balanced);
  if (cluster.nodes_without_device) {
    config = with_added_affinity(
        config, Tree::array({preferred_term(100, {*cluster.nodes_without_device})}));
  }
  return keeping_preferences(cluster.has_zones ? spread_over_zones_only(config) : config);
}

std::set<std::string> scarce_node_labels(const std::vector<RequiredNodes>& sets) {
  constexpr std::size_t kMostLabels = 4;  // their pressures add up, and soon reach the limit
  std::set<std::string> keys;
  for (std::size_t i = 0; i < std::min(sets.size(), kMostSets); ++i) {
    for (std::string& key : sets[i].keys()) {
      if (keys.size() < kMostLabels) keys.insert(std::move(key));
    }
  }
  return keys;
}

std::vector<PolicyVariant> plain_policies(const PolicySuggestion& cluster, Route route) {
  std::vector<PolicyVariant> policies;
  const bool has_plugin = route != Route::kSchedulerFile && route != Route::kAksObject;
  if (has_plugin) {
    const std::string other = cluster.device.empty()          ? "best-fit"
                              : cluster.policy == "pack-gpus" ? "pack-gpus-spread-cpu"
                                                              : "pack-gpus";
    for (const std::string& policy : {cluster.policy, other}) {
      policies.push_back({policy, "", filled_in(policy, cluster)});
    }
  }
  // It may do as well for GPUs, and needs no plugin.
  if (!has_plugin || !cluster.device.empty()) {
    policies.push_back({"pack-nodes", "", in_tree_packing(cluster)});
  }
  if (cluster.has_zones) {
    policies.push_back({"pack-in-zones", "",
                        keeping_preferences(spread_over_zones_only(in_tree_packing(cluster)))});
  }
  if (!std::ranges::all_of(cluster.devices, &PolicySuggestion::Device::only_claims)) {
    policies.push_back({"balance-gpus", "", balancing_devices(cluster)});
  }
  return policies;
}

}  // namespace

Tree packing_profile_config(const PolicySuggestion& cluster, Provider provider) {
  if (provider != Provider::kOpenShift) return strategy_alone(cluster);
  // Source: the HighNodeUtilization profile of openshift/cluster-kube-scheduler-operator.
  Tree config = in_tree_packing({});
  config.erase("percentageOfNodesToScore");
  config["profiles"][0]["plugins"]["score"]["disabled"].push_back(
      {{"name", "NodeResourcesBalancedAllocation"}});
  return config;
}

Tree stock_rules(const PolicySuggestion& cluster) {
  Tree rules =
      find_plugin_args(filled_in("pack-gpus", cluster)["profiles"][0], "TightFit")["rules"];
  Tree former = read_tree(ready_policy("pack-gpus-spread-cpu-0.2"));
  if (!cluster.device.empty()) rename_device(former, "nvidia.com/gpu", cluster.device);
  rules.push_back(find_plugin_args(former["profiles"][0], "TightFit")["rules"][0]);
  return rules;
}

std::vector<std::vector<PolicyVariant>> policy_variants(const PolicySuggestion& cluster,
                                                        const std::vector<RequiredNodes>& sets,
                                                        Route route, Provider provider) {
  std::vector<std::vector<PolicyVariant>> all;
  if (route == Route::kEksSetting) {
    PolicySuggestion accepted = cluster;
    std::erase_if(accepted.devices,
                  [](const auto& each) { return !eks_scores_resource(each.resource); });
    all.emplace_back().push_back({"MostAllocated", "", strategy_alone(accepted)});
    return all;
  }
  if (route == Route::kPackingProfile) {
    all.emplace_back().push_back({std::string(provider_rules(provider).packing_profile), "",
                                  packing_profile_config(cluster, provider)});
    return all;
  }
  const Tree terms = preferred_terms(sets);
  const std::set<std::string> labels = scarce_node_labels(sets);
  const bool is_pressed = !sets.empty() && sets.front().pressure >= kHighPressure;
  for (const PolicyVariant& plain : plain_policies(cluster, route)) {
    std::vector<PolicyVariant>& list = all.emplace_back();
    if (scores_with_tightfit(plain.config["profiles"][0])) {
      Tree config = plain.config;
      for (const std::string& label : labels) {
        Tree& listed = plugin_args(config["profiles"][0], "TightFit")["scarceNodeLabels"];
        if (std::count(listed.begin(), listed.end(), label) == 0) listed.push_back(label);
      }
      if (config != plain.config) list.push_back({plain.policy, "scarceNodeLabels", config});
    }
    if (!terms.empty()) {
      list.push_back({plain.policy, "addedAffinity", with_added_affinity(plain.config, terms)});
    }
    list.insert(is_pressed ? list.end() : list.begin(), plain);
  }
  if (!terms.empty()) {
    all.emplace_back().push_back(
        {"default", "addedAffinity", with_added_affinity(Tree::object(), terms)});
  }
  return all;
}

}  // namespace tightfit
