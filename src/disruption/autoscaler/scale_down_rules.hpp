// SPDX-License-Identifier: Apache-2.0
// The rules by which node autoscalers keep a node, other than that its pods fit nowhere else.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "cluster/budgets.hpp"
#include "cluster/workloads.hpp"
#include "disruption/autoscaler/keep_rules.hpp"
#include "disruption/autoscaler/node_autoscaler.hpp"
#include "explain/budget_cause.hpp"
#include "explain/free_room.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

// The share of a node that cluster-autoscaler compares with its threshold.
struct NodeUtilization {
  std::string resource;
  double share = 0;         // requests over allocatable
  bool of_gpus = false;     // the threshold for GPUs applies
  double threshold = 0;     // that applies to it
  bool of_devices = false;  // the resource is "DRIVER/POOL" of the node's ResourceSlices
  // What it is a share of: milli-CPU, bytes or a count, without what pods take that a flag ignores.
  std::int64_t whole = 0;
};

// Who keeps a node above cluster-autoscaler's threshold. Shares are as NodeUtilization::share.
struct ThresholdCause {
  NodeUtilization used;
  std::vector<std::pair<const SnapshotPod*, std::int64_t>> requests;  // that count; none of devices
  // Set if the pods of DaemonSets alone are above the threshold, so that the node can never go.
  std::optional<double> of_daemon_sets;
  // The fewest flags that bring the node below the threshold, and its share then; none if none do.
  std::vector<std::string_view> flags;
  double with_flags = 0;
  // A placeholder pod, if the node is below the threshold without these, and its share then.
  const SnapshotPod* placeholder = nullptr;
  double without_placeholders = 0;
  double enough =
      0;  // The lowest threshold in whole percent that is above the node. It may exceed 1.
};

// One reason why a node stays.
struct Blocker {
  const KeepRule* rule = nullptr;
  const SnapshotPod* pod = nullptr;  // null: the reason is the node or its group
  std::string message;               // follows the pod's name, or stands alone; no full stop
  std::string remedy;                // a sentence; a cause may lead to a better one
  const schedule::DisruptionBudget* budget = nullptr;  // of NotEnoughPdb
  // Only the blockers of answers have a cause, because simulations would spend too much time on it.
  std::variant<std::monostate, BudgetCause, ThresholdCause, FreeRoom> cause{};
  bool is_tried = false;  // The rules have confirmed `remedy`.
};

// What the rules say about one node.
struct RuleFindings {
  bool being_deleted = false;
  bool is_empty = false;     // for Karpenter, which then looks for no room
  bool is_settling = false;  // within Karpenter's consolidateAfter, so it takes no moved pods
  bool drifts = false;       // Karpenter replaces it for that, whatever its consolidation policy
  // These sentences tell what the autoscaler makes of the node, apart from the blockers.
  std::vector<std::string> remarks;
  std::vector<Blocker> blockers;
  std::vector<std::string> doubts;  // what may keep the node although no rule here does

  // Returns the rule that keeps the node whatever its pods are, or null.
  const KeepRule* rule_of_node() const {
    return blockers.empty() || blockers.front().pod != nullptr ? nullptr : blockers.front().rule;
  }
};

using NodePods = std::vector<const SnapshotPod*>;

// The objects that the rules look up. Refers to both arguments. Many threads can read it.
class ScaleDownFacts {
 public:
  // The nodes of a NodePool.
  struct PoolSize {
    std::int64_t nodes = 0;
    std::int64_t disrupted = 0;  // not ready, or being deleted
    const SnapshotNode* first_disrupted = nullptr;
  };

  ScaleDownFacts(const Snapshot& objects, const NodeAutoscaling& found);

  PoolSize pool_size(std::string_view name) const;
  // These return null if the input lacks the object.
  const NodePool* pool_of(const SnapshotNode& node) const;
  const NodeClaim* claim_of(const SnapshotNode& node) const;
  // Whether some node of a NodePool has the label. Hand-written inputs omit Karpenter's labels.
  bool shows_label(std::string_view key) const { return pool_labels_.contains(key); }

  // Returns how many nodes cluster-autoscaler counts as unready.
  std::int64_t unready_nodes() const { return unready_nodes_; }

  const Snapshot& snapshot;
  const NodeAutoscaling& autoscaling;
  Budgets budgets;
  Workloads workloads;

 private:
  std::map<std::string_view, PoolSize> pools_;
  std::set<std::string_view> pool_labels_;
  std::int64_t unready_nodes_ = 0;
  std::vector<NodePool> node_pools_;  // with the changes that KarpenterFlags ask for
  // The shape of new nodes has the name of a node, but not its NodeClaim.
  std::map<const SnapshotNode*, const NodeClaim*> claims_;
};

// Says why these budgets of the pod block: there are several, or the one allows no disruption.
Blocker budget_blocker(const SnapshotPod& pod, const BudgetList& budgets);
// "Remove the annotation from the template of shop/deployment/web if its pods may be restarted."
std::string annotation_remedy(const SnapshotPod& pod);
// Both autoscalers let some pods pass that the API server then refuses to evict.
std::optional<Blocker> check_eviction(const SnapshotPod& pod, const BudgetList& matching);

// The size below which a group of nodes does not shrink.
struct GroupMinimum {
  std::string_view group;  // It refers to the node.
  std::int64_t nodes = 0;
};

// What one kind of node autoscaler does with nodes and pods. `explain node`, `drain` and forecasts
// all ask it. It has no state, so many threads can call it.
class AutoscalerRules {
 public:
  AutoscalerRules() = default;
  AutoscalerRules(const AutoscalerRules&) = delete;
  AutoscalerRules& operator=(const AutoscalerRules&) = delete;
  virtual ~AutoscalerRules() = default;

  // Returns what keeps the node at all times. `is_empty` is RuleFindings::is_empty.
  virtual std::vector<Blocker> check_node(const ScaleDownFacts& facts, const SnapshotNode& node,
                                          bool is_empty) const = 0;
  // Returns all that the pod keeps its node by. `started` is in seconds since 1970, or 0 if it is
  // not known. `must_move` is false if the autoscaler looks for no room for the node's pods.
  virtual std::vector<Blocker> check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod,
                                         std::int64_t started, bool must_move) const = 0;
  // Applies both, and the rules of the moment that the input shows. It leaves out the threshold
  // and the minimum, which change as other nodes are removed.
  // REQUIRES: it sees() all the pods.
  virtual RuleFindings check(const ScaleDownFacts& facts, const SnapshotNode& node,
                             const NodePods& pods) const = 0;

  virtual bool sees(const ScaleDownFacts& facts, const schedule::Pod& pod) const = 0;
  // Returns whether the pod needs a place on another node before its own one can go.
  virtual bool moves(const ScaleDownFacts& facts, const SnapshotPod& pod) const = 0;
  // Returns whether it counts on the room of this node, which another autoscaler may own.
  virtual bool takes_moved_pods(const ScaleDownFacts& facts, const SnapshotNode& node) const = 0;
  virtual std::optional<GroupMinimum> minimum_of(const ScaleDownFacts& facts,
                                                 const SnapshotNode& node) const = 0;

  // Returns what is assumed about its flags. It can change an answer that rests on them.
  virtual Caveats assumed_flags(const NodeAutoscaling& autoscaling) const = 0;
  // Returns the faults of the cluster for which it adds no nodes, as clauses.
  virtual std::vector<std::string> troubles(const ScaleDownFacts& facts) const = 0;
};

// Returns the troubles() of all autoscalers that the cluster is known to have. Thread-safe.
std::vector<std::string> autoscaler_troubles(const Snapshot& snapshot,
                                             const NodeAutoscaling& autoscaling);

}  // namespace tightfit
