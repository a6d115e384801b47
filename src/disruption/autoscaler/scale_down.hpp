// SPDX-License-Identifier: Apache-2.0
// Which nodes cluster-autoscaler or Karpenter would remove, and why the others stay.
//
// Both functions work on a copy of the cluster, which must have all running pods. `profile` gives
// the filters for moving pods: neither autoscaler uses scores. Results refer to the snapshot.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/profile.hpp"
#include "cluster/snapshot_cluster.hpp"
#include "disruption/autoscaler/scale_down_rules.hpp"
#include "prices/prices.hpp"

namespace tightfit {

// Karpenter launches a cheaper node for the pods that fit nowhere else, and removes this one.
struct NodeReplacement {
  const SnapshotNode* node = nullptr;
  std::string type;  // of the new one
  bool is_spot = false;
  std::optional<Money> saving{};  // an hour
};

// A node of Karpenter that stays, although one of half its size would hold the pods that fit
// nowhere else. Either the smaller types are not known, or the exception for spot nodes keeps it.
struct OversizedNode {
  const SnapshotNode* node = nullptr;
  double fill = 0;  // the share of its cpu or memory that these pods request
  bool stays_as_spot = false;
};

// The answer for one node, if no other node is removed.
struct NodeAnswer {
  const SnapshotNode* node = nullptr;
  const NodeAutoscaler* autoscaler = nullptr;
  std::vector<std::string> remarks;  // see RuleFindings
  bool being_deleted = false;
  std::vector<Blocker> blockers;  // all, those of the node itself first; none: it can be removed
  std::optional<NodeUtilization> utilization;  // Karpenter has no threshold
  double threshold = 0;
  std::vector<std::pair<const SnapshotPod*, const SnapshotNode*>>
      moves;  // if all pods fit elsewhere
  // If nothing blocks: why it may wait or stay all the same, because other nodes can go, too.
  std::vector<Blocker> competition;
  // The blockers then say only why Karpenter cannot remove the node without a new one.
  std::optional<NodeReplacement> replacement;
  bool drifts = false;  // see RuleFindings
  Caveats caveats;
};

NodeAnswer explain_node_removal(const SnapshotCluster& cluster, const schedule::Profile& profile,
                                const NodeAutoscaling& autoscaling, const Prices& prices,
                                schedule::NodeId node);

using SnapshotNodes = std::vector<const SnapshotNode*>;

// A workload whose pods keep nodes that could be removed otherwise.
struct BlockingWorkload {
  std::string name;  // "shop/deployment/web"
  Blocker example;
  SnapshotNodes nodes;
  std::size_t alone = 0;  // on how many of them no other workload blocks
};

inline constexpr double kHigherThreshold = 0.7;

// What cluster-autoscaler does until it comes to rest, in the median of several runs. Ids are those
// of the snapshot's cluster.
struct ScaleDownForecast {
  std::vector<schedule::NodeId> removed;
  std::vector<schedule::NodeId> at_higher_threshold;  // what kHigherThreshold removes after that
  // The remaining nodes before that: whether a pod is still there, and the new pods.
  std::vector<bool> stays;  // by PodId
  std::vector<std::pair<const SnapshotPod*, schedule::NodeId>> arrived;
  std::vector<const KeepRule*> kept_by;  // by NodeId: the rule, if no other one applies
  // How many nodes go in the runs.
  std::size_t fewest = 0;
  std::size_t most = 0;
};

// The answer for a cluster. Moved pods add up: all of `removable` can go together, also with all of
// `blocked` or with all of `at_higher_threshold`.
struct ScaleDownAnswer {
  std::vector<const NodeAutoscaler*> autoscalers;  // whose rules were applied
  bool is_assumed = false;  // nothing tells that the cluster has an autoscaler
  std::size_t node_count = 0;
  SnapshotNodes removable;
  std::size_t fewest = 0;  // that go in a run of the forecast; `removable` is of the median one
  std::size_t most = 0;
  SnapshotNodes blocked;                    // could go as well, but for the workloads
  std::vector<BlockingWorkload> workloads;  // the one with most nodes first
  double threshold = 0;
  // What kHigherThreshold would free as well; absent if no lower threshold applies.
  std::optional<SnapshotNodes> at_higher_threshold;
  std::map<std::string_view, std::size_t> others;  // how many of the other nodes stay, by rule
  // Of the nodes of Karpenter that are not removable.
  std::vector<NodeReplacement> replaced;  // all together, once the removable nodes have gone
  std::vector<OversizedNode> oversized;
  SnapshotNodes drifted;
  Caveats caveats;
};

// `forecast` tells which of cluster-autoscaler's nodes go. Karpenter's are tried here.
ScaleDownAnswer explain_scale_down(const SnapshotCluster& cluster, const schedule::Profile& profile,
                                   const NodeAutoscaling& autoscaling, const Prices& prices,
                                   const ScaleDownForecast& forecast);

}  // namespace tightfit
