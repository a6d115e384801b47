// SPDX-License-Identifier: Apache-2.0
#include "kube/source/object_reader.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/pod.hpp"
#include "api/pod_request.hpp"
#include "document/document.hpp"
#include "kube/devices/resolve_devices.hpp"
#include "kube/objects/cluster_release.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/source/input_gaps.hpp"
#include "kube/source/object_stream.hpp"
#include "kube/source/repeated_keys.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kMaxErrors = 100;

// The names of the lists in an export of kube-scheduler-simulator.
constexpr std::pair<std::string_view, std::string_view> kExported[] = {
    {"nodes", "Node"},
    {"pods", "Pod"},
    {"namespaces", "Namespace"},
    {"priorityClasses", "PriorityClass"},
    {"storageClasses", "StorageClass"},
    {"pvcs", "PersistentVolumeClaim"},
    {"pvs", "PersistentVolume"},
};

bool is_export(const Value& value) {
  return value.find("kind") == nullptr && value.find("nodes") != nullptr &&
         value.find("pods") != nullptr;
}

// Whether the text is a table of `kubectl get` or comes from `kubectl describe`. No field of the
// API begins with a capital letter.
bool is_for_people(std::string_view text) {
  return text.starts_with("Name: ") || text.starts_with("NAME ") || text.starts_with("NAMESPACE ");
}

}  // namespace

ObjectReader::ObjectReader(Semantics semantics, Snapshot& snapshot)
    : semantics_(semantics), snapshot_(snapshot) {}

ObjectReader::~ObjectReader() = default;

void ObjectReader::read_files(const std::vector<std::string>& names, bool recursive,
                              Progress* progress) {
  Progress unseen;
  if (progress == nullptr) progress = &unseen;
  forecast_.emplace(names, recursive, *progress);
  for_each_input(
      names, recursive, snapshot_.errors,
      [&](ByteSource& source, const std::string& name) {
        if (forecast_->has_found_too_many()) return;
        read(source, name, std::find(names.begin(), names.end(), name) != names.end());
      },
      progress);
  forecast_.reset();
  if (!recursive) find_unread_folders(names, snapshot_.record);
}

void ObjectReader::read_manifests(const std::vector<std::string>& names, bool recursive) {
  manifests_ = true;
  read_files(names, recursive, nullptr);
  add_owned_workloads();
  manifests_ = false;
}

void ObjectReader::read(ByteSource& source, const std::string& name, bool chosen) {
  name_ = name;
  chosen_ = chosen;
  damaged_ = false;
  const std::size_t errors = snapshot_.errors.size();
  const std::size_t objects = objects_;
  const InputEnd end = read_objects(source, *this);
  // That the input was cut off matters more than errors in its last part.
  if (!end.cut.empty()) {
    snapshot_.errors.resize(errors);
    fail(end.position, end.cut);
  } else if (!chosen && objects_ == objects && snapshot_.errors.size() > errors) {
    leave_out_file(snapshot_.errors[errors]);
    snapshot_.errors.resize(errors);
  } else if (end.position.line == 1 && end.position.column == 1) {
    note_empty_file();
  }
  end_ = end.position;
}

void ObjectReader::finish(bool complete) {
  find_release(snapshot_);
  const InputRecord& record = snapshot_.record;
  if (own_release_) semantics_ = nearest_semantics(record.version).value_or(semantics_);
  const bool all_allowed =
      !has_gap(record, GapReason::kForbiddenKinds) && !has_gap(record, GapLevel::kProvable);
  KindsPresent& present = snapshot_.present;
  // Every cluster has objects of these kinds, so their command has listed the others, too.
  const bool has_all = complete || (all_allowed && present.namespaces && present.priority_classes &&
                                    !snapshot_.surroundings.storage.csi_nodes.empty());
  if (has_all) present.limit_ranges = present.runtime_classes = present.disruption_budgets = true;
  // Some clusters have no CSINodes. A snapshot of a live cluster, and a dump with these three
  // kinds, were made by a command that lists PodDisruptionBudgets too.
  if (all_allowed && (record.listed_pods ||
                      (present.namespaces && present.priority_classes && present.services))) {
    present.disruption_budgets = true;
  }
  match_manifests();
  complete_budgets();
  present.all = has_all;
  complete_pods();
  complete_storage(has_all);
  // A cluster may have none, and older versions of that command did not list them.
  snapshot_.surroundings.storage.unknown.attachments =
      !complete && snapshot_.surroundings.storage.attachments.empty();
  warn_of_unreadable();
  record_left_out();
  // As in kubectl, one of several files may be empty or contain only comments.
  if (objects_ == 0 && snapshot_.errors.empty() && all_allowed) {
    fail(end_, "expected at least one Kubernetes object, got none");
  }
  settle_manifest_errors();
  // If an input could not be read, objects are missing.
  if (!snapshot_.errors.empty()) return;
  drop_repeated(snapshot_);
  resolve_devices(std::exchange(devices_, {}), semantics_, snapshot_);
}

void ObjectReader::warn_of_unreadable() {
  constexpr std::size_t kShown = 10;
  for (const UnreadableObject& object : snapshot_.unreadable) {
    if (has_kind(object.kind)) continue;
    for (const Finding& finding : object.findings) {
      if (snapshot_.errors.size() < kMaxErrors) snapshot_.errors.push_back(finding);
    }
  }
  if (!snapshot_.errors.empty()) return;
  for (std::size_t i = 0; i < std::min(snapshot_.unreadable.size(), kShown); ++i) {
    const UnreadableObject& object = snapshot_.unreadable[i];
    const Finding& first = object.findings.front();
    const std::string what = object.kind.empty()
                                 ? "an object"
                                 : object_title(object.kind, object.namespace_name, object.name);
    snapshot_.warnings.push_back(
        {first.place, "left out " + what + ": " + field_and_message(first)});
  }
  if (unreadable_ > kShown) {
    snapshot_.warnings.push_back(
        {snapshot_.unreadable[kShown].findings.front().place,
         "left out " + std::to_string(unreadable_ - kShown) + " more objects that cannot be read"});
  }
}

std::optional<bool> ObjectReader::json_if_whole(std::string_view text, const ObjectExtent& place) {
  if (text.size() > kMaxObjectBytes || !text.starts_with('{')) return std::nullopt;
  // check_list() and check_skipped() need the values.
  if (place.resumes != text.npos || manifests_ || snapshot_.record.digest) return std::nullopt;
  std::optional<ReadObject> object = dom_.read(text, place.kind, semantics_);
  // A list within a list, or without items.
  const bool is_list = object && object->kind == ObjectKind::kList;
  const bool is_other =
      object && !object->kind && !object->refusal && reads_kind(object->other_kind);
  if (!object || is_list || is_other) return std::nullopt;
  if (needs_values(*object, text, place.is_item)) return std::nullopt;
  if (forecast_) forecast_->add_bytes(text.size());
  return add(std::move(*object), place.position, place.is_item);
}

bool ObjectReader::json(std::string_view text, const ObjectExtent& place) {
  if (const std::optional<bool> more = json_if_whole(text, place)) return *more;
  if (forecast_) forecast_->add_bytes(text.size());
  return read_exactly(read_json(text.substr(0, kMaxObjectBytes), kObjectLimits), text, place);
}

bool ObjectReader::yaml(std::string_view text, const ObjectExtent& place) {
  if (forecast_) forecast_->add_bytes(text.size());
  if (!place.is_item && is_for_people(trimmed(text))) {
    fail(place.position,
         "expected JSON or YAML, got kubectl's text output; use kubectl get -o json");
    return false;
  }
  return read_exactly(read_yaml(text.substr(0, kMaxObjectBytes), kObjectLimits), text, place);
}

bool ObjectReader::report(Finding error) {
  if (snapshot_.errors.size() >= kMaxErrors) return false;
  snapshot_.errors.push_back(std::move(error));
  return true;
}

bool ObjectReader::has_kind(std::string_view kind) const {
  return kind == "Node" ? !snapshot_.nodes.empty() : !snapshot_.pods.empty();
}

bool ObjectReader::leave_out(UnreadableObject object) {
  if (manifests_ && !object.kind.empty()) {
    ++objects_;  // so that the file is refused in a folder, too
    for (const Finding& finding : object.findings) report(finding);
    return true;
  }
  constexpr std::size_t kMaxKept = 10'000;
  if (++unreadable_ <= kMaxKept) snapshot_.unreadable.push_back(std::move(object));
  return true;
}

bool ObjectReader::leave_out(const ReadObject& object, std::vector<Finding> findings) {
  UnreadableObject left_out{{}, {}, {}, std::move(findings)};
  if (object.kind) {
    const std::string& own_kind = object.pod.workload_kind;
    left_out.kind = own_kind.empty() ? kind_name(*object.kind) : std::string_view(own_kind);
    left_out.namespace_name = object.pod.namespace_name;
    for (const std::string* name : {&object.node.name, &object.pod.name, &object.name_space.name,
                                    &object.priority_class.name, &object.runtime_class.name}) {
      if (left_out.name.empty()) left_out.name = *name;
    }
  }
  return leave_out(std::move(left_out));
}

std::vector<Finding> ObjectReader::located(std::vector<Finding> errors,
                                           const PositionFinder& places) const {
  std::vector<Finding> distinct;
  for (Finding& error : errors) {
    // Annotations are read once for each purpose, and each reading finds the same mistakes.
    const auto same = [&](const Finding& other) {
      return other.offset == error.offset && other.field == error.field &&
             other.message == error.message;
    };
    if (std::any_of(distinct.begin(), distinct.end(), same)) continue;
    error.place = place_of(places.at(error.offset));
    distinct.push_back(std::move(error));
  }
  return distinct;
}

bool ObjectReader::read_exactly(Document document, std::string_view text,
                                const ObjectExtent& place) {
  const auto places = std::make_shared<const PositionFinder>(text, place);
  constexpr std::size_t kMostWarnings = 20;
  if (const auto lost = keep_last_keys(document, text);
      lost && snapshot_.warnings.size() < kMostWarnings) {
    snapshot_.warnings.push_back({place_of(places->at(lost->offset)), lost->message});
  }
  // An object that is too long is read up to the bound. A mistake before the bound is reported
  // first.
  const bool too_long = text.size() > kMaxObjectBytes &&
                        (!document.error || document.error_offset + 1 >= kMaxObjectBytes);
  if (too_long) {
    fail(place.position, "an object longer than " + std::to_string(kMaxObjectBytes >> 20) + " MiB");
    return false;
  }
  if (document.error) {
    const TextPosition position = places->at(document.error_offset);
    if (place.whole && (document.beyond_limits || place.is_item)) {
      return leave_out(ReadObject(), {{place_of(position), *document.error}});
    }
    const std::size_t line = text.substr(0, document.error_offset).rfind('\n') + 1;
    const bool is_template =
        text.find("{{", line) < text.find_first_of("#\n", line) && !text.starts_with("{\"");
    fail(position,
         *document.error +
             (is_template ? "; if {{ begins a template, render it first, as with helm template"
                          : ""));
    return false;
  }
  // Only a line feed separates documents, so those after a lone carriage return would be lost.
  if (!document.json && document.end > 0 && text.find("\r---", document.end - 1) != text.npos) {
    fail(place.position, "lines end with a carriage return alone; save the file with line feeds");
    return false;
  }
  const bool empty = document.root->kind == ValueKind::kNull && !place.is_item;
  if (empty) return true;  // as a YAML document may be
  const FieldPath root;
  const FieldPath items = root.child("items");
  // An item in YAML is written as a list of one.
  const std::vector<const Value*>& list = document.root->items;
  const bool wrapped = place.is_item && list.size() == 1;
  const FieldPath item = items.index(place.item);
  return read_value({document, wrapped ? *list[0] : *document.root, place.is_item ? item : root,
                     place.kind, place.item, text, places},
                    place.is_item);
}

bool ObjectReader::read_value(const TextObject& object, bool listed) {
  const auto& [document, value, path, kind, item, text, places] = object;
  // The output of `yq .items` for a List.
  const bool bare = !listed && value.kind == ValueKind::kList && !value.items.empty() &&
                    value.items.front()->kind == ValueKind::kMap;
  if (bare) return read_items(object, "items", value, "");
  if (kind.empty() && is_export(value)) {
    for (const auto& [field, item_kind] : kExported) {
      const Value* const items = value.find(field);
      if (items != nullptr && !read_items(object, field, *items, item_kind)) return false;
    }
    return true;
  }
  if (listed && value.kind == ValueKind::kNull) return true;  // as jq leaves it behind
  // With sorted keys, the kind of a list comes after its items, which have none of their own.
  if (listed && kind.empty() && value.find("kind") == nullptr && value.find("window") != nullptr &&
      value.find("containers") != nullptr) {
    return read_value({document, value, path, "PodMetrics", item, text, places}, listed);
  }
  if (!check_list(object, listed)) return false;
  if (skips_hook(object, listed)) return true;
  std::vector<Finding> errors;
  ReadObject read = read_document(document, value, path, kind, semantics_, errors);
  if (snapshot_.record.digest && read.kind != ObjectKind::kList) add_to_digest(value);
  check_manifest(object, listed, read, errors);
  const bool no_object = value.kind != ValueKind::kMap && !listed;
  if (!errors.empty() && (no_object || read.kind == ObjectKind::kList)) {
    const std::vector<Finding> found = located(std::move(errors), *places);
    return std::all_of(found.begin(), found.end(),
                       [&](const Finding& error) { return report(error); });
  }
  if (!errors.empty() && !read.kind && is_unrelated(value)) {
    const std::string none = "<none>";
    check_skipped(value, none);
    skip(none, places->at(value.offset));
    return true;
  }
  if (!errors.empty()) return leave_out(read, located(std::move(errors), *places));
  if (!read.kind) check_skipped(value, read.other_kind);
  if (read.kind == ObjectKind::kList) return read_list(object);
  if (read.kind || read.scheduler_config) look_at(object);
  if (read.kind || read.scheduler_config || read.refusal || !reads_kind(read.other_kind)) {
    return add(std::move(read), places->at(value.offset), listed);
  }
  ++objects_;
  const Value* const own_kind = value.find("kind");
  const std::string_view other = own_kind == nullptr ? kind : std::string_view(own_kind->text);
  // Only the caller may know this kind.
  const Value* const items = other.ends_with("List") ? value.find("items") : nullptr;
  if (items != nullptr && items->kind == ValueKind::kList) return read_list(object);
  return read_other({document, value, path, other, item, text, places});
}

// Reads the items of a list within the text. They may omit their kind if the kind of the list tells
// it.
bool ObjectReader::read_list(const TextObject& list) {
  ++objects_;
  const Value* const items = list.value.find("items");
  if (items == nullptr) return true;
  if (items->kind != ValueKind::kList) {
    return report({.place = place_of(list.places->at(items->offset)),
                   .message = "expected a list, got " + describe(*items),
                   .field = list.path.child("items").str()});
  }
  const Value* const kind = list.value.find("kind");
  std::string_view of_items = kind == nullptr ? list.kind : std::string_view(kind->text);
  of_items.remove_suffix(of_items.ends_with("List") ? 4 : 0);
  return read_items(list, "items", *items, of_items);
}

bool ObjectReader::read_items(const TextObject& list, std::string_view field, const Value& items,
                              std::string_view kind) {
  const FieldPath path = list.path.child(field);
  std::size_t index = 0;
  for (const Value* item : items.items) {
    const FieldPath at = path.index(index);
    if (!read_value({list.document, *item, at, kind, index, list.text, list.places}, true)) {
      return false;
    }
    ++index;
  }
  return true;
}

bool ObjectReader::add_custom_workload(const TextObject& object) {
  const Value* const spec = object.value.find("spec");
  const auto has = [&](std::string_view field) {
    return spec != nullptr && spec->find(field) != nullptr;
  };
  if (!has("selector") || !has("replicas")) return true;
  std::vector<Finding> errors;
  ReadObject read = read_document(object.document, object.value, object.path, object.kind,
                                  semantics_, errors, ObjectKind::kCustomWorkload);
  if (!errors.empty()) return leave_out(read, located(std::move(errors), *object.places));
  return add(std::move(read), object.places->at(object.value.offset), false);
}

}  // namespace tightfit
