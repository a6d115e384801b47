// SPDX-License-Identifier: Apache-2.0
// How cluster-autoscaler finds and removes unneeded nodes.
#include <algorithm>

#include "cluster/node_fit.hpp"
#include "simulate/loop/cluster_autoscaler.hpp"
#include "simulate/loop/controllers.hpp"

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

bool spreads_by_node(const schedule::Pod& pod) {
  return std::ranges::any_of(pod.spread_constraints, [](const auto& each) {
    return each.do_not_schedule && each.topology_key == "kubernetes.io/hostname";
  });
}

}  // namespace

std::vector<PodIndex> ClusterAutoscaler::leaving_pods(const ClusterState& state,
                                                      schedule::NodeId node) const {
  std::vector<PodIndex> pods;
  for (const schedule::PodId id : state.cluster().node(node).pods) {
    const LivePod& pod = state.pod(state.index_of(id));
    if (pod.is_active() && cluster_autoscaler::moves(*pod.source) &&
        pod.spec->priority >= autoscaling_.flags.expendable_priority) {
      pods.push_back(state.index_of(id));
    }
  }
  return pods;
}

bool ClusterAutoscaler::is_eligible(const ClusterState& state, schedule::NodeId id) {
  const LiveNode& node = state.nodes()[id];
  NodeStatus& status = statuses_[id];
  if (node.source == nullptr || groups_.group_of(id, node).empty()) return false;
  if (status.version == node.version && state.now() < status.recheck) return status.is_eligible;
  status.version = node.version;
  status.recheck = INT64_MAX;
  NodePods pods;
  for (const schedule::PodId pod : state.cluster().node(id).pods) {
    const SnapshotPod* const source = state.pod(state.index_of(pod)).source;
    if (source->priority >= autoscaling_.flags.expendable_priority) pods.push_back(source);
  }
  const ClusterAutoscalerFlags& flags = autoscaling_.flags;
  const NodeUtilization used = cluster_autoscaler::utilization(autoscaling_, *node.source, pods);
  const double threshold = used.of_gpus ? flags.gpu_threshold : flags.threshold;
  status.is_eligible = used.share <= threshold &&
                       !cluster_autoscaler::check_threshold(autoscaling_, used, threshold);
  if (!status.is_eligible) return false;
  for (const Blocker& each : cluster_autoscaler::check(facts_, *node.source, pods).blockers) {
    // The ReplicaSet of a manifest exists by now.
    if (each.rule == "ControllerNotFound" && each.pod->state == PodState::kTemplate) continue;
    if (each.rule == "UnmovableKubeSystemPod") status.recheck = state.now() + kRecheckTimeout;
    status.is_eligible = false;
  }
  return status.is_eligible;
}

bool ClusterAutoscaler::can_shrink(const std::string& group) const {
  const auto least = autoscaling_.flags.min_sizes.find(group);
  const int leaving = draining_ && draining_->group == group ? 1 : 0;
  return least == autoscaling_.flags.min_sizes.end() || sizes_.at(group) - leaving > least->second;
}

// Most trials fail again for the same pod, which the scheduler's caches tell much faster.
bool ClusterAutoscaler::is_still_stuck(const ClusterState& state, schedule::Schedulers& schedulers,
                                       schedule::NodeId node) {
  const NodeStatus& status = statuses_[node];
  if (status.stuck == nullptr || state.now() >= status.stuck_until) return false;
  const auto profile = profile_of(configuration_, *status.stuck);
  if (!profile) return true;
  const schedule::Memory memory = schedulers.memory();
  const schedule::Decision decision = schedulers.decide(*profile, *status.stuck);
  schedulers.memory() = memory;
  return decision.feasible_nodes == 0 || (decision.feasible_nodes == 1 && decision.node == node);
}

// Call it within a trial, which keeps the moves if all pods find a place.
bool ClusterAutoscaler::try_moves(ClusterState& state, schedule::NodeId node,
                                  const std::vector<bool>& closed) {
  schedule::Cluster& cluster = state.cluster();
  std::vector<const schedule::Pod*> specs;
  schedule::Trial trial(cluster);
  const std::vector<PodIndex> leaving = leaving_pods(state, node);
  for (const PodIndex index : leaving) {
    const LivePod& pod = state.pod(index);
    specs.push_back(&state.spec_of(pod.workload, pod.revision, pod.ordinal));
    cluster.remove_pod(pod.id);
  }
  // An empty node would be a domain with no pods. Removing one invalidates the scheduler's caches.
  if (std::ranges::any_of(specs, [](const auto* spec) { return spreads_by_node(*spec); })) {
    cluster.remove_node(node);
  }
  NodeStatus& status = statuses_[node];
  for (const schedule::Pod* spec : specs) {
    const auto profile = profile_of(configuration_, *spec);
    bool is_placed = false;
    if (profile) {
      PodFitter fitter(cluster, configuration_.profiles[*profile], *spec);
      for (std::size_t tried = 0; tried < closed.size() && !is_placed; ++tried) {
        const auto to = static_cast<schedule::NodeId>(++rotation_ % closed.size());
        is_placed = to != node && !closed[to] && fitter.fits(to);
        if (is_placed) fitter.put(to);
      }
    }
    if (is_placed) continue;
    status.stuck = spec;
    status.stuck_until = state.now() + kHour;
    return false;
  }
  status.stuck = nullptr;
  trial.commit();
  return true;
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
  std::vector<bool> closed(state.nodes().size());
  std::vector<schedule::NodeId> fresh;
  std::size_t with_pods = std::ranges::count_if(
      unneeded_, [&](schedule::NodeId node) { return state.nodes()[node].tenants > 0; });
  for (schedule::NodeId node = 0; node < closed.size(); ++node) {
    const LiveNode& live = state.nodes()[node];
    closed[node] = live.source == nullptr || live.source->not_ready;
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
  std::vector<bool> goes(closed.size());
  {
    schedule::Cluster& cluster = state.cluster();
    std::vector<std::size_t> own_pods;
    own_pods.reserve(order.size());
    for (const schedule::NodeId node : order) own_pods.push_back(cluster.node(node).pods.size());
    const schedule::Trial trial(cluster);
    for (const schedule::NodeId node : unneeded_) closed[node] = true;
    for (std::size_t i = 0; i < order.size(); ++i) {
      const schedule::NodeId node = order[i];
      const bool is_target = cluster.node(node).pods.size() > own_pods[i];
      goes[node] = !is_target && try_moves(state, node, closed);
      closed[node] = goes[node] || state.nodes()[node].source->not_ready;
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
    std::vector<bool> closed;
    for (const LiveNode& each : state.nodes()) {
      closed.push_back(each.source == nullptr || each.source->not_ready);
    }
    const bool fits = [&] {
      const schedule::Trial trial(state.cluster());
      return try_moves(state, node, closed);
    }();
    set_unneeded(state, node, false);
    if (!fits) {
      statuses_[node].next_trial = state.now() + kRecheckTimeout;
      continue;
    }
    state.set_taint(node, schedule::Taint{"ToBeDeletedByClusterAutoscaler", "",
                                          schedule::TaintEffect::kNoSchedule});
    draining_ = {node, groups_.group_of(node, live), state.now() + kMostEvictionTime};
    drain(state);
  }
}

void ClusterAutoscaler::drain(ClusterState& state) {
  const schedule::NodeId node = draining_->node;
  for (const PodIndex index : leaving_pods(state, node)) {
    const LivePod& pod = state.pod(index);
    const LiveWorkload& workload = state.workload(pod.workload);
    // A budget allows what it did in the input, less the pods that have become unavailable since.
    const std::int64_t down =
        std::min(workload.facts->running, workload.replicas) - workload.available;
    if (pod.phase != Phase::kAvailable || can_evict(facts_.budgets.matching(*pod.source), down))
      state.evict(index);
  }
  const std::vector<schedule::PodId>& rest = state.cluster().node(node).pods;
  const bool is_ending =
      !state.nodes()[node].source->not_ready && std::ranges::any_of(rest, [&](schedule::PodId id) {
        return !state.pod(state.index_of(id)).is_active();
      });
  if (leaving_pods(state, node).empty()) {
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
  if (!autoscaling_.flags.max_sizes.empty()) considered_.clear();
}

}  // namespace tightfit::loop
