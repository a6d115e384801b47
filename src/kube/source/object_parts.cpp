// SPDX-License-Identifier: Apache-2.0
#include <nlohmann/json.hpp>
#include <unordered_set>

#include "api/object_fields.hpp"
#include "kube/redact/redaction.hpp"
#include "kube/schema/object_schema.hpp"
#include "kube/source/object_reader.hpp"
#include "kube/source/stored_record.hpp"
#include "manifest/api_types.hpp"

namespace tightfit {
namespace {

using Json = nlohmann::ordered_json;
using Seen = std::unordered_set<const Value*>;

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
  template <typename F>
  bool if_it_matters(F f) const {
    Seen own;
    const bool matters = f(SeenNode(node_, own));
    if (matters) seen_->merge(own);
    return matters;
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

class Writer {
 public:
  explicit Writer(const Seen& seen) : seen_(seen) {}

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
        return value.text;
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
      if (seen_.contains(member.value)) {
        map[member.key] = write(*member.value, member.key);
      } else if (field == "volumes") {
        map[member.key] = Json::object();  // keeps the type of the volume
      }
    }
    return map;
  }

  const Seen& seen_;
};

// Whether the API server would still change the object. What a List has comes from the API server.
bool is_manifest(const TextObject& object, const Json& item) {
  const Json metadata = item.value("metadata", Json::object());
  return (item["kind"] == "Pod" || item["kind"] == "PersistentVolumeClaim" ||
          item["kind"] == "ResourceClaim") &&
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
  Json item = Writer(seen).write(object.value, "");
  if (!item.contains("kind")) item["kind"] = object.kind;
  std::vector<std::string>& lines = is_manifest(object, item) ? parts_.manifests : parts_.items;
  const Json metadata = item.value("metadata", Json::object());
  if (&lines == &parts_.items && metadata.contains("name") &&
      (item["kind"] == "Pod" || item["kind"] == "Node")) {
    // Of several copies only the last one counts.
    const Json key =
        Json::array({item["kind"], metadata.value("namespace", Json()), metadata["name"]});
    const auto [known, is_new] =
        places_.try_emplace(key.dump(-1, ' ', false, Json::error_handler_t::replace), lines.size());
    if (!is_new) lines[std::exchange(known->second, lines.size())].clear();
  }
  lines.push_back(item.dump(-1, ' ', false, Json::error_handler_t::replace));
}

bool PartsReader::read_other(const TextObject& object) {
  // What hpa::read_with_replica_bounds() depends on.
  constexpr std::string_view kPaths[] = {"apiVersion",
                                         "metadata name",
                                         "metadata namespace",
                                         "metadata uid",
                                         "metadata annotations autoscaling.keda.sh/paused",
                                         "metadata annotations autoscaling.keda.sh/paused-replicas",
                                         "spec scaleTargetRef apiVersion",
                                         "spec scaleTargetRef kind",
                                         "spec scaleTargetRef name",
                                         "spec minReplicas",
                                         "spec maxReplicas",
                                         "spec minReplicaCount",
                                         "spec maxReplicaCount",
                                         "spec idleReplicaCount",
                                         "spec advanced horizontalPodAutoscalerConfig name"};
  if (object.kind != "HorizontalPodAutoscaler" && object.kind != "ScaledObject") return true;
  Seen seen;
  for (std::string_view path : kPaths) {
    for (const Value* value = &object.value; value != nullptr && !path.empty();) {
      value = value->find(take_until(path, ' '));
      seen.insert(value);
    }
  }
  Json item = Writer(seen).write(object.value, "");
  item["kind"] = object.kind;
  item[std::string(kOnlyBounds)] = true;
  parts_.items.push_back(item.dump(-1, ' ', false, Json::error_handler_t::replace));
  return true;
}

std::string snapshot_text(ObjectParts parts, const InputRecord& record, TextMeaning meaning) {
  const bool redacted = meaning != nullptr;
  std::erase(parts.items, "");
  if (redacted) {
    std::vector<std::string*> objects;
    for (std::string& item : parts.items) objects.push_back(&item);
    for (std::string& manifest : parts.manifests) objects.push_back(&manifest);
    redact(objects, meaning);
  }
  std::string text = R"({"apiVersion":"v1","kind":"List",)" +
                     stored_record_member(record, redacted) + "\"items\":[\n";
  for (const std::string& item : parts.items) {
    text.append(&item == parts.items.data() ? "" : ",\n").append(item);
  }
  text += "\n]}\n";
  for (const std::string& manifest : parts.manifests) text.append(manifest).append("\n");
  return text;
}

}  // namespace tightfit
