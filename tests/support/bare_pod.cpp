// SPDX-License-Identifier: Apache-2.0
#include "support/bare_pod.hpp"

#include <utility>

#include "kube/schema/pod_schema.hpp"

namespace tightfit {

Pod read_pod(const Document& document, Semantics semantics, std::vector<Finding>& errors) {
  ValueReport report(errors, 0);
  ObjectFields<ValueNode, ValueReport> fields(semantics, report);
  PodSchema<ValueNode, ValueReport> schema(fields);
  SnapshotPod pod;
  AdmissionFields admission;
  const FieldPath root;
  const auto [spec, status] =
      fields.members<2>(ValueNode(document.root, document.json), root, {"spec", "status"});
  schema.read_spec(spec, root.child("spec"), pod, admission);
  RequestSchema(fields).read_status(status, root.child("status"), pod.pod);
  return std::move(pod.pod);
}

}  // namespace tightfit
