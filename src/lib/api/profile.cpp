// SPDX-License-Identifier: Apache-2.0
#include "api/profile.hpp"

#include <algorithm>
#include <array>

#include "api/label_selector.hpp"
#include "base/names.hpp"

namespace tightfit::schedule {
namespace {

constexpr std::array<std::string_view, kPluginCount> kNames = {
    "NodeName",           "NodeUnschedulable",
    "TaintToleration",    "NodeAffinity",
    "NodePorts",          "NodeResourcesFit",
    "VolumeRestrictions", "NodeVolumeLimits",
    "VolumeBinding",      "VolumeZone",
    "DynamicResources",   "PodTopologySpread",
    "InterPodAffinity",   "NodeResourcesBalancedAllocation",
    "ImageLocality",      "NodeDeclaredFeatures",
    "TightFitReplicas",
};

bool requests(const Pod& pod, std::string_view resource) {
  const Resources& request = pod.score_request;
  const auto matches = [&](std::string_view name, std::int64_t amount) {
    return amount > 0 && matches_name(resource, name);
  };
  return matches("cpu", request.milli_cpu) || matches("memory", request.memory) ||
         matches("ephemeral-storage", request.ephemeral_storage) ||
         std::any_of(
             request.scalars.begin(), request.scalars.end(),
             [&](const ScalarAmount& scalar) { return matches(scalar.name, scalar.amount); });
}

bool applies_to(const PodChoice& pods, const Pod& pod) {
  return (pods.owner_kind.empty() || (pod.controller && pod.controller->kind == pods.owner_kind)) &&
         (!pods.selector || selects(*pods.selector, pod.labels)) &&
         matches_names(pods, pod.strategy, pod.namespace_name,
                       [&pod](std::string_view resource) { return requests(pod, resource); });
}

}  // namespace

TIGHTFIT_DEFINE_SPECIAL_MEMBERS(Profile);

std::string_view plugin_name(Plugin plugin) noexcept {
  return kNames[static_cast<std::size_t>(plugin)];
}

std::optional<Plugin> parse_plugin(std::string_view name) noexcept {
  for (std::size_t i = 0; i < kNames.size(); ++i) {
    if (kNames[i] == name) return static_cast<Plugin>(i);
  }
  return std::nullopt;
}

const FitRule* fit_rule(const Profile& profile, const Pod& pod) noexcept {
  for (const FitRule& rule : profile.fit_rules) {
    if (applies_to(rule.pods, pod)) return &rule;
  }
  return nullptr;
}

const Policy& fit_policy(const Profile& profile, const Pod& pod) noexcept {
  const FitRule* const rule = fit_rule(profile, pod);
  return rule == nullptr ? profile.fit : rule->policy;
}

bool avoids_nodes_with(const Profile& profile, const ResourceSpec& resource,
                       std::int64_t request) noexcept {
  return resource.strategy == ScoringStrategyType::kScarce && !resource.absent && request == 0 &&
         std::ranges::count(profile.avoided_resources, resource.name) > 0;
}

std::optional<std::int64_t> score_weight(const Profile& profile, Plugin plugin) noexcept {
  for (const ScorePlugin& each : profile.score) {
    if (each.plugin == plugin) return each.weight;
  }
  return std::nullopt;
}

bool has_filter(const Profile& profile, Plugin plugin) noexcept {
  return std::find(profile.filter.begin(), profile.filter.end(), plugin) != profile.filter.end();
}

}  // namespace tightfit::schedule
