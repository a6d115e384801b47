// SPDX-License-Identifier: Apache-2.0
// A model of cluster-autoscaler with its default timers and the expander least-waste. What the
// real one leaves to the order of Go's maps is drawn from the run's random numbers.
// Source: core of kubernetes-sigs/cluster-autoscaler at 33c3f97.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "disruption/autoscaler/cluster_autoscaler_rules.hpp"
#include "simulate/loop/autoscaler_model.hpp"
#include "simulate/loop/event_loop.hpp"
#include "simulate/loop/node_bill.hpp"
#include "simulate/loop/node_drain.hpp"
#include "simulate/loop/node_groups.hpp"

namespace tightfit::loop {

// The model looks for unneeded nodes less often than the real one.
inline constexpr Millis kSearchInterval = kMinute;

// Not thread-safe. The arguments of the constructor must outlive it. Meanwhile only Karpenter may
// add and delete nodes, too.
class ClusterAutoscaler final : public AutoscalerModel {
 public:
  // `boot`: from the request for a node until it takes pods. `bill` gets the nodes that come and
  // go.
  ClusterAutoscaler(const ClusterState& state, const Configuration& configuration,
                    const NodeGroups& groups, NodeAutoscaling autoscaling, Millis boot, Bill& bill);
  ClusterAutoscaler(const ClusterAutoscaler&) = delete;
  ClusterAutoscaler& operator=(const ClusterAutoscaler&) = delete;

  Millis next_scan() const override { return next_scan_; }
  void scan(ClusterState& state, schedule::Schedulers& schedulers) override;
  void skip_idle_scans(const ClusterState& state, Millis until) override;

  void stop_scale_down() override { paused_until_ = next_search_ = INT64_MAX; }
  void set_threshold(double threshold);
  bool has_unneeded() const { return !unneeded_.empty(); }
  // The rule by which the node stayed when it was last tried.
  const KeepRule* kept_by(schedule::NodeId node) const { return statuses_[node].kept_by; }
  bool is_busy() const override { return !booting_.empty() || draining_.has_value(); }

 private:
  // What the rules say of a pod.
  struct PodRules {
    bool blocks = false;
    bool expires = false;     // a blocker passes with time
    bool may_change = false;  // so the rules are asked each time
    BudgetList budgets{};
  };
  // A pod that has to move, and has budgets.
  struct Budgeted {
    WorkloadIndex workload = 0;
    const BudgetList* budgets = nullptr;  // in pod_rules_
    bool is_heeded = false;               // they can keep its node
  };
  struct NodeStatus {
    std::optional<bool> is_kept;  // whatever its pods are
    std::uint64_t version = 0;    // of the node, when `is_eligible` was found
    bool is_eligible = false;
    bool is_unready = false;
    Millis recheck = 0;  // of an ineligible node: some rules depend on the time
    std::optional<Millis> unneeded_since;
    Millis next_trial = 0;
    std::int64_t failed_trials = 0;  // since it was last unneeded
    const KeepRule* kept_by = &keep::kNotUnneededOtherReason;
    // The pod that fitted nowhere in the last trial, and until when it may stand for a trial.
    const schedule::Pod* stuck = nullptr;
    Millis stuck_until = 0;
    std::vector<schedule::NodeId> hints;  // where its pods went in the last trial, in that order
    std::uint64_t hinted_version = 0;     // of the node then
    std::vector<Budgeted> budgeted;       // if it is eligible
  };
  // The disruptions that unneeded nodes would take.
  using Charges = std::unordered_map<const schedule::DisruptionBudget*, std::int64_t>;
  // Where a pod fits.
  struct Places {
    bool several = false;
    schedule::NodeId only = schedule::kNoNode;  // else this one, or none
  };
  using KnownPlaces = std::unordered_map<const schedule::Pod*, Places>;
  // What one simulation of removals has done so far.
  struct Plan {
    schedule::Schedulers* schedulers = nullptr;
    std::vector<schedule::NodeId> order;  // in which nodes take turns in getting pods
    std::size_t turn = 0;
    std::vector<std::uint8_t> closed;  // by NodeId: it takes no pods
    std::unordered_map<schedule::NodeId, std::vector<PodIndex>> received;
    // The places of unneeded nodes' pods are taken on trust, if there is room.
    bool trusts_hints = false;
  };
  struct Drain {
    schedule::NodeId node = schedule::kNoNode;
    std::string group;
    Millis deadline = 0;
    // Later pods are not evicted: one that tolerates the taint would come back for ever.
    std::uint64_t last_serial = 0;
  };

  // In cluster_autoscaler.cpp.
  bool is_own(const SnapshotNode& node) const {
    return &autoscaling_.of(node) == &kClusterAutoscalerKind;
  }
  void check_health(const ClusterState& state);
  bool join_nodes(ClusterState& state);
  void scale_up(ClusterState& state);

  // In node_removal.cpp.
  std::vector<PodIndex> leaving_pods(const ClusterState& state, schedule::NodeId node) const;
  const PodRules& rules_of(const SnapshotPod& pod);
  bool is_eligible(const ClusterState& state, schedule::NodeId node) {
    const NodeStatus& status = statuses_[node];
    const bool is_known =
        status.version == state.nodes()[node].version && state.now() < status.recheck;
    return is_known ? status.is_eligible : find_eligibility(state, node);
  }
  Millis next_candidate(const ClusterState& state) const;
  bool find_eligibility(const ClusterState& state, schedule::NodeId node);
  bool is_surely_utilized(const ClusterState& state, schedule::NodeId node);
  bool can_shrink(const std::string& group) const;
  Places places_of(schedule::Schedulers& schedulers, const schedule::Pod& stuck) const;
  bool is_still_stuck(const ClusterState& state, schedule::Schedulers& schedulers,
                      schedule::NodeId node, KnownPlaces& known) const;
  Plan begin_trial(ClusterState& state, schedule::Schedulers& schedulers) const;
  bool try_moves(ClusterState& state, schedule::NodeId node, const std::vector<PodIndex>& leaving,
                 Plan& plan);
  std::vector<Budgeted> budgeted_of(const ClusterState& state, const std::vector<PodIndex>& pods);
  bool fits_budgets(const ClusterState& state, const std::vector<Budgeted>& pods,
                    const Charges& charges) const;
  static void charge(const std::vector<Budgeted>& pods, Charges& charges);
  bool is_risky(schedule::NodeId node) const;
  void give_up(ClusterState& state, schedule::NodeId node);
  void check_budgets(ClusterState& state);
  std::vector<schedule::NodeId> find_candidates(ClusterState& state,
                                                schedule::Schedulers& schedulers);
  void find_unneeded(ClusterState& state, schedule::Schedulers& schedulers);
  void set_unneeded(ClusterState& state, schedule::NodeId node, bool unneeded);
  void scale_down(ClusterState& state, schedule::Schedulers& schedulers);
  void drain(ClusterState& state);
  void remove(ClusterState& state, schedule::NodeId node);

  const Configuration& configuration_;
  const NodeGroups& groups_;
  NodeAutoscaling autoscaling_;  // its time moves with the clock
  ScaleDownFacts facts_;
  const AutoscalerRules& rules_ = cluster_autoscaler::rules();
  bool has_expendable_pods_;
  std::int64_t taken_;
  Millis boot_;
  Millis next_scan_;
  Bill& bill_;
  std::map<std::string, std::int64_t> sizes_;  // by group, with booting nodes

  std::deque<std::pair<Millis, const NodeShape*>> booting_;
  // Pending pods that need no new look until the time, as long as there are no more of them.
  std::unordered_map<const schedule::Pod*, std::pair<Millis, std::int64_t>> considered_;

  std::unordered_map<const SnapshotPod*, PodRules> pod_rules_;
  SnapshotPod all_pods_;              // requests what the pods of one node do together
  std::vector<NodeStatus> statuses_;  // by NodeId
  std::vector<schedule::NodeId> unneeded_;
  std::optional<Drain> draining_;
  std::size_t checked_nodes_ = 0;  // how many the cluster had in check_health()
  bool is_unhealthy_ = false;
  std::set<std::string> unhealthy_groups_;
  Millis next_search_ = 0;
  Millis paused_until_ = 0;
  LiveBudgets budgets_;
};

}  // namespace tightfit::loop
