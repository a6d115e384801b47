// SPDX-License-Identifier: Apache-2.0
// How Karpenter deletes and replaces nodes.
#include <algorithm>
#include <list>

#include "cluster/taints.hpp"
#include "disruption/autoscaler/karpenter_consolidation.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "simulate/loop/controllers.hpp"
#include "simulate/loop/group_limits.hpp"
#include "simulate/loop/karpenter.hpp"

namespace tightfit::loop {
namespace {

using schedule::kNoNode;
using schedule::NodeId;

// Karpenter waits so long, and acts only if its command is still right then.
constexpr Millis kValidation = 15 * kSecond;
// A drain whose pods wait for a budget keeps other nodes with pods waiting, at most for so long.
constexpr Millis kLongestTurn = 2 * kMinute;
// The real one tries all nodes after every change. The model tries a node whose own pods have not
// changed after so long for each node of the cluster, which keeps large forecasts short.
constexpr Millis kRetryForEachNode = 6 * kSecond;
// The scheduler may place evicted pods otherwise than Karpenter has planned, so that a new node has
// to come, which Karpenter then removes. The model leaves such a circle.
constexpr int kMostCommandsInVain = 5;
// A trial of one workload can be wrong if its rules count the pods of other workloads.
constexpr int kMostShortTrials = 20;

// Returns two sums that evictions leave as they are, and that rollouts and scaling change.
std::pair<std::int64_t, std::int64_t> state_of_workloads(const ClusterState& state) {
  std::int64_t created = -state.counts().evicted;
  std::int64_t replicas = 0;
  for (const LiveWorkload& workload : state.workloads()) {
    if (workload.kind == WorkloadKind::kDaemonSet) continue;
    created += workload.admitted;
    replicas += workload.replicas;
  }
  return {created, replicas};
}

}  // namespace

Millis Karpenter::last_event(const ClusterState& state, NodeId id) const {
  return state.nodes()[id].last_pod_event.value_or(statuses_[id].first_event);
}

// When the node's consolidateAfter is over.
Millis Karpenter::settles(const ClusterState& state, NodeId id) const {
  return last_event(state, id) + statuses_[id].delay;
}

// REQUIRES: no Trial has moved a pod.
std::vector<PodIndex> Karpenter::leaving_pods(const ClusterState& state, NodeId id) const {
  std::vector<PodIndex> pods;
  for (const schedule::PodId each : state.cluster().node(id).pods) {
    const LivePod& pod = state.pod(state.index_of(each));
    if (pod.is_active() && !belongs_to_node(*pod.source)) pods.push_back(state.index_of(each));
  }
  return pods;
}

// Replicas share their source, and only a do-not-disrupt with a duration depends on the time.
const Karpenter::PodRules& Karpenter::rules_of(const ClusterState& state, const LivePod& pod) {
  const auto [known, is_new] = pod_rules_.try_emplace(pod.source);
  PodRules& rules = known->second;
  if (!is_new && !rules.may_change) return rules;
  const std::string_view protection = value_at(pod.source->annotations, kDoNotDisrupt);
  const Millis since = pod.phase == Phase::kStarting ? state.now() : pod.ready_since;
  const std::int64_t started = pod.in_input && pod.source->start_time > 0
                                   ? pod.source->start_time
                                   : taken_ + since / kSecond;
  const std::vector<Blocker> blockers = rules_.check_pod(facts_, *pod.source, started, true);
  rules = {!rules_.check_pod(facts_, *pod.source, started, false).empty(), !blockers.empty(),
           !protection.empty() && protection != "true", facts_.budgets.matching(*pod.source)};
  for (const Blocker& each : blockers) {
    rules.is_protected |= each.rule == &keep::kDoNotDisruptPod;
    rules.stops_forced_drift |= karpenter::stops_drift(each, true);
  }
  return rules;
}

void Karpenter::inspect(const ClusterState& state, NodeId id) {
  const LiveNode& node = state.nodes()[id];
  NodeStatus& status = statuses_[id];
  if (status.version == node.version && state.now() < status.recheck) return;
  status.version = node.version;
  status.recheck = INT64_MAX;
  bool blocks = false;
  bool blocks_moving = false;
  bool stops_forced_drift = false;
  std::int64_t moving = 0;
  for (const schedule::PodId each : state.cluster().node(id).pods) {
    const LivePod& pod = state.pod(state.index_of(each));
    if (!pod.is_active()) {
      moving += karpenter::is_awaited(*pod.source) ? 1 : 0;
      continue;
    }
    const PodRules& rules = rules_of(state, pod);
    if (rules.blocks && rules.may_change) status.recheck = state.now() + 5 * kMinute;
    blocks = blocks || rules.blocks;
    blocks_moving = blocks_moving || rules.blocks_moving;
    stops_forced_drift = stops_forced_drift || rules.stops_forced_drift;
    moving += karpenter::is_free(*pod.source) ? 0 : 1;
  }
  status.is_empty = moving == 0;
  status.worth = static_cast<double>(offers_.cost_of(*node.source, node.price)) /
                 static_cast<double>(1 + moving);
  const std::vector<Blocker> blockers = rules_.check_node(facts_, *node.source, status.is_empty);
  const bool is_held = status.is_empty ? blocks : blocks_moving;
  status.may_consolidate = !is_held && blockers.empty();
  status.may_drift = status.is_drifted && !(is_held && (!status.grace || stops_forced_drift)) &&
                     std::ranges::none_of(blockers, [](const Blocker& each) {
                       return karpenter::stops_drift(each, false);
                     });
}

Karpenter::PoolSizes Karpenter::pool_sizes(const ClusterState& state) const {
  PoolSizes sizes;
  for (NodeId id = 0; id < statuses_.size(); ++id) {
    const NodeStatus& status = statuses_[id];
    if (!status.is_initialized) continue;
    const LiveNode& node = state.nodes()[id];
    ScaleDownFacts::PoolSize& size = sizes[status.pool];
    ++size.nodes;
    if (status.is_leaving || node.source->not_ready || node.failed) ++size.disrupted;
  }
  return sizes;
}

// Returns the nodes to try now, in Karpenter's order, and notes when the next one may be due.
std::vector<NodeId> Karpenter::find_candidates(const ClusterState& state) {
  const Millis retry = std::min(kHour, kRetryForEachNode * bill_.nodes);
  std::vector<NodeId> due;
  next_candidate_ = INT64_MAX;
  // A node that has settled takes pods again, which is a change for the others.
  Millis last_settled = INT64_MIN;
  for (NodeId id = 0; id < statuses_.size(); ++id) {
    if (statuses_[id].delay == 0 || settles(state, id) > state.now()) continue;
    last_settled = std::max(last_settled, settles(state, id));
  }
  for (NodeId id = 0; id < statuses_.size(); ++id) {
    NodeStatus& status = statuses_[id];
    if (status.pool == nullptr || status.is_leaving) continue;
    Millis from = (status.is_drifted ? last_event(state, id) : settles(state, id)) + kValidation;
    if (from <= state.now()) {
      inspect(state, id);
      next_candidate_ = std::min(next_candidate_, status.recheck);
      const bool is_known = status.tried_cluster == state.version() && status.tried >= last_settled;
      if (is_known || (!status.may_consolidate && !status.may_drift)) continue;
      if (status.tried_version == status.version) from = status.tried + retry;
    }
    if (from <= state.now()) {
      due.push_back(id);
    } else {
      next_candidate_ = std::min(next_candidate_, from);
    }
  }
  std::ranges::stable_sort(due, std::greater<>(), [&](NodeId id) {
    return std::tuple(statuses_[id].is_empty, statuses_[id].may_drift, statuses_[id].worth);
  });
  return due;
}

// Returns whether the node goes.
bool Karpenter::try_node(ClusterState& state, schedule::Schedulers& schedulers, NodeId id,
                         const GroupLimits& limits, bool for_drift) {
  const LiveNode& node = state.nodes()[id];
  NodeStatus& status = statuses_[id];
  status.tried = state.now();
  status.tried_version = node.version;
  status.tried_cluster = state.version();
  const std::vector<PodIndex> leaving = leaving_pods(state, id);
  // The node is tried again when such a pod has gone, and its successor has a place.
  for (const schedule::PodId each : state.cluster().node(id).pods) {
    const LivePod& pod = state.pod(state.index_of(each));
    if (!pod.is_active() && karpenter::is_awaited(*pod.source)) return false;
  }
  for (const PodIndex index : leaving) {
    if (for_drift && status.grace) break;
    const LivePod& pod = state.pod(index);
    if (!budgets_.may_evict(state, pod, rules_of(state, pod).budgets)) return false;
  }
  std::vector<NodeId> others;
  others.reserve(statuses_.size());
  for (NodeId to = 0; to < statuses_.size(); ++to) {
    if (to != id && takes_pods(state, to) && state.cluster().room(to).pods > 0 &&
        (statuses_[to].pool == nullptr || settles(state, to) <= state.now())) {
      others.push_back(to);
    }
  }
  const karpenter::ExistingNodes existing = [&](const schedule::Pod& pod, PodFitter& fitter) {
    for (const NodeId to : others) {
      if (fitter.fits(to) &&
          karpenter::soft_taint(facts_.snapshot, *state.nodes()[to].source, pod) == nullptr) {
        return to;
      }
    }
    return kNoNode;
  };
  const auto judge = [&](const std::vector<PodIndex>& pods,
                         const std::vector<schedule::PodId>* only) {
    std::list<schedule::Pod> with_volumes;
    const karpenter::Candidate candidate{
        id, node.source, node.price, as_they_run(state, pods, with_volumes), for_drift, only};
    const schedule::Trial trial(state.cluster());
    karpenter::Consolidation result =
        karpenter::Consolidator{offers_,  configuration_, autoscaling_.karpenter,
                                existing, false,          &schedulers}
            .judge(state.cluster(), candidate, limits);
    for (std::size_t i = 0; i < pods.size(); ++i) {
      if (candidate.leaving[i] == result.stuck) status.stuck = state.pod(pods[i]).workload;
    }
    return result;
  };
  // Pods that fit nowhere by themselves hardly fit after other pods have taken room.
  std::vector<PodIndex> suspects;
  std::vector<schedule::PodId> their_ids;
  for (const schedule::PodId each : state.cluster().node(id).pods) {
    const LivePod& pod = state.pod(state.index_of(each));
    if (pod.workload != status.stuck || !pod.source->pod_affinity.required.empty()) continue;
    their_ids.push_back(each);
    if (pod.is_active()) suspects.push_back(state.index_of(each));
  }
  if (!suspects.empty() && ++status.short_trials <= kMostShortTrials &&
      judge(suspects, &their_ids).moves.empty()) {
    return false;
  }
  status.short_trials = 0;
  const karpenter::Consolidation made = judge(leaving, nullptr);
  using enum karpenter::Consolidation::Verdict;
  if (made.verdict != kDelete && made.verdict != kReplace) return false;
  if (!for_drift) extend_streak(state);
  begin_command(state, id, made.cheapest);
  return true;
}

void Karpenter::begin_command(ClusterState& state, NodeId id, const karpenter::Offer* replacement) {
  statuses_[id].is_leaving = true;
  state.set_taint(id, schedule::Taint{kDisruptedTaint, ""});
  Command& command = commands_.emplace_back(Command{id, state.now()});
  for (const PodIndex index : leaving_pods(state, id)) {
    command.last_serial = std::max(command.last_serial, state.pod(index).serial);
  }
  if (replacement == nullptr) return;
  launch(state, *replacement);
  command.drain_from += boot_;
}

void Karpenter::extend_streak(const ClusterState& state) {
  Int128 cost = 0;
  for (const auto& [time, offer] : booting_) cost += offer->cost;
  for (NodeId id = 0; id < statuses_.size(); ++id) {
    if (statuses_[id].pool == nullptr || statuses_[id].is_leaving) continue;
    cost += offers_.cost_of(*state.nodes()[id].source, state.nodes()[id].price);
  }
  const auto workloads = state_of_workloads(state);
  if (workloads != streak_.workloads || cost < streak_.lowest_cost) {
    streak_ = {workloads, cost};
  } else {
    ++streak_.in_vain;
  }
}

// An expired node goes without a trial, and its pods wait for new nodes.
void Karpenter::expire(ClusterState& state) {
  next_expiry_ = INT64_MAX;
  for (NodeId id = 0; id < statuses_.size(); ++id) {
    if (statuses_[id].expiry > state.now()) {
      next_expiry_ = std::min(next_expiry_, statuses_[id].expiry);
    } else if (!statuses_[id].is_leaving) {
      begin_command(state, id, nullptr);
    }
  }
}

void Karpenter::disrupt(ClusterState& state, schedule::Schedulers& schedulers) {
  if (state.version() == searched_ && state.now() < next_candidate_) return;
  searched_ = state.version();
  const std::vector<NodeId> due = find_candidates(state);
  if (due.empty()) return;
  PoolSizes sizes = pool_sizes(state);
  // The real one counts the pods of such a node against the room that is left.
  bool takes_turn = std::ranges::none_of(commands_, [&](const Command& each) {
    return state.now() < each.drain_from + kLongestTurn && !leaving_pods(state, each.node).empty();
  });
  const bool goes_in_circles =
      streak_.in_vain >= kMostCommandsInVain && streak_.workloads == state_of_workloads(state);
  std::optional<GroupLimits> limits;
  for (const NodeId id : due) {
    const NodeStatus& status = statuses_[id];
    ScaleDownFacts::PoolSize& size = sizes[status.pool];
    const auto allows = [&](std::string_view reason) {
      return karpenter::allowed_disruptions(*status.pool, reason, size) > 0;
    };
    const bool drifts = status.may_drift && allows("Drifted");
    if (!drifts && (!status.may_consolidate || state.now() < settles(state, id) ||
                    !allows(status.is_empty ? "Empty" : "Underutilized"))) {
      continue;
    }
    // A replacement stays nominated for the pods that wait out a terminationGracePeriod.
    if (std::ranges::any_of(commands_, [&](const Command& each) {
          const Millis joined_after = status.first_event - each.drain_from;
          return statuses_[each.node].grace && state.nodes()[id].shape != nullptr &&
                 joined_after >= 0 && joined_after <= kValidation;
        })) {
      continue;
    }
    if (status.is_empty) {
      begin_command(state, id, nullptr);
      ++size.disrupted;
    } else if (goes_in_circles && !drifts) {
      continue;
    } else if (!takes_turn) {
      next_candidate_ = state.now();
    } else {
      if (!limits) limits = limits_of(state, groups_, {}, {});
      takes_turn = !try_node(state, schedulers, id, *limits, drifts);
    }
  }
}

// Returns whether the node has gone. Karpenter waits for budgets and protected pods until the
// terminationGracePeriod is over, and for ever without one.
bool Karpenter::drain(ClusterState& state, const Command& command) {
  if (state.now() < command.drain_from) return false;
  const std::optional<Millis> grace = statuses_[command.node].grace;
  const bool is_forced = grace && state.now() >= command.drain_from + *grace;
  bool waits = false;
  for (const PodIndex index : leaving_pods(state, command.node)) {
    const LivePod& pod = state.pod(index);
    if (pod.serial > command.last_serial) continue;
    const PodRules& rules = rules_of(state, pod);
    if (is_forced || (!rules.is_protected && budgets_.may_evict(state, pod, rules.budgets))) {
      state.evict(index);
    } else {
      waits = true;
    }
  }
  if (waits || has_ending_pods(state, command.node)) return false;
  bill_.count(state.now(), state.nodes()[command.node].price, -1);
  statuses_[command.node] = {};
  delete_node(state, command.node);
  provisioned_.reset();
  return true;
}

}  // namespace tightfit::loop
