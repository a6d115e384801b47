// SPDX-License-Identifier: Apache-2.0
#include "config/installer_config.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "base/names.hpp"
#include "base/text.hpp"
#include "config/profile_reader.hpp"

namespace tightfit {

namespace {

constexpr std::string_view kEksArgs = "nodeResourcesFit";

// Writes members from anywhere in a document as one configuration in flow YAML. Line breaks and
// comments stay where they were, so that a comment silences the same values.
class ConfigWriter {
 public:
  ConfigWriter(const Document& document, std::string_view text,
               EmbeddedConfig::Origin origin = EmbeddedConfig::Origin::kInstaller)
      : document_(document), text_(text) {
    config_.origin = origin;
  }

  EmbeddedConfig write(const std::vector<Member>& members, std::string field,
                       bool is_profile = false) {
    const std::size_t first = members.front().offset;
    const auto add_default = [&](const std::string& key, std::string_view value) {
      if (std::none_of(members.begin(), members.end(),
                       [&](const Member& member) { return member.key == key; })) {
        append(key + ": " + std::string(value) + ", ", first);
      }
    };
    append("--- {", first);
    add_default("apiVersion", kGroupVersion);
    add_default("kind", "KubeSchedulerConfiguration");
    append(is_profile ? "profiles: [{\n" : "\n", first);
    write_members(members, config_.origin == EmbeddedConfig::Origin::kEks);
    if (is_profile) append("]}", at_);
    move_to(std::min(text_.find('\n', at_), text_.size()));
    config_.offsets.push_back(static_cast<std::uint32_t>(at_));
    config_.field = std::move(field);
    return std::move(config_);
  }

 private:
  void append(std::string_view part, std::size_t from) {
    config_.text += part;
    config_.offsets.resize(config_.text.size(), static_cast<std::uint32_t>(from));
  }

  void space_to(std::size_t offset) {
    if (offset <= at_) return;  // an alias leads back
    append(text_.substr(at_, offset - at_).find('\n') == text_.npos ? " " : "\n", at_);
    at_ = offset;
  }

  void move_to(std::size_t offset) {
    const std::vector<Comment>& comments = document_.comments;
    for (; comment_ < comments.size() && comments[comment_].offset < offset; ++comment_) {
      const auto [begin, end] = comments[comment_];
      space_to(begin);
      append(std::string(text_.substr(begin, end - begin)) + "\n", begin);
    }
    space_to(offset);
  }

  void write_string(std::string_view text, std::size_t offset) {
    std::string json;
    append_json_string(json, text);
    append(json, offset);
  }

  void write_members(const std::vector<Member>& members, bool is_eks_setting = false) {
    for (const Member& member : members) {
      if (member.shadowed) continue;
      move_to(member.offset);
      const bool is_args = is_eks_setting && member.key == kEksArgs;
      write_string(is_args ? "profiles" : std::string_view(member.key), member.offset);
      append(is_args ? ": [{pluginConfig: [{name: NodeResourcesFit, args: " : ": ", member.offset);
      write_value(*member.value);
      append(is_args ? "}]}]," : ",", at_);
    }
    append("}", at_);
  }

  void write_value(const Value& value) {
    move_to(value.offset);
    switch (value.kind) {
      case ValueKind::kNull:
        return append("null", value.offset);
      case ValueKind::kBool:
        return append(value.boolean ? "true" : "false", value.offset);
      case ValueKind::kNumber:
        return append(value.text, value.offset);
      case ValueKind::kString:
        return write_string(value.text, value.offset);
      case ValueKind::kMap:
        append("{", value.offset);
        return write_members(value.members);
      case ValueKind::kList:
        append("[", value.offset);
        for (const Value* item : value.items) {
          write_value(*item);
          append(",", at_);
        }
        return append("]", at_);
    }
  }

  const Document& document_;
  std::string_view text_;
  std::size_t at_ = 0;       // in the text
  std::size_t comment_ = 0;  // the first that is not written yet
  EmbeddedConfig config_;
};

// Source: kubescheduler-config.yaml.j2 of kubespray's role kubernetes/control-plane.
std::vector<Member> kubespray_members(const Value& variables) {
  constexpr std::pair<std::string_view, const char*> kFields[] = {
      {"kube_scheduler_profiles", "profiles"},
      {"kube_scheduler_extenders", "extenders"},
      {"kube_scheduler_client_conn_extra_opts", "clientConnection"}};
  std::vector<Member> members;
  for (const Member& variable : variables.members) {
    if (variable.shadowed) continue;
    if (variable.key == "kube_scheduler_config_extra_opts") {
      members.insert(members.end(), variable.value->members.begin(), variable.value->members.end());
    }
    for (const auto& [name, key] : kFields) {
      if (variable.key == name) members.emplace_back(variable).key = key;
    }
  }
  return members;
}

// The keys that lead from a mapping to Talos' configuration: in a KubeSchedulerConfig, in a JSON
// patch, or in a machine configuration.
std::vector<std::string_view> talos_keys(const Value& map) {
  const auto is = [&map](std::string_view key, std::string_view text) {
    const Value* value = map.find(key);
    return value != nullptr && value->text == text;
  };
  if (is("kind", "KubeSchedulerConfig")) return {"config"};
  if (is("path", "/cluster/scheduler/config")) return {"value"};
  if (is("path", "/cluster/scheduler")) return {"value", "config"};
  return {"cluster", "scheduler", "config"};
}

// Whether the mapping is a KubeSchedulerConfigRequest of the EKS API. A misspelt key counts, so
// that it is reported.
bool is_eks_setting(const Value& map) {
  return map.find("kind") == nullptr && std::ranges::any_of(map.members, [](const Member& member) {
           return name_distance(member.key, kEksArgs) <= 2;
         });
}

// Whether the file may be the values of a chart. A configuration that lacks its kind is not. The
// value `policy` of our own chart changes the profile, so those values have to be rendered.
bool may_be_values(const Value& root) {
  if (const Value* const kind = root.find("kind")) return kind->text == "HelmRelease";
  const Value* const policy = root.find("policy");
  return root.kind == ValueKind::kMap && root.find("apiVersion") == nullptr &&
         root.find("profiles") == nullptr && (policy == nullptr || policy->text.empty());
}

std::optional<EmbeddedConfig> values_config(const Value& map, const FieldPath& path,
                                            const Document& document, std::string_view text) {
  const auto lists = [&](std::string_view list, std::string_view key) {
    const Value* const found = map.find(list);
    return found != nullptr && !found->items.empty() && found->items.front()->find(key) != nullptr;
  };
  const bool is_profile = lists("pluginConfig", "args");
  const bool has_profiles = lists("profiles", "schedulerName") ||
                            lists("profiles", "pluginConfig") || lists("profiles", "plugins");
  if ((!is_profile && !has_profiles) || !may_be_values(*document.root)) return std::nullopt;
  std::vector<Member> members = map.members;
  std::erase_if(members, [&](const Member& each) {
    if (each.key == "percentageOfNodesToScore") return false;
    if (!is_profile) return each.key != "profiles" && each.key != "extenders";
    // Some charts have their own form of the plugins.
    if (each.key == "plugins") {
      return each.value->members.empty() || each.value->find("enabled") != nullptr ||
             each.value->find("disabled") != nullptr;
    }
    return each.key != "pluginConfig" && each.key != "schedulerName";
  });
  // A file with nothing but a profile is a piece of a configuration.
  if (&map == document.root && members.size() == map.members.size()) return std::nullopt;
  return ConfigWriter(document, text, EmbeddedConfig::Origin::kHelmValues)
      .write(members, path.str(), is_profile);
}

}  // namespace

std::optional<EmbeddedConfig> installer_config(const Value& map, const FieldPath& path,
                                               const Document& document, std::string_view text) {
  if (const std::vector<Member> members = kubespray_members(map); !members.empty()) {
    return ConfigWriter(document, text).write(members, path.str());
  }
  constexpr std::string_view kEksKey = "kubeSchedulerConfig";
  ConfigWriter eks(document, text, EmbeddedConfig::Origin::kEks);
  if (&map == document.root && map.members.size() == 1 && is_eks_setting(map)) {
    return eks.write(map.members, "");
  }
  if (const Value* setting = map.find(kEksKey); setting != nullptr && is_eks_setting(*setting)) {
    return eks.write(setting->members, path.child(kEksKey).str());
  }
  const Value* config = &map;
  std::string keys;
  for (const std::string_view key : talos_keys(map)) {
    config = config->find(key);
    if (config == nullptr) return values_config(map, path, document, text);
    keys.append(keys.empty() ? "" : ".").append(key);
  }
  if (config->members.empty()) return std::nullopt;
  return ConfigWriter(document, text).write(config->members, path.child(keys).str());
}

}  // namespace tightfit
