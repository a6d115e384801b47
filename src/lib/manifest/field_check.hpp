// SPDX-License-Identifier: Apache-2.0
// Finds misspelt fields and values in objects that people have written. The findings have an
// offset, but neither a place nor an object yet. These functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "document/document.hpp"
#include "document/findings.hpp"

namespace tightfit {

inline constexpr std::size_t kMostManifestErrors = 20;  // of one object

// Something in a manifest that is misspelt, or that the API server would refuse.
struct ManifestError {
  Finding finding;          // its `object` is a title: "Deployment shop/web"
  bool misread = false;     // the answer may be about something else than its author meant
  bool may_be_new = false;  // a later release of Kubernetes may accept it
  std::string meant{};      // the known name that is nearest to an unknown one; may be ""
  // A later release of its custom resource may accept it, which no input tells.
  bool may_be_new_custom = false;
};

// Returns its finding, with the name that was probably meant.
inline Finding with_hint(const ManifestError& error) {
  Finding finding = error.finding;
  if (!error.meant.empty()) finding.message += "; did you mean " + error.meant + "?";
  return finding;
}

// Whether an API server has given the object a uid or a time of creation.
bool is_from_server(const Value& object);

enum class Strictness : std::uint8_t {
  kSlips,    // what is close to a known name, or known in another place; the rest may be new
  kUnknown,  // all unknown fields and values
  kTypes,    // also values of a wrong type, such as a number in env
};

// Compares an object with the API's types. `kind`: if it names none. Of a kind that is not known
// only the template of its pods is checked. Returns the first errors, in the order of the text.
std::vector<ManifestError> check_fields(const Value& object, const FieldPath& path,
                                        std::string_view kind, Strictness strictness);

}  // namespace tightfit
