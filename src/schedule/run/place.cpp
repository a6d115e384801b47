// SPDX-License-Identifier: Apache-2.0
#include "schedule/run/place.hpp"

#include <algorithm>
#include <limits>
#include <string>
#include <utility>

#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

std::vector<std::size_t> queue_order(const std::vector<QueuedPod>& waiting) {
  std::vector<std::size_t> order;
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    if (!waiting[i].pod->gated) order.push_back(i);
  }
  std::stable_sort(order.begin(), order.end(), [&](std::size_t a, std::size_t b) {
    return waiting[a].pod->priority > waiting[b].pod->priority;
  });
  return order;
}

namespace {

constexpr std::size_t kUnknownPod = SIZE_MAX;
// As in a real cluster, two pods can preempt each other forever. This limit ends it.
constexpr int kMostPreemptions = 10;

bool is_hard(const TopologySpreadConstraint& constraint) { return constraint.do_not_schedule; }

// Whether this pod may fit once other waiting pods have a node: pods that it has affinity to, pods
// that balance its topology spread, nominated pods, and pods for which its volumes are created.
bool others_can_help(const Cluster& cluster, const Profile& profile, const Pod& pod) {
  const std::vector<TopologySpreadConstraint>& constraints =
      pod.spread_constraints.empty() ? profile.spread.constraints : pod.spread_constraints;
  return !pod.pod_affinity.required.empty() || cluster.has_nominated_pods() ||
         cluster.volumes().is_provisioning(pod) ||
         std::any_of(constraints.begin(), constraints.end(), is_hard);
}

}  // namespace

bool are_alike(const Pod& a, const Pod& b) {
  return &a == &b ||
         (a.priority == b.priority && a.scheduler_name == b.scheduler_name &&
          a.namespace_name == b.namespace_name && a.labels == b.labels && a.claims == b.claims &&
          a.controller == b.controller && static_cast<const PodRequirements&>(a) == b);
}

Schedulers::Schedulers(Cluster& cluster, const std::vector<Profile>& profiles, Memory memory)
    : cluster_(cluster), memory_(memory) {
  for (const Profile& profile : profiles) schedulers_.emplace_back(cluster, profile);
}

Decision Schedulers::decide(std::size_t profile, const Pod& pod) {
  Scheduler& scheduler = schedulers_[profile];
  scheduler.memory() = memory_;
  const Decision decision = scheduler.decide(pod);
  memory_ = scheduler.memory();
  return decision;
}

std::optional<Victims> Schedulers::preempt(std::size_t place, const Pod& pod) {
  if (!profile(place).preemption.enabled) return std::nullopt;
  Scheduler& scheduler = schedulers_[place];
  scheduler.memory() = memory_;
  std::optional<Victims> victims = scheduler.preempt(pod);
  memory_ = scheduler.memory();
  return victims;
}

PodId Schedulers::bind(std::size_t place, const Pod& pod, NodeId node) {
  reserve_volumes(cluster_, profile(place), pod, node);
  return cluster_.place_pod(pod, node);
}

PodRun::PodRun(Schedulers& schedulers, std::size_t pods)
    : schedulers_(schedulers),
      cluster_(schedulers.cluster()),
      lowest_priority_(std::numeric_limits<std::int32_t>::max()) {
  pods_.reserve(pods);
  for (const PodState& pod : cluster_.pods()) {
    if (pod.node != kNoNode) lowest_priority_ = std::min(lowest_priority_, pod.priority);
  }
}

std::size_t PodRun::add_waiting(const Pod& pod, std::size_t profile) {
  pods_.push_back({&pod, &pod, profile, arrivals_++});
  pods_.back().waits = true;
  waiting_.push_back(pods_.size() - 1);
  cluster_.nominate(pod);
  return pods_.size() - 1;
}

std::size_t PodRun::add_running(const Pod& pod, std::optional<std::size_t> profile, NodeId node) {
  pods_.push_back({&pod, &pod, profile.value_or(kOtherScheduler), arrivals_++});
  put(pods_.size() - 1, node, cluster_.add_pod(pod, node));
  return pods_.size() - 1;
}

void PodRun::remove(std::size_t pod) {
  PodOfRun& leaving = pods_[pod];
  if (leaving.node != kNoNode) {
    number_[leaving.id] = kUnknownPod;
    cluster_.remove_pod(leaving.id);
    leaving.node = kNoNode;
    leaving.ties = 0;
  } else if (std::exchange(leaving.waits, false)) {
    cluster_.end_nomination(*leaving.pod);
  }
}

void PodRun::put(std::size_t pod, NodeId node, PodId id) {
  PodOfRun& placed = pods_[pod];
  placed.node = node;
  placed.id = id;
  if (placed.id >= number_.size()) number_.resize(placed.id + 1, kUnknownPod);
  number_[placed.id] = pod;
  lowest_priority_ = std::min(lowest_priority_, placed.pod->priority);
}

void PodRun::put_in_order(std::vector<std::size_t>& pods) const {
  std::sort(pods.begin(), pods.end(), [&](std::size_t a, std::size_t b) {
    const std::int32_t priority_a = pods_[a].pod->priority;
    const std::int32_t priority_b = pods_[b].pod->priority;
    return priority_a != priority_b ? priority_a > priority_b : pods_[a].arrival < pods_[b].arrival;
  });
}

void PodRun::place(Progress* progress) {
  std::vector<std::size_t> turns = std::exchange(waiting_, {});
  std::erase_if(turns, [&](std::size_t pod) { return !pods_[pod].waits; });
  for (const std::size_t pod : turns) {
    pods_[pod].waits = false;
    if (pods_[pod].pod->gated) waiting_.push_back(pod);
  }
  std::erase_if(turns, [&](std::size_t pod) { return pods_[pod].pod->gated; });
  if (progress != nullptr) progress->done += waiting_.size();
  for (bool changed = true; changed; progress = nullptr) {
    changed = false;
    refused_ = {};  // volumes may have been created since
    put_in_order(turns);
    std::vector<std::size_t> again;
    for (const std::size_t pod : turns) {
      if (progress != nullptr) ++progress->done;
      const Turn turn = take_turn(pod);
      changed = changed || turn == Turn::kPlaced || turn == Turn::kMadeRoom;
      if (turn == Turn::kHopeless) waiting_.push_back(pod);
      if (turn == Turn::kMadeRoom || turn == Turn::kMayBeHelped) again.push_back(pod);
    }
    for (const std::size_t pod : turns) {
      const PodOfRun& placed = pods_[pod];
      if (placed.node == kNoNode || !cluster_.volumes().is_provisioning(*placed.pod)) continue;
      provision_volumes(cluster_, *placed.pod, placed.node);
    }
    remove_victims(again);
    turns = std::move(again);
  }
  waiting_.insert(waiting_.end(), turns.begin(), turns.end());
  for (const std::size_t pod : waiting_) {
    pods_[pod].preemptions = 0;
    pods_[pod].waits = true;
  }
}

PodRun::Turn PodRun::take_turn(std::size_t pod) {
  const PodOfRun& taking = pods_[pod];
  cluster_.end_nomination(*taking.pod);
  if (is_like_refused(*taking.pod)) return refused_.turn;
  const std::size_t start = schedulers_.memory().next_start;
  const Decision decision = schedulers_.decide(taking.profile, *taking.pod);
  if (decision.outcome == Outcome::kScheduled) {
    put(pod, decision.node, schedulers_.bind(taking.profile, *taking.pod, decision.node));
    pods_[pod].ties = static_cast<std::uint32_t>(decision.tied_nodes);
    return Turn::kPlaced;
  }
  if (decision.outcome == Outcome::kUnschedulable && preempt(pod)) return Turn::kMadeRoom;
  const Turn turn = others_can_help(cluster_, schedulers_.profile(taking.profile), *taking.pod)
                        ? Turn::kMayBeHelped
                        : Turn::kHopeless;
  const bool stands_for_replicas = schedulers_.memory().next_start == start &&
                                   decision.evaluated_nodes == cluster_.node_count() &&
                                   taking.preemptions < kMostPreemptions &&
                                   !has_leaving_victims(cluster_, *taking.pod);
  refused_ = {stands_for_replicas ? taking.pod : nullptr, turn, cluster_.changes().count(),
              cluster_.node_version(), cluster_.nomination_version()};
  return turn;
}

bool PodRun::is_like_refused(const Pod& pod) const {
  const Pod* const last = refused_.pod;
  return last != nullptr && refused_.changes == cluster_.changes().count() &&
         refused_.node_version == cluster_.node_version() &&
         refused_.nomination_version == cluster_.nomination_version() &&
         pod.never_preempts == last->never_preempts && pod.node_name == last->node_name &&
         are_alike(pod, *last);
}

bool PodRun::preempt(std::size_t number) {
  PodOfRun& preempting = pods_[number];
  const Pod& pod = *preempting.pod;
  const Profile& profile = schedulers_.profile(preempting.profile);
  if (!profile.preemption.enabled || pod.never_preempts || pod.priority <= lowest_priority_ ||
      preempting.preemptions == kMostPreemptions) {
    return false;
  }
  const std::optional<Victims> found = schedulers_.preempt(preempting.profile, pod);
  if (!found) return false;
  const Victims& chosen = *found;
  for (const PodId victim : chosen.pods) {
    const std::size_t leaving = victim < number_.size() ? number_[victim] : kUnknownPod;
    if (leaving != kUnknownPod && !std::exchange(pods_[leaving].is_victim, true)) {
      preempted_.push_back({leaving, number, chosen.node});
    }
  }
  ++preempting.preemptions;
  Pod& nominated = nominated_.emplace_back(pod);
  nominated.name.append(1, '#').append(std::to_string(number));
  nominated.nominated_node_name = cluster_.node_name(chosen.node);
  // The room on the node is no longer kept for nominated pods with a lower priority.
  std::vector<Pod> outranked;
  for (const Nomination& other : cluster_.nominations(chosen.node)) {
    if (other.state.priority < pod.priority) outranked.push_back(other.pod);
  }
  for (const Pod& other : outranked) cluster_.end_nomination(other);
  preempting.pod = &nominated;
  cluster_.nominate(nominated);
  return true;
}

void PodRun::remove_victims(std::vector<std::size_t>& waiting) {
  for (; removed_ < preempted_.size(); ++removed_) {
    const std::size_t pod = preempted_[removed_].pod;
    PodOfRun& victim = pods_[pod];
    remove(pod);
    victim.is_victim = false;
    victim.pod = victim.source;
    victim.arrival = arrivals_++;
    victim.gone = !victim.pod->controller;
    if (!victim.gone && victim.profile != kOtherScheduler) waiting.push_back(pod);
  }
}

}  // namespace tightfit::schedule
