// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <string_view>

#include "core/semantics.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"

namespace tightfit {

// The text that values were read from, and the release whose rules apply.
struct Source {
  std::string_view text;
  bool json = false;
  Semantics semantics = kDefaultSemantics;
  // Accepts values whose only fault is an old apiVersion.
  bool past_versions = false;
};

// The fields and types of a document's values, as tables, and the check of values against them.

enum class TypeKind : std::uint8_t {
  kString,
  kBool,
  kInt32,
  kInt64,
  kFloat32,
  kDuration,          // a string such as "15s"; null is refused
  kOptionalDuration,  // null means absent
  kBase64,
  kAnything,  // not checked
  kList,
  kStruct,
  kStringMap,
};

struct Field;

struct Type {
  TypeKind kind;
  const Type* element = nullptr;  // kList
  const Field* fields = nullptr;  // kStruct
  std::size_t field_count = 0;
};

struct Field {
  std::string_view name;
  const Type* type;
  Semantics since = Semantics::k134;  // the first release that knows it
};

template <std::size_t N>
constexpr Type struct_of(const Field (&fields)[N]) {
  return Type{TypeKind::kStruct, nullptr, fields, N};
}
constexpr Type list_of(const Type& element) { return Type{TypeKind::kList, &element, nullptr, 0}; }

inline constexpr Type kStringType{TypeKind::kString};
inline constexpr Type kBoolType{TypeKind::kBool};
inline constexpr Type kInt32Type{TypeKind::kInt32};
inline constexpr Type kInt64Type{TypeKind::kInt64};
inline constexpr Type kStringListType = list_of(kStringType);

// Reports what Go's strict JSON decoder would: values of another type (kDecode), unknown and
// repeated fields (kStrict).
void check_type(const Value& value, const Type& type, const FieldPath& path, const Source& source,
                Findings& findings);

// Reports repeated keys in a YAML value whose type is not known: kube-scheduler refuses them
// everywhere.
void check_repeated_keys(const Value& value, const FieldPath& path, Findings& findings);

}  // namespace tightfit
