// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <vector>

#include "api/object_fields.hpp"
#include "api/scheduling_schema.hpp"
#include "document/document.hpp"

namespace tightfit {

// Reads a metav1.LabelSelector. Invalid parts count as absent. Thread-safe.
inline std::optional<schedule::LabelSelector> read_label_selector(const Value& selector) {
  std::vector<Finding> errors;
  ValueReport report(errors, 0);
  ObjectFields<ValueNode, ValueReport> fields(kDefaultSemantics, report);
  return SchedulingSchema<ValueNode, ValueReport>(fields).label_selector(ValueNode(&selector, true),
                                                                         FieldPath());
}

}  // namespace tightfit
