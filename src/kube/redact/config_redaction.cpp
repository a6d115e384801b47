// SPDX-License-Identifier: Apache-2.0
#include "kube/redact/config_redaction.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "config/scheduler_config.hpp"
#include "kube/redact/well_known.hpp"

namespace tightfit {
namespace {

using ConfigJson = nlohmann::ordered_json;

bool is_our_plugin(std::string_view name) {
  return name == kCyclePlugin || is_known_plugin(name, Semantics::k138);
}

// In a valid configuration these fields have only Kubernetes' words or ours, or amounts.
bool has_fixed_words(std::string_view field) {
  constexpr std::array<std::string_view, 6> kFields = {"apiVersion",     "kind", "type",
                                                       "defaultingType", "mode", "largestNode"};
  return std::ranges::count(kFields, field) > 0;
}

// How the scheduler reaches its servers has no part in where pods go.
bool is_connection(std::string_view field) {
  return field == "clientConnection" || field == "leaderElection" || field == "tlsConfig";
}

std::string redacted_word(std::string_view text, std::string_view field, Pseudonyms& names) {
  const bool is_name = field == "name" || field == "requests";
  if (has_fixed_words(field) || text == "*" ||
      (is_name && (is_our_plugin(text) || is_well_known_resource(text)))) {
    return std::string(text);
  }
  if (text.ends_with('*')) return names.label(text.substr(0, text.size() - 1)) + "*";
  return names.label(text);
}

ConfigJson redacted_value(const Value& value, std::string_view field, Pseudonyms& names) {
  if (value.kind == ValueKind::kNull) return {};
  if (value.kind == ValueKind::kBool) return value.boolean;
  if (value.kind == ValueKind::kString) return redacted_word(value.text, field, names);
  if (value.kind == ValueKind::kNumber) {
    return value.integral ? ConfigJson(value.integer) : ConfigJson(value.real);
  }
  ConfigJson made = value.kind == ValueKind::kList ? ConfigJson::array() : ConfigJson::object();
  for (const Value* item : value.items) {
    // The arguments of somebody's own plugin may have any field.
    const Value* const plugin = field == "pluginConfig" ? item->find("name") : nullptr;
    if (field == "pluginConfig" && (plugin == nullptr || !is_our_plugin(plugin->text))) continue;
    made.push_back(redacted_value(*item, field, names));
  }
  for (const Member& member : value.members) {
    if (member.shadowed || is_connection(member.key) || member.key == "httpTimeout") continue;
    if (field == "matchLabels") {
      made[names.label(member.key)] = names.label(member.value->text);
    } else {
      made[member.key] = redacted_value(*member.value, member.key, names);
    }
  }
  return made;
}

}  // namespace

std::string redact_scheduler_config(std::string_view text, Pseudonyms& names) {
  const CheckedConfig checked = check_scheduler_config(text, Semantics::k138);
  if (!checked.findings.empty() || checked.document.root == nullptr) return "";
  return redacted_value(checked.expanded != nullptr ? *checked.expanded : *checked.document.root,
                        "", names)
      .dump();
}

}  // namespace tightfit
