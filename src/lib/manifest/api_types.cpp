// SPDX-License-Identifier: Apache-2.0
#include "manifest/api_types.hpp"

#include <algorithm>
#include <deque>
#include <map>

#include "base/names.hpp"

namespace tightfit {
namespace {

// A line refers only to lines before it, and is one of:
//   @ APIVERSION KIND TYPE
//   NAME : FIELD:TYPE...     a struct; a field without a type is a string
//   NAME = WORD...           an enum; with ~ an open one
// A TYPE is a NAME, $ (string), # (number), ? (boolean), * (any), [TYPE or {TYPE}TYPE.
constexpr std::string_view kApiTables[] = {
#include "manifest/api_types_core.inc"
    ,
#include "manifest/api_types_other.inc"
    ,
#include "manifest/api_types_custom.inc"
};

class ApiTable {
 public:
  ApiTable() {
    using enum ApiType::Form;
    named_ = {
        {"*", add({kAny})}, {"$", add({kString})}, {"#", add({kNumber})}, {"?", add({kBoolean})}};
    named_[""] = named_["$"];
    for (std::string_view table : kApiTables) {
      while (!table.empty()) read_line(take_until(table, '\n'));
    }
    // Their fields are checked when they are loaded.
    kinds_.push_back({"autoscaling/v2", "HorizontalPodAutoscaler", named_["*"], true});
  }

  const std::vector<ApiKind>& kinds() const { return kinds_; }

 private:
  const ApiType* add(ApiType type) { return &types_.emplace_back(std::move(type)); }

  const ApiType* type_of(std::string_view text) {
    const auto known = named_.find(text);
    if (known != named_.end()) return known->second;
    std::string_view rest = text.substr(1);
    ApiType made{text.front() == '[' ? ApiType::Form::kList : ApiType::Form::kMap};
    if (made.form == ApiType::Form::kMap) made.key = type_of(take_until(rest, '}'));
    made.item = type_of(rest);
    return named_[text] = add(std::move(made));
  }

  void read_line(std::string_view line) {
    if (line.empty()) return;
    const std::string_view name = take_until(line, ' ');
    const std::string_view second = take_until(line, ' ');
    if (name == "@") {
      const std::string_view kind = take_until(line, ' ');
      const std::string_view group = api_group(second);
      const bool is_custom = group.find('.') != group.npos && !group.ends_with(".k8s.io");
      kinds_.push_back({second, kind, type_of(line), is_custom});
      return;
    }
    using enum ApiType::Form;
    ApiType made{second == ":" ? kStruct : second == "=" ? kEnum : kOpenEnum};
    while (!line.empty()) {
      std::string_view member = take_until(line, ' ');
      made.names.push_back(made.form == kStruct ? take_until(member, ':') : member);
      if (made.form == kStruct) made.fields.push_back(type_of(member));
    }
    named_[name] = add(std::move(made));
  }

  std::deque<ApiType> types_;
  std::map<std::string_view, const ApiType*> named_;
  std::vector<ApiKind> kinds_;
};

}  // namespace

std::string_view take_until(std::string_view& text, char separator) {
  const std::string_view front = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(text.size(), front.size() + 1));
  return front;
}

const ApiType* ApiType::field(std::string_view name) const {
  const auto found = std::ranges::lower_bound(names, name);
  if (form != Form::kStruct || found == names.end() || *found != name) return nullptr;
  return fields[static_cast<std::size_t>(found - names.begin())];
}

bool ApiType::takes(std::string_view word) const {
  if (form != Form::kEnum && form != Form::kOpenEnum) return true;
  if (word.empty() || std::ranges::binary_search(names, word)) return true;
  if (form == Form::kEnum) return false;
  // These are not meant to be cpu.
  if (word == "gpu" || word == "npu" || word == "tpu") return true;
  return std::ranges::none_of(names, [&](std::string_view name) {
    return name.size() + 1 >= word.size() && word.size() + 1 >= name.size() &&
           name_distance(word, name) <= 1;
  });
}

const ApiKind* meant_kind(std::string_view api_version, std::string_view kind) {
  static const ApiTable kTable;
  const std::vector<ApiKind>& kinds = kTable.kinds();
  for (const ApiKind& each : kinds) {
    if (each.kind == kind && (api_version.empty() || each.api_version == api_version)) return &each;
  }
  const std::string_view group = api_group(api_version);
  std::vector<std::string_view> of_group;
  for (const ApiKind& each : kinds) {
    const std::string_view own = api_group(each.api_version);
    // The group of a custom resource has a dot.
    if (each.kind == kind && (group.find('.') == group.npos || name_distance(group, own) <= 1)) {
      return &each;
    }
    if (own == group || api_version.empty()) of_group.push_back(each.kind);
  }
  const std::string_view nearest = nearest_name(kind, of_group);
  if (nearest.empty() || name_distance(kind, nearest) > 2) return nullptr;
  return &*std::ranges::find(kinds, nearest, &ApiKind::kind);
}

}  // namespace tightfit
