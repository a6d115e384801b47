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
};

// One reason why a node stays.
struct Blocker {
  std::string_view rule;             // docs/cli/explain-node.md lists them
  const SnapshotPod* pod = nullptr;  // null: the reason is the node or its group
  std::string message;               // follows the pod's name, or stands alone; no full stop
  std::string remedy;                // a sentence; a cause may lead to a better one
  const schedule::DisruptionBudget* budget = nullptr;  // of NotEnoughPdb
  // Only the blockers of answers have a cause, because simulations would spend too much time on it.
  std::variant<std::monostate, BudgetCause, ThresholdCause, FreeRoom> cause{};
};

// What the rules say about one node.
struct RuleFindings {
  bool being_deleted = false;
  bool is_empty = false;     // for Karpenter, which then looks for no room
  bool is_settling = false;  // within Karpenter's consolidateAfter, so it takes no moved pods
  bool drifts = false;       // Karpenter replaces it for that, whatever its consolidation policy
  std::vector<Blocker> blockers;
  std::vector<std::string> doubts;  // what may keep the node although no rule here does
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

  const Snapshot& snapshot;
  const NodeAutoscaling& autoscaling;
  Budgets budgets;
  Workloads workloads;

 private:
  std::map<std::string_view, PoolSize> pools_;
  std::set<std::string_view> pool_labels_;
  std::vector<NodePool> node_pools_;  // with the changes that KarpenterFlags ask for
  std::map<std::string_view, const NodeClaim*> claims_;  // by node
};

// Says why these budgets of the pod block: there are several, or the one allows no disruption.
Blocker budget_blocker(const SnapshotPod& pod, const BudgetList& budgets);
// "Remove the annotation from the template of shop/deployment/web if its pods may be restarted."
std::string annotation_remedy(const SnapshotPod& pod);
// Both autoscalers let some pods pass that the API server then refuses to evict.
std::optional<Blocker> check_eviction(const SnapshotPod& pod, const BudgetList& matching);

// Source: core/scaledown and simulator/drainability of kubernetes-sigs/cluster-autoscaler at
// 33c3f97. `pods` never has expendable ones: cluster-autoscaler does not see them.
namespace cluster_autoscaler {

// All but the threshold and the size of the node group, which change as other nodes are removed.
RuleFindings check(const ScaleDownFacts& facts, const SnapshotNode& node, const NodePods& pods);
// The part of check() for one pod: all that keep its node, in the order in which the log would
// name them.
std::vector<Blocker> check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod);
// `id`: of the node in the cluster, which tells the devices in use.
NodeUtilization utilization(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                            const NodePods& pods, const schedule::Cluster& cluster,
                            schedule::NodeId id);
bool is_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used);
Blocker not_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used);
// `used`: as utilization() returns it for the same arguments, with the threshold that applies.
ThresholdCause threshold_cause(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                               const NodePods& pods, const NodeUtilization& used);
// `size`: of the group, without nodes that are being deleted.
std::optional<Blocker> check_group(const ClusterAutoscalerFlags& flags, std::string_view group,
                                   std::int64_t size);
// Whether a running pod needs a place on another node.
bool moves(const SnapshotPod& pod);
// Whether the pod should have ended long ago, and so counts for nothing. `now`: seconds since 1970.
bool is_long_terminating(const SnapshotPod& pod, std::int64_t now);
// Whether a budget that allows nothing keeps the node from being unneeded. Other pods only use it.
bool heeds_budgets(const SnapshotPod& pod);

}  // namespace cluster_autoscaler

// Source: pkg/controllers/disruption of kubernetes-sigs/karpenter at 2266468.
namespace karpenter {

// The rules that its flags can lift.
inline constexpr std::string_view kClaimsRule = "ResourceClaim";
inline constexpr std::string_view kPreferenceRule = "Preference";
inline constexpr std::string_view kSpotRule = kSpotGate;

inline constexpr std::string_view kConsolidatingPolicy = "WhenEmptyOrUnderutilized";
// What consolidating() puts in place of Never.
inline constexpr std::string_view kUsualDelay = "5m";

inline constexpr const char* kMissingPools =
    "NodePools are missing from the input (kubectl get nodepools), so this assumes their defaults";

// All rules, for a node as the input shows it.
RuleFindings check(const ScaleDownFacts& facts, const SnapshotNode& node, const NodePods& pods);
// The parts of check() that a simulation needs, in which pods and time move on. The first has the
// rules that hold at all times. `started`: when the pod did, in seconds since 1970; 0: not known.
std::vector<Blocker> check_node(const ScaleDownFacts& facts, const SnapshotNode& node,
                                bool is_empty);
std::vector<Blocker> check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod,
                               std::int64_t started, bool must_move);
// Whether evicting the pod costs nothing. A node with only such pods counts as empty.
bool is_free(const SnapshotPod& pod);
// Whether the blocker also keeps a node that has drifted.
bool stops_drift(const Blocker& blocker);
// In seconds since 1970; 0: not known. Without a NodeClaim it is the last start of a pod.
std::int64_t last_pod_event(const ScaleDownFacts& facts, const SnapshotNode& node,
                            const NodePods& pods);
// consolidateAfter in seconds; 0 for Never.
std::int64_t delay_of(const NodePool& pool);
// How many further nodes the budgets without a schedule let Karpenter disrupt for that reason:
// "Empty", "Underutilized" or "Drifted".
std::int64_t allowed_disruptions(const NodePool& pool, std::string_view reason,
                                 ScaleDownFacts::PoolSize size);
// Returns the NodePool with the least change by which Karpenter consolidates nodes with pods.
// Returns nothing if it does so already, or if the NodePool has a fixed size.
std::optional<NodePool> consolidating(const NodePool& pool);
bool moves(const SnapshotPod& pod);
// Whether the pod needs a place on another node even while it terminates.
bool is_awaited(const SnapshotPod& pod);
bool is_initialized(const SnapshotNode& node);
bool is_being_deleted(const SnapshotNode& node);
// Returns what Karpenter asks of a node for the pod, in the order in which it lowers its demands.
// It begins with the first term of a required node affinity, and with preferences as requirements.
// Returns none if the pod has neither several terms nor preferences.
std::vector<schedule::Pod> demands_of(const schedule::Pod& pod, bool respects_preferences);
// Returns a PreferNoSchedule taint for which Karpenter does not move the pod there, or null.
const schedule::Taint* soft_taint(const Snapshot& snapshot, const SnapshotNode& node,
                                  const schedule::Pod& pod);

}  // namespace karpenter

}  // namespace tightfit
