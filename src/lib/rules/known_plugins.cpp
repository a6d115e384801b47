// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <span>
#include <string_view>
#include <vector>

#include "base/names.hpp"
#include "config/enabled_plugins.hpp"
#include "config/fit_args.hpp"
#include "core/policy.hpp"
#include "document/findings.hpp"
#include "rules/rules.hpp"

namespace tightfit {

namespace {

bool is_declared(const LintOptions& options, std::string_view name) {
  return std::find(options.plugins.begin(), options.plugins.end(), name) != options.plugins.end();
}

}  // namespace

bool has_plugin(const LintOptions& options, std::string_view name) {
  if (is_declared(options, name)) return true;
  if (name == kTightFit || name == kDeletionCostPlugin || name == kCyclePlugin ||
      name == kReplicasPlugin || name == "TightFitPodTopologySpread" ||
      name == "TightFitInterPodAffinity") {
    return options.target.kind == TargetKind::kTightFit;
  }
  return is_known_plugin(name, options.target.semantics);
}

std::string nearest_plugin(const LintOptions& options, std::string_view name) {
  std::vector<std::string_view> candidates = known_plugins(options.target.semantics);
  std::erase_if(candidates, [&](std::string_view each) { return !has_plugin(options, each); });
  candidates.insert(candidates.end(), options.plugins.begin(), options.plugins.end());
  const std::string_view nearest = nearest_name(name, candidates);
  // Such as the kind of a plugin's arguments.
  return std::string(nearest.empty() ? related_name(name, candidates) : nearest);
}

// Sources: "Scheduler configuration migrations" of the Kubernetes documentation; for the names of a
// Policy the registry that turned them into plugins (legacy_registry.go, 1.22).

namespace {

constexpr std::string_view kLimits = "NodeVolumeLimits";
constexpr std::string_view kMost = "MostAllocated";

constexpr std::string_view kUseLeast =
    "use NodeResourcesFit with scoringStrategy.type LeastAllocated";
constexpr std::string_view kUseMost =
    "use NodeResourcesFit with scoringStrategy.type MostAllocated";
constexpr std::string_view kUseRatio =
    "use NodeResourcesFit with scoringStrategy.type RequestedToCapacityRatio";
constexpr std::string_view kUseSpread = "use PodTopologySpread, which spreads by default";
constexpr std::string_view kUseLimits = "use NodeVolumeLimits, which covers all CSI drivers";
constexpr std::string_view kUseTaints = "use taints on the nodes";
constexpr std::string_view kUseNodeAffinity = "use NodeAffinity and its addedAffinity";
constexpr std::string_view kUseInter = "use InterPodAffinity and affinity in the pods";
constexpr std::string_view kSame = "";  // the successor's name says it all

constexpr RetiredPlugin kRetired[] = {
    {"NodeResourcesLeastAllocated", kFit, kLeast, kUseLeast},
    {"NodeResourcesMostAllocated", kFit, kMost, kUseMost},
    {"RequestedToCapacityRatio", kFit, kRatio, kUseRatio},
    {"SelectorSpread", kSpread, {}, kUseSpread},
    {"DefaultPodTopologySpread", kSpread, {}, kUseSpread},
    {"NodeLabel", {}, {}, kUseNodeAffinity},
    {"ServiceAffinity", {}, {}, kUseInter},
    {"NodePreferAvoidPods", {}, {}, kUseTaints},
    {"NodeResourceLimits", {}, {}, "nothing replaces it"},
    {"AzureDiskLimits", kLimits, {}, kUseLimits},
    {"CinderLimits", kLimits, {}, kUseLimits},
    {"EBSLimits", kLimits, {}, kUseLimits},
    {"GCEPDLimits", kLimits, {}, kUseLimits},
};

constexpr RetiredPlugin kPredicates[] = {
    {"CheckNodeUnschedulable", "NodeUnschedulable", {}, kSame},
    {"CheckVolumeBinding", "VolumeBinding", {}, kSame},
    {"EvenPodsSpread", kSpread, {}, kSame},
    {"HostName", "NodeName", {}, kSame},
    {"MatchInterPodAffinity", kInter, {}, kSame},
    {"MatchNodeSelector", "NodeAffinity", {}, kSame},
    {"MaxAzureDiskVolumeCount", kLimits, {}, kUseLimits},
    {"MaxCSIVolumeCountPred", kLimits, {}, kSame},
    {"MaxCinderVolumeCount", kLimits, {}, kUseLimits},
    {"MaxEBSVolumeCount", kLimits, {}, kUseLimits},
    {"MaxGCEPDVolumeCount", kLimits, {}, kUseLimits},
    {"NoDiskConflict", "VolumeRestrictions", {}, kSame},
    {"NoVolumeZoneConflict", "VolumeZone", {}, kSame},
    {"PodFitsHostPorts", "NodePorts", {}, kSame},
    {"PodFitsPorts", "NodePorts", {}, kSame},
    {"PodFitsResources", kFit, {}, kSame},
    {"PodToleratesNodeTaints", "TaintToleration", {}, kSame},
    {"CheckNodeLabelPresence", {}, {}, kUseNodeAffinity},
    {"CheckServiceAffinity", {}, {}, kUseInter},
    {"GeneralPredicates", {}, {}, "use NodeResourcesFit, NodeName, NodePorts and NodeAffinity"},
};

constexpr RetiredPlugin kPriorities[] = {
    {"BalancedResourceAllocation", "NodeResourcesBalancedAllocation", {}, kSame},
    {"EvenPodsSpreadPriority", kSpread, {}, kSame},
    {"ImageLocalityPriority", "ImageLocality", {}, kSame},
    {"InterPodAffinityPriority", kInter, {}, kSame},
    {"LeastRequestedPriority", kFit, kLeast, kUseLeast},
    {"MostRequestedPriority", kFit, kMost, kUseMost},
    {"NodeAffinityPriority", "NodeAffinity", {}, kSame},
    {"NodePreferAvoidPodsPriority", {}, {}, kUseTaints},
    {"RequestedToCapacityRatioPriority", kFit, kRatio, kUseRatio},
    {"SelectorSpreadPriority", kSpread, {}, kUseSpread},
    {"ServiceSpreadingPriority", kSpread, {}, kUseSpread},
    {"TaintTolerationPriority", "TaintToleration", {}, kSame},
    {"EqualPriority", {}, {}, "nothing replaces it"},
};

const RetiredPlugin* find_retired(std::span<const RetiredPlugin> table, std::string_view name) {
  for (const RetiredPlugin& plugin : table) {
    if (plugin.name == name) return &plugin;
  }
  return nullptr;
}

}  // namespace

std::string advice_on(const RetiredPlugin& retired) {
  if (!retired.advice.empty()) return std::string(retired.advice);
  return "use " + std::string(retired.successor);
}

const RetiredPlugin* find_predicate(std::string_view name) {
  return find_retired(kPredicates, name);
}

const RetiredPlugin* find_priority(std::string_view name) {
  return find_retired(kPriorities, name);
}

const RetiredPlugin* find_retired_plugin(std::string_view name) {
  const RetiredPlugin* found = find_retired(kRetired, name);
  if (found == nullptr) found = find_predicate(name);
  return found != nullptr ? found : find_priority(name);
}

namespace {

void visit_profile(const RuleInput& input, std::size_t index, const FieldPath& path,
                   const std::function<void(const FitArgs&)>& visit) {
  const DecodedProfile& profile = input.config.profiles[index];
  const FieldPath list = path.child("pluginConfig");
  for (const PluginArgs& entry : profile.args) {
    const bool fit = entry.plugin == "NodeResourcesFit" || entry.plugin == "TightFit";
    if (!fit || entry.args == nullptr || !entry.readable) continue;
    const FieldPath at = list.index(entry.index);
    const FieldPath args = at.child("args");
    const Value* strategy = field(entry.args, "scoringStrategy", input.findings());
    visit({*entry.args, strategy, args, &profile, index, entry.plugin});
  }
}

}  // namespace

void for_each_fit_args(const RuleInput& input, const std::function<void(const FitArgs&)>& visit) {
  const FieldPath top;
  if (input.config.bare_args && input.config.decoded) {
    const Value& args = *input.root();
    visit({args, field(&args, "scoringStrategy", input.findings()), top, nullptr, 0,
           "NodeResourcesFit"});
  }
  const FieldPath profiles = top.child("profiles");
  for (std::size_t i = 0; i < input.config.profiles.size(); ++i) {
    visit_profile(input, i, profiles.index(i), visit);
  }
}

void for_each_strategy(const RuleInput& input, const std::function<void(const FitArgs&)>& visit) {
  for_each_fit_args(input, [&](const FitArgs& fit) {
    visit(fit);
    if (!is_tightfit_args(fit.args)) return;
    const FieldPath list = fit.path.child("rules");
    const auto& rules = list_field(&fit.args, "rules", input.findings());
    for (std::size_t i = 0; i < rules.size(); ++i) {
      const FieldPath rule = list.index(i);
      visit({fit.args, field(rules[i], "scoringStrategy", input.findings()), rule, fit.profile,
             fit.profile_index, fit.plugin});
    }
  });
}

bool scores(const FitArgs& fit) {
  return fit.profile == nullptr || score_weights(fit.profile->plugins).count(fit.plugin) != 0;
}

bool scores_only_placements(const FitArgs& fit, const Findings& findings) {
  if (scores(fit) || score_weights(fit.profile->plugins).count("TightFit") == 0) return false;
  const Value* type = field(fit.strategy, "type", findings);
  return type != nullptr && type->text == strategy_name(ScoringStrategyType::kMostAllocated);
}

std::string_view scheduler_of(const FitArgs& fit) {
  return fit.profile == nullptr ? std::string_view("default-scheduler") : fit.profile->name;
}

bool scores_extended_only(const FitArgs& fit, const Findings& findings) {
  const auto& resources = list_field(fit.strategy, "resources", findings);
  return !resources.empty() &&
         std::all_of(resources.begin(), resources.end(), [&](const Value* each) {
           return is_scalar_resource_name(string_field(each, "name", "", findings).value_or(""));
         });
}

bool packs(const FitArgs& fit, const Findings& findings) {
  const auto type = string_field(fit.strategy, "type", "", findings).value_or("");
  if (type == strategy_name(ScoringStrategyType::kMostAllocated)) return true;
  if (type != strategy_name(ScoringStrategyType::kRequestedToCapacityRatio)) return false;
  const auto shape = read_shape_points(fit, findings);
  return std::any_of(shape.begin(), shape.end(),
                     [&](const ShapePoint& point) { return point.score > shape.front().score; });
}

bool fills_nodes(const FitArgs& fit, const Findings& findings) {
  if (packs(fit, findings)) return true;
  return is_tightfit_args(fit.args) && string_field(fit.strategy, "type", "", findings) ==
                                           strategy_name(ScoringStrategyType::kBestFit);
}

DefaultSpreading default_spreading(const DecodedProfile& profile, const Findings& findings) {
  using enum DefaultSpreading;
  const PluginArgs* args = profile.args_of(kSpread);
  const Value* value = args == nullptr || !args->readable ? nullptr : args->args;
  if (string_field(value, "defaultingType", "System", findings) == "System") return kOverNodes;
  const auto& constraints = list_field(value, "defaultConstraints", findings);
  for (const Value* each : constraints) {
    const std::string_view key = string_field(each, "topologyKey", "", findings).value_or("");
    if (!key.starts_with("topology.kubernetes.io/")) return kOverNodes;
  }
  return constraints.empty() ? kNone : kOverZones;
}

std::vector<ShapePoint> read_shape_points(const FitArgs& fit, const Findings& findings) {
  const auto type = string_field(fit.strategy, "type", "", findings).value_or("");
  if (type != strategy_name(ScoringStrategyType::kRequestedToCapacityRatio)) return {};
  std::vector<ShapePoint> points;
  const Value* ratio = field(fit.strategy, "requestedToCapacityRatio", findings);
  std::int64_t before = -1;
  for (const Value* value : list_field(ratio, "shape", findings)) {
    const auto utilization = int_field(value, "utilization", 0, findings);
    const auto score = int_field(value, "score", 0, findings);
    if (!utilization || !score || findings.is_bad(value)) return {};
    if (*utilization <= before || *utilization > kMaxUtilization) return {};
    if (*score < 0 || *score > kMaxCustomPriorityScore) return {};
    before = *utilization;
    points.push_back({*utilization, *score, value});
  }
  return points;
}

}  // namespace tightfit
