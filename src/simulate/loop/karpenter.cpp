// SPDX-License-Identifier: Apache-2.0
// How Karpenter launches nodes for Pending pods.
#include "simulate/loop/karpenter.hpp"

#include <algorithm>
#include <utility>

#include "kube/objects/autoscaler_names.hpp"
#include "simulate/loop/controllers.hpp"
#include "simulate/loop/group_limits.hpp"
#include "simulate/loop/scale_up.hpp"

namespace tightfit::loop {
namespace {

using schedule::kNoNode;
using schedule::NodeId;

constexpr Millis kPollInterval = 10 * kSecond;
constexpr Millis kBatchTime = kSecond;
// The scheduler may refuse a node that Karpenter has launched. The model then stops asking.
constexpr int kMostLaunchesInVain = 5;

std::vector<const schedule::Pod*> daemons_of(ClusterState& state, const NodeShape& shape) {
  const schedule::Trial trial(state.cluster());
  return daemons_for(state, add_node_like(state.cluster(), shape, "offer"), shape);
}

}  // namespace

std::vector<const NodeShape*> karpenters_shapes(const Snapshot& snapshot, const NodeGroups& groups,
                                                const NodeAutoscaling& autoscaling) {
  const std::vector<NodePool>& pools = snapshot.node_pools;
  std::vector<const NodeShape*> shapes;
  for (const NodeShape& shape : groups.shapes()) {
    const std::string_view name = value_at(shape.node.labels, kNodePoolLabel);
    const auto pool = std::ranges::find(pools, name, &NodePool::name);
    const bool grows = pool != pools.end() ? pool->can_grow() : pools.empty();
    if (grows && (!name.empty() || !autoscaling.shows_karpenter)) shapes.push_back(&shape);
  }
  return shapes;
}

Karpenter::Karpenter(ClusterState& state, const Configuration& configuration,
                     const NodeGroups& groups, NodeAutoscaling autoscaling, Millis boot, Bill& bill)
    : configuration_(configuration),
      groups_(groups),
      autoscaling_(std::move(autoscaling)),
      facts_(state.scene().snapshot(), autoscaling_),
      offers_(facts_.snapshot, karpenters_shapes(facts_.snapshot, groups, autoscaling_),
              [&](const NodeShape& shape) { return daemons_of(state, shape); }),
      budgets_(state),
      taken_(autoscaling_.now),
      boot_(boot),
      next_scan_(state.now() + kPollInterval),
      bill_(bill) {
  default_pool_.budgets.emplace_back();
  statuses_.resize(state.nodes().size());
  for (NodeId id = 0; id < state.nodes().size(); ++id) {
    const SnapshotNode* const node = state.nodes()[id].source;
    if (node == nullptr || &autoscaling_.of(*node) != &kKarpenterKind ||
        (value_at(node->labels, kNodePoolLabel).empty() && autoscaling_.shows_karpenter)) {
      continue;
    }
    adopt(state, id);
    if (karpenter::is_being_deleted(facts_, *node)) begin_command(state, id, nullptr);
  }
}

void Karpenter::adopt(const ClusterState& state, NodeId id) {
  const LiveNode& node = state.nodes()[id];
  const NodePool* const pool = facts_.pool_of(*node.source);
  NodeStatus& status = statuses_[id] = {pool != nullptr ? pool : &default_pool_, state.now()};
  status.delay = karpenter::delay_of(*status.pool) * kSecond;
  status.is_in_service = rules_.takes_moved_pods(facts_, *node.source);
  status.is_initialized = karpenter::is_initialized(facts_, *node.source);
  if (node.shape != nullptr) return;
  NodePods pods;
  for (const schedule::PodId pod : state.cluster().node(id).pods) {
    pods.push_back(state.pod(state.index_of(pod)).source);
  }
  const std::int64_t last = karpenter::last_pod_event(facts_, *node.source, pods);
  status.first_event = std::min<std::int64_t>(0, last - taken_) * kSecond;
  const NodeClaim* const claim = facts_.claim_of(*node.source);
  if (claim == nullptr) return;
  status.is_drifted = claim->is_drifted;
  if (claim->is_consolidatable) status.first_event = std::min(status.first_event, -status.delay);
  if (claim->grace_seconds) status.grace = *claim->grace_seconds * kSecond;
  if (claim->expiry_time > 0) status.expiry = (claim->expiry_time - taken_) * kSecond;
}

void Karpenter::scan(ClusterState& state, schedule::Schedulers& schedulers) {
  const Millis now = state.now();
  autoscaling_.now = taken_ + now / kSecond;
  next_scan_ = now + kPollInterval;
  statuses_.resize(state.nodes().size());
  if (join_nodes(state)) return;  // the scheduler goes first
  if (has_new_demand(state)) provision(state);
  if (now >= std::max(paused_until_, next_expiry_)) expire(state);
  // The scheduler has to place the evicted pods before Karpenter counts on the room.
  const std::int64_t evicted = state.counts().evicted;
  std::erase_if(commands_, [&](const Command& each) { return drain(state, each); });
  if (now >= paused_until_ && state.counts().evicted == evicted) disrupt(state, schedulers);
}

// The scans that remain keep their times, so the result is the same as with all of them.
void Karpenter::skip_idle_scans(const ClusterState& state, Millis until) {
  if (until <= next_scan_ || is_busy() || state.version() != searched_ || has_new_demand(state)) {
    return;
  }
  const Millis idle =
      std::max<Millis>(0, std::min({until, next_candidate_, next_expiry_}) - next_scan_);
  next_scan_ += (idle + kPollInterval - 1) / kPollInterval * kPollInterval;
}

void Karpenter::launch(const ClusterState& state, const karpenter::Offer& offer) {
  booting_.emplace_back(state.now() + boot_, &offer);
  bill_.count(state.now(), offer.shape->price.value_or(0), 1);
}

bool Karpenter::join_nodes(ClusterState& state) {
  const std::size_t booting = booting_.size();
  for (; !booting_.empty() && booting_.front().first <= state.now(); booting_.pop_front()) {
    const NodeId id = join_node(state, *booting_.front().second->shape);
    statuses_.resize(state.nodes().size());
    adopt(state, id);
    provisioned_.reset();
  }
  return booting_.size() < booting;
}

bool Karpenter::has_new_demand(const ClusterState& state) const {
  return std::ranges::any_of(state.pending(), [&](const auto& each) {
    return !provisioned_ || std::get<Millis>(*each.second.rbegin()) > *provisioned_;
  });
}

bool Karpenter::takes_pods(const ClusterState& state, NodeId id) const {
  const SnapshotNode* const node = state.nodes()[id].source;
  return node != nullptr && !statuses_[id].is_leaving &&
         (statuses_[id].is_in_service || rules_.takes_moved_pods(facts_, *node));
}

void Karpenter::provision(ClusterState& state) {
  provisioned_ = state.now() - kBatchTime;
  std::vector<Demand> demand = find_demand(state, configuration_, *provisioned_);
  std::erase_if(attempts_, [&](const auto& each) { return !state.pending().contains(each.first); });
  std::erase_if(demand, [&](const Demand& each) {
    const PodIndex oldest = std::get<PodIndex>(*state.pending().at(each.pod).begin());
    Attempts& made = attempts_[each.pod];
    if (made.oldest != state.pod(oldest).serial) made = {state.pod(oldest).serial};
    return made.launches >= kMostLaunchesInVain || passes_on_some_node(state, each);
  });
  if (demand.empty() || offers_.all().empty()) return;
  std::ranges::stable_sort(demand, std::greater<>(), [](const Demand& each) {
    return std::pair(each.pod->filter_request.milli_cpu, each.pod->filter_request.memory);
  });

  const std::size_t booting = booting_.size();
  const auto more =
      static_cast<std::size_t>(std::max<std::int64_t>(0, kMostNodesInAll - bill_.nodes));
  // Among equal prices the cloud chooses the zone.
  const std::string& zone = offers_.all()[state.random() % offers_.all().size()].shape->zone;
  const schedule::Trial trial(state.cluster());
  karpenter::Round round(
      offers_, state.cluster(), limits_of(state, groups_, {}, {}),
      {autoscaling_.karpenter.respects_preferences, booting + more, INT64_MAX, zone});
  for (const auto& [time, offer] : booting_) round.add_booting(*offer);
  for (const Demand& each : demand) {
    // The scheduler has refused today's nodes, and only pods on new ones can change that.
    const bool may_reopen = depends_on_order(each);
    const karpenter::ExistingNodes existing = [&](const schedule::Pod& /*pod*/, PodFitter& fitter) {
      for (NodeId id = 0; may_reopen && !round.claims().empty() && id < statuses_.size(); ++id) {
        if (takes_pods(state, id) && fitter.fits(id)) return id;
      }
      return kNoNode;
    };
    const std::size_t claims = round.claims().size();
    karpenter::Round::Replicas replicas = round.prepare(*each.pod, *each.profile);
    for (std::int64_t placed = 0; placed < each.count; ++placed) {
      const NodeId node = round.choose(replicas, existing);
      if (node == kNoNode) break;
      state.cluster().place_pod(*each.pod, node);
    }
    // While nodes boot, the oldest pod waits although no launch was in vain.
    if (booting == 0 && round.claims().size() > claims) ++attempts_[each.pod].launches;
  }
  for (std::size_t i = booting; i < round.claims().size(); ++i) {
    launch(state, *round.claims()[i].options.front());
  }
}

}  // namespace tightfit::loop
