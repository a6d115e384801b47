// SPDX-License-Identifier: Apache-2.0
#include "report/policy_migration.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "lint/policy_file.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {

namespace {

constexpr auto kExtenderFields = std::to_array<std::string_view>(
    {"urlPrefix", "filterVerb", "preemptVerb", "prioritizeVerb", "weight", "bindVerb",
     "enableHTTPS", "tlsConfig", "httpTimeout", "nodeCacheCapable", "managedResources",
     "ignorable"});

Json copied_json(const Value& value) {
  switch (value.kind) {
    case ValueKind::kNull:
      return nullptr;
    case ValueKind::kBool:
      return value.boolean;
    case ValueKind::kNumber:
      return value.integral ? Json(value.integer) : Json(value.real);
    case ValueKind::kString:
      return value.text;
    case ValueKind::kList:
      return json_list(value.items, [](const Value* item) { return copied_json(*item); });
    case ValueKind::kMap:
      break;
  }
  Json json = Json::object();
  for (const Member& entry : value.members) json[entry.key] = copied_json(*entry.value);
  return json;
}

// Nanoseconds as Go writes a duration in the largest unit that divides them.
std::string timeout_text(std::int64_t nanoseconds) {
  constexpr std::pair<std::int64_t, const char*> kUnits[] = {
      {1'000'000'000, "s"}, {1'000'000, "ms"}, {1'000, "us"}};
  for (const auto& [size, unit] : kUnits) {
    if (nanoseconds % size == 0) return std::to_string(nanoseconds / size) + unit;
  }
  return std::to_string(nanoseconds) + "ns";
}

Json plugin_names(const std::vector<std::string_view>& plugins) {
  return json_list(plugins, [](std::string_view plugin) { return Json{{"name", plugin}}; });
}

Json plugins_json(const PolicyProfile& profile) {
  Json plugins = Json::object();
  if (!profile.off.empty()) plugins["multiPoint"]["disabled"] = plugin_names(profile.off);
  for (const auto& [point, names] : profile.disabled) {
    plugins[std::string(extension_point_name(point))]["disabled"] = plugin_names(names);
  }
  for (const PolicyScore& score : profile.scores) {
    plugins["score"]["enabled"].push_back({{"name", score.plugin}, {"weight", score.weight}});
  }
  return plugins;
}

Json strategy_json(const PolicyProfile& profile) {
  Json strategy = {{"type", profile.strategy}};
  if (profile.shape != nullptr) {
    strategy["requestedToCapacityRatio"]["shape"] = copied_json(*profile.shape);
  }
  if (profile.resources != nullptr) {
    strategy["resources"] = copied_json(*profile.resources);
  } else {
    for (const char* name : {"cpu", "memory"}) {
      strategy["resources"].push_back({{"name", name}, {"weight", 1}});
    }
  }
  return strategy;
}

Json args_json(const PolicyProfile& profile) {
  Json config = Json::array();
  const auto add = [&](std::string_view plugin, std::string_view key, Json value) {
    config.push_back({{"name", plugin}, {"args", {{key, std::move(value)}}}});
  };
  if (!profile.strategy.empty()) add("NodeResourcesFit", "scoringStrategy", strategy_json(profile));
  if (profile.no_default_spreading) add("PodTopologySpread", "defaultingType", "List");
  if (profile.hard_pod_affinity_weight) {
    add("InterPodAffinity", "hardPodAffinityWeight", *profile.hard_pod_affinity_weight);
  }
  return config;
}

// `left` takes the fields that no extender has.
Json extender_json(const Value& extender, const TextLines& lines, std::vector<ChangeNote>& left) {
  if (extender.kind != ValueKind::kMap) return copied_json(extender);
  Json json = Json::object();
  for (const Member& entry : extender.members) {
    const std::string field = entry.key == "enableHttps" ? "enableHTTPS" : entry.key;
    if (std::ranges::count(kExtenderFields, field) == 0) {
      left.push_back({lines.position(entry.offset),
                      "extenders: " + entry.key + ": not a field of an extender, left out"});
      continue;
    }
    const bool timeout = entry.key == "httpTimeout" && entry.value->integral;
    json[field] = timeout ? Json(timeout_text(entry.value->integer)) : copied_json(*entry.value);
  }
  return json;
}

Json configuration_json(PolicyProfile& profile, const TextLines& lines) {
  Json json = {{"apiVersion", kGroupVersion}, {"kind", "KubeSchedulerConfiguration"}};
  Json entry = {{"schedulerName", "default-scheduler"}, {"plugins", plugins_json(profile)}};
  Json args = args_json(profile);
  if (!args.empty()) entry["pluginConfig"] = std::move(args);
  json["profiles"].push_back(std::move(entry));
  if (profile.extenders != nullptr) {
    for (const Value* extender : profile.extenders->items) {
      json["extenders"].push_back(extender_json(*extender, lines, profile.left));
    }
  }
  return json;
}

// The result has other places than the Policy.
void place_at_kind(LintReport& report, const Value& policy, std::string_view text) {
  const std::size_t kind = policy.find("kind")->offset;
  for (Finding& problem : report.problems) {
    problem.offset = kind;
    TextLines(text).locate(problem);
    problem.message += ", in the migrated Policy";
    problem.fix.clear();
  }
}

}  // namespace

std::optional<Migration> migrate_policy(std::string_view text, const LintOptions& options) {
  std::optional<PolicyProfile> profile = read_policy_file(text, options.target.semantics);
  if (!profile) return {};
  Migration migration;
  migration.text = text;
  if (!profile->errors.empty()) {
    migration.report.problems = std::move(profile->errors);
  } else {
    const Json json = configuration_json(*profile, TextLines(text));
    std::string now =
        document_text(json, profile->document.json ? OutputFormat::kJson : OutputFormat::kYaml);
    migration.report = lint_configuration(now, options);
    if (migration.report.refused()) {
      place_at_kind(migration.report, *profile->document.root, text);
    } else {
      migration.text = std::move(now);
      migration.changed = true;
      migration.done = in_order(std::move(profile->done));
    }
  }
  migration.left = in_order(std::move(profile->left));
  return migration;
}

}  // namespace tightfit
