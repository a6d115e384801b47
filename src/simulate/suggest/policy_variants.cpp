// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/policy_variants.hpp"

#include <algorithm>
#include <set>
#include <string_view>
#include <utility>

#include "cluster/quantity_text.hpp"
#include "lint/scoring_change.hpp"

namespace tightfit {
namespace {

constexpr const char* kUsualDevice = "nvidia.com/gpu";

void fill_in_values(Tree& tree, const PolicySuggestion& cluster) {
  if (tree == kUsualDevice && !cluster.device.empty()) tree = cluster.device;
  if (!tree.is_structured()) return;
  for (Tree& inner : tree) fill_in_values(inner, cluster);
  if (!tree.contains("largestNode")) return;
  for (const auto& [resource, amount] : cluster.largest_node) {
    if (tree["name"] != resource || amount <= 0) continue;
    tree["largestNode"] = read_tree(quantity_text(resource, amount));
  }
}

// A ready-made policy with the cluster's device and sizes.
Tree filled_in(std::string_view policy, const PolicySuggestion& cluster) {
  Tree config = read_tree(ready_policy(policy));
  fill_in_values(config, cluster);
  Tree& profile = config["profiles"][0];
  if (!find_plugin_args(profile, "TightFit").contains("deviceClasses")) return config;
  Tree& args = plugin_args(profile, "TightFit");
  if (!cluster.device_class.empty()) {
    args["deviceClasses"][0]["name"] = cluster.device_class;
  } else if (cluster.device != kUsualDevice) {
    args.erase("deviceClasses");
  }
  return config;
}

// Packing that needs no TightFit. It lists the device if pods can request it.
Tree in_tree_packing(const PolicySuggestion& cluster, bool lists_device) {
  Tree config = filled_in("pack-nodes", cluster);
  if (lists_device && !cluster.device.empty() && !cluster.only_claims) {
    Tree& args = plugin_args(config["profiles"][0], "NodeResourcesFit");
    args["scoringStrategy"]["resources"].push_back({{"name", cluster.device}, {"weight", 1}});
  }
  return config;
}

// MostAllocated, for a scheduler that takes neither the weight of a plugin nor a size of samples.
Tree strategy_alone(const PolicySuggestion& cluster, bool lists_device) {
  Tree config = in_tree_packing(cluster, lists_device);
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

// Terms that prefer the nodes outside each set.
Tree preferred_terms(const std::vector<RequiredNodes>& sets) {
  Tree terms = Tree::array();
  for (std::size_t i = 0; i < std::min(sets.size(), kMostSets); ++i) {
    for (const schedule::NodeSelectorTerm& term : sets[i].other_nodes) {
      Tree made = {{"weight", std::clamp<std::int64_t>(sets[i].pressure, 1, 100)}};
      for (const schedule::SelectorRequirement& wanted : term.match_expressions) {
        Tree expression = {{"key", wanted.key}, {"operator", operator_name(wanted.op)}};
        if (!wanted.values.empty()) expression["values"] = wanted.values;
        made["preference"]["matchExpressions"].push_back(std::move(expression));
      }
      terms.push_back(std::move(made));
    }
  }
  return terms;
}

// The policy gets at least NodeAffinity's weight. With less, the terms alone would decide, and pods
// would fill the nodes with the lowest pressure, which some pods require too.
Tree with_added_affinity(Tree config, const Tree& terms) {
  Tree& profile = config["profiles"][0];
  if (scores_with_tightfit(profile)) profile["plugins"]["score"]["enabled"][0].emplace("weight", 2);
  plugin_args(profile, "NodeAffinity")["addedAffinity"] = {
      {"preferredDuringSchedulingIgnoredDuringExecution", terms}};
  return config;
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
    policies.push_back({"pack-nodes", "", in_tree_packing(cluster, true)});
  }
  return policies;
}

}  // namespace

Tree packing_profile_config(const PolicySuggestion& cluster, Provider provider) {
  if (provider != Provider::kOpenShift) return strategy_alone(cluster, true);
  // Source: the HighNodeUtilization profile of openshift/cluster-kube-scheduler-operator.
  Tree config = in_tree_packing(cluster, false);
  config.erase("percentageOfNodesToScore");
  config["profiles"][0]["plugins"]["score"]["disabled"].push_back(
      {{"name", "NodeResourcesBalancedAllocation"}});
  return config;
}

Tree stock_rules(const PolicySuggestion& cluster) {
  return find_plugin_args(filled_in("pack-gpus-spread-cpu", cluster)["profiles"][0], "TightFit")
      .value("rules", Tree::array());
}

std::vector<std::vector<PolicyVariant>> policy_variants(const PolicySuggestion& cluster,
                                                        const std::vector<RequiredNodes>& sets,
                                                        Route route, Provider provider) {
  std::vector<std::vector<PolicyVariant>> all;
  if (route == Route::kEksSetting) {
    all.emplace_back().push_back(
        {"MostAllocated", "", strategy_alone(cluster, eks_scores_resource(cluster.device))});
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
    if (!terms.empty()) {
      list.push_back({plain.policy, "addedAffinity", with_added_affinity(plain.config, terms)});
    }
    if (!labels.empty() && scores_with_tightfit(plain.config["profiles"][0])) {
      list.push_back({plain.policy, "scarceNodeLabels", plain.config});
      plugin_args(list.back().config["profiles"][0], "TightFit")["scarceNodeLabels"] = labels;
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
