// SPDX-License-Identifier: Apache-2.0
#include "kube/redact/redaction.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <initializer_list>
#include <nlohmann/json.hpp>
#include <string_view>
#include <variant>

#include "api/quantity.hpp"
#include "api/workload_kind.hpp"
#include "base/text.hpp"
#include "base/time.hpp"
#include "document/scalar_parsers.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "kube/objects/cluster_release.hpp"
#include "kube/objects/device_objects.hpp"
#include "kube/objects/pod_security.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/redact/config_redaction.hpp"
#include "kube/redact/device_redaction.hpp"
#include "kube/redact/pseudonyms.hpp"
#include "kube/redact/well_known.hpp"

namespace tightfit {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::string_view kClusterAutoscaler = "cluster-autoscaler";

bool is_among(std::string_view text, std::initializer_list<std::string_view> all) {
  return std::find(all.begin(), all.end(), text) != all.end();
}

bool has_amounts(std::string_view field) {
  return is_among(field, {"requests", "limits", "allocatable", "capacity", "overhead", "podFixed",
                          "default", "defaultRequest", "allocatedResources", "max", "min",
                          "maxLimitRequestRatio", "maximumVolumeSize", "hard", "used"});
}

bool has_labels(std::string_view field) {
  return is_among(field, {"labels", "matchLabels", "nodeSelector", "selector", "key", "values",
                          "topologyKey", "matchLabelKeys", "mismatchLabelKeys"});
}

// A count, a share or a duration.
bool takes_setting(std::string_view field) {
  return is_among(
      field,
      {"maxSurge", "maxUnavailable", "minAvailable", "nodes", "consolidateAfter", "expireAfter",
       "terminationGracePeriod", "deployment.kubernetes.io/revision", kDoNotDisrupt, kDeletionCost,
       kGroupSizeAnnotation, kOwnGroupSizeAnnotation, "autoscaling.keda.sh/paused-replicas"});
}

bool is_setting(std::string_view text) {
  return text.find_first_not_of("0123456789.%-") == text.npos || parse_duration(text).has_value();
}

bool is_amount(std::string_view text) {
  return std::holds_alternative<Quantity>(parse_quantity(trimmed(text, " "), Semantics::k138));
}

// Whether the Pod Security Standards know the value of this member of `field` by name.
bool is_security_word(std::string_view field, std::string_view key, const Json& member) {
  if (!member.is_string()) return false;
  const auto& text = member.get_ref<const std::string&>();
  if (key == kEnforceVersionLabel) return is_security_version(text);
  if (field == "sysctls") return sysctl_traits(text) != security::kUnsafeSysctl;
  return field == "seLinuxOptions" && selinux_traits(text) != security::kSeLinux;
}

// Replaces each part of the text between `separators`. `replace` also gets the result so far.
template <typename Replace>
std::string replace_parts(std::string_view text, std::string_view separators, Replace replace) {
  std::string result;
  while (!text.empty()) {
    const std::string_view part = text.substr(0, text.find_first_of(separators));
    result += replace(part, result);
    result += text.substr(part.size(), 1);
    text.remove_prefix(std::min(text.size(), part.size() + 1));
  }
  return result;
}

class Redactor {
 public:
  // `of_devices`: for an object of resource.k8s.io.
  Redactor(Pseudonyms& names, bool of_devices) : names_(names), of_devices_(of_devices) {}

  // `field`: the member that has the value, directly or, with `listed`, in a list.
  Json value(const Json& json, std::string_view field, bool listed) {
    if (json.is_string()) return text(json.get_ref<const std::string&>(), field);
    if (json.is_object()) return object(json, field, listed);
    if (!json.is_array()) return json;
    Json list = Json::array();
    for (const Json& item : json) list.push_back(value(item, field, true));
    return list;
  }

 private:
  Json object(const Json& json, std::string_view field, bool listed) {
    Json result = Json::object();
    for (const auto& entry : json.items()) {
      const std::string& key = entry.key();
      const Json& member = entry.value();
      if (auto made =
              of_devices_ ? redact_device_member(field, key, member, names_) : std::nullopt) {
        result[key] = std::move(*made);
        continue;
      }
      // Some of these fields are maps in one kind and have members of their own in another.
      const bool in_map = !listed && member.is_primitive() &&
                          !(member.is_null() && is_among(key, {"matchLabels", "matchExpressions"}));
      if (is_security_word(field, key, member)) {
        result[key] = member;
      } else if (in_map && has_amounts(field)) {
        result[resource(key)] = value(member, field, false);
      } else if (in_map && (has_labels(field) || field == "disruptedPods")) {
        result[names_.label(key)] = value(member, field, false);
      } else if (field != "volumes" || key == "name" || is_well_known_volume_type(key)) {
        // Any other member is there because the schema asks for its name.
        result[key] = value(member, key, false);
      }
    }
    if (json.contains("message") && json.value("type", Json()) != "PodScheduled") {
      result.erase("message");
    }
    if (is_among(field,
                 {"containers", "containerStatuses", "initContainers", "initContainerStatuses"}) &&
        json.value("name", Json()).is_string()) {
      result["name"] = program(json["name"].get_ref<const std::string&>());
    }
    return result;
  }

  std::string text(const std::string& text, std::string_view field) {
    const bool takes_time =
        field.ends_with("Time") || field.ends_with("Timestamp") || field == "disruptedPods";
    if ((takes_time && parse_time(text)) || (has_amounts(field) && is_amount(text)) ||
        (takes_setting(field) && is_setting(text))) {
      return text;
    }
    if (field == "add" && (capability_traits(text) & security::kRareCapability) == 0) return text;
    if (has_labels(field)) return names_.label(text);
    if (is_among(field, {"image", "names", "reference"})) return image(text);
    if (is_among(field, {"command", "args"})) return autoscaler_argument(text);
    if (field == kConfigAnnotation) return redact_scheduler_config(text, names_);
    if (field == "containerName") return program(text);
    if (field == "message") return message(text);
    if (field == "kubeletVersion" && !minor_release(text).empty()) {
      return fmt::format("v{}", minor_release(text));
    }
    if (field != "apiVersion") return names_.name(text);
    return replace_parts(text, "/", [&](std::string_view part, const std::string& /*before*/) {
      return is_well_known_api_part(part) ? std::string(part) : names_.words(part);
    });
  }

  std::string resource(std::string_view name) {
    constexpr std::string_view kDevices = ".deviceclass.resource.k8s.io/devices";  // of a quota
    if (name.ends_with(kDevices)) {
      return names_.name(name.substr(0, name.size() - kDevices.size())).append(kDevices);
    }
    std::string kept;
    const auto keep = [&](std::string_view prefix) {
      if (!name.starts_with(prefix)) return false;
      kept += prefix;
      name.remove_prefix(prefix.size());
      return true;
    };
    if (!keep("requests.")) keep("limits.");  // of a ResourceQuota
    keep("attachable-volumes-");
    const bool known = is_well_known_resource(name) || (keep("hugepages-") && is_amount(name));
    return kept + (known ? std::string(name) : names_.label(name));
  }

  // cluster-autoscaler is known by the end of the name of its container or image, and our chart by
  // its container.
  std::string program(std::string_view name) {
    if (name == "tightfit-scheduler" || name == "kube-scheduler") return std::string(name);
    names_.keep_meaning(name);
    if (!name.ends_with(kClusterAutoscaler)) return names_.words(name);
    name.remove_suffix(kClusterAutoscaler.size());
    return names_.words(name).append(kClusterAutoscaler);
  }

  std::string image(std::string_view name) {
    const std::string_view repository =
        name.substr(0, name.find_first_of(":@", name.rfind('/') + 1));
    const std::string_view tag = name.substr(repository.size());
    // An image without a tag is the same as one with :latest.
    std::size_t kept = tag == ":latest" ? tag.size() : 0;
    if (repository.ends_with(kClusterAutoscaler) && tag.starts_with(":v1.")) {
      kept = std::min(tag.size(), tag.find_first_not_of("0123456789.", 2));
    }
    return program(repository).append(tag.substr(0, kept)) + names_.words(tag.substr(kept));
  }

  // A flag, its value, or both. That of --nodes is MIN:MAX:NAME.
  std::string autoscaler_argument(std::string_view argument) {
    if (argument.ends_with(kClusterAutoscaler) && !argument.starts_with('-')) {
      return program(argument);
    }
    if (argument.ends_with("kube-scheduler") && !argument.starts_with('-')) return "kube-scheduler";
    if (argument.starts_with("$(")) return "$(" + names_.words(argument.substr(2)) + ")";
    return replace_parts(argument, "=:", [&](std::string_view part, const std::string& before) {
      const bool is_flag =
          part == "--config" || (part.starts_with("--") && is_autoscaler_flag(part.substr(2)));
      const bool is_name = std::count(before.begin(), before.end(), ':') >= 2;
      return is_flag || (!is_name && is_setting(part)) ? std::string(part) : names_.name(part);
    });
  }

  // kube-scheduler's message in a pod's status, which answers are checked against. It has names in
  // quotes and braces, and those of resources bare.
  std::string message(std::string_view sentence) {
    constexpr std::size_t kLongestCount = 7;  // "0/15000"
    bool in_name = false;
    return replace_parts(
        sentence, " ,:()[]{}\"", [&](std::string_view part, const std::string& before) {
          if (before.ends_with('"') || before.ends_with('{') || before.ends_with('}')) {
            in_name = !in_name;
          }
          if (in_name) return names_.name(part);
          const std::string_view word = part.substr(0, part.find_last_not_of('.') + 1);
          const bool is_count =
              word.size() <= kLongestCount && word.find_first_not_of("0123456789/") == word.npos;
          if (is_count || is_scheduler_word(word)) return std::string(part);
          return resource(word).append(part.substr(word.size()));
        });
  }

  Pseudonyms& names_;
  bool of_devices_;
};

// The only ConfigMaps of a snapshot are those of our chart.
Json redacted_config_map(const Json& json, Pseudonyms& names) {
  const Json& metadata = json["metadata"];
  std::string release = metadata["name"];
  release.resize(release.size() - kConfigMapSuffix.size());
  const Json& config = json["data"][std::string(kConfigMapKey)];
  Json made = {{"apiVersion", "v1"}, {"kind", "ConfigMap"}};
  made["metadata"]["name"] = names.label(release).append(kConfigMapSuffix);
  if (const Json name_space = metadata.value("namespace", Json()); name_space.is_string()) {
    made["metadata"]["namespace"] = names.name(name_space.get<std::string>());
  }
  made["data"][std::string(kConfigMapKey)] =
      redact_scheduler_config(config.is_string() ? config.get<std::string>() : "", names);
  for (const std::string_view key : kRoutingKeys) {
    const Json value = json["data"].value(std::string(key), Json());
    if (!value.is_string()) continue;
    made["data"][std::string(key)] = replace_parts(
        value.get_ref<const std::string&>(), " ",
        [&](std::string_view part, const std::string& /*before*/) {
          if (key.ends_with("esources")) {
            return is_well_known_resource(part) ? std::string(part) : names.label(part);
          }
          const bool is_mode =
              key == "routing.pods" && is_among(part, {"all", "namespaces", "resources"});
          return is_mode || part == "true" ? std::string(part) : names.name(part);
        });
  }
  return made;
}

// A dump may have the pods of a StatefulSet without it, or the other way round.
void add_stateful_sets(const std::string& object, Pseudonyms& names) {
  if (object.find(R"("StatefulSet")") == object.npos) return;
  const Json json = Json::parse(object);
  const Json metadata = json.value("metadata", Json());
  if (!metadata.is_object()) return;
  const auto add = [&](const Json& typed, const Json& named) {
    if (!typed.is_object() || typed.value("kind", Json()) != "StatefulSet") return;
    if (named.value("name", Json()).is_string()) names.add_stateful_set(named.value("name", ""));
  };
  add(json, metadata);
  for (const Json& owner : metadata.value("ownerReferences", Json())) add(owner, owner);
}

}  // namespace

void redact(const std::vector<std::string*>& objects, TextMeaning meaning) {
  Pseudonyms names(meaning);
  for (const std::string* object : objects) add_stateful_sets(*object, names);
  // Parsed twice, because the trees of a whole cluster take far more memory than its text.
  const auto redacted = [&](const std::string& object) {
    const Json json = Json::parse(object);
    const Json kind = json.value("kind", Json());
    if (kind == "ConfigMap") return redacted_config_map(json, names);
    return Redactor(names, kind.is_string() && is_device_kind(kind.get_ref<const std::string&>()))
        .value(json, "", false);
  };
  for (const std::string* object : objects) redacted(*object);
  names.assign();
  for (std::string* object : objects) *object = redacted(*object).dump();
}

}  // namespace tightfit
