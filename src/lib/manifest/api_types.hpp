// SPDX-License-Identifier: Apache-2.0
// The fields and values that Kubernetes knows, in any supported release, for the kinds that are
// read here. They are generated from upstream's types. All of this is thread-safe and lives until
// the process ends.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace tightfit {

struct ApiType {
  enum class Form : std::uint8_t {
    kAny,  // it has a decoder of its own, as quantities and times have
    kString,
    kNumber,
    kBoolean,
    kEnum,      // one of `names`
    kOpenEnum,  // usually one of `names`, as a resource or the type of a condition
    kStruct,
    kList,
    kMap,
  };

  Form form = Form::kAny;
  std::vector<std::string_view> names{};  // sorted: the words of an enum, the fields of a struct
  std::vector<const ApiType*> fields{};   // of a struct, by `names`
  const ApiType* key = nullptr;           // of a map
  const ApiType* item = nullptr;          // of a list or a map

  // Returns null if this is no struct, or has no such field.
  const ApiType* field(std::string_view name) const;
  // False for a word that an enum lacks. An open one refuses only what is a letter off.
  bool takes(std::string_view word) const;
};

struct ApiKind {
  std::string_view api_version;
  std::string_view kind;
  const ApiType* type = nullptr;
  bool is_custom = false;  // its project has releases of its own
};

// Returns the kind with these names, or the one that a slip in one of them stands for; else null.
// An empty version matches the preferred one.
const ApiKind* meant_kind(std::string_view api_version, std::string_view kind);

// Removes the text up to and with the separator, and returns it without that.
std::string_view take_until(std::string_view& text, char separator);

}  // namespace tightfit
