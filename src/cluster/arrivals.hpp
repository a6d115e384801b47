// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>

#include "cluster/creation.hpp"
#include "cluster/scene.hpp"

namespace tightfit {

// What happens to the new pods of one simulation before kube-scheduler sees them: the API server
// may refuse them, and those with spec.nodeName go straight to a kubelet. Not thread-safe.
class Arrivals {
 public:
  struct Arrival {
    std::string refusal;                        // "": the pod exists now
    schedule::NodeId node = schedule::kNoNode;  // where it runs; kNoNode: it needs the scheduler
  };

  // The snapshot and the cluster must outlive this.
  Arrivals(const Snapshot& snapshot, schedule::Cluster& cluster, Semantics semantics)
      : creation_(snapshot, semantics), cluster_(cluster), semantics_(semantics) {}

  // Charges the quotas for a copy of the pod unless it is refused. The caller puts it on its node.
  Arrival create(const SnapshotPod& pod);
  void remove(const SnapshotPod& pod) { creation_.remove(pod); }

 private:
  PodCreation creation_;
  schedule::Cluster& cluster_;
  Semantics semantics_;
};

}  // namespace tightfit
