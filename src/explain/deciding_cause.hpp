// SPDX-License-Identifier: Apache-2.0
// kube-scheduler reports the first filter that refuses each node. This finds the cause that
// decides: it narrows the nodes by what is hardest to change, and names the rule that leaves none.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "cluster/configuration.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

struct DecidingCause {
  std::string clause{};        // "no node that its volume in zone-a allows has 8 cores free"
  std::string change{};        // With this, the pod has passed the filters. It may be "".
  bool may_need_node = false;  // A new node is worth a try.
  std::vector<schedule::NodeId> closest{};  // The cause is about these nodes. They are sorted.

  bool is_about_any(const std::vector<schedule::NodeId>& nodes) const;
};

// Runs each filter once for every node, and changes nothing but the cluster's caches. The clause is
// "" if the pod fits, or if it is refused before any node is tried. Not thread-safe.
// `leaving` is a node that the pod has to leave, and that takes no pod.
// REQUIRES: the pod is on no node.
DecidingCause find_deciding_cause(schedule::Cluster& cluster, const schedule::Profile& profile,
                                  const schedule::Pod& pod,
                                  schedule::NodeId leaving = schedule::kNoNode);

// The pods that wait for one cause at the end of a simulation.
struct PendingCause : DecidingCause {
  bool is_old = false;  // They are Pending in the input already.
  std::int64_t pods = 0;
  std::vector<std::string> workloads{};  // the titles of the first few
};

// Groups waiting pods by their causes. It examines only the first kinds of pods. Refers to its
// arguments and to the pods. Not thread-safe.
class PendingCauses {
 public:
  PendingCauses(schedule::Cluster& cluster, const Configuration& configuration)
      : cluster_(cluster), configuration_(configuration) {}

  // `message` says why the pod waits. It is the cause, unless it comes from the filters.
  void add(const schedule::Pod& pod, const std::string& workload, const std::string& message,
           bool is_old);
  // Returns the causes, with the most pods first.
  std::vector<PendingCause> take();

 private:
  struct KnownPod {
    const schedule::Pod* pod = nullptr;
    std::string message;
    DecidingCause cause;
  };
  DecidingCause cause_of(const schedule::Pod& pod, const std::string& message, bool is_old);

  schedule::Cluster& cluster_;
  const Configuration& configuration_;
  std::map<bool, std::vector<KnownPod>> known_;  // by is_old
  std::map<std::pair<std::string, bool>, PendingCause> causes_;
};

}  // namespace tightfit
