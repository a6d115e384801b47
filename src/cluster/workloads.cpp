// SPDX-License-Identifier: Apache-2.0
#include "cluster/workloads.hpp"

#include <fmt/format.h>

#include "base/text.hpp"

namespace tightfit {

std::string workload_title(const WorkloadName& workload) {
  const auto& [space, kind, name] = workload;
  return fmt::format("{}/{}{}{}", space, lower_case(kind), kind.empty() ? "" : "/", name);
}

Workloads::Workloads(const Snapshot& snapshot) {
  for (const Workload& each : snapshot.workloads) {
    entries_[{each.namespace_name, each.kind, each.name}].object = &each;
  }
  for (const SnapshotPod& pod : snapshot.pods) {
    if (pod.state == PodState::kTemplate) entries_[workload_name(pod)].has_template = true;
  }
}

WorkloadName Workloads::owner_of(const SnapshotPod& pod) const {
  const auto own = entries_.find(controller_name(pod));
  return own != entries_.end() && own->second.has_template ? own->first : workload_name(pod);
}

const Workload* Workloads::controller_of(const SnapshotPod& pod) const {
  const auto own = pod.controller ? entries_.find(controller_name(pod)) : entries_.end();
  return own != entries_.end() ? own->second.object : nullptr;
}

std::vector<std::string> pod_titles(const std::vector<const SnapshotPod*>& pods) {
  std::vector<std::string> titles;
  titles.reserve(pods.size());
  for (const SnapshotPod* pod : pods) titles.push_back(pod_title(*pod));
  return titles;
}

std::string pod_title(const SnapshotPod& pod) {
  return workload_title({pod.namespace_name, pod.workload_kind, pod.name});
}

}  // namespace tightfit
