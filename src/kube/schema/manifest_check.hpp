// SPDX-License-Identifier: Apache-2.0
// Finds mistakes in objects that people have written. The findings have an offset, but neither a
// place nor an object yet. These functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "document/document.hpp"
#include "kube/objects/input_record.hpp"

namespace tightfit {

inline constexpr std::string_view kRenderPatch =
    "if this is a patch, pass the output of kubectl kustomize";

// Adds what the API server would refuse in an object that is created, but for fields that have an
// error already. docs/input.md says what is checked. `kind`: if it names none.
void check_rules(const Value& object, const FieldPath& path, std::string_view kind,
                 std::vector<ManifestError>& errors);

// What no update may change, by field, as far as the object states it.
using FixedFields = std::map<std::string, std::string>;
// REQUIRES: the kind is StatefulSet or Job.
FixedFields fixed_fields(const Value& object, std::string_view kind);

}  // namespace tightfit
