// SPDX-License-Identifier: Apache-2.0
// How cluster-autoscaler finds and removes unneeded nodes.
#include <algorithm>
#include <iterator>
#include <list>
#include <span>
#include <utility>

#include "base/require.hpp"
#include "cluster/replacement.hpp"
#include "cluster/taints.hpp"
#include "disruption/autoscaler/removal.hpp"
#include "simulate/loop/cluster_autoscaler.hpp"
#include "simulate/loop/controllers.hpp"
#include "simulate/loop/group_limits.hpp"
#include "simulate/loop/scale_up.hpp"

namespace tightfit::loop {
namespace {

constexpr Millis kUnneededTime = 10 * kMinute;
constexpr Millis kUnneededTimeIfUnready = 20 * kMinute;
constexpr Millis kRecheckTimeout = 5 * kMinute;
constexpr Millis kMostEvictionTime = 2 * kMinute;
constexpr Millis kDelayAfterFailure = 3 * kMinute;
constexpr int kDeletionsAtOnce = 10;
// The model looks at fewer nodes with pods than the real one: one is drained at a time, so no more
// could go within kUnneededTime.
constexpr std::size_t kMostUnneededWithPods = 30;

// A Trial after which the scheduler's caches need not look at the nodes that it has touched.
// Nothing may decide meanwhile.
class SilentTrial {
 public:
  explicit SilentTrial(schedule::Cluster& cluster)
      : changes_{cluster, cluster.changes().count()}, trial_(cluster) {}

 private:
  struct Changes {
    schedule::Cluster& cluster;
    std::uint64_t count;
    ~Changes() { cluster.take_back_changes(count); }
  } changes_;  // ends after the trial
  schedule::Trial trial_;
};

}  // namespace

// REQUIRES: no Trial has moved a pod.
std::vector<PodIndex> ClusterAutoscaler::leaving_pods(const ClusterState& state,
                                                      schedule::NodeId node) const {
  std::vector<PodIndex> pods;
  for (const schedule::PodId id : state.cluster().node(node).pods) {
    const LivePod& pod = state.pod(state.index_of(id));
    if (pod.is_active() && rules_.moves(facts_, *pod.source) && rules_.sees(facts_, *pod.spec)) {
      pods.push_back(state.index_of(id));
    }
  }
  return pods;
}

// Replicas share their source, and few rules depend on the time.
const ClusterAutoscaler::PodRules& ClusterAutoscaler::rules_of(const SnapshotPod& pod) {
  const auto [known, is_new] = pod_rules_.try_emplace(&pod);
  PodRules& rules = known->second;
  if (!is_new && !rules.may_change) return rules;
  rules = {.may_change = pod.deletion_time > 0, .budgets = facts_.budgets.matching(pod)};
  for (const Blocker& each : rules_.check_pod(facts_, pod, pod.start_time, true)) {
    // The controller of a manifest exists by now.
    if (each.rule == &keep::kControllerNotFound && pod.state == PodState::kTemplate) continue;
    rules.blocks = true;
    rules.expires = rules.expires || each.rule->ends_with_time;
  }
  rules.may_change = rules.may_change || rules.expires;
  return rules;
}

// Most nodes are too full to go, which the scheduler's sums tell without a look at their pods.
bool ClusterAutoscaler::is_surely_utilized(const ClusterState& state, schedule::NodeId id) {
  const LiveNode& node = state.nodes()[id];
  const ClusterAutoscalerFlags& flags = autoscaling_.flags;
  if (node.unusual_pods > 0 || has_expendable_pods_ || flags.ignore_daemon_sets ||
      flags.ignore_mirror_pods) {
    return false;
  }
  const schedule::Cluster& cluster = state.cluster();
  all_pods_.node_request.milli_cpu = saturated(cluster.requested(id, schedule::kMilliCpu));
  all_pods_.node_request.memory = saturated(cluster.requested(id, schedule::kMemory));
  return !cluster_autoscaler::is_underutilized(
      autoscaling_,
      cluster_autoscaler::utilization(autoscaling_, *node.source, {&all_pods_}, cluster, id));
}

bool ClusterAutoscaler::find_eligibility(const ClusterState& state, schedule::NodeId id) {
  const LiveNode& node = state.nodes()[id];
  NodeStatus& status = statuses_[id];
  if (node.source == nullptr) return false;
  status.version = node.version;
  status.recheck = INT64_MAX;
  status.is_eligible = false;
  if (!status.is_kept) {
    status.is_unready = !cluster_autoscaler::unready_cause(facts_, *node.source).empty();
    status.is_kept = groups_.group_of(id, node).empty() || !is_own(*node.source) ||
                     !rules_.check_node(facts_, *node.source, false).empty();
  }
  if (*status.is_kept || is_surely_utilized(state, id)) return false;
  NodePods pods;
  pods.reserve(state.cluster().node(id).pods.size());
  for (const schedule::PodId pod : state.cluster().node(id).pods) {
    const SnapshotPod* const source = state.pod(state.index_of(pod)).source;
    if (!has_expendable_pods_ || rules_.sees(facts_, *source)) pods.push_back(source);
  }
  status.is_eligible = cluster_autoscaler::is_underutilized(
      autoscaling_,
      cluster_autoscaler::utilization(autoscaling_, *node.source, pods, state.cluster(), id));
  if (!status.is_eligible) return false;
  for (const SnapshotPod* pod : pods) {
    const PodRules& rules = rules_of(*pod);
    if (rules.expires) status.recheck = state.now() + kRecheckTimeout;
    if (rules.blocks) status.is_eligible = false;
    if (rules.blocks && !rules.may_change) break;
  }
  if (!status.is_eligible) return false;
  status.budgeted = budgeted_of(state, leaving_pods(state, id));
  return status.is_eligible;
}

bool ClusterAutoscaler::can_shrink(const std::string& group) const {
  const int leaving = draining_ && draining_->group == group ? 1 : 0;
  return autoscaling_.flags.min_sizes.empty() ||
         !cluster_autoscaler::check_group(autoscaling_.flags, group, sizes_.at(group) - leaving);
}

ClusterAutoscaler::Places ClusterAutoscaler::places_of(schedule::Schedulers& schedulers,
                                                       const schedule::Pod& stuck) const {
  const auto profile = profile_of(configuration_, stuck);
  if (!profile) return {};
  std::optional<schedule::Pod> copy;
  const schedule::Pod& pod = as_moved(stuck, copy);
  if (schedule::anything_scores(schedulers.profile(*profile))) {
    if (schedule::NodeScan* const filters = schedulers.filters_for(*profile, pod)) {
      const std::span<const schedule::NodeId> nodes = filters->first_accepted(2);
      return {nodes.size() > 1, nodes.empty() ? schedule::kNoNode : nodes.front()};
    }
  }
  const schedule::Memory memory = schedulers.memory();
  const schedule::Decision decision = schedulers.decide(*profile, pod);
  schedulers.memory() = memory;
  return {decision.feasible_nodes > 1, decision.node};
}

// Most trials fail again for the same pod, which the scheduler's caches tell much faster. Often its
// replicas hold other nodes. `known` holds until a pod or node changes.
bool ClusterAutoscaler::is_still_stuck(const ClusterState& state, schedule::Schedulers& schedulers,
                                       schedule::NodeId node, KnownPlaces& known) const {
  const NodeStatus& status = statuses_[node];
  if (has_expendable_pods_ || status.stuck == nullptr || state.now() >= status.stuck_until) {
    return false;
  }
  const auto [entry, is_new] = known.try_emplace(status.stuck);
  Places& places = entry->second;
  if (is_new) places = places_of(schedulers, *status.stuck);
  return !places.several && (places.only == schedule::kNoNode || places.only == node);
}

// Takes the expendable pods away. REQUIRES: an open Trial.
ClusterAutoscaler::Plan ClusterAutoscaler::begin_trial(ClusterState& state,
                                                       schedule::Schedulers& schedulers) const {
  TIGHTFIT_REQUIRE(state.cluster().has_checkpoint());
  for (std::size_t i = 0; has_expendable_pods_ && i < state.pods().size(); ++i) {
    const LivePod& pod = state.pods()[i];
    if (pod.node != schedule::kNoNode && !rules_.sees(facts_, *pod.spec)) {
      state.cluster().remove_pod(pod.id);
    }
  }
  Plan plan;
  plan.schedulers = &schedulers;
  plan.order.reserve(state.nodes().size());
  plan.closed.resize(state.nodes().size());
  for (schedule::NodeId id = 0; id < state.nodes().size(); ++id) {
    const LiveNode& node = state.nodes()[id];
    plan.closed[id] = node.source == nullptr || !rules_.takes_moved_pods(facts_, *node.source) ||
                      (draining_ && draining_->node == id);
    if (!plan.closed[id]) plan.order.push_back(id);
  }
  shuffle_items(plan.order, state);
  return plan;
}

// REQUIRES: an open Trial, which keeps the moves if all pods find a place.
bool ClusterAutoscaler::try_moves(ClusterState& state, schedule::NodeId node,
                                  const std::vector<PodIndex>& leaving, Plan& plan) {
  TIGHTFIT_REQUIRE(state.cluster().has_checkpoint());
  std::list<schedule::Pod> with_volumes;
  std::vector<const schedule::Pod*> pods = as_they_run(state, leaving, with_volumes);
  NodeStatus& status = statuses_[node];
  const std::uint64_t version = state.nodes()[node].version;
  const bool trusts =
      plan.trusts_hints && status.unneeded_since && status.hinted_version == version;
  const std::vector<schedule::NodeId> hints = std::exchange(status.hints, {});
  status.hinted_version = version;
  const auto choose = [&](const schedule::Pod& pod, PodFitter& fitter) {
    const auto is_open = [&](schedule::NodeId to) { return to != node && !plan.closed[to]; };
    if (status.hints.size() < hints.size()) {
      const schedule::NodeId to = hints[status.hints.size()];
      if (is_open(to) && (trusts ? has_room(state.cluster().room(to), pod) : fitter.fits(to))) {
        return status.hints.emplace_back(to);
      }
    }
    for (std::size_t tried = 0; tried < plan.order.size(); ++tried) {
      if (++plan.turn == plan.order.size()) plan.turn = 0;
      const schedule::NodeId to = plan.order[plan.turn];
      if (is_open(to) && fitter.fits(to)) return status.hints.emplace_back(to);
    }
    return schedule::kNoNode;
  };
  status.stuck = nullptr;
  const auto stuck = [&](const schedule::Pod& pod) {
    const auto is_it = [&](const schedule::Pod& each) { return &each == &pod; };
    status.stuck = std::ranges::any_of(with_volumes, is_it) ? nullptr : &pod;  // those end here
    status.stuck_until = state.now() + kHour;
    status.kept_by = &keep::kNoPlaceToMovePods;
  };
  const auto moves = simulate_removal(state.cluster(), node, pods,
                                      {configuration_, choose, stuck, plan.schedulers});
  if (!moves) return false;
  for (const PodMove& move : *moves) {
    const auto place = std::ranges::find(pods, move.pod);
    plan.received[state.cluster().pods()[move.id].node].push_back(leaving[place - pods.begin()]);
    *place = nullptr;  // replicas share their spec
  }
  return true;
}

std::vector<ClusterAutoscaler::Budgeted> ClusterAutoscaler::budgeted_of(
    const ClusterState& state, const std::vector<PodIndex>& pods) {
  std::vector<Budgeted> budgeted;
  for (const PodIndex index : pods) {
    const LivePod& pod = state.pod(index);
    const BudgetList& budgets = rules_of(*pod.source).budgets;
    if (budgets.empty()) continue;
    budgeted.push_back({pod.workload, &budgets, cluster_autoscaler::heeds_budgets(*pod.source)});
  }
  return budgeted;
}

// One disruption is enough for a node, however many of the budget's pods it has.
bool ClusterAutoscaler::fits_budgets(const ClusterState& state, const std::vector<Budgeted>& pods,
                                     const Charges& charges) const {
  return std::ranges::all_of(pods, [&](const Budgeted& pod) {
    const auto allows = [&](const schedule::DisruptionBudget* budget) {
      const auto used = charges.find(budget);
      return can_evict({budget}, budgets_.unavailable(state, pod.workload) +
                                     (used != charges.end() ? used->second : 0));
    };
    return !pod.is_heeded || std::ranges::all_of(*pod.budgets, allows);
  });
}

void ClusterAutoscaler::charge(const std::vector<Budgeted>& pods, Charges& charges) {
  for (const Budgeted& pod : pods) {
    for (const auto* budget : *pod.budgets) ++charges[budget];
  }
}

// Whether its drain would have to wait for replacements. REQUIRES: is_eligible().
bool ClusterAutoscaler::is_risky(schedule::NodeId node) const {
  Charges charges;
  charge(statuses_[node].budgeted, charges);
  return std::ranges::any_of(
      charges, [](const auto& each) { return each.second > each.first->disruptions_allowed; });
}

void ClusterAutoscaler::give_up(ClusterState& state, schedule::NodeId node) {
  set_unneeded(state, node, false);
  // A forecast of months would spend most of its time on nodes that never go.
  const bool is_hopeless =
      ++statuses_[node].failed_trials * kRecheckTimeout > kHour && state.now() > kHour * 24 * 7;
  statuses_[node].next_trial = state.now() + (is_hopeless ? kHour : kRecheckTimeout);
}

// Every loop charges the unneeded nodes to the budgets in another order. One that comes too late
// once, or while a drain has the budget, begins its ten minutes anew.
void ClusterAutoscaler::check_budgets(ClusterState& state) {
  std::vector<schedule::NodeId> order;
  for (const schedule::NodeId node : unneeded_) {
    if (is_eligible(state, node) && !statuses_[node].budgeted.empty()) order.push_back(node);
  }
  shuffle_items(order, state);
  Charges charges;
  for (const schedule::NodeId node : order) {
    NodeStatus& status = statuses_[node];
    if (fits_budgets(state, status.budgeted, charges)) {
      charge(status.budgeted, charges);
    } else {
      status.kept_by = &keep::kNotEnoughPdb;
      give_up(state, node);
    }
  }
}

void ClusterAutoscaler::set_unneeded(ClusterState& state, schedule::NodeId node, bool unneeded) {
  std::optional<Millis>& since = statuses_[node].unneeded_since;
  if (since.has_value() == unneeded) return;
  if (unneeded) {
    since = state.now();
    statuses_[node].failed_trials = 0;
    unneeded_.push_back(node);
    state.set_taint(node, schedule::Taint{kDeletionCandidateTaint, "",
                                          schedule::TaintEffect::kPreferNoSchedule});
  } else {
    since.reset();
    std::erase(unneeded_, node);
    state.set_taint(node, std::nullopt);
  }
}

// Returns the time from which find_candidates() has a node to look at, if nothing changes.
// REQUIRES: no node is unneeded.
Millis ClusterAutoscaler::next_candidate(const ClusterState& state) const {
  Millis first = INT64_MAX;
  for (schedule::NodeId id = 0; id < state.nodes().size() && first > next_scan_; ++id) {
    const LiveNode& node = state.nodes()[id];
    const NodeStatus& status = statuses_[id];
    if (node.source == nullptr) continue;
    const bool is_known_to_stay = status.version == node.version &&
                                  (!status.is_eligible || !can_shrink(groups_.group_of(id, node)));
    first = std::min(first, std::max(status.next_trial, is_known_to_stay ? status.recheck : 0));
  }
  return first;
}

// Returns the nodes that may have become unneeded, in any order, and drops those that are no more.
std::vector<schedule::NodeId> ClusterAutoscaler::find_candidates(ClusterState& state,
                                                                 schedule::Schedulers& schedulers) {
  const Millis now = state.now();
  std::vector<schedule::NodeId> fresh;
  for (schedule::NodeId node = 0; node < state.nodes().size(); ++node) {
    const NodeStatus& status = statuses_[node];
    if ((!status.unneeded_since && now < status.next_trial) ||
        (draining_ && draining_->node == node)) {
      continue;
    }
    if (!is_eligible(state, node) || !can_shrink(groups_.group_of(node, state.nodes()[node]))) {
      set_unneeded(state, node, false);
    } else if (!status.unneeded_since) {
      fresh.push_back(node);
    }
  }
  shuffle_items(fresh, state);
  const auto has_pods = [&](schedule::NodeId node) { return state.nodes()[node].tenants > 0; };
  std::size_t with_pods = std::ranges::count_if(unneeded_, has_pods);
  Charges charges;
  for (const schedule::NodeId node : unneeded_) charge(statuses_[node].budgeted, charges);
  std::vector<schedule::NodeId> candidates;
  KnownPlaces places;
  for (const schedule::NodeId node : fresh) {
    if (!has_pods(node)) {
      candidates.push_back(node);
    } else if (with_pods >= kMostUnneededWithPods) {
      continue;
    } else if (!fits_budgets(state, statuses_[node].budgeted, charges)) {
      statuses_[node].kept_by = &keep::kNotEnoughPdb;
      give_up(state, node);
    } else if (is_still_stuck(state, schedulers, node, places)) {
      give_up(state, node);
    } else {
      ++with_pods;
      candidates.push_back(node);
    }
  }
  return candidates;
}

void ClusterAutoscaler::find_unneeded(ClusterState& state, schedule::Schedulers& schedulers) {
  if (state.now() < next_search_) return;
  next_search_ = state.now() + kSearchInterval;
  const std::vector<schedule::NodeId> fresh = find_candidates(state, schedulers);
  if (fresh.empty()) return;

  // Moves and disruptions add up: empty nodes first, then those that are unneeded already.
  std::vector<schedule::NodeId> order = unneeded_;
  order.insert(order.end(), fresh.begin(), fresh.end());
  std::ranges::stable_partition(order, [&](auto node) { return state.nodes()[node].tenants == 0; });
  std::unordered_map<schedule::NodeId, std::vector<PodIndex>> own;
  for (const schedule::NodeId node : order) own[node] = leaving_pods(state, node);
  std::vector<bool> goes(state.nodes().size());
  {
    const SilentTrial trial(state.cluster());
    Plan plan = begin_trial(state, schedulers);
    plan.trusts_hints = true;
    for (const schedule::NodeId node : unneeded_) plan.closed[node] = true;
    Charges charges;
    for (const schedule::NodeId node : order) {
      std::vector<PodIndex> pods = plan.received[node];
      std::ranges::copy(own[node], std::back_inserter(pods));
      const std::vector<Budgeted> budgeted = budgeted_of(state, pods);
      // check_budgets() has seen the others.
      if (!statuses_[node].unneeded_since && !fits_budgets(state, budgeted, charges)) {
        statuses_[node].kept_by = &keep::kNotEnoughPdb;
      } else {
        goes[node] = try_moves(state, node, pods, plan);
      }
      if (pods.size() > own[node].size()) {  // what the trial has found is not of this node alone
        statuses_[node].stuck = nullptr;
        statuses_[node].hints.clear();
      }
      if (goes[node]) charge(budgeted, charges);
      plan.closed[node] =
          goes[node] || !rules_.takes_moved_pods(facts_, *state.nodes()[node].source);
    }
  }
  for (const schedule::NodeId node : order) {
    goes[node] ? set_unneeded(state, node, true) : give_up(state, node);
  }
}

void ClusterAutoscaler::scale_down(ClusterState& state, schedule::Schedulers& schedulers) {
  std::vector<schedule::NodeId> due;
  for (const schedule::NodeId node : unneeded_) {
    const Millis wait = statuses_[node].is_unready ? kUnneededTimeIfUnready : kUnneededTime;
    if (state.now() >= *statuses_[node].unneeded_since + wait && is_eligible(state, node)) {
      due.push_back(node);
    }
  }
  shuffle_items(due, state);
  std::ranges::stable_partition(due, [&](auto node) { return !is_risky(node); });
  int deletions = 0;
  for (const schedule::NodeId node : due) {
    const LiveNode& live = state.nodes()[node];
    if (deletions == kDeletionsAtOnce || !can_shrink(groups_.group_of(node, live))) continue;
    if (leaving_pods(state, node).empty()) {
      remove(state, node);
      ++deletions;
      continue;
    }
    if (draining_) continue;
    const bool fits = [&] {
      const SilentTrial trial(state.cluster());
      Plan plan = begin_trial(state, schedulers);
      return try_moves(state, node, leaving_pods(state, node), plan);
    }();
    if (!fits) {
      give_up(state, node);
      continue;
    }
    set_unneeded(state, node, false);
    state.set_taint(node,
                    schedule::Taint{kToBeDeletedTaint, "", schedule::TaintEffect::kNoSchedule});
    draining_ = {node, groups_.group_of(node, live), state.now() + kMostEvictionTime};
    for (const PodIndex index : leaving_pods(state, node)) {
      draining_->last_serial = std::max(draining_->last_serial, state.pod(index).serial);
    }
    drain(state);
  }
}

void ClusterAutoscaler::drain(ClusterState& state) {
  const schedule::NodeId node = draining_->node;
  const auto to_evict = [&] {
    std::vector<PodIndex> pods = leaving_pods(state, node);
    std::erase_if(pods,
                  [&](PodIndex pod) { return state.pod(pod).serial > draining_->last_serial; });
    return pods;
  };
  for (const PodIndex index : to_evict()) {
    const LivePod& pod = state.pod(index);
    if (budgets_.may_evict(state, pod, rules_of(*pod.source).budgets)) state.evict(index);
  }
  if (to_evict().empty()) {
    if (has_ending_pods(state, node)) return;
    draining_.reset();
    remove(state, node);
  } else if (state.now() >= draining_->deadline) {
    draining_.reset();
    state.set_taint(node, std::nullopt);
    statuses_[node].kept_by = &keep::kNotEnoughPdb;
    give_up(state, node);
    paused_until_ = std::max(paused_until_, state.now() + kDelayAfterFailure);
  }
}

void ClusterAutoscaler::remove(ClusterState& state, schedule::NodeId node) {
  const LiveNode& live = state.nodes()[node];
  --sizes_[groups_.group_of(node, live)];
  bill_.count(state.now(), live.price, -1);
  std::erase(unneeded_, node);
  statuses_[node] = {};
  delete_node(state, node);
  if (has_limits(facts_.snapshot, autoscaling_.flags)) considered_.clear();
}

}  // namespace tightfit::loop
