// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <cctype>
#include <nlohmann/json.hpp>
#include <unordered_set>

#include "base/time.hpp"
#include "kube/object_fields.hpp"
#include "kube/object_reader.hpp"
#include "kube/object_schema.hpp"

namespace tightfit {
namespace {

using Json = nlohmann::ordered_json;
using Seen = std::unordered_set<const Value*>;

template <std::size_t N>
bool is_one_of(std::string_view text, const std::array<std::string_view, N>& all) {
  return std::find(all.begin(), all.end(), text) != all.end();
}

// A value that records which of its members are read.
class SeenNode {
 public:
  SeenNode() = default;
  SeenNode(const ValueNode& node, Seen& seen) : node_(node), seen_(&seen) {}

  ValueKind kind() const {
    if (node_.value() != nullptr) seen_->insert(node_.value());
    return node_.kind();
  }
  std::size_t member_count() const { return node_.member_count(); }
  template <typename F>
  void each_member(F f) const {
    node_.each_member([&](std::string_view key, const ValueNode& value, bool repeated) {
      f(key, SeenNode(value, *seen_), repeated);
    });
  }
  // An item counts as read even if nothing in it is, because how many there are may matter.
  template <typename F>
  void each_item(F f) const {
    node_.each_item([&](const ValueNode& item) {
      seen_->insert(item.value());
      f(SeenNode(item, *seen_));
    });
  }
  // What is read of an item counts only if f returns true.
  template <typename F>
  void each_item_that_matters(F f) const {
    if (node_.kind() != ValueKind::kList) return;
    node_.each_item([&](const ValueNode& item) {
      Seen of_item = {node_.value(), item.value()};
      if (f(SeenNode(item, of_item))) seen_->merge(of_item);
    });
  }
  std::string_view string() const { return node_.string(); }
  bool boolean() const { return node_.boolean(); }
  std::optional<std::int64_t> integer() const { return node_.integer(); }
  std::optional<std::string> quantity_text() const { return node_.quantity_text(); }

 private:
  ValueNode node_;
  Seen* seen_ = nullptr;
};

// The first reading of the object has reported all errors.
struct SilentReport {
  void wrong(const SeenNode& /*node*/, const FieldPath& /*path*/, std::string_view /*expected*/) {}
  void repeated(const SeenNode& /*node*/, const FieldPath& /*path*/) {}
};

// Fields whose values are fixed words of the API.
constexpr std::array<std::string_view, 22> kPlainFields = {"apiVersion",
                                                           "kind",
                                                           "operator",
                                                           "effect",
                                                           "phase",
                                                           "type",
                                                           "status",
                                                           "reason",
                                                           "protocol",
                                                           "action",
                                                           "schedulerName",
                                                           "whenUnsatisfiable",
                                                           "nodeAffinityPolicy",
                                                           "nodeTaintsPolicy",
                                                           "preemptionPolicy",
                                                           "restartPolicy",
                                                           "declaredFeatures",
                                                           "volumeBindingMode",
                                                           "accessModes",
                                                           "provisioner",
                                                           "attacher",
                                                           "driver"};
// Amounts by resource.
constexpr std::array<std::string_view, 11> kAmounts = {
    "requests", "limits",         "allocatable",        "capacity", "overhead", "podFixed",
    "default",  "defaultRequest", "allocatedResources", "max",      "min"};
// Fields that hold label keys.
constexpr std::array<std::string_view, 5> kKeyFields = {"key", "topologyKey", "topologyKeys",
                                                        "matchLabelKeys", "mismatchLabelKeys"};
// Objects whose members are named by label keys.
constexpr std::array<std::string_view, 4> kLabelMaps = {"labels", "matchLabels", "nodeSelector",
                                                        "annotations"};

// Whether the members of the object at `field` have names that somebody has chosen.
bool has_free_names(std::string_view field, std::string_view name) {
  // In a Service and a ReplicationController it contains labels; elsewhere it is a LabelSelector.
  if (field == "selector") return name != "matchLabels" && name != "matchExpressions";
  return is_one_of(field, kLabelMaps) || is_one_of(field, kAmounts) || field == "disruptedPods";
}

class Writer {
 public:
  Writer(const Seen& seen, Redaction* redaction) : seen_(seen), redaction_(redaction) {}

  // `field`: the name of the member that contains the value, directly or in a list.
  Json write(const Value& value, std::string_view field) const {
    switch (value.kind) {
      case ValueKind::kNull:
        break;
      case ValueKind::kBool:
        return value.boolean;
      case ValueKind::kNumber:
        return value.integral ? Json(value.integer) : Json(value.real);
      case ValueKind::kString:
        return redaction_ == nullptr ? value.text : redaction_->text(field, value.text);
      case ValueKind::kList: {
        Json list = Json::array();
        for (const Value* item : value.items) {
          if (seen_.contains(item)) list.push_back(write(*item, field));
        }
        return list;
      }
      case ValueKind::kMap:
        return write_map(value, field);
    }
    return {};
  }

 private:
  Json write_map(const Value& value, std::string_view field) const {
    Json map = Json::object();
    for (const Member& member : value.members) {
      if (member.shadowed) continue;
      const std::string name =
          redaction_ == nullptr ? member.key : redaction_->member(field, member.key);
      if (seen_.contains(member.value)) {
        // Messages about the pod may contain names, so they are dropped.
        if (redaction_ != nullptr && member.key == "message") continue;
        map[name] = write(*member.value, has_free_names(field, member.key) ? field : member.key);
      } else if (field == "volumes") {
        map[name] = Json::object();  // keeps the type of the volume
      }
    }
    return map;
  }

  const Seen& seen_;
  Redaction* redaction_;
};

constexpr std::array<std::string_view, 7> kPlainTexts = {
    "default", "kube-system", "latest", "", "0.0.0.0", "127.0.0.1", "metadata.name"};

bool is_word_character(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

bool is_number(std::string_view text) {
  constexpr std::size_t kMostDigits = 9;  // a longer number may identify somebody
  return text.size() <= kMostDigits && std::all_of(text.begin(), text.end(), [](unsigned char c) {
           return std::isdigit(c) != 0;
         });
}

// "b", "c", ..., "ba": for numbers from 1 on.
std::string word(std::size_t number) {
  std::string text;
  for (; number > 0; number /= 26) text.insert(text.begin(), static_cast<char>('a' + number % 26));
  return text;
}

}  // namespace

std::string Redaction::text(std::string_view field, std::string_view text) {
  const bool is_plain = is_one_of(field, kPlainFields) || is_one_of(field, kAmounts);
  if (is_plain || parse_time(text)) return std::string(text);
  return is_one_of(field, kKeyFields) ? label_key(text) : name(text);
}

std::string Redaction::member(std::string_view field, std::string_view name) {
  if (!has_free_names(field, name) || is_one_of(field, kAmounts)) return std::string(name);
  return field == "disruptedPods" ? this->name(name) : label_key(name);
}

std::string Redaction::label_key(std::string_view key) {
  const std::string_view domain = key.substr(0, key.find('/'));
  const bool is_own = domain.ends_with("kubernetes.io") || domain.ends_with("k8s.io");
  return (is_own && domain.size() < key.size()) || key == kTemplateHash ? std::string(key)
                                                                        : name(key);
}

std::string Redaction::name(std::string_view text) {
  if (is_one_of(text, kPlainTexts) || text.starts_with("system-") || is_number(text)) {
    return std::string(text);
  }
  std::string renamed;
  while (!text.empty()) {
    const auto end = std::find_if_not(text.begin(), text.end(), is_word_character);
    const std::string_view found = text.substr(0, static_cast<std::size_t>(end - text.begin()));
    if (found.empty() || found == "latest") {
      renamed += text.substr(0, std::max<std::size_t>(1, found.size()));
    } else {
      std::string& known = words_[std::string(found)];
      if (known.empty()) known = word(words_.size());
      renamed += known;
    }
    text.remove_prefix(std::max<std::size_t>(1, found.size()));
  }
  return renamed;
}

namespace {

// Whether the API server would still change the object. What a List has comes from the API server.
bool is_manifest(const TextObject& object, const Json& item) {
  const Json metadata = item.value("metadata", Json::object());
  return (item["kind"] == "Pod" || item["kind"] == "PersistentVolumeClaim") &&
         object.path.str().empty() && !metadata.contains("uid") &&
         !metadata.contains("creationTimestamp");
}

}  // namespace

void PartsReader::look_at(const TextObject& object) {
  Seen seen;
  SilentReport report;
  ObjectFields<SeenNode, SilentReport> fields(semantics(), report);
  ObjectSchema<SeenNode, SilentReport>(fields).read(
      SeenNode(ValueNode(&object.value, object.document.json), seen), object.path, object.kind);
  Json item = Writer(seen, parts_.redaction).write(object.value, "");
  if (!item.contains("kind")) item["kind"] = object.kind;
  const std::string text = item.dump(-1, ' ', false, Json::error_handler_t::replace);
  if (is_manifest(object, item)) {
    parts_.manifests += text + "\n";
  } else {
    parts_.items += (parts_.items.empty() ? "" : ",\n") + text;
  }
}

std::string ObjectParts::list() const {
  return "{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":[\n" + items + "\n]}\n" + manifests;
}

}  // namespace tightfit
