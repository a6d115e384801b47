// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "core/semantics.hpp"
#include "document/document.hpp"
#include "kube/schema/object_kinds.hpp"

namespace tightfit {

// Reads an object of a document from parse_document. If errors are added, ignore the result.
ReadObject read_document(const Document& document, const Value& object, const FieldPath& path,
                         std::string_view kind, Semantics semantics, std::vector<Finding>& errors,
                         std::optional<ObjectKind> otherwise = std::nullopt);

}  // namespace tightfit
