// SPDX-License-Identifier: Apache-2.0
#include "kube/schema/object_document.hpp"

#include "kube/schema/object_schema.hpp"

namespace tightfit {

ReadObject read_document(const Document& document, const Value& object, const FieldPath& path,
                         std::string_view kind, Semantics semantics, std::vector<Finding>& errors,
                         std::optional<ObjectKind> otherwise) {
  ValueReport report(errors, object.offset);
  ObjectFields<ValueNode, ValueReport> fields(semantics, report);
  return ObjectSchema<ValueNode, ValueReport>(fields).read(ValueNode(&object, document.json), path,
                                                           kind, otherwise);
}

}  // namespace tightfit
