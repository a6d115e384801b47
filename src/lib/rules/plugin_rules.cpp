// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <string>
#include <vector>

#include "config/config_schema.hpp"
#include "config/enabled_plugins.hpp"
#include "config/fit_args.hpp"
#include "core/policy.hpp"
#include "document/findings.hpp"
#include "rules/edits.hpp"
#include "rules/rules.hpp"
#include "rules/verdict.hpp"

namespace tightfit {

namespace {

struct Set {
  const DecodedProfile& profile;
  std::optional<ExtensionPoint> point;
  const Value* value;
  const FieldPath& path;
};

void visit_list(const RuleInput& input, const Set& set, bool enabled,
                const PluginEntryVisitor& visit) {
  const std::string_view key = enabled ? "enabled" : "disabled";
  const FieldPath list = set.path.child(key);
  const auto& items = list_field(set.value, key, input.findings());
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (input.findings().is_bad(items[i])) continue;
    const Value* name = field(items[i], "name", input.findings());
    if (name == nullptr && items[i]->find("name") != nullptr) continue;  // of a wrong type
    const FieldPath path = list.index(i);
    const std::string_view text = name == nullptr ? std::string_view() : name->text;
    const Value& place = name == nullptr ? *items[i] : *name;
    visit({set.profile, set.point, enabled, text, *items[i], place, path, items});
  }
}

}  // namespace

std::string_view point_name(std::optional<ExtensionPoint> point) {
  return point ? extension_point_name(*point) : "multiPoint";
}

void for_each_plugin_entry(const RuleInput& input, const PluginEntryVisitor& visit) {
  const FieldPath top;
  const FieldPath profiles = top.child("profiles");
  for (std::size_t i = 0; i < input.config.profiles.size(); ++i) {
    const DecodedProfile& profile = input.config.profiles[i];
    const Value* plugins = field(profile.value, "plugins", input.findings());
    const FieldPath at = profiles.index(i);
    const FieldPath path = at.child("plugins");
    const auto visit_set = [&](std::optional<ExtensionPoint> point) {
      const std::string_view name = point_name(point);
      const FieldPath set_path = path.child(name);
      const Set set{profile, point, field(plugins, name, input.findings()), set_path};
      visit_list(input, set, true, visit);
      visit_list(input, set, false, visit);
    };
    visit_set(std::nullopt);
    for (std::size_t point = 0; point < kExtensionPointCount; ++point) {
      visit_set(static_cast<ExtensionPoint>(point));
    }
  }
}

// Unknown plugin names in enabled, disabled and pluginConfig.

namespace {

// A plugin's name in the text. If it is `enabled`, an unknown one keeps the scheduler from
// starting.
struct Name {
  std::string_view text;
  const Value& value;
  const FieldPath& path;
  bool enabled;
  const std::vector<const Value*>& list;
};

std::string effect(const Name& name) {
  return name.enabled ? "kube-scheduler does not start" : "the entry has no effect";
}

std::string retired_message(const RetiredPlugin& retired, const Name& name) {
  return quoted(retired.name) + " was removed from kube-scheduler, " + effect(name) + ": " +
         advice_on(retired);
}

void report_unknown(const RuleInput& input, const Name& name) {
  const Rule& rule = name.enabled ? rules::kUnknownPlugin : rules::kUnknownPluginIgnored;
  if (input.problems.full(rule)) return;
  const std::string nearest = nearest_plugin(input.options, name.text);
  std::string message = "there is no plugin " + quoted(name.text) + ", " + effect(name);
  std::vector<Edit> fix;
  const bool strategy = name.text == strategy_name(ScoringStrategyType::kLeastAllocated) ||
                        name.text == strategy_name(ScoringStrategyType::kMostAllocated);
  // The name of a fork often contains that of its original, and two changes or another first
  // letter already make a plausible name, such as ZoneAffinity.
  const bool is_slip =
      name.text.find(nearest) == std::string_view::npos &&
      name_distance(name.text, nearest) <= (name.text.starts_with(nearest[0]) ? 1U : 0U);
  if (input.options.assumes_own_plugins && !strategy && !is_slip) return;
  if (strategy) {
    message += "; it is a scoringStrategy.type of NodeResourcesFit";
  } else if (nearest.empty()) {
    message += "; if it is built into your scheduler, ";
    message += input.options.how_to_name_plugins;
  } else {
    message += "; did you mean " + quoted(nearest) + "?";
    // A list must not name a plugin twice.
    if (is_misspelling(name.text, nearest) && !lists_name(name.list, nearest, input.findings())) {
      fix = replace_token(input.text, name.value.offset, name.text, nearest);
    }
  }
  input.problems.add(rule, name.value, name.path, message, std::move(fix));
}

void check(const RuleInput& input, const Name& name) {
  if (name.text.empty() || name.text == "*" || has_plugin(input.options, name.text)) return;
  if (const RetiredPlugin* retired = find_retired_plugin(name.text)) {
    const Rule& rule = name.enabled ? rules::kRetiredPlugin : rules::kRetiredPluginIgnored;
    // kube-scheduler refuses some of them by name, which is reported already.
    if (input.problems.has(rules::kRetiredPlugin, name.value.offset)) return;
    input.problems.add(rule, name.value, name.path, retired_message(*retired, name));
    return;
  }
  report_unknown(input, name);
}

void check_plugin_config(const RuleInput& input, const DecodedProfile& profile,
                         const FieldPath& path) {
  const FieldPath list = path.child("pluginConfig");
  const auto& entries = list_field(profile.value, "pluginConfig", input.findings());
  for (const PluginArgs& entry : profile.args) {
    const Value* name = field(entry.entry, "name", input.findings());
    // If the plugin is enabled, it is reported there.
    if (name == nullptr || profile.plugins.enables(entry.plugin)) continue;
    if (entry.plugin == "NodeResourcesFitArgs") continue;  // kube-scheduler refuses it
    const FieldPath at = list.index(entry.index);
    check(input, {entry.plugin, *name, at.child("name"), false, entries});
  }
}

}  // namespace

void lint_plugin_names(const RuleInput& input) {
  for_each_plugin_entry(input, [&](const PluginEntry& entry) {
    check(input,
          {entry.name, entry.name_value, entry.path.child("name"), entry.enabled, entry.list});
  });
  const FieldPath top;
  const FieldPath profiles = top.child("profiles");
  for (std::size_t i = 0; i < input.config.profiles.size(); ++i) {
    check_plugin_config(input, input.config.profiles[i], profiles.index(i));
  }
}

void lint_scored_twice(const RuleInput& input) {
  for_each_plugin_entry(input, [&](const PluginEntry& entry) {
    const bool scores = !entry.point || *entry.point == ExtensionPoint::kScore;
    if (!entry.enabled || !scores || entry.name != kTightFit) return;
    if (!has_plugin(input.options, kTightFit)) return;
    if (input.problems.full(rules::kScoredTwice)) return;
    const auto weights = score_weights(entry.profile.plugins);
    if (weights.count(kTightFit) == 0 || weights.count("NodeResourcesFit") == 0) return;
    input.problems.add(rules::kScoredTwice, entry.name_value, entry.path.child("name"),
                       "NodeResourcesFit scores in this profile too, so resources count twice; "
                       "disable it under preScore and score");
  });
}

void lint_bind_order(const RuleInput& input) {
  for_each_plugin_entry(input, [&](const PluginEntry& entry) {
    if (!entry.enabled || entry.name != kDeletionCostPlugin) return;
    if (!has_plugin(input.options, entry.name) || input.problems.full(rules::kBindOrder)) return;
    const ProfilePlugins& plugins = entry.profile.plugins;
    if (entry.point.value_or(ExtensionPoint::kBind) != ExtensionPoint::kBind ||
        !plugins.enables_at(entry.name, ExtensionPoint::kBind)) {
      return;
    }
    const auto report = [&](const char* message) {
      input.problems.add(rules::kBindOrder, entry.name_value, entry.path.child("name"), message);
    };
    if (!sets_deletion_cost(plugins)) {
      report(
          "DefaultBinder comes first and binds all pods, so none gets a cost; under bind, disable "
          "DefaultBinder and enable it again after this plugin");
    } else if (plugins_at(plugins, ExtensionPoint::kBind).back().name == entry.name) {
      report("pods that get no cost are never bound; under bind, enable DefaultBinder after it");
    }
  });
}

// Entries of `disabled` without effect.

namespace {

bool lists(const std::vector<EnabledPlugin>& plugins, std::string_view name) {
  return std::any_of(plugins.begin(), plugins.end(),
                     [name](const EnabledPlugin& plugin) { return plugin.name == name; });
}

bool is_default(std::string_view name, Semantics semantics) {
  const auto defaults = default_plugins(semantics);
  return std::any_of(defaults.begin(), defaults.end(),
                     [name](const DefaultPlugin& plugin) { return plugin.name == name; });
}

// Why the entry has no effect; empty if it has one.
std::string reason(const PluginEntry& entry, Semantics semantics) {
  const ProfilePlugins& plugins = entry.profile.plugins;
  if (!entry.point) {
    // To change a plugin's place in the order, one names it in both lists.
    if (is_default(entry.name, semantics) || lists(plugins.multi_point.enabled, entry.name)) {
      return "";
    }
    return "is not enabled by default";
  }
  if (!implements(entry.name, *entry.point, semantics)) {
    return "does nothing at " + std::string(point_name(entry.point));
  }
  const PluginSet& set = plugins.at[static_cast<std::size_t>(*entry.point)];
  if (lists(plugins.multi_point.enabled, entry.name) || lists(set.enabled, entry.name) ||
      plugins.multi_point.disables(entry.name)) {
    return "";
  }
  return "is not enabled by multiPoint";
}

}  // namespace

void lint_disabled_plugins(const RuleInput& input) {
  const Semantics semantics = input.options.target.semantics;
  for_each_plugin_entry(input, [&](const PluginEntry& entry) {
    if (!entry.enabled && entry.name.empty()) {
      input.problems.add(rules::kDisabledWithoutEffect, entry.name_value, entry.path,
                         "the entry has no name, so it disables nothing");
      return;
    }
    // Nothing is known about a plugin that is not kube-scheduler's own.
    if (entry.enabled || entry.name == "*" || !has_plugin(input.options, entry.name) ||
        !is_known_plugin(entry.name, semantics)) {
      return;
    }
    const std::string why = reason(entry, semantics);
    if (why.empty()) return;
    input.problems.add(rules::kDisabledWithoutEffect, entry.name_value, entry.path.child("name"),
                       quoted(entry.name) + " " + why + ", so disabling it there has no effect");
  });
}

// Arguments without effect.

namespace {

void check_entry(const RuleInput& input, const DecodedProfile& profile, const PluginArgs& entry,
                 const FieldPath& path) {
  const Value* name = field(entry.entry, "name", input.findings());
  if (entry.plugin.empty()) {
    input.problems.add(
        rules::kUnusedArgs, field_offset(*entry.entry, "name"), path.child("name").str(),
        "the entry has no name, so its arguments have no effect; write the plugin's");
    return;
  }
  if (name == nullptr) return;
  if (entry.plugin == kCyclePlugin && has_plugin(input.options, entry.plugin)) {
    const std::string_view mode = cycle_mode(profile);
    if (entry.args == nullptr) return;
    const auto is_unknown = [](const Member& each) {
      return each.key != "mode" && each.key != "pluginConfig";
    };
    const auto unknown = std::ranges::find_if(entry.args->members, is_unknown);
    if (mode != "native" && mode != "shadow" && mode != "off") {
      input.problems.add(rules::kUnusedArgs, *entry.args, path.child("args"),
                         R"(the entry has no effect: its mode must be native, shadow or "off")");
    } else if (unknown != entry.args->members.end()) {
      input.problems.add(
          rules::kUnusedArgs, *entry.args, path.child("args"),
          quoted(unknown->key) + " is not the field mode, which is " + std::string(mode));
    }
    return;
  }
  const bool enabled = profile.plugins.enables(entry.plugin);
  if (!is_known_plugin(entry.plugin, input.options.target.semantics)) {
    // An unknown plugin that is not enabled is reported by its name.
    if (enabled && entry.args != nullptr) {
      input.problems.add(rules::kUncheckedArgs, *entry.args, path.child("args"),
                         "not checked: kube-scheduler does not read the arguments of other "
                         "plugins, unless the scheduler has a type " +
                             std::string(entry.plugin) + "Args");
    } else if (!enabled && has_plugin(input.options, entry.plugin)) {
      input.problems.add(rules::kUnusedArgs, *name, path.child("name"),
                         quoted(entry.plugin) + " is not enabled in this profile");
    }
    return;
  }
  if (!has_plugin(input.options, entry.plugin)) return;
  if (!enabled) {
    input.problems.add(
        rules::kUnusedArgs, *name, path.child("name"),
        quoted(entry.plugin) + " is not enabled in this profile, so its arguments have no effect");
  } else if (entry.args != nullptr && plugin_args_type(entry.plugin) == nullptr) {
    input.problems.add(rules::kUnusedArgs, *entry.args, path.child("args"),
                       quoted(entry.plugin) + " takes no arguments");
  }
  if (entry.readable && !has_defaults(entry.args)) {
    const FieldPath args = path.child("args");
    input.problems.add(rules::kInternalArgs, *entry.args->find("apiVersion"),
                       args.child("apiVersion"),
                       "this is how kube-scheduler has arguments in memory: nothing has a default, "
                       "and names change without notice; write " +
                           quoted(kGroupVersion) + " and its names");
  }
}

// Reports what kube-scheduler would refuse if the plugin were enabled.
void check_disabled_fit(const RuleInput& input, const FitArgs& fit, Findings& findings) {
  validate_scoring_args(fit.args, fit.path, input.options.target.semantics, findings);
  for (Finding& finding : findings.take()) {
    input.problems.add(
        rules::kUnusedArgsInvalid, finding.offset, std::move(finding.field),
        "would be refused if " + std::string(fit.plugin) + " were enabled: " + finding.message);
  }
}

void report_unused_strategy(const RuleInput& input, const FitArgs& fit) {
  const Member* strategy = fit.args.member("scoringStrategy");
  input.problems.add(
      rules::kUnusedArgs, strategy->offset, fit.path.child("scoringStrategy").str(),
      std::string(fit.plugin) + " does not score in this profile, so the strategy has no effect");
}

// Later releases refuse it.
void check_ratio(const RuleInput& input, const FitArgs& fit) {
  constexpr std::string_view kRatio = "requestedToCapacityRatio";
  const Value* ratio = field(fit.strategy, kRatio, input.findings());
  const Value* type = field(fit.strategy, "type", input.findings());
  if (input.options.target.semantics >= Semantics::k136 || ratio == nullptr || type == nullptr ||
      type->text == strategy_name(ScoringStrategyType::kRequestedToCapacityRatio)) {
    return;
  }
  const FieldPath strategy = fit.path.child("scoringStrategy");
  input.problems.add(rules::kUnusedArgs, fit.strategy->member(kRatio)->offset,
                     strategy.child(kRatio).str(),
                     "has no effect with type " + type->text + ", and is refused from 1.36 on");
}

}  // namespace

void lint_plugin_args(const RuleInput& input) {
  const FieldPath top;
  const FieldPath profiles = top.child("profiles");
  for (std::size_t i = 0; i < input.config.profiles.size(); ++i) {
    const DecodedProfile& profile = input.config.profiles[i];
    const FieldPath at = profiles.index(i);
    const FieldPath list = at.child("pluginConfig");
    for (const PluginArgs& entry : profile.args) {
      check_entry(input, profile, entry, list.index(entry.index));
    }
  }
  Findings of_disabled(input.text);  // for all of them, as it reads the whole text
  for_each_fit_args(input, [&](const FitArgs& fit) {
    check_ratio(input, fit);
    if (fit.profile == nullptr) return;
    if (!fit.profile->plugins.enables(fit.plugin)) {
      check_disabled_fit(input, fit, of_disabled);
    } else if (fit.strategy != nullptr && !scores(fit) &&
               !scores_only_placements(fit, input.findings())) {
      report_unused_strategy(input, fit);
    }
  });
}

}  // namespace tightfit
