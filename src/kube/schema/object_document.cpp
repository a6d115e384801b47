// SPDX-License-Identifier: Apache-2.0
#include "kube/schema/object_document.hpp"

#include <cstddef>
#include <utility>

#include "kube/schema/object_schema.hpp"

namespace tightfit {
namespace {

// Looks for repeated keys in parts that the schema does not read.
void report_repeated(const Value& value, const FieldPath& path, ValueReport& report) {
  for (std::size_t i = 0; i < value.items.size(); ++i) {
    report_repeated(*value.items[i], path.index(i), report);
  }
  for (const Member& member : value.members) {
    const FieldPath at = path.child(member.key);
    if (member.repeated) report.repeated(ValueNode(member.value, true), at);
    report_repeated(*member.value, at, report);
  }
}

}  // namespace

ReadObject read_document(const Document& document, const Value& object, const FieldPath& path,
                         std::string_view kind, Semantics semantics, std::vector<Finding>& errors,
                         std::optional<ObjectKind> otherwise) {
  ValueReport report(errors, object.offset);
  ObjectFields<ValueNode, ValueReport> fields(semantics, report);
  ReadObject read = ObjectSchema<ValueNode, ValueReport>(fields).read(
      ValueNode(&object, document.json), path, kind, otherwise);
  // In YAML a merge may repeat a key, so only the fields that are read are checked.
  if (document.json && errors.empty()) report_repeated(object, path, report);
  return read;
}

std::optional<schedule::LabelSelector> read_label_selector(const Value& selector) {
  std::vector<Finding> errors;
  ValueReport report(errors, 0);
  ObjectFields<ValueNode, ValueReport> fields(kDefaultSemantics, report);
  return SchedulingSchema<ValueNode, ValueReport>(fields).label_selector(ValueNode(&selector, true),
                                                                         FieldPath());
}

}  // namespace tightfit
