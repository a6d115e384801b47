// SPDX-License-Identifier: Apache-2.0
#include "cluster/arrivals.hpp"

#include "cluster/kubelet.hpp"

namespace tightfit {

Arrivals::Arrival Arrivals::create(const SnapshotPod& pod) {
  if (const auto refusal = creation_.create(pod)) return {"not created: " + refusal->message};
  if (!pod.pinned || pod.node_name.empty() || is_daemon(pod)) return {};
  const std::string rejection = kubelet_refusal(cluster_, pod, semantics_);
  if (rejection.empty()) return {"", cluster_.find_node(pod.node_name).value_or(schedule::kNoNode)};
  creation_.remove(pod);
  return {"it has spec.nodeName, and " + rejection};
}

}  // namespace tightfit
