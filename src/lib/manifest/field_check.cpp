// SPDX-License-Identifier: Apache-2.0
#include "manifest/field_check.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <utility>

#include "base/names.hpp"
#include "base/text.hpp"
#include "manifest/api_types.hpp"

namespace tightfit {
namespace {

// Returns null if a step is absent.
const Value* value_below(const Value* value, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) value = value == nullptr ? nullptr : value->find(key);
  return value;
}

std::string_view text_below(const Value* value, std::initializer_list<std::string_view> keys) {
  value = value_below(value, keys);
  return value == nullptr ? std::string_view() : std::string_view(value->text);
}

// The name that differs by at most two letters; "" if there is none.
std::string_view close_name(std::string_view written, const std::vector<std::string_view>& names) {
  const std::string_view nearest = nearest_name(written, names);
  return name_distance(written, nearest) <= 2 ? nearest : std::string_view();
}

// The name that begins with all but the last letter of a long one, as KEDA's minReplicaCount does
// with an autoscaler's minReplicas; "" if there is none.
std::string_view longer_name(std::string_view written, const std::vector<std::string_view>& names) {
  constexpr std::size_t kLong = 10;
  if (written.size() < kLong) return "";
  written.remove_suffix(1);
  const auto found =
      std::ranges::find_if(names, [&](std::string_view name) { return name.starts_with(written); });
  return found == names.end() ? "" : *found;
}

// An object does not belong where a string of its name does.
bool has_room(const ApiType& type, const Member& member) {
  const ApiType* const own = type.field(member.key);
  return own != nullptr &&
         (own->form != ApiType::Form::kString || member.value->kind != ValueKind::kMap);
}

// The path to a struct with that field, at most `depth` steps below the type; "" if there is none.
std::string place_below(const ApiType& type, const Member& field, int depth) {
  for (const bool is_deeper : {false, true}) {
    for (std::size_t i = 0; i < type.fields.size() && (!is_deeper || depth > 1); ++i) {
      const bool is_list = type.fields[i]->form == ApiType::Form::kList;
      const ApiType& inner = is_list ? *type.fields[i]->item : *type.fields[i];
      const std::string rest = is_deeper ? place_below(inner, field, depth - 1) : "";
      if (is_deeper ? rest.empty() : !has_room(inner, field)) continue;
      return std::string(type.names[i]) + (is_list ? "[]" : "") + (is_deeper ? "." : "") + rest;
    }
  }
  return "";
}

class FieldCheck {
 public:
  // `is_custom`: for a custom resource in the version that the table has.
  FieldCheck(Strictness strictness, bool is_custom)
      : strictness_(strictness), is_custom_(is_custom) {}

  std::vector<ManifestError> take() { return std::move(errors_); }

  // `is_slip`: it is hardly something new.
  void unknown(std::size_t offset, const FieldPath& path, std::string message, bool is_slip,
               std::string_view meant = "") {
    if (errors_.size() == kMostManifestErrors || (!is_slip && strictness_ == Strictness::kSlips)) {
      return;
    }
    errors_.push_back({{.message = std::move(message), .field = path.str(), .offset = offset},
                       true,
                       !is_slip && !is_custom_,
                       std::string(meant),
                       !is_slip && is_custom_});
  }

  void check(const Value& value, const ApiType& type, const FieldPath& path) {
    using enum ApiType::Form;
    if (value.kind == ValueKind::kNull || errors_.size() == kMostManifestErrors) return;
    switch (type.form) {
      case kAny:
        break;
      case kNumber:
        is(value, ValueKind::kNumber, "a number", path);
        break;
      case kBoolean:
        is(value, ValueKind::kBool, "a boolean", path);
        break;
      case kList:
        if (!is(value, ValueKind::kList, "a list", path)) break;
        for (std::size_t i = 0; i < value.items.size(); ++i) {
          check(*value.items[i], *type.item, path.index(i));
        }
        break;
      case kMap:
      case kStruct:
        if (is(value, ValueKind::kMap, "an object", path)) check_members(value, type, path);
        break;
      default:
        if (is(value, ValueKind::kString, "a string", path)) {
          check_word(value.text, value.offset, type, path);
        }
    }
  }

 private:
  bool is(const Value& value, ValueKind kind, std::string_view expected, const FieldPath& path) {
    // The readers of custom resources take a value of another type for an absent one.
    if (value.kind != kind && (strictness_ == Strictness::kTypes || is_custom_)) {
      errors_.push_back(
          {{.message = std::string("expected ").append(expected) + ", got " + describe(value),
            .field = path.str(),
            .offset = value.offset},
           is_custom_ && kind != ValueKind::kString});
    }
    return value.kind == kind;
  }

  void check_word(std::string_view word, std::size_t offset, const ApiType& type,
                  const FieldPath& path) {
    if (type.takes(word)) return;
    const std::string_view close = close_name(word, type.names);
    std::string message = "unknown value " + tightfit::quoted(word);
    for (std::size_t i = 0; close.empty() && i < type.names.size(); ++i) {
      message.append(i == 0 ? "; use " : " or ").append(type.names[i]);
    }
    unknown(offset, path, std::move(message), !close.empty(), close);
  }

  void check_members(const Value& value, const ApiType& type, const FieldPath& path) {
    around_.emplace_back(&type, &path);
    for (const Member& member : value.members) {
      if (member.shadowed || errors_.size() == kMostManifestErrors) continue;
      if (type.form == ApiType::Form::kMap) {
        const FieldPath at = path.key(member.key);
        check_word(member.key, member.offset, *type.key, at);
        check(*member.value, *type.item, at);
      } else if (const ApiType* const of = type.field(member.key)) {
        check(*member.value, *of, path.child(member.key));
      } else {
        unknown_field(member, type, path);
      }
    }
    around_.pop_back();
  }

  void unknown_field(const Member& member, const ApiType& type, const FieldPath& path) {
    const FieldPath at = path.child(member.key);
    std::string_view meant = close_name(member.key, type.names);
    if (meant.empty() && is_custom_) meant = longer_name(member.key, type.names);
    const bool is_slip = !meant.empty();
    if (const std::string place = is_slip ? "" : right_place(member); !place.empty()) {
      return unknown(member.offset, at, "unknown field; it belongs " + place, true);
    }
    if (meant.empty()) meant = nearest_name(member.key, type.names);
    if (meant.empty()) meant = related_name(member.key, type.names);
    unknown(member.offset, at, "unknown field", is_slip, meant);
  }

  // Where a field stands that is indented too little or too far; "" if it is nowhere near.
  std::string right_place(const Member& field) const {
    const auto& [type, path] = around_.back();
    for (const int steps : {1, 2}) {
      if (std::cmp_less(steps, around_.size())) {
        const auto& [outer, outer_path] = around_[around_.size() - 1 - steps];
        const std::string place = outer_path->str();
        if (has_room(*outer, field)) return place.empty() ? "at the top" : "in " + place;
      }
      const std::string below = place_below(*type, field, steps);
      if (!below.empty()) return "in " + path->child(below).str();
    }
    return "";
  }

  Strictness strictness_;
  bool is_custom_;
  std::vector<std::pair<const ApiType*, const FieldPath*>> around_;  // the innermost one last
  std::vector<ManifestError> errors_;
};

// Without its kind, or a list without its items, nothing tells the other fields.
void check_frame(const Value& object, const FieldPath& path, FieldCheck& check) {
  for (const Member& member : object.members) {
    const std::string_view meant = close_name(member.key, {"items", "kind"});
    if (meant.empty() || object.member(meant) != nullptr) continue;
    check.unknown(member.offset, path.child(member.key), "unknown field", true, meant);
  }
}

}  // namespace

bool is_from_server(const Value& object) {
  return std::ranges::any_of(std::initializer_list<std::string_view>{"uid", "creationTimestamp"},
                             [&](std::string_view field) {
                               const Value* const value = value_below(&object, {"metadata", field});
                               return value != nullptr && value->kind == ValueKind::kString;
                             });
}

std::vector<ManifestError> check_fields(const Value& object, const FieldPath& path,
                                        std::string_view kind, Strictness strictness) {
  const Value* const own_kind = object.find("kind");
  const Value* const version = object.find("apiVersion");
  if (own_kind != nullptr) kind = own_kind->text;
  const ApiKind* const meant = meant_kind(text_below(version, {}), kind);
  // Another version of a custom resource may have other fields.
  const bool has_table = meant != nullptr && (!meant->is_custom || version == nullptr ||
                                              version->text == meant->api_version);
  FieldCheck check(has_table ? strictness : Strictness::kSlips, has_table && meant->is_custom);
  if (meant == nullptr) {
    if (kind.empty() || kind.ends_with("List")) check_frame(object, path, check);
    const FieldPath spec = path.child("spec");
    if (value_below(&object, {"spec", "template", "spec", "containers"}) != nullptr) {
      check.check(*value_below(&object, {"spec", "template"}),
                  *meant_kind("", "Deployment")->type->field("spec")->field("template"),
                  spec.child("template"));
    }
    return check.take();
  }
  const auto unknown = [&](const Value& value, const char* field, std::string_view name,
                           bool is_slip) {
    check.unknown(value.offset, path.child(field), "unknown value " + tightfit::quoted(value.text),
                  is_slip, name);
  };
  if (meant->kind != kind) {
    unknown(own_kind != nullptr ? *own_kind : object, "kind", meant->kind, true);
    return check.take();
  }
  if (version != nullptr && !version->text.empty() && version->text != meant->api_version) {
    unknown(*version, "apiVersion", meant->api_version,
            api_group(version->text) != api_group(meant->api_version));
  }
  check.check(object, *meant->type, path);
  return check.take();
}

}  // namespace tightfit
