// SPDX-License-Identifier: Apache-2.0
// A model of Karpenter with its default timers. Its rules, and how it finds room for pods, are
// those of disruption/autoscaler. It consolidates one node with pods at a time. Only nodes of the
// input expire. Source: pkg/controllers/provisioning and disruption of
// kubernetes-sigs/karpenter 1.14.1.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "disruption/autoscaler/karpenter_rules.hpp"
#include "disruption/autoscaler/karpenter_scheduling.hpp"
#include "simulate/loop/autoscaler_model.hpp"
#include "simulate/loop/event_loop.hpp"
#include "simulate/loop/node_bill.hpp"
#include "simulate/loop/node_drain.hpp"
#include "simulate/loop/node_groups.hpp"

namespace tightfit::loop {

// Returns the shapes of which Karpenter launches nodes. Thread-safe.
std::vector<const NodeShape*> karpenters_shapes(const Snapshot& snapshot, const NodeGroups& groups,
                                                const NodeAutoscaling& autoscaling);

// Not thread-safe. The arguments of the constructor must outlive it. Meanwhile only
// cluster-autoscaler may add and delete nodes, too.
class Karpenter final : public AutoscalerModel {
 public:
  // `boot`: from the request for a node until it takes pods. `bill` gets the nodes that come and
  // go.
  Karpenter(ClusterState& state, const Configuration& configuration, const NodeGroups& groups,
            NodeAutoscaling autoscaling, Millis boot, Bill& bill);
  Karpenter(const Karpenter&) = delete;
  Karpenter& operator=(const Karpenter&) = delete;

  Millis next_scan() const override { return next_scan_; }
  void scan(ClusterState& state, schedule::Schedulers& schedulers) override;
  void skip_idle_scans(const ClusterState& state, Millis until) override;

  void stop_scale_down() override { paused_until_ = INT64_MAX; }
  bool is_busy() const override { return !booting_.empty() || !commands_.empty(); }

 private:
  struct NodeStatus {
    const NodePool* pool = nullptr;  // null: the node is not Karpenter's
    Millis first_event = 0;          // stands in for LiveNode::last_pod_event
    Millis delay = 0;                // its consolidateAfter
    bool is_drifted = false;
    bool is_leaving = false;
    bool is_initialized = false;
    std::optional<Millis> grace{};  // its terminationGracePeriod
    Millis expiry = INT64_MAX;
    bool is_in_service = false;  // and initialized
    // What the rules say. It holds for this version of the node, and until `recheck`.
    std::uint64_t version = 0;
    Millis recheck = 0;
    bool is_empty = false;
    bool may_consolidate = false;
    bool may_drift = false;
    double worth = 0;  // the node's cost for each pod that has to move
    // Of its last trial: the time, and the versions of the node and of the cluster.
    Millis tried = 0;
    std::uint64_t tried_version = 0;
    std::uint64_t tried_cluster = 0;
    WorkloadIndex stuck = kNoIndex;  // a pod of it fitted nowhere in the last full trial
    int short_trials = 0;            // since then
  };
  struct PodRules {
    bool blocks = false;
    bool blocks_moving = false;  // unless its node counts as empty
    bool may_change = false;     // so the rules are asked each time
    BudgetList budgets{};
    bool is_protected = false;        // by its annotation
    bool stops_forced_drift = false;  // of a node with a terminationGracePeriod
  };
  // The removal of a node.
  struct Command {
    schedule::NodeId node = schedule::kNoNode;
    Millis drain_from = 0;  // its replacement takes pods then
    // Later pods are not evicted: one that tolerates the taint would come back for ever.
    std::uint64_t last_serial = 0;
  };
  // The launches for Pending pods of one spec, while the oldest of them is the same.
  struct Attempts {
    std::uint64_t oldest = 0;
    int launches = 0;
  };
  // The commands for nodes with pods since a workload last changed.
  struct Streak {
    std::pair<std::int64_t, std::int64_t> workloads{-1, -1};  // see state_of_workloads()
    Int128 lowest_cost = 0;                                   // of the cluster before one of them
    int in_vain = 0;                                          // they began at no lower cost
  };
  using PoolSizes = std::map<const NodePool*, ScaleDownFacts::PoolSize>;

  // In karpenter.cpp.
  void adopt(const ClusterState& state, schedule::NodeId id);
  void launch(const ClusterState& state, const karpenter::Offer& offer);
  bool join_nodes(ClusterState& state);
  bool has_new_demand(const ClusterState& state) const;
  bool takes_pods(const ClusterState& state, schedule::NodeId id) const;
  void provision(ClusterState& state);

  // In karpenter_disruption.cpp.
  Millis last_event(const ClusterState& state, schedule::NodeId id) const;
  Millis settles(const ClusterState& state, schedule::NodeId id) const;
  std::vector<PodIndex> leaving_pods(const ClusterState& state, schedule::NodeId id) const;
  const PodRules& rules_of(const ClusterState& state, const LivePod& pod);
  void inspect(const ClusterState& state, schedule::NodeId id);
  PoolSizes pool_sizes(const ClusterState& state) const;
  std::vector<schedule::NodeId> find_candidates(const ClusterState& state);
  bool try_node(ClusterState& state, schedule::Schedulers& schedulers, schedule::NodeId id,
                const GroupLimits& limits, bool for_drift);
  void begin_command(ClusterState& state, schedule::NodeId id, const karpenter::Offer* replacement);
  void extend_streak(const ClusterState& state);
  void expire(ClusterState& state);
  void disrupt(ClusterState& state, schedule::Schedulers& schedulers);
  bool drain(ClusterState& state, const Command& command);

  const Configuration& configuration_;
  const NodeGroups& groups_;
  NodeAutoscaling autoscaling_;  // its time moves with the clock
  ScaleDownFacts facts_;
  const AutoscalerRules& rules_ = karpenter::rules();
  karpenter::Offers offers_;
  LiveBudgets budgets_;
  NodePool default_pool_;  // of nodes whose NodePool the input lacks
  std::int64_t taken_;
  Millis boot_;
  Millis next_scan_;
  Bill& bill_;
  std::vector<NodeStatus> statuses_;  // by NodeId

  std::deque<std::pair<Millis, const karpenter::Offer*>> booting_;
  std::unordered_map<const schedule::Pod*, Attempts> attempts_;
  // Pending pods up to this time of creation have been looked at, since nodes last came or went.
  std::optional<Millis> provisioned_;

  std::unordered_map<const SnapshotPod*, PodRules> pod_rules_;
  std::vector<Command> commands_;
  Streak streak_;
  Millis paused_until_ = 0;
  Millis next_expiry_ = 0;
  // No node becomes a candidate before that time, while the cluster has this version.
  Millis next_candidate_ = 0;
  std::uint64_t searched_ = 0;
};

}  // namespace tightfit::loop
