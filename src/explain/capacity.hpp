// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/label_selector.hpp"
#include "cluster/creation.hpp"
#include "cluster/placement.hpp"
#include "core/semantics.hpp"
#include "explain/deciding_cause.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// The result for one node.
struct FilledNode {
  schedule::NodeId node = schedule::kNoNode;
  std::int64_t pods = 0;               // added to it
  std::optional<std::size_t> refusal;  // why no more fit, in Capacity::refusals
};

// How many more pods fit in a cluster.
struct Capacity {
  std::int64_t pods = 0;          // of all shapes together
  std::vector<FilledNode> nodes;  // all, in the order of the cluster
  std::size_t stopper = 0;        // the shape that fitted nowhere
  // The resource that ran out on most nodes that took a pod or, if none did, on most nodes. "" if
  // there was another reason.
  std::string short_of;
  std::string message;  // kube-scheduler's message
  DecidingCause cause;
  FilledNode with_new_node;  // So many more pods, up to 1,000, fit with a new node like this one.
  std::vector<schedule::Refusal> refusals;  // each once
  bool complete = true;                     // false: there is room for more
  // Set if the next pod never reaches kube-scheduler: `message` is not the scheduler's then.
  std::optional<CreationRefusal> creation;
  bool rejected = false;  // by the kubelet that its template names
};

/*
 * Puts copies of `pods` on the cluster, one of each in turn, as kube-scheduler places them, until
 * one fits nowhere. Then it removes them again. If there is one shape and it does not depend on
 * pods on other nodes, it fills node after node, which gives the same number. It stops early after
 * 200,000 copies, or fewer on many nodes. The profile must outlive the call. Quotas and LimitRanges
 * apply, except to a pod without a namespace.
 */
Capacity find_capacity(SnapshotCluster& cluster, const schedule::Profile& profile,
                       const std::vector<const SnapshotPod*>& pods);

// How full nodes are, for each node or for each value of a label.

// Milli-CPU for cpu, else bytes or counts; of running pods, as kube-scheduler counts them.
struct ResourceUse {
  std::int64_t allocatable = 0;
  std::int64_t requested = 0;
  std::int64_t limits = 0;
  std::int64_t unused =
      0;  // with shares of devices: `requested` is rounded up by so many thousandths

  std::int64_t free() const { return allocatable - requested; }  // below 0: over-committed
  // Whole percent, rounded down; 100 if something is requested but nothing is allocatable.
  std::int64_t percent() const;
};

struct NodeUse {
  std::string name;       // of the node; for a pool the label's value, "" without the label
  std::size_t nodes = 0;  // how many nodes this is the sum of
  ResourceUse pods;
  std::map<std::string, ResourceUse, std::less<>> resources;
  // The problems that the node's taints show, such as "NotReady" or "DiskPressure", and
  // "SchedulingDisabled". The value is the number of nodes with the problem.
  std::map<std::string, std::size_t> conditions;

  void add(const NodeUse& other);
};

// The nodes that match, in the order of the snapshot. Devices count as in count_devices().
std::vector<NodeUse> node_uses(const Snapshot& snapshot, const LabelQuery& nodes,
                               Semantics semantics);

// Sums by the value of a label, sorted by it.
std::vector<NodeUse> pool_uses(const Snapshot& snapshot, const LabelQuery& nodes,
                               const std::string& label, Semantics semantics);

}  // namespace tightfit
