// SPDX-License-Identifier: Apache-2.0
// How cluster-autoscaler finds and removes unneeded nodes.
#include <algorithm>

#include "cluster/replacement.hpp"
#include "disruption/autoscaler/removal.hpp"
#include "simulate/loop/cluster_autoscaler.hpp"
#include "simulate/loop/controllers.hpp"
#include "simulate/loop/group_limits.hpp"

namespace tightfit::loop {
namespace {

constexpr Millis kUnneededTime = 10 * kMinute;
constexpr Millis kUnneededTimeIfUnready = 20 * kMinute;
constexpr Millis kRecheckTimeout = 5 * kMinute;
constexpr Millis kMostEvictionTime = 2 * kMinute;
constexpr Millis kDelayAfterFailure = 3 * kMinute;
constexpr int kDeletionsAtOnce = 10;
// The model looks for unneeded nodes less often than the real one, and at fewer nodes with pods:
// one is drained at a time, so no more could go within kUnneededTime.
constexpr Millis kSearchInterval = kMinute;
constexpr std::size_t kMostUnneededWithPods = 30;

}  // namespace

std::vector<PodIndex> ClusterAutoscaler::leaving_pods(const ClusterState& state,
                                                      schedule::NodeId node) const {
  std::vector<PodIndex> pods;
  for (const schedule::PodId id : state.cluster().node(node).pods) {
    const LivePod& pod = state.pod(state.index_of(id));
    if (pod.is_active() && cluster_autoscaler::moves(*pod.source) &&
        !autoscaling_.flags.ignores(*pod.spec)) {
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
  for (const Blocker& each : cluster_autoscaler::check_pod(facts_, pod)) {
    // The controller of a manifest exists by now.
    if (each.rule == "ControllerNotFound" && pod.state == PodState::kTemplate) continue;
    rules.blocks = true;
    rules.expires = rules.expires || each.rule == "UnmovableKubeSystemPod";
  }
  rules.may_change = rules.may_change || rules.expires;
  return rules;
}

bool ClusterAutoscaler::is_eligible(const ClusterState& state, schedule::NodeId id) {
  const LiveNode& node = state.nodes()[id];
  NodeStatus& status = statuses_[id];
  if (node.source == nullptr) return false;
  if (status.version == node.version && state.now() < status.recheck) return status.is_eligible;
  status.version = node.version;
  status.recheck = INT64_MAX;
  status.is_eligible = false;
  if (!status.is_kept) {
    status.is_kept = groups_.group_of(id, node).empty() ||
                     !cluster_autoscaler::check(facts_, *node.source, {}).blockers.empty();
  }
  if (*status.is_kept) return false;
  NodePods pods;
  pods.reserve(state.cluster().node(id).pods.size());
  for (const schedule::PodId pod : state.cluster().node(id).pods) {
    const SnapshotPod* const source = state.pod(state.index_of(pod)).source;
    if (!has_expendable_pods_ || !autoscaling_.flags.ignores(*source)) pods.push_back(source);
  }
  status.is_eligible = cluster_autoscaler::is_underutilized(
      autoscaling_,
      cluster_autoscaler::utilization(autoscaling_, *node.source, pods, state.cluster(), id));
  if (!status.is_eligible) return false;
  for (const SnapshotPod* pod : pods) {
    const PodRules& rules = rules_of(*pod);
    if (rules.expires) status.recheck = state.now() + kRecheckTimeout;
    if (rules.blocks) status.is_eligible = false;
  }
  return status.is_eligible;
}

bool ClusterAutoscaler::can_shrink(const std::string& group) const {
  const int leaving = draining_ && draining_->group == group ? 1 : 0;
  return autoscaling_.flags.min_sizes.empty() ||
         !cluster_autoscaler::check_group(autoscaling_.flags, group, sizes_.at(group) - leaving);
}

// Most trials fail again for the same pod, which the scheduler's caches tell much faster.
bool ClusterAutoscaler::is_still_stuck(const ClusterState& state, schedule::Schedulers& schedulers,
                                       schedule::NodeId node) {
  const NodeStatus& status = statuses_[node];
  if (has_expendable_pods_ || status.stuck == nullptr || state.now() >= status.stuck_until) {
    return false;
  }
  const auto profile = profile_of(configuration_, *status.stuck);
  if (!profile) return true;
  const schedule::Memory memory = schedulers.memory();
  const schedule::Decision decision = schedulers.decide(*profile, moved_pod(*status.stuck));
  schedulers.memory() = memory;
  return decision.feasible_nodes == 0 || (decision.feasible_nodes == 1 && decision.node == node);
}

// Takes the expendable pods away. Returns, by node, whether it takes no pods.
// REQUIRES: an open Trial.
std::vector<bool> ClusterAutoscaler::begin_trial(ClusterState& state) const {
  for (std::size_t i = 0; has_expendable_pods_ && i < state.pods().size(); ++i) {
    const LivePod& pod = state.pods()[i];
    if (pod.node != schedule::kNoNode && autoscaling_.flags.ignores(*pod.spec)) {
      state.cluster().remove_pod(pod.id);
    }
  }
  std::vector<bool> closed;
  for (const LiveNode& node : state.nodes()) {
    closed.push_back(node.source == nullptr || is_out_of_service(*node.source));
  }
  return closed;
}

// REQUIRES: an open Trial, which keeps the moves if all pods find a place.
bool ClusterAutoscaler::try_moves(ClusterState& state, schedule::NodeId node,
                                  const std::vector<bool>& closed) {
  std::vector<const schedule::Pod*> pods;
  for (const PodIndex index : leaving_pods(state, node)) {
    const LivePod& pod = state.pod(index);
    // The spec of a pod that was bound here may be older than its volumes.
    const bool has_run = pod.in_input && pod.source->state == PodState::kBound;
    pods.push_back(has_run ? pod.source : &state.spec_of(pod.workload, pod.revision, pod.ordinal));
  }
  const auto in_turn = [&](const schedule::Pod& /*pod*/, PodFitter& fitter) {
    for (std::size_t tried = 0; tried < closed.size(); ++tried) {
      const auto to = static_cast<schedule::NodeId>(++rotation_ % closed.size());
      if (to != node && !closed[to] && fitter.fits(to)) return to;
    }
    return schedule::kNoNode;
  };
  NodeStatus& status = statuses_[node];
  status.stuck = nullptr;
  status.stuck_until = state.now() + kHour;
  const auto stuck = [&](const schedule::Pod& pod) {
    status.stuck = &pod;
    status.kept_by = "NoPlaceToMovePods";
  };
  return simulate_removal(state.cluster(), node, std::move(pods), {configuration_, in_turn, stuck})
      .has_value();
}

void ClusterAutoscaler::set_unneeded(ClusterState& state, schedule::NodeId node, bool unneeded) {
  std::optional<Millis>& since = statuses_[node].unneeded_since;
  if (since.has_value() == unneeded) return;
  if (unneeded) {
    since = state.now();
    unneeded_.push_back(node);
    state.set_taint(node, schedule::Taint{"DeletionCandidateOfClusterAutoscaler", "",
                                          schedule::TaintEffect::kPreferNoSchedule});
  } else {
    since.reset();
    std::erase(unneeded_, node);
    state.set_taint(node, std::nullopt);
  }
}

void ClusterAutoscaler::find_unneeded(ClusterState& state, schedule::Schedulers& schedulers) {
  const Millis now = state.now();
  if (now < next_search_) return;
  next_search_ = now + kSearchInterval;
  std::vector<schedule::NodeId> fresh;
  std::size_t with_pods = std::ranges::count_if(
      unneeded_, [&](schedule::NodeId node) { return state.nodes()[node].tenants > 0; });
  for (schedule::NodeId node = 0; node < state.nodes().size(); ++node) {
    const LiveNode& live = state.nodes()[node];
    if (draining_ && draining_->node == node) continue;
    NodeStatus& status = statuses_[node];
    if (!is_eligible(state, node) || !can_shrink(groups_.group_of(node, live))) {
      set_unneeded(state, node, false);
    } else if (!status.unneeded_since && now >= status.next_trial) {
      if (live.tenants > 0 && with_pods >= kMostUnneededWithPods) continue;
      if (live.tenants > 0 && is_still_stuck(state, schedulers, node)) {
        status.next_trial = now + kRecheckTimeout;
        continue;
      }
      with_pods += live.tenants > 0 ? 1 : 0;
      fresh.push_back(node);
    }
  }
  if (fresh.empty()) return;

  // Moves add up: empty nodes first, then those that are unneeded already.
  std::vector<schedule::NodeId> order = unneeded_;
  order.insert(order.end(), fresh.begin(), fresh.end());
  std::ranges::stable_partition(order, [&](auto node) { return state.nodes()[node].tenants == 0; });
  std::vector<bool> goes(state.nodes().size());
  {
    schedule::Cluster& cluster = state.cluster();
    const schedule::Trial trial(cluster);
    std::vector<bool> closed = begin_trial(state);
    std::vector<std::size_t> own_pods;
    own_pods.reserve(order.size());
    for (const schedule::NodeId node : order) own_pods.push_back(cluster.node(node).pods.size());
    for (const schedule::NodeId node : unneeded_) closed[node] = true;
    for (std::size_t i = 0; i < order.size(); ++i) {
      const schedule::NodeId node = order[i];
      const bool is_target = cluster.node(node).pods.size() > own_pods[i];
      goes[node] = !is_target && try_moves(state, node, closed);
      closed[node] = goes[node] || is_out_of_service(*state.nodes()[node].source);
      if (!goes[node] && !is_target) statuses_[node].next_trial = now + kRecheckTimeout;
    }
  }
  for (const schedule::NodeId node : order) set_unneeded(state, node, goes[node]);
}

void ClusterAutoscaler::scale_down(ClusterState& state) {
  int deletions = 0;
  for (const schedule::NodeId node : std::vector(unneeded_)) {
    const LiveNode& live = state.nodes()[node];
    const Millis due = *statuses_[node].unneeded_since +
                       (live.source->not_ready ? kUnneededTimeIfUnready : kUnneededTime);
    if (state.now() < due || deletions == kDeletionsAtOnce) continue;
    if (!is_eligible(state, node) || !can_shrink(groups_.group_of(node, live))) continue;
    if (leaving_pods(state, node).empty()) {
      remove(state, node);
      ++deletions;
      continue;
    }
    if (draining_) continue;
    const bool fits = [&] {
      const schedule::Trial trial(state.cluster());
      return try_moves(state, node, begin_trial(state));
    }();
    set_unneeded(state, node, false);
    if (!fits) {
      statuses_[node].next_trial = state.now() + kRecheckTimeout;
      continue;
    }
    state.set_taint(node, schedule::Taint{"ToBeDeletedByClusterAutoscaler", "",
                                          schedule::TaintEffect::kNoSchedule});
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
    const LiveWorkload& workload = state.workload(pod.workload);
    // A budget allows what it did in the input, less the pods that have become unavailable since.
    const std::int64_t down =
        std::min(workload.facts->running, workload.replicas) - workload.available;
    if (pod.phase != Phase::kAvailable || can_evict(rules_of(*pod.source).budgets, down)) {
      state.evict(index);
    }
  }
  const std::vector<schedule::PodId>& rest = state.cluster().node(node).pods;
  const bool is_ending =
      !state.nodes()[node].source->not_ready && std::ranges::any_of(rest, [&](schedule::PodId id) {
        return !state.pod(state.index_of(id)).is_active();
      });
  if (to_evict().empty()) {
    if (is_ending) return;
    draining_.reset();
    remove(state, node);
  } else if (state.now() >= draining_->deadline) {
    draining_.reset();
    state.set_taint(node, std::nullopt);
    statuses_[node].next_trial = state.now() + kRecheckTimeout;
    paused_until_ = std::max(paused_until_, state.now() + kDelayAfterFailure);
  }
}

void ClusterAutoscaler::remove(ClusterState& state, schedule::NodeId node) {
  const LiveNode& live = state.nodes()[node];
  count_node(groups_.group_of(node, live), live.price, -1);
  std::erase(unneeded_, node);
  statuses_[node] = {};
  delete_node(state, node);
  if (has_limits(facts_.snapshot, autoscaling_.flags)) considered_.clear();
}

}  // namespace tightfit::loop
