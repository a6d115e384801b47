// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string>

#include "kube/objects/workload_name.hpp"

namespace tightfit {

// Returns the name by which commands find it: "shop/deployment/web", or "shop/db-0" for a bare pod.
std::string workload_title(const WorkloadName& workload);

// The workloads of a snapshot, to which it refers. Many threads can read it.
class Workloads {
 public:
  explicit Workloads(const Snapshot& snapshot);

  // Returns workload_name(), unless the input shows that nothing controls the pod's controller.
  WorkloadName owner_of(const SnapshotPod& pod) const;
  // Returns null if the pod has no controller, or the input lacks it.
  const Workload* controller_of(const SnapshotPod& pod) const;

 private:
  struct Entry {
    const Workload* object = nullptr;
    bool has_template = false;  // the reader keeps only those of workloads at the top
  };
  std::map<WorkloadName, Entry> entries_;
};

// "shop/web-7f", or "shop/deployment/web" for the pod of a template: the form that commands accept.
std::string pod_title(const SnapshotPod& pod);
std::vector<std::string> pod_titles(const std::vector<const SnapshotPod*>& pods);

}  // namespace tightfit
