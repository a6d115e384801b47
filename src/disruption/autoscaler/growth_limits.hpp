// SPDX-License-Identifier: Apache-2.0
// How far node groups may grow: to cluster-autoscaler's maximum size, and to a NodePool's limits.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "disruption/autoscaler/node_autoscaler.hpp"
#include "disruption/autoscaler/node_shape.hpp"

namespace tightfit {

// A limit that new nodes would exceed. Amounts are nodes, milli-CPU or units.
struct ExceededLimit {
  std::string group;
  std::string resource;  // of a NodePool's limits; "": the maximum size of a node group
  std::int64_t limit = 0;
  std::int64_t needed = 0;  // with the new nodes
};

bool has_limits(const Snapshot& snapshot, const ClusterAutoscalerFlags& flags);

// The limits, and what the nodes of one moment use of them. Many threads can read it.
class GroupLimits {
 public:
  // No node is counted yet.
  GroupLimits(const Snapshot& snapshot, const ClusterAutoscalerFlags& flags);

  bool empty() const { return limits_.empty(); }
  // `sign`: -1 takes the node out again.
  void count(const std::string& group, const SnapshotNode& node, int sign = 1);
  // How many nodes of the shape may be added; INT64_MAX if nothing limits them.
  std::int64_t room_for(const NodeShape& shape) const;
  // The limits that are exceeded, of those that count nodes of these shapes.
  std::vector<ExceededLimit> exceeded(const std::vector<const NodeShape*>& shapes) const;

 private:
  std::vector<ExceededLimit> limits_;  // each with what is in use
};

}  // namespace tightfit
