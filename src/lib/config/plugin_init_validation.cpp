// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "config/fit_args.hpp"
#include "config/validation.hpp"
#include "core/policy.hpp"
#include "document/findings.hpp"

namespace tightfit {

namespace {

constexpr std::string_view kFitPlugins[] = {"NodeResourcesFit", "TightFit"};

// NodeResourcesFit validates its arguments when it is created, so only if it is enabled.
void validate_fit(const DecodedProfile& profile, const FieldPath& path, Findings& findings) {
  for (const std::string_view plugin : kFitPlugins) {
    const PluginArgs* args = profile.args_of(plugin);
    if (args == nullptr || args->args == nullptr || !args->readable) continue;
    if (!profile.plugins.enables(plugin)) continue;
    const FieldPath list = path.child("pluginConfig");
    const FieldPath entry = list.index(args->index);
    validate_scoring_args(*args->args, entry.child("args"), profile.plugins.semantics, findings);
  }
}

// A scheduler may have plugins that are not known here, but none with these names.
bool can_exist(std::string_view plugin) { return !plugin.empty() && plugin != "*"; }

void report(const EnabledPlugin& plugin, const FieldPath& list, Kind kind, std::string message,
            Findings& findings, FindingCode code = FindingCode::kGeneral) {
  findings.add(plugin.value->offset, list.index(plugin.index), Stage::kPluginInit, kind,
               std::move(message), {code, std::string(plugin.name)});
}

void validate_set(const PluginSet& set, ExtensionPoint point, Semantics semantics,
                  const FieldPath& plugins, Findings& findings) {
  const FieldPath at = plugins.child(extension_point_name(point));
  const FieldPath list = at.child("enabled");
  std::set<std::string_view> seen;
  for (const EnabledPlugin& plugin : set.enabled) {
    if (!can_exist(plugin.name)) {
      report(plugin, list, Kind::kNotSupported,
             "no plugin can have the name " + quoted(plugin.name), findings);
    } else if (is_known_plugin(plugin.name, semantics) &&
               !implements(plugin.name, point, semantics)) {
      report(plugin, list, Kind::kNotSupported,
             quoted(plugin.name) + " does nothing at " + std::string(extension_point_name(point)),
             findings, FindingCode::kExtensionPoint);
    } else if (!seen.insert(plugin.name).second) {
      report(plugin, list, Kind::kDuplicate, quoted(plugin.name) + " is enabled twice", findings);
    }
  }
}

bool contains(const PluginSet& set, std::string_view name) {
  return std::any_of(set.enabled.begin(), set.enabled.end(),
                     [name](const EnabledPlugin& plugin) { return plugin.name == name; });
}

// Whether multiPoint enables the plugin at the point. If the point itself enables or disables the
// plugin, that decides. A plugin that is not known here may implement any point.
bool expands_to(const ProfilePlugins& plugins, std::string_view name, ExtensionPoint point) {
  const PluginSet& set = plugins.at[static_cast<std::size_t>(point)];
  return !set.disables(name) && !contains(set, name) &&
         (implements(name, point, plugins.semantics) || !is_known_plugin(name, plugins.semantics));
}

bool expands_anywhere(const ProfilePlugins& plugins, std::string_view name) {
  for (std::size_t i = 0; i < extension_point_count(plugins.semantics); ++i) {
    if (expands_to(plugins, name, static_cast<ExtensionPoint>(i))) return true;
  }
  return false;
}

void validate_multi_point(const ProfilePlugins& plugins, const FieldPath& path,
                          Findings& findings) {
  const FieldPath at = path.child("multiPoint");
  const FieldPath list = at.child("enabled");
  std::map<std::string_view, const EnabledPlugin*> seen;
  for (const EnabledPlugin& plugin : plugins.multi_point.enabled) {
    if (!can_exist(plugin.name)) {
      report(plugin, list, Kind::kNotSupported,
             "no plugin can have the name " + quoted(plugin.name), findings);
      continue;
    }
    const auto [first, fresh] = seen.try_emplace(plugin.name, &plugin);
    if (fresh || !expands_anywhere(plugins, plugin.name)) continue;
    // If a name is repeated, the last entry has replaced the default and comes first.
    const EnabledPlugin* later = &plugin;
    if (later->index < first->second->index) std::swap(later, first->second);
    report(*later, list, Kind::kDuplicate, quoted(plugin.name) + " is enabled twice", findings);
  }
}

struct Count {
  std::size_t known = 0;
  bool open = false;  // plugins that are not known here may increase the number
};

Count count_at(const ProfilePlugins& plugins, ExtensionPoint point) {
  Count count;
  count.known = plugins.at[static_cast<std::size_t>(point)].enabled.size();
  for (const EnabledPlugin& plugin : plugins.multi_point.enabled) {
    if (!expands_to(plugins, plugin.name, point)) continue;
    if (is_known_plugin(plugin.name, plugins.semantics)) {
      ++count.known;
    } else {
      count.open = true;
    }
  }
  return count;
}

// The sum of the weights must not overflow. Positive 32-bit weights cannot overflow it, but the
// scheduler's check also fails if the sum is negative and another plugin follows.
void validate_weights(const ProfilePlugins& plugins, ExtensionPoint point, const FieldPath& path,
                      Findings& findings) {
  std::vector<EnabledPlugin> list = plugins.at[static_cast<std::size_t>(point)].enabled;
  const auto& multi_point = plugins.multi_point.enabled;
  list.insert(list.end(), multi_point.begin(), multi_point.end());
  std::set<std::string_view> seen;
  const EnabledPlugin* negative = nullptr;
  std::int64_t total = 0;
  for (const EnabledPlugin& plugin : list) {
    const bool scores = implements(plugin.name, point, plugins.semantics);
    if (!scores || !seen.insert(plugin.name).second) continue;
    if (total < 0) {
      const FieldPath at = path.child(extension_point_name(point));
      findings.add(field_offset(*negative->value, "weight"), at, Stage::kPluginInit, Kind::kInvalid,
                   "weights must not be negative, got " + std::to_string(negative->weight) +
                       " for " + quoted(negative->name));
      return;
    }
    if (plugin.weight < 0) negative = &plugin;
    total += (plugin.weight == 0 ? 1 : plugin.weight) * kMaxNodeScore;
  }
}

}  // namespace

void validate_plugin_init(const DecodedProfile& profile, const FieldPath& path,
                          Findings& findings) {
  validate_fit(profile, path, findings);
  if (profile.value == nullptr) return;
  const FieldPath plugins = path.child("plugins");
  const Value* configured = field(profile.value, "plugins", findings);
  if (configured == nullptr) return;
  const Semantics semantics = profile.plugins.semantics;
  for (std::size_t i = 0; i < extension_point_count(semantics); ++i) {
    validate_set(profile.plugins.at[i], static_cast<ExtensionPoint>(i), semantics, plugins,
                 findings);
  }
  validate_multi_point(profile.plugins, plugins, findings);
  FieldReporter reporter(configured, plugins, findings, Stage::kPluginInit);
  const Count sorters = count_at(profile.plugins, ExtensionPoint::kQueueSort);
  if (sorters.known > 1 || (sorters.known == 0 && !sorters.open)) {
    reporter.report("queueSort", Kind::kInvalid,
                    "exactly one plugin must sort the queue, got " + std::to_string(sorters.known));
  }
  const Count binders = count_at(profile.plugins, ExtensionPoint::kBind);
  if (binders.known == 0 && !binders.open) {
    reporter.report("bind", Kind::kRequired, "at least one plugin must bind pods, got none");
  }
  if (semantics < Semantics::k138 &&
      count_at(profile.plugins, ExtensionPoint::kPlacementGenerate).known > 1) {
    reporter.report("placementGenerate", Kind::kInvalid,
                    "at most one plugin may generate placements");
  }
  validate_weights(profile.plugins, ExtensionPoint::kScore, plugins, findings);
  validate_weights(profile.plugins, ExtensionPoint::kPlacementScore, plugins, findings);
}

}  // namespace tightfit
