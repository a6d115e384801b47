// SPDX-License-Identifier: Apache-2.0
// Finds mistakes in objects that people have written. The findings have an offset, but neither a
// place nor an object yet. These functions are thread-safe.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "document/document.hpp"
#include "kube/objects/input_record.hpp"

namespace tightfit {

// Whether an API server has given the object a uid or a time of creation.
bool is_from_server(const Value& object);

enum class Strictness : std::uint8_t {
  kSlips,    // what is close to a known name, or known in another place; the rest may be new
  kUnknown,  // all unknown fields and values
  kTypes,    // also values of a wrong type, such as a number in env
};

// Compares an object with the API's types. `kind`: if it names none. Of a kind that is not known
// only the template of its pods is checked. Returns at most 20 errors, in the order of the text.
std::vector<ManifestError> check_fields(const Value& object, const FieldPath& path,
                                        std::string_view kind, Strictness strictness);

// Checks a workload of a built-in kind for what the API server requires of it.
// Source: pkg/apis/apps/validation and pkg/apis/batch/validation.
std::vector<ManifestError> check_workload(const Value& object, const FieldPath& path,
                                          std::string_view kind);

}  // namespace tightfit
