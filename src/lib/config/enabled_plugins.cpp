// SPDX-License-Identifier: Apache-2.0
#include "config/enabled_plugins.hpp"

#include <algorithm>
#include <initializer_list>

#include "document/findings.hpp"

namespace tightfit {

namespace {

using enum ExtensionPoint;
using enum Semantics;

constexpr std::string_view kNames[kExtensionPointCount] = {
    "preEnqueue",
    "queueSort",
    "preFilter",
    "filter",
    "postFilter",
    "preScore",
    "score",
    "reserve",
    "permit",
    "preBind",
    "bind",
    "postBind",
    "placementGenerate",
    "placementScore",
    "podGroupPostFilter",
    "placementFeasible",
};

constexpr std::uint32_t bit(ExtensionPoint point) {
  return std::uint32_t{1} << static_cast<unsigned>(point);
}

constexpr std::uint32_t points(std::initializer_list<ExtensionPoint> list) {
  std::uint32_t mask = 0;
  for (const ExtensionPoint point : list) mask |= bit(point);
  return mask;
}

// The first and the last release that a row applies to.
struct Releases {
  Semantics first = k134;
  Semantics last = k138;
  constexpr bool have(Semantics semantics) const { return first <= semantics && semantics <= last; }
};

struct PluginRow {
  std::string_view name;
  std::uint32_t points;
  Releases in = {};
};

constexpr std::uint32_t kFilters = points({kPreFilter, kFilter});
constexpr std::uint32_t kFiltersAndScores = points({kPreFilter, kFilter, kPreScore, kScore});
constexpr std::uint32_t kPreempts = points({kPreEnqueue, kPostFilter, kPodGroupPostFilter});
constexpr std::uint32_t kClaims = kFilters | kPreempts | points({kReserve, kPreBind});

// A plugin may implement a point that does not exist yet in its release.
// Source: NewInTreeRegistry and the interfaces that each plugin's type implements.
constexpr PluginRow kPlugins[] = {
    {"DefaultBinder", points({kBind})},
    {"DefaultPreemption", kPreempts, {.last = k137}},
    {"DefaultPreemption", kPreempts | points({kReserve}), {.first = k138}},
    {"DeferredPodScheduling", kFilters | points({kPermit}), {k137, k137}},
    {"DeferredPodScheduling", kFilters | points({kBind}), {.first = k138}},
    {"DynamicResources", kClaims, {.last = k134}},
    {"DynamicResources", kClaims | points({kScore}), {.first = k135}},
    {"GangScheduling", points({kPermit, kPreEnqueue, kReserve}), {k135, k135}},
    {"GangScheduling", points({kPermit, kPreEnqueue}), {k136, k137}},
    {"GangScheduling", points({kPlacementFeasible, kPreEnqueue}), {.first = k138}},
    {"ImageLocality", points({kScore})},
    {"InterPodAffinity", kFiltersAndScores},
    {"NodeAffinity", kFiltersAndScores},
    {"NodeDeclaredFeatures", kFilters, {.first = k135}},
    {"NodeName", points({kFilter}), {.last = k136}},
    {"NodeName", kFilters, {.first = k137}},
    {"NodePorts", kFilters},
    {"NodeResourcesBalancedAllocation", points({kPreScore, kScore})},
    {"NodeResourcesFit", kFiltersAndScores | points({kPlacementScore})},
    {"NodeUnschedulable", points({kFilter}), {.last = k136}},
    {"NodeUnschedulable", kFilters, {k137, k137}},
    {"NodeUnschedulable", points({kFilter}), {.first = k138}},
    {"NodeVolumeLimits", kFilters},
    {"PodGroupPodsCount", points({kPlacementScore}), {.first = k136}},
    {"PodTopologySpread", kFiltersAndScores},
    {"PrioritySort", points({kQueueSort})},
    {"SchedulingGates", points({kPreEnqueue})},
    {"TaintToleration", points({kFilter, kPreScore, kScore}), {.last = k136}},
    {"TaintToleration", kFiltersAndScores, {k137, k137}},
    {"TaintToleration", points({kFilter, kPreScore, kScore}), {.first = k138}},
    {"TightFit", points({kPreScore, kScore})},
    {kDeletionCostPlugin, points({kBind})},
    {kReplicasPlugin, points({kPreScore, kScore})},
    {"TopologyPlacementGenerator", points({kPlacementGenerate}), {.first = k136}},
    {"VolumeBinding", kFiltersAndScores | points({kReserve, kPreBind})},
    {"VolumeRestrictions", kFilters},
    {"VolumeZone", kFilters},
};

struct DefaultRow {
  DefaultPlugin plugin;
  Releases in = {};
};

constexpr DefaultRow kDefaultRows[] = {
    {{"SchedulingGates", 0}},
    {{"PrioritySort", 0}},
    {{"NodeUnschedulable", 0}, {.last = k136}},
    {{"NodeName", 0}},
    {{"NodeUnschedulable", 0}, {.first = k137}},
    {{"TaintToleration", 3}},
    {{"NodeAffinity", 2}},
    {{"NodePorts", 0}},
    {{"DeferredPodScheduling", 0}, {.first = k138}},
    {{"NodeResourcesFit", 1}},
    {{"VolumeRestrictions", 0}},
    {{"NodeVolumeLimits", 0}},
    {{"VolumeBinding", 0}},
    {{"VolumeZone", 0}},
    {{"PodTopologySpread", 2}},
    {{"InterPodAffinity", 2}},
    {{"DynamicResources", 0}, {.last = k134}},
    {{"DynamicResources", 2}, {.first = k135}},
    {{"DefaultPreemption", 0}},
    {{"NodeResourcesBalancedAllocation", 1}},
    {{"ImageLocality", 1}},
    {{"DefaultBinder", 0}},
    {{"NodeDeclaredFeatures", 0}, {.first = k136}},
};

const PluginRow* find(std::string_view name, Semantics semantics) {
  for (const PluginRow& plugin : kPlugins) {
    if (plugin.name == name && plugin.in.have(semantics)) return &plugin;
  }
  return nullptr;
}

}  // namespace

std::string_view extension_point_name(ExtensionPoint point) {
  return kNames[static_cast<std::size_t>(point)];
}

bool is_known_plugin(std::string_view plugin, Semantics semantics) {
  return find(plugin, semantics) != nullptr;
}

std::vector<std::string_view> known_plugins(Semantics semantics) {
  std::vector<std::string_view> names;
  for (const PluginRow& plugin : kPlugins) {
    if (plugin.in.have(semantics)) names.push_back(plugin.name);
  }
  return names;
}

bool implements(std::string_view plugin, ExtensionPoint point, Semantics semantics) {
  if (static_cast<std::size_t>(point) >= extension_point_count(semantics)) return false;
  const PluginRow* found = find(plugin, semantics);
  return found != nullptr && (found->points & bit(point)) != 0;
}

std::vector<DefaultPlugin> default_plugins(Semantics semantics) {
  std::vector<DefaultPlugin> plugins;
  for (const DefaultRow& row : kDefaultRows) {
    if (row.in.have(semantics)) plugins.push_back(row.plugin);
  }
  return plugins;
}

namespace {

bool contains(const std::vector<EnabledPlugin>& plugins, std::string_view name) {
  return std::any_of(plugins.begin(), plugins.end(),
                     [name](const EnabledPlugin& plugin) { return plugin.name == name; });
}

PluginSet read_set(const Value* set, const Findings& findings) {
  PluginSet result;
  const auto& enabled = list_field(set, "enabled", findings);
  for (std::size_t i = 0; i < enabled.size(); ++i) {
    if (findings.is_bad(enabled[i])) continue;
    const auto name = string_field(enabled[i], "name", "", findings);
    if (!name) continue;
    const auto weight = int_field(enabled[i], "weight", 0, findings);
    result.enabled.push_back({*name, weight.value_or(0), enabled[i], i});
  }
  for (const Value* item : list_field(set, "disabled", findings)) {
    if (const auto name = string_field(item, "name", "", findings)) {
      result.disabled.push_back(*name);
    }
  }
  return result;
}

// The defaults come first, each replaced by the last configured plugin with its name. The others
// follow.
PluginSet merge_with_defaults(PluginSet custom, Semantics semantics) {
  PluginSet merged;
  std::vector<bool> used(custom.enabled.size(), false);
  for (const DefaultPlugin& plugin : default_plugins(semantics)) {
    if (custom.disables(plugin.name)) continue;
    const auto last =
        std::find_if(custom.enabled.rbegin(), custom.enabled.rend(),
                     [&](const EnabledPlugin& enabled) { return enabled.name == plugin.name; });
    if (last == custom.enabled.rend()) {
      merged.enabled.push_back({plugin.name, plugin.weight, nullptr, 0});
    } else {
      used[static_cast<std::size_t>(custom.enabled.rend() - last - 1)] = true;
      merged.enabled.push_back(*last);
    }
  }
  for (std::size_t i = 0; i < custom.enabled.size(); ++i) {
    if (!used[i]) merged.enabled.push_back(custom.enabled[i]);
  }
  merged.disabled = std::move(custom.disabled);
  return merged;
}

}  // namespace

bool PluginSet::disables(std::string_view name) const {
  return std::any_of(disabled.begin(), disabled.end(),
                     [name](std::string_view entry) { return entry == name || entry == "*"; });
}

bool ProfilePlugins::enables(std::string_view name) const {
  return contains(multi_point.enabled, name) ||
         std::any_of(std::begin(at), std::end(at),
                     [name](const PluginSet& set) { return contains(set.enabled, name); });
}

bool ProfilePlugins::enables_at(std::string_view name, ExtensionPoint point) const {
  const PluginSet& set = at[static_cast<std::size_t>(point)];
  return contains(set.enabled, name) || (contains(multi_point.enabled, name) &&
                                         !set.disables(name) && implements(name, point, semantics));
}

ProfilePlugins merge_plugins(const Value* plugins, Semantics semantics, const Findings& findings) {
  ProfilePlugins merged;
  merged.semantics = semantics;
  merged.multi_point =
      merge_with_defaults(read_set(field(plugins, "multiPoint", findings), findings), semantics);
  for (std::size_t i = 0; i < extension_point_count(semantics); ++i) {
    const auto point = static_cast<ExtensionPoint>(i);
    merged.at[i] = read_set(field(plugins, extension_point_name(point), findings), findings);
  }
  if (semantics >= Semantics::k138) {
    constexpr auto kReserve = static_cast<std::size_t>(ExtensionPoint::kReserve);
    merged.at[kReserve].disabled.push_back("DefaultPreemption");
  }
  return merged;
}

std::vector<EnabledPlugin> plugins_at(const ProfilePlugins& plugins, ExtensionPoint point) {
  const PluginSet& own = plugins.at[static_cast<std::size_t>(point)];
  const auto expands = [&](const EnabledPlugin& plugin) {
    return !own.disables(plugin.name) && implements(plugin.name, point, plugins.semantics);
  };
  std::vector<EnabledPlugin> result;
  std::vector<EnabledPlugin> others;
  for (const EnabledPlugin& plugin : own.enabled) {
    const bool overrides = contains(plugins.multi_point.enabled, plugin.name) && expands(plugin);
    (overrides ? result : others).push_back(plugin);
  }
  for (const EnabledPlugin& plugin : plugins.multi_point.enabled) {
    if (expands(plugin) && !contains(own.enabled, plugin.name)) result.push_back(plugin);
  }
  result.insert(result.end(), others.begin(), others.end());
  return result;
}

bool sets_deletion_cost(const ProfilePlugins& plugins) {
  for (const EnabledPlugin& plugin : plugins_at(plugins, ExtensionPoint::kBind)) {
    if (plugin.name == kDeletionCostPlugin) return true;
    if (plugin.name == "DefaultBinder") break;
  }
  return false;
}

std::map<std::string_view, std::int64_t> score_weights(const ProfilePlugins& plugins) {
  std::map<std::string_view, std::int64_t> weights;
  for (const EnabledPlugin& plugin : plugins_at(plugins, ExtensionPoint::kScore)) {
    weights.try_emplace(plugin.name, plugin.weight == 0 ? 1 : plugin.weight);
  }
  return weights;
}

}  // namespace tightfit
