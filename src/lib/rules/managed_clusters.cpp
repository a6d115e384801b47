// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <string>

#include "document/document.hpp"
#include "document/findings.hpp"
#include "rules/rules.hpp"
#include "rules/verdict.hpp"

// What Amazon EKS takes: kubeSchedulerConfig.nodeResourcesFit.scoringStrategy with a type, which is
// LeastAllocated or MostAllocated, and at most 100 resources with a name of 1 to 253 characters and
// a weight of 1 to 100. Source: Amazon EKS API reference, ScoringStrategy and ResourceWeight, 2026.
// The names of resources are from the EKS user guide, "Advanced Kubernetes control plane
// configuration".

namespace tightfit {

namespace {

constexpr std::size_t kMaxResources = 100;
constexpr std::size_t kMaxName = 253;
constexpr std::string_view kPlace =
    "EKS accepts only the scoringStrategy of NodeResourcesFit in the default profile";

using Names = std::initializer_list<std::string_view>;

// Reports the fields of `map` that are not in `allowed`.
void only(const RuleInput& input, const Value* map, const FieldPath& path, Names allowed) {
  if (map == nullptr) return;
  for (const Member& entry : map->members) {
    const bool ok = std::find(allowed.begin(), allowed.end(), entry.key) != allowed.end();
    if (ok || entry.shadowed || entry.value->kind == ValueKind::kNull) continue;
    input.problems.add(rules::kTargetEks, entry.offset, path.child(entry.key).str(),
                       std::string(kPlace));
  }
}

void check_resources(const RuleInput& input, const FitArgs& fit, const FieldPath& strategy) {
  const FieldPath list = strategy.child("resources");
  const auto& items = list_field(fit.strategy, "resources", input.findings());
  for (std::size_t i = 0; i < items.size(); ++i) {
    const FieldPath entry = list.index(i);
    if (i == kMaxResources) {
      input.problems.add(rules::kTargetEks, *items[i], entry, "EKS accepts at most 100 resources");
    }
    const Value* name = field(items[i], "name", input.findings());
    if (name != nullptr && (name->text.empty() || name->text.size() > kMaxName)) {
      input.problems.add(rules::kTargetEks, *name, entry.child("name"),
                         "EKS accepts names of 1 to 253 characters");
    } else if (name != nullptr && !eks_scores_resource(name->text)) {
      input.problems.add(rules::kTargetEks, *name, entry.child("name"),
                         "EKS scores only cpu, memory, nvidia.com/gpu, aws.amazon.com/neuron and "
                         "aws.amazon.com/neuroncore, got " +
                             quoted(name->text));
    }
    const Value* weight = field(items[i], "weight", input.findings());
    if (weight != nullptr && weight->integer == 0) {
      input.problems.add(rules::kTargetEks, *weight, entry.child("weight"),
                         "EKS accepts weights of 1 to 100, got 0");
    }
  }
}

void check_managed_strategy(const RuleInput& input, const FitArgs& fit) {
  only(input, &fit.args, fit.path, {"apiVersion", "kind", "scoringStrategy"});
  if (fit.strategy == nullptr) return;
  const FieldPath strategy = fit.path.child("scoringStrategy");
  const Value* type = field(fit.strategy, "type", input.findings());
  if (type != nullptr && type->text == "RequestedToCapacityRatio") {
    input.problems.add(rules::kTargetEks, *type, strategy.child("type"),
                       "EKS accepts only LeastAllocated and MostAllocated; MostAllocated is most "
                       "like a rising shape");
  }
  check_resources(input, fit, strategy);
}

void check_profile(const RuleInput& input, const DecodedProfile& profile, const FieldPath& path) {
  only(input, profile.value, path, {"schedulerName", "pluginConfig"});
  const Value* name = field(profile.value, "schedulerName", input.findings());
  if (name != nullptr && name->text != "default-scheduler") {
    input.problems.add(rules::kTargetEks, *name, path.child("schedulerName"), std::string(kPlace));
  }
  const FieldPath list = path.child("pluginConfig");
  for (const PluginArgs& entry : profile.args) {
    if (entry.plugin == "NodeResourcesFit") continue;
    const FieldPath at = list.index(entry.index);
    input.problems.add(rules::kTargetEks, field_offset(*entry.entry, "name"),
                       at.child("name").str(), std::string(kPlace));
  }
}

}  // namespace

bool eks_scores_resource(std::string_view name) {
  return name == "cpu" || name == "memory" || name == "nvidia.com/gpu" ||
         name == "aws.amazon.com/neuron" || name == "aws.amazon.com/neuroncore";
}

void lint_eks(const RuleInput& input) {
  const FieldPath top;
  const auto& profiles = input.config.profiles;
  if (!input.config.bare_args) only(input, input.root(), top, {"apiVersion", "kind", "profiles"});
  const FieldPath list = top.child("profiles");
  for (std::size_t i = 0; i < profiles.size(); ++i) {
    if (profiles[i].value == nullptr) continue;
    const FieldPath path = list.index(i);
    if (i > 0) {
      input.problems.add(rules::kTargetEks, *profiles[i].value, path, "EKS has one profile");
      continue;
    }
    check_profile(input, profiles[i], path);
  }
  for_each_fit_args(input, [&](const FitArgs& fit) {
    if (fit.profile_index == 0 && fit.plugin == "NodeResourcesFit")
      check_managed_strategy(input, fit);
  });
}

// What Azure AKS (Kubernetes 1.33 and later) takes: profiles of these 18 in-tree plugins,
// under any name but aks-system. Source: "Scheduler configuration concepts" and "Configure
// scheduler profiles" of the AKS documentation, 2025-09. What else a profile may hold is not
// documented and not checked.

namespace {

constexpr std::string_view kSystemProfile = "aks-system";
constexpr std::string_view kPlugins[] = {
    "DefaultBinder",      "DefaultPreemption",
    "ImageLocality",      "InterPodAffinity",
    "NodeAffinity",       "NodeName",
    "NodePorts",          "NodeResourcesBalancedAllocation",
    "NodeResourcesFit",   "NodeUnschedulable",
    "NodeVolumeLimits",   "PodTopologySpread",
    "PrioritySort",       "SchedulingGates",
    "TaintToleration",    "VolumeBinding",
    "VolumeRestrictions", "VolumeZone",
};

void check_plugin(const RuleInput& input, std::string_view name, const Value& value,
                  const FieldPath& path) {
  const bool allowed =
      std::find(std::begin(kPlugins), std::end(kPlugins), name) != std::end(kPlugins);
  if (allowed || name.empty() || name == "*") return;
  input.problems.add(rules::kTargetAks, value, path,
                     quoted(name) + " is not one of the 18 plugins that AKS lets you configure");
}

}  // namespace

void lint_aks(const RuleInput& input) {
  for_each_plugin_entry(input, [&](const PluginEntry& entry) {
    check_plugin(input, entry.name, entry.name_value, entry.path.child("name"));
  });
  const FieldPath top;
  const FieldPath profiles = top.child("profiles");
  for (std::size_t i = 0; i < input.config.profiles.size(); ++i) {
    const DecodedProfile& profile = input.config.profiles[i];
    const FieldPath path = profiles.index(i);
    const Value* name = field(profile.value, "schedulerName", input.findings());
    if (name != nullptr && name->text == kSystemProfile) {
      input.problems.add(rules::kTargetAks, *name, path.child("schedulerName"),
                         "AKS reserves the profile aks-system");
    }
    const FieldPath list = path.child("pluginConfig");
    for (const PluginArgs& entry : profile.args) {
      const Value* plugin = field(entry.entry, "name", input.findings());
      const FieldPath at = list.index(entry.index);
      if (plugin != nullptr) check_plugin(input, entry.plugin, *plugin, at.child("name"));
    }
  }
}

}  // namespace tightfit
