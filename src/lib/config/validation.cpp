// SPDX-License-Identifier: Apache-2.0
#include "config/validation.hpp"

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "base/names.hpp"
#include "document/findings.hpp"

namespace tightfit {

namespace {

void validate_leader_election(const Value& election, const FieldPath& path, Findings& findings) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  if (!bool_field(&election, "leaderElect", true, findings).value_or(false)) return;
  FieldReporter reporter(&election, path, findings);
  const auto positive = [&](std::string_view name, std::int64_t fallback) {
    const auto value = duration_field(&election, name, fallback, findings);
    if (value && *value < 0) {
      reporter.report(name, Kind::kInvalid,
                      "must be greater than zero, got " + quoted(election.find(name)->text));
    }
    return value;
  };
  const auto lease = positive("leaseDuration", 15 * kSecond);
  const auto renew = positive("renewDeadline", 10 * kSecond);
  positive("retryPeriod", 2 * kSecond);
  if (lease && renew && *lease > 0 && *lease <= *renew) {
    const Value* given = election.find("leaseDuration");
    reporter.report("leaseDuration", "renewDeadline", Kind::kInvalid,
                    "must be greater than renewDeadline, got " +
                        (given == nullptr ? std::string("the default, 15s") : quoted(given->text)));
  }
  const auto lock = string_field(&election, "resourceLock", "", findings);
  if (lock && !lock->empty() && *lock != "leases") {
    reporter.report("resourceLock", Kind::kInvalid, "must be \"leases\", got " + quoted(*lock));
  }
}

void validate_backoff(const Value& root, const FieldPath& path, Findings& findings) {
  FieldReporter reporter(&root, path, findings);
  const auto initial = reporter.check_range("podInitialBackoffSeconds", 1, 1);
  const auto max = int_field(&root, "podMaxBackoffSeconds", 10, findings);
  if (initial && max && *max < *initial) {
    const bool given = root.find("podMaxBackoffSeconds") != nullptr;
    reporter.report("podMaxBackoffSeconds", "podInitialBackoffSeconds", Kind::kInvalid,
                    "must be at least podInitialBackoffSeconds, " + std::to_string(*initial) +
                        ", got " + (given ? "" : "the default, ") + std::to_string(*max));
  }
}

}  // namespace

void validate_percentage_of_placements(const Value* owner, const FieldPath& path,
                                       Semantics semantics, Findings& findings) {
  constexpr std::string_view kField = "percentageOfPlacementsToScore";
  if (semantics < Semantics::k138 || field(owner, kField, findings) == nullptr) return;
  FieldReporter(owner, path, findings)
      .report(kField, Kind::kForbidden,
              "needs the feature gate TopologyAwareWorkloadScheduling, which is off");
}

void validate_general(const Value& root, Semantics semantics, Findings& findings) {
  const FieldPath top;
  if (const Value* client = field(&root, "clientConnection", findings)) {
    const FieldPath path = top.child("clientConnection");
    FieldReporter(client, path, findings).check_range("burst", 0, 0);
  }
  if (const Value* election = field(&root, "leaderElection", findings)) {
    validate_leader_election(*election, top.child("leaderElection"), findings);
  }
  FieldReporter reporter(&root, top, findings);
  reporter.check_range("parallelism", 16, 1);
  reporter.check_range("percentageOfNodesToScore", 0, 0, 100);
  validate_percentage_of_placements(&root, top, semantics, findings);
  validate_backoff(root, top, findings);
}

void validate_configuration(const Value* root, const std::vector<DecodedProfile>& profiles,
                            const Source& source, Findings& findings) {
  if (root != nullptr) {
    validate_general(*root, source.semantics, findings);
    validate_extenders(*root, findings);
  }
  validate_profiles(profiles, findings);
  validate_queue_sort(profiles, source, findings);
  const FieldPath top;
  const FieldPath list = top.child("profiles");
  for (std::size_t i = 0; i < profiles.size(); ++i) {
    validate_plugin_init(profiles[i], list.index(i), findings);
  }
}

namespace {

void validate_managed_resources(const Value* extender, const FieldPath& path,
                                std::set<std::string_view>& seen, Findings& findings) {
  const FieldPath list = path.child("managedResources");
  const auto& resources = list_field(extender, "managedResources", findings);
  for (std::size_t i = 0; i < resources.size(); ++i) {
    const auto name = string_field(resources[i], "name", "", findings);
    if (!name) continue;
    const FieldPath entry = list.index(i);
    FieldReporter reporter(resources[i], entry, findings);
    std::string problem = qualified_name_problem(*name);
    if (problem.empty() && !is_extended_resource_name(*name)) {
      problem = "must be the name of an extended resource";
    }
    if (!problem.empty())
      reporter.report("name", Kind::kInvalid, problem + ", got " + quoted(*name));
    if (!seen.insert(*name).second) {
      reporter.report("name", Kind::kInvalid, "is managed by an extender twice: " + quoted(*name));
    }
  }
}

}  // namespace

void validate_extenders(const Value& root, Findings& findings) {
  const FieldPath top;
  const FieldPath list = top.child("extenders");
  const auto& extenders = list_field(&root, "extenders", findings);
  std::set<std::string_view> managed;
  std::size_t binders = 0;
  for (std::size_t i = 0; i < extenders.size(); ++i) {
    const FieldPath path = list.index(i);
    const auto prioritize = string_field(extenders[i], "prioritizeVerb", "", findings);
    if (prioritize && !prioritize->empty()) {
      FieldReporter(extenders[i], path, findings).check_range("weight", 0, 1);
    }
    binders += string_field(extenders[i], "bindVerb", "", findings).value_or("").empty() ? 0 : 1;
    validate_managed_resources(extenders[i], path, managed, findings);
  }
  if (binders > 1) {
    findings.add(field_offset(root, "extenders"), list, Stage::kValidation, Kind::kInvalid,
                 "only one extender may bind, got " + std::to_string(binders));
  }
}

namespace {

constexpr std::string_view kRemovedPlugins[] = {"AzureDiskLimits", "CinderLimits", "EBSLimits",
                                                "GCEPDLimits"};

bool is_removed(std::string_view plugin) {
  return std::find(std::begin(kRemovedPlugins), std::end(kRemovedPlugins), plugin) !=
         std::end(kRemovedPlugins);
}

std::string removed(std::string_view plugin) {
  return "must be a plugin that kube-scheduler still has, got " + quoted(plugin);
}

// This check skips multiPoint and, before 1.38, the extension points for placements.
bool looks_for_removed(ExtensionPoint point, Semantics semantics) {
  return semantics >= Semantics::k138 ||
         (point != ExtensionPoint::kPlacementGenerate && point != ExtensionPoint::kPlacementScore);
}

void validate_enabled(const DecodedProfile& profile, const FieldPath& path, Findings& findings) {
  const FieldPath plugins = path.child("plugins");
  for (std::size_t i = 0; i < kExtensionPointCount; ++i) {
    const auto point = static_cast<ExtensionPoint>(i);
    if (!looks_for_removed(point, profile.plugins.semantics)) continue;
    const FieldPath set = plugins.child(extension_point_name(point));
    const FieldPath list = set.child("enabled");
    for (const EnabledPlugin& plugin : profile.plugins.at[i].enabled) {
      if (!is_removed(plugin.name)) continue;
      findings.add(field_offset(*plugin.value, "name"), list.index(plugin.index),
                   Stage::kValidation, Kind::kInvalid, removed(plugin.name),
                   {FindingCode::kRemovedPlugin, std::string(plugin.name)});
    }
  }
}

void validate_entry(const PluginArgs& entry, const FieldPath& path, Semantics semantics,
                    Findings& findings) {
  if (is_removed(entry.plugin)) {
    findings.add(field_offset(*entry.entry, "name"), path, Stage::kValidation, Kind::kInvalid,
                 removed(entry.plugin), {FindingCode::kRemovedPlugin, std::string(entry.plugin)});
  } else if (entry.plugin == "NodeResourcesFitArgs") {
    // kube-scheduler expects this name by mistake, and no arguments are valid for it.
    findings.add(field_offset(*entry.entry, "args"), path.child("args"), Stage::kValidation,
                 Kind::kInvalid,
                 "the plugin is named \"NodeResourcesFit\", got " + quoted(entry.plugin));
  } else if (entry.args != nullptr && entry.readable) {
    validate_plugin_args(entry.plugin, *entry.args, path.child("args"), semantics, findings);
  }
}

void validate_plugin_config(const DecodedProfile& profile, const FieldPath& path,
                            Findings& findings) {
  const FieldPath list = path.child("pluginConfig");
  std::set<std::string_view> seen;
  for (const PluginArgs& entry : profile.args) {
    const FieldPath at = list.index(entry.index);
    if (!seen.insert(entry.plugin).second) {
      findings.add(field_offset(*entry.entry, "name"), at, Stage::kValidation, Kind::kDuplicate,
                   quoted(entry.plugin) + " is configured twice");
    }
    validate_entry(entry, at, profile.plugins.semantics, findings);
  }
}

}  // namespace

void validate_profiles(const std::vector<DecodedProfile>& profiles, Findings& findings) {
  const FieldPath top;
  const FieldPath list = top.child("profiles");
  std::map<std::string_view, std::size_t> names;
  for (std::size_t i = 0; i < profiles.size(); ++i) {
    const DecodedProfile& profile = profiles[i];
    if (profile.value == nullptr) continue;
    const FieldPath path = list.index(i);
    FieldReporter reporter(profile.value, path, findings);
    if (profile.name_known) {
      if (profile.name.empty()) {
        reporter.report(
            "schedulerName", Kind::kRequired,
            profiles.size() == 1 ? "must not be empty" : "required if there are several profiles");
      }
      const auto [first, fresh] = names.emplace(profile.name, i);
      if (!fresh) {
        reporter.report("schedulerName", Kind::kDuplicate,
                        "must differ from " + list.index(first->second).str() +
                            ".schedulerName, got " + quoted(profile.name));
      }
    }
    reporter.check_range("percentageOfNodesToScore", 0, 0, 100);
    validate_percentage_of_placements(profile.value, path, profile.plugins.semantics, findings);
    validate_enabled(profile, path, findings);
    validate_plugin_config(profile, path, findings);
  }
}

namespace {

const PluginSet& queue_sort(const DecodedProfile& profile) {
  return profile.plugins.at[static_cast<std::size_t>(ExtensionPoint::kQueueSort)];
}

bool equal_sets(const PluginSet& a, const PluginSet& b) {
  return a.disabled == b.disabled &&
         std::equal(a.enabled.begin(), a.enabled.end(), b.enabled.begin(), b.enabled.end(),
                    [](const EnabledPlugin& x, const EnabledPlugin& y) {
                      return x.name == y.name && x.weight == y.weight;
                    });
}

bool equal_values(const Value& a, const Value& b);

// The entries that count, by key.
std::vector<const Member*> sorted_members(const Value& value) {
  std::vector<const Member*> entries;
  for (const Member& entry : value.members) {
    if (!entry.shadowed) entries.push_back(&entry);
  }
  std::stable_sort(entries.begin(), entries.end(),
                   [](const Member* a, const Member* b) { return a->key < b->key; });
  return entries;
}

bool equal_members(const Value& a, const Value& b) {
  const auto count = [](const Value& value) {
    return std::count_if(value.members.begin(), value.members.end(),
                         [](const Member& entry) { return !entry.shadowed; });
  };
  if (count(a) != count(b)) return false;  // first, since sorting is repeated for each profile
  const auto in_a = sorted_members(a);
  const auto in_b = sorted_members(b);
  return std::equal(in_a.begin(), in_a.end(), in_b.begin(), in_b.end(),
                    [](const Member* x, const Member* y) {
                      return x->key == y->key && equal_values(*x->value, *y->value);
                    });
}

bool equal_values(const Value& a, const Value& b) {
  return a.kind == b.kind && a.boolean == b.boolean && a.real == b.real && a.integer == b.integer &&
         (a.kind != ValueKind::kString || a.text == b.text) && equal_members(a, b) &&
         std::equal(a.items.begin(), a.items.end(), b.items.begin(), b.items.end(),
                    [](const Value* x, const Value* y) { return equal_values(*x, *y); });
}

// kube-scheduler compares the arguments of an unknown plugin as text. Arguments in YAML have been
// turned into JSON of one form before.
bool equal_args(const Value* a, const Value* b, const Source& source) {
  if (a == nullptr || b == nullptr) return a == b;
  if (!source.json) return equal_values(*a, *b);
  const auto written = [&](const Value& value) {
    return source.text.substr(value.offset, value.end - value.offset);
  };
  return written(*a) == written(*b);
}

// Reports the entries of `profile` for the plugin that sorts the queue whose arguments differ from
// `args`, the first profile's.
void compare_args(const DecodedProfile& profile, std::string_view sorter, const Value* args,
                  const FieldPath& path, Stage stage, const Source& source, Findings& findings) {
  const FieldPath list = path.child("pluginConfig");
  for (const PluginArgs& entry : profile.args) {
    if (entry.plugin != sorter || equal_args(args, entry.args, source)) continue;
    const FieldPath at = list.index(entry.index);
    findings.add(field_offset(*entry.entry, "args"), at.child("args"), stage, Kind::kInvalid,
                 "the plugin that sorts the queue must have the same arguments in all profiles");
  }
}

// A sorter that multiPoint enables is compared when the profiles are created. There missing
// arguments count as a difference, too.
void compare_default_sorter(const std::vector<DecodedProfile>& profiles, const FieldPath& list,
                            const Source& source, Findings& findings) {
  constexpr std::string_view kSorter = "PrioritySort";
  const PluginArgs* first = profiles.front().args_of(kSorter);
  const Value* args = first == nullptr ? nullptr : first->args;
  for (std::size_t i = 1; i < profiles.size(); ++i) {
    const FieldPath path = list.index(i);
    if (profiles[i].args_of(kSorter) != nullptr) {
      compare_args(profiles[i], kSorter, args, path, Stage::kPluginInit, source, findings);
    } else if (args != nullptr) {
      const Value& profile = *profiles[i].value;
      findings.add(field_offset(profile, "pluginConfig"), path.child("pluginConfig"),
                   Stage::kPluginInit, Kind::kRequired,
                   "must have the arguments of PrioritySort that the first profile has");
    }
  }
}

}  // namespace

void validate_queue_sort(const std::vector<DecodedProfile>& profiles, const Source& source,
                         Findings& findings) {
  const FieldPath top;
  const FieldPath list = top.child("profiles");
  const PluginSet& first = queue_sort(profiles.front());
  if (first.enabled.size() > 1) {
    const FieldPath profile = list.index(0);
    const FieldPath plugins = profile.child("plugins");
    const FieldPath set = plugins.child("queueSort");
    findings.add(first.enabled[1].value->offset, set.child("enabled"), Stage::kValidation,
                 Kind::kInvalid,
                 "only one plugin may sort the queue, got " + std::to_string(first.enabled.size()));
  }
  const std::string_view sorter = first.enabled.empty() ? "" : first.enabled.front().name;
  const Value* args = nullptr;
  for (const PluginArgs& entry : profiles.front().args) {
    if (!sorter.empty() && entry.plugin == sorter) args = entry.args;
  }
  for (std::size_t i = 1; i < profiles.size(); ++i) {
    const FieldPath profile = list.index(i);
    if (!equal_sets(first, queue_sort(profiles[i]))) {
      const Value* plugins = field(profiles[i].value, "plugins", findings);
      const FieldPath path = profile.child("plugins");
      const Value& owner = plugins == nullptr ? *profiles[i].value : *plugins;
      findings.add(field_offset(owner, "queueSort"), path.child("queueSort"), Stage::kValidation,
                   Kind::kInvalid,
                   "must be the same in all profiles, but differs from the first one");
    }
    compare_args(profiles[i], sorter, args, profile, Stage::kValidation, source, findings);
  }
  if (first.enabled.empty()) compare_default_sorter(profiles, list, source, findings);
}

}  // namespace tightfit
