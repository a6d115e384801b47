// SPDX-License-Identifier: Apache-2.0
#include "config/profile_reader.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "base/text.hpp"
#include "config/config_schema.hpp"
#include "config/fit_args.hpp"
#include "document/findings.hpp"

namespace tightfit {

namespace {

constexpr std::string_view kDefaultSchedulerName = "default-scheduler";

std::vector<PluginArgs> read_plugin_config(const Value* profile, const FieldPath& path,
                                           const Source& source, std::deque<Value>& store,
                                           Findings& findings) {
  std::vector<PluginArgs> result;
  const FieldPath list = path.child("pluginConfig");
  const auto& entries = list_field(profile, "pluginConfig", findings);
  for (std::size_t i = 0; i < entries.size(); ++i) {
    const auto name = string_field(entries[i], "name", "", findings);
    if (!name || findings.is_bad(entries[i])) continue;
    PluginArgs args{*name, entries[i]->find("args"), i, entries[i], true};
    if (args.args != nullptr && plugin_args_type(*name) != nullptr) {
      const FieldPath entry = list.index(i);
      const Value* const checked =
          check_plugin_args(*name, *args.args, entry.child("args"), source, store, findings);
      args.readable = checked != nullptr;
      if (args.readable) args.args = checked;
    }
    result.push_back(args);
  }
  return result;
}

DecodedProfile read_profile(const Value* value, const FieldPath& path, bool only,
                            const Source& source, std::deque<Value>& store, Findings& findings) {
  DecodedProfile profile;
  profile.value = value;
  const auto name =
      string_field(value, "schedulerName", only ? kDefaultSchedulerName : "", findings);
  profile.name_known = name.has_value();
  profile.name = name.value_or("");
  profile.plugins = merge_plugins(field(value, "plugins", findings), source.semantics, findings);
  profile.args = read_plugin_config(value, path, source, store, findings);
  return profile;
}

}  // namespace

const PluginArgs* DecodedProfile::args_of(std::string_view plugin) const {
  const auto found = std::find_if(args.begin(), args.end(), [plugin](const PluginArgs& entry) {
    return entry.plugin == plugin;
  });
  return found == args.end() ? nullptr : &*found;
}

std::string_view cycle_mode(const DecodedProfile& profile) {
  const PluginArgs* const entry = profile.args_of(kCyclePlugin);
  if (entry == nullptr) return "off";
  const Value* const mode = entry->args == nullptr ? nullptr : entry->args->find("mode");
  if (mode == nullptr) return "native";
  if (mode->kind != ValueKind::kString) return "";
  return mode->text.empty() ? std::string_view("native") : mode->text;
}

std::vector<DecodedProfile> read_profiles(const Value* root, const Source& source,
                                          std::deque<Value>& store, Findings& findings) {
  const FieldPath top;
  const FieldPath list = top.child("profiles");
  const auto& items = list_field(root, "profiles", findings);
  std::vector<DecodedProfile> profiles;
  if (items.empty())
    profiles.push_back(read_profile(nullptr, list.index(0), true, source, store, findings));
  for (std::size_t i = 0; i < items.size(); ++i) {
    profiles.push_back(
        read_profile(items[i], list.index(i), items.size() == 1, source, store, findings));
  }
  return profiles;
}

namespace {

// Compares names without case, as Go's encoding/json does: two letters outside ASCII equal an ASCII
// letter.
bool equals_folded(std::string_view name, std::string_view expected) {
  constexpr std::string_view kKelvin = "\xE2\x84\xAA";
  constexpr std::string_view kLongS = "\xC5\xBF";
  std::string folded;
  for (std::size_t i = 0; i < name.size();) {
    if (name.substr(i, kKelvin.size()) == kKelvin) {
      folded += 'k';
      i += kKelvin.size();
    } else if (name.substr(i, kLongS.size()) == kLongS) {
      folded += 's';
      i += kLongS.size();
    } else {
      folded += name[i++];
    }
  }
  return equals_but_for_case(folded, expected);
}

// The entries in the order in which Go's decoder reads them: YAML is turned into JSON with sorted
// keys.
std::vector<const Member*> decoding_order(const Value& value, bool json) {
  std::vector<const Member*> entries;
  for (const Member& entry : value.members) {
    if (json || !entry.shadowed) entries.push_back(&entry);
  }
  if (!json) {
    std::stable_sort(entries.begin(), entries.end(),
                     [](const Member* a, const Member* b) { return a->key < b->key; });
  }
  return entries;
}

}  // namespace

bool is_old_version(std::string_view api_version) {
  const std::string_view group = api_version.substr(0, api_version.find('/'));
  return (group == kGroup || group == "componentconfig") &&
         api_version.substr(group.size()).starts_with("/v1") && api_version != kGroupVersion;
}

bool read_identity(const Value& value, const FieldPath& path, bool json, Findings& findings,
                   Identity& identity) {
  if (value.kind == ValueKind::kNull) return true;
  if (value.kind != ValueKind::kMap) {
    findings.add(value, path, Stage::kDecode, Kind::kDecode,
                 "must be a mapping, got " + describe(value));
    return false;
  }
  bool ok = true;
  for (const Member* entry : decoding_order(value, json)) {
    const bool is_kind = equals_folded(entry->key, "kind");
    if (!is_kind && !equals_folded(entry->key, "apiVersion")) continue;
    if (entry->value->kind == ValueKind::kNull) continue;
    if (entry->value->kind != ValueKind::kString) {
      findings.add(*entry->value, path.child(entry->key), Stage::kDecode, Kind::kDecode,
                   "must be a string, got " + describe(*entry->value));
      ok = false;
      continue;
    }
    (is_kind ? identity.kind : identity.api_version) = entry->value->text;
    (is_kind ? identity.kind_value : identity.api_version_value) = entry->value;
  }
  return ok;
}

namespace {

// TightFitArgs need both apiVersion and kind, to distinguish them from NodeResourcesFitArgs.
bool check_tightfit_args(const Value& args, const Identity& identity, const FieldPath& path,
                         const Source& source, Findings& findings) {
  const auto check = [&](std::string_view name, std::string_view expected, std::string_view actual,
                         FindingCode code) {
    if (actual == expected) return true;
    findings.add(field_offset(args, name), path.child(name), Stage::kDecode, Kind::kDecode,
                 "must be " + quoted(expected) + ", got " +
                     (actual.empty() ? std::string("nothing") : quoted(actual)),
                 {code, {}});
    return false;
  };
  const bool right_kind = check("kind", kTightFitArgsKind, identity.kind, FindingCode::kObjectKind);
  const bool right_version =
      check("apiVersion", kTightFitGroupVersion, identity.api_version, FindingCode::kApiVersion);
  if (!right_kind || !right_version) return false;
  check_type(args, kTightFitArgsType, path, source, findings);
  return true;
}

}  // namespace

const Value* check_plugin_args(std::string_view plugin, const Value& args, const FieldPath& path,
                               const Source& source, std::deque<Value>& store, Findings& findings) {
  Identity identity;
  if (!read_identity(args, path, source.json, findings, identity)) return nullptr;
  const bool own = plugin == "TightFit" && (identity.kind == kTightFitArgsKind ||
                                            identity.api_version == kTightFitGroupVersion ||
                                            args.find("policy") != nullptr);
  if (own) return check_tightfit_args(args, identity, path, source, findings) ? &args : nullptr;
  const std::string kind =
      (plugin == "TightFit" ? "NodeResourcesFit" : std::string(plugin)) + "Args";
  bool ok = true;
  if (!identity.kind.empty() && identity.kind != kind) {
    findings.add(
        *identity.kind_value, path.child("kind"), Stage::kDecode, Kind::kDecode,
        "must be " + quoted(kind) + ", got " + quoted(identity.kind) +
            (identity.kind == kTightFitArgsKind ? ": the plugin TightFit takes these" : ""),
        {FindingCode::kObjectKind, {}});
    ok = false;
  }
  const bool internal = plugin != "TightFit" && is_internal_version(identity.api_version);
  const bool known_version = internal || identity.api_version.empty() ||
                             identity.api_version == "/" || identity.api_version == kGroupVersion ||
                             identity.api_version == std::string(kGroup) + "/";
  if (!known_version) {
    findings.add(*identity.api_version_value, path.child("apiVersion"), Stage::kDecode,
                 Kind::kDecode,
                 "must be " + quoted(kGroupVersion) + ", got " + quoted(identity.api_version),
                 {FindingCode::kApiVersion, {}});
    ok = ok && source.past_versions && is_old_version(identity.api_version);
  }
  if (!ok) return nullptr;
  const Type& type = *plugin_args_type(plugin);
  const Value& named = internal ? with_v1_names(args, type, path, store, findings) : args;
  check_type(named, type, path, source, findings);
  return &named;
}

}  // namespace tightfit
