// SPDX-License-Identifier: Apache-2.0
// Every 10 seconds, the model packs pods that have been Pending for 2 seconds onto booting nodes,
// and then onto new nodes. It uses the scheduler's filters, but not its scores, and skips a pod
// that passes them on an existing node. The group that wastes the least capacity grows. The model
// then scans again at once.
//
// Nodes are unneeded if they pass the rules of docs/node-removal.md and all their pods together fit
// elsewhere. They get cluster-autoscaler's soft taint. A node that fails these checks is checked
// again after 5 minutes. An unneeded node is removed after 10 minutes, or 20 if it is unready, but
// not within 10 minutes of a scale-up. Up to ten empty nodes and one node with pods go at a time.
//
// A budget starts from the disruptions that it allows in the input. The model subtracts newly
// unavailable pods, and pods on other unneeded nodes.
//
// After the first week, the model tries a node only hourly if it has failed to remove that node for
// an hour. The real cluster-autoscaler tries every five minutes.
//
// The real cluster-autoscaler leaves some choices to chance. So each run draws the order of pods
// and nodes, the choice among equal groups, and whether new nodes join together. An order that
// packs the booting nodes badly adds too many nodes. Nodes that join together share the pods, so
// few fall below the threshold. If they join one by one, the last ones stay empty and are removed.
#include "simulate/loop/cluster_autoscaler.hpp"

#include <algorithm>
#include <utility>

#include "simulate/loop/controllers.hpp"
#include "simulate/loop/group_limits.hpp"
#include "simulate/loop/scale_up.hpp"

namespace tightfit::loop {
namespace {

constexpr Millis kScanInterval = 10 * kSecond;
// A loop that has asked for nodes is followed by the next one at once.
constexpr Millis kAtOnce = 1;
constexpr Millis kYoungestPod = 2 * kSecond;
constexpr Millis kDelayAfterAdd = 10 * kMinute;
constexpr std::int64_t kMostNodesAtOnce = 1000;
// Beyond so many Pending pods, packing them again in every loop would take too long.
constexpr std::int64_t kMostRepacked = 2000;

// The shares of cpu and of memory that would stay unused.
double waste_of(const Expansion& expansion) {
  const auto unused = [&](std::int64_t requested, std::int64_t each) {
    const double all = static_cast<double>(each) * static_cast<double>(expansion.nodes);
    return all > 0 ? 1 - static_cast<double>(requested) / all : 0;
  };
  const Footprint has = capacity_of(expansion.shape->node);
  return unused(expansion.placed.milli_cpu, has.milli_cpu) +
         unused(expansion.placed.memory, has.memory);
}

}  // namespace

ClusterAutoscaler::ClusterAutoscaler(const ClusterState& state, const Configuration& configuration,
                                     const NodeGroups& groups, NodeAutoscaling autoscaling,
                                     Millis boot, Bill& bill)
    : configuration_(configuration),
      groups_(groups),
      autoscaling_(std::move(autoscaling)),
      facts_(state.scene().snapshot(), autoscaling_),
      has_expendable_pods_(std::ranges::any_of(
          state.scene().snapshot().pods,
          [&](const SnapshotPod& pod) { return autoscaling_.flags.ignores(pod); })),
      taken_(autoscaling_.now),
      boot_(boot),
      next_scan_(state.now() + kScanInterval),
      bill_(bill),
      statuses_(state.nodes().size()),
      budgets_(state) {
  for (schedule::NodeId id = 0; id < state.nodes().size(); ++id) {
    const LiveNode& node = state.nodes()[id];
    if (node.source != nullptr) ++sizes_[groups.group_of(id, node)];
  }
}

void ClusterAutoscaler::set_threshold(double threshold) {
  autoscaling_.flags.threshold = threshold;
  for (NodeStatus& status : statuses_) status.recheck = 0;
}

void ClusterAutoscaler::scan(ClusterState& state, schedule::Schedulers& schedulers) {
  const Millis now = state.now();
  statuses_.resize(state.nodes().size());
  autoscaling_.now = taken_ + now / kSecond;
  if (join_nodes(state)) return;  // the scheduler goes first
  next_scan_ = now + kScanInterval;
  check_health(state);
  if (!is_unhealthy_) scale_up(state);
  if (draining_) drain(state);
  if (is_unhealthy_) return;
  check_budgets(state);
  find_unneeded(state, schedulers);
  if (now >= paused_until_) scale_down(state, schedulers);
}

// No node of the input becomes ready, so only the number of nodes changes the result.
void ClusterAutoscaler::check_health(const ClusterState& state) {
  const std::size_t nodes = state.cluster().node_count();
  if (facts_.unready_nodes() == 0 || std::exchange(checked_nodes_, nodes) == nodes) return;
  std::map<std::string, std::int64_t> unready;
  std::int64_t all = 0;
  for (schedule::NodeId id = 0; id < state.nodes().size(); ++id) {
    const LiveNode& node = state.nodes()[id];
    if (node.source != nullptr && cluster_autoscaler::counts_as_unready(facts_, *node.source)) {
      ++unready[groups_.group_of(id, node)];
      ++all;
    }
  }
  const ClusterAutoscalerFlags& flags = autoscaling_.flags;
  is_unhealthy_ = cluster_autoscaler::is_unhealthy(flags, all, static_cast<std::int64_t>(nodes));
  unhealthy_groups_.clear();
  for (const auto& [group, count] : unready) {
    if (cluster_autoscaler::is_unhealthy(flags, count, sizes_[group])) {
      unhealthy_groups_.insert(group);
    }
  }
}

// A small cluster rests for hours between two rollouts. The scans and searches that remain keep
// their times, so the result is the same as with all of them.
void ClusterAutoscaler::skip_idle_scans(const ClusterState& state, Millis until) {
  if (until < next_scan_ + 2 * kSearchInterval || is_busy() || !unneeded_.empty()) return;
  for (const Demand& each : find_demand(state, configuration_, state.now())) {
    if (autoscaling_.flags.ignores(*each.pod)) continue;
    const auto known = considered_.find(each.pod);
    if (known == considered_.end() || each.count > known->second.second) return;
    until = std::min(until, known->second.first);
  }
  const auto scan_from = [&](Millis time) {
    return next_scan_ + (std::max(time, next_scan_) - next_scan_ + kScanInterval - 1) /
                            kScanInterval * kScanInterval;
  };
  const Millis next = scan_from(std::min(until, next_candidate(state)));
  if (next_search_ < next) {
    const Millis search = scan_from(next_search_);
    const Millis searches = (next - search + kSearchInterval - 1) / kSearchInterval;
    if (searches > 0) next_search_ = search + searches * kSearchInterval;
  }
  next_scan_ = next;
}

// Nodes that come together share the Pending pods. One that comes alone is filled before the next
// one is there, which leaves the last ones empty. Both happen, so a run has one or the other.
bool ClusterAutoscaler::join_nodes(ClusterState& state) {
  const Millis now = state.now();
  const auto is_due = [&] { return !booting_.empty() && booting_.front().first <= now; };
  if (!is_due()) return false;
  const bool one_by_one = schedule::mix(0, state.seed()) / 2 % 2 == 0;
  do {
    const schedule::NodeId node = join_node(state, *booting_.front().second);
    statuses_.resize(state.nodes().size());
    statuses_[node] = {};  // the id may have been that of one of Karpenter's nodes
    booting_.pop_front();
  } while (!one_by_one && is_due());
  next_scan_ = now + (is_due() ? kAtOnce : kScanInterval);
  return true;
}

void ClusterAutoscaler::scale_up(ClusterState& state) {
  const Millis now = state.now();
  std::erase_if(considered_, [&](const auto& each) { return each.second.first <= now; });
  const auto is_considered = [&](const schedule::Pod* pod, std::int64_t count) {
    const auto known = considered_.find(pod);
    return autoscaling_.flags.ignores(*pod) ||
           (known != considered_.end() && count <= known->second.second);
  };
  if (std::ranges::all_of(state.pending(), [&](const auto& each) {
        return is_considered(each.first, std::ssize(each.second));
      })) {
    return;
  }
  std::vector<Demand> demand = find_demand(state, configuration_, now - kYoungestPod);
  if (std::ranges::all_of(
          demand, [&](const Demand& each) { return is_considered(each.pod, each.count); })) {
    return;
  }
  std::erase_if(demand, [&](const Demand& each) {
    if (autoscaling_.flags.ignores(*each.pod)) return true;
    if (!passes_on_some_node(state, each)) return false;
    considered_[each.pod] = {now + kHour, INT64_MAX};
    return true;
  });

  std::vector<const NodeShape*> booting;
  booting.reserve(booting_.size());
  for (const auto& [time, shape] : booting_) booting.push_back(shape);
  const GroupLimits limits = limits_of(state, groups_, autoscaling_.flags, booting);
  std::vector<Expansion> offers;
  for (const NodeShape& shape : groups_.shapes()) {
    if (!shape.is_usual || !is_own(shape.node) || unhealthy_groups_.contains(shape.group)) continue;
    // A group that matches no node may be this one.
    if (autoscaling_.is_unnamed(shape.node) && autoscaling_.unmatched.empty()) continue;
    const std::int64_t most =
        std::min({kMostNodesAtOnce, kMostNodesInAll - bill_.nodes, limits.room_for(shape)});
    if (most > 0) offers.push_back({&shape, most});
  }
  std::vector<Demand> hopeless = demand;
  std::vector<Expansion> expansions = simulate_scale_up(state, hopeless, booting, offers);
  if (expansions.empty()) {
    const Millis joined = (booting_.empty() ? now : booting_.front().first) + kScanInterval;
    // The next loop may pack them worse, unless they are alike or share one node.
    const bool may_differ = (demand.size() > hopeless.size() + 1 && booting.size() > 1) ||
                            std::ranges::any_of(demand, depends_on_order);
    if (booting.empty() || !may_differ || state.counts().waiting > kMostRepacked) {
      for (const Demand& each : demand) considered_[each.pod] = {joined, each.count};
    }
  }
  // The real one asks again in every scan, with the same result until a node goes.
  for (const Demand& each : hopeless) considered_[each.pod] = {now + kHour, INT64_MAX};
  if (expansions.empty()) return;

  // Among equals the real one chooses at random.
  shuffle_items(expansions, state);
  const Expansion& best = *std::ranges::min_element(expansions, {}, waste_of);
  for (std::int64_t i = 0; i < best.nodes; ++i) {
    booting_.emplace_back(now + boot_, best.shape);
    ++sizes_[best.shape->group];
    bill_.count(now, best.shape->price.value_or(0), 1);
  }
  paused_until_ = std::max(paused_until_, now + kDelayAfterAdd);
  next_scan_ = now + kAtOnce;
  // Whatever this loop has placed, the next one may place otherwise.
  std::erase_if(considered_, [](const auto& each) { return each.second.second != INT64_MAX; });
}

}  // namespace tightfit::loop
