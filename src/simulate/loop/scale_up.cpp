// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/scale_up.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <set>

#include "base/require.hpp"
#include "cluster/node_fit.hpp"
#include "simulate/loop/controllers.hpp"

namespace tightfit::loop {
namespace {

using schedule::kNoNode;
using schedule::NodeId;

// Returns any of the `open` nodes that takes the pod, or kNoNode. Drops those that never will.
NodeId draw_node(ClusterState& state, const Demand& demand, PodFitter& fitter,
                 std::vector<NodeId>& open) {
  const bool may_reopen = depends_on_order(demand);
  for (std::size_t left = open.size(); left > 0; --left) {
    std::swap(open[left - 1], open[state.random() % left]);
    const NodeId node = open[left - 1];
    if (fitter.fits(node)) return node;
    if (may_reopen && has_room(state.cluster().room(node), *demand.pod)) continue;
    open[left - 1] = open.back();
    open.pop_back();
  }
  return kNoNode;
}

// Nodes that exist only within a trial of the cluster.
class TrialNodes {
 public:
  // `suffix` keeps the names of nested trials apart.
  TrialNodes(ClusterState& state, const char* suffix)
      : state_(state), trial_(state.cluster()), suffix_(suffix) {}

  void add(const NodeShape& shape) {
    schedule::Cluster& cluster = state_.cluster();
    const schedule::NodeId node = add_node_like(
        cluster, shape, fmt::format("template {} {}", shape.node.name, nodes_.size()) + suffix_);
    const auto [daemons, is_new] = daemons_.try_emplace(&shape);
    if (is_new) daemons->second = daemons_for(state_, node, shape);
    for (const schedule::Pod* daemon : daemons->second) cluster.add_pod(*daemon, node);
    nodes_.push_back(node);
  }

  // Puts the pods on the nodes that take them, the first ones or any, and then on new nodes of
  // `shape`, up to `most` in all. Returns how many pods found one.
  std::int64_t fill(const Demand& demand, const NodeShape& shape, std::int64_t most,
                    bool at_random) {
    PodFitter fitter(state_.cluster(), *demand.profile, *demand.pod);
    // New nodes make the filters count all pods again, so twice as many come each time. Only
    // topology spread can tell whether an empty node is there early.
    const std::int64_t growth = has_hard_spread(*demand.profile, *demand.pod) ? 1 : 2;
    const std::size_t before = nodes_.size();
    std::int64_t batch = 1;
    std::int64_t placed = 0;
    std::size_t at = 0;
    if (at_random && !nodes_.empty()) {
      for (std::vector<NodeId> open = nodes_; placed < demand.count; ++placed) {
        const NodeId node = draw_node(state_, demand, fitter, open);
        if (node == kNoNode) break;
        fitter.put(node);
        if (node == nodes_.back()) used_ = nodes_.size();
      }
      at = nodes_.size() - 1;
    }
    // If an empty node does not take the pod, another one will not either.
    while (placed < demand.count && at <= used_) {
      if (at == nodes_.size()) {
        if (std::ssize(nodes_) >= most) break;
        batch = std::min({batch, most - std::ssize(nodes_), demand.count - placed});
        for (std::int64_t i = 0; i < batch; ++i) add(shape);
        batch *= growth;
        fitter.forget();
      }
      if (!fitter.fits(nodes_[at])) {
        ++at;
        continue;
      }
      fitter.put(nodes_[at]);
      used_ = std::max(used_, at + 1);
      ++placed;
    }
    while (nodes_.size() > std::max(before, placed < demand.count ? used_ + 1 : used_)) drop_last();
    return placed;
  }

  const std::vector<NodeId>& nodes() const { return nodes_; }
  std::int64_t used() const { return static_cast<std::int64_t>(used_); }

 private:
  void drop_last() {
    schedule::Cluster& cluster = state_.cluster();
    for (const auto pod : std::vector(cluster.node(nodes_.back()).pods)) cluster.remove_pod(pod);
    cluster.remove_node(nodes_.back());
    nodes_.pop_back();
  }

  ClusterState& state_;
  schedule::Trial trial_;
  const char* suffix_;
  std::vector<schedule::NodeId> nodes_;
  std::size_t used_ = 0;
  std::map<const NodeShape*, std::vector<const schedule::Pod*>> daemons_;
};

Expansion estimate(ClusterState& state, std::vector<Demand> demand, const Expansion& offer,
                   bool at_random, std::set<const schedule::Pod*>& helped) {
  const SnapshotNode& node = offer.shape->node;
  const schedule::Resources& has = node.allocatable;
  const schedule::NodeRoom whole{{has.milli_cpu, has.memory, has.ephemeral_storage},
                                 node.allowed_pods};
  std::erase_if(demand, [&](const Demand& each) { return !has_room(whole, *each.pod); });
  const auto share = [](std::int64_t part, std::int64_t all) {
    return all > 0 ? static_cast<double>(part) / static_cast<double>(all) : 0;
  };
  if (at_random) shuffle_items(demand, state);
  std::ranges::stable_sort(demand, std::greater<>(), [&](const Demand& each) {
    const schedule::Resources& request = each.pod->filter_request;
    return share(request.milli_cpu, has.milli_cpu) + share(request.memory, has.memory);
  });
  Expansion expansion{offer.shape};
  TrialNodes nodes(state, "");
  for (const Demand& each : demand) {
    const std::int64_t placed = nodes.fill(each, *offer.shape, offer.nodes, at_random);
    if (placed > 0) helped.insert(each.pod);
    const auto add = [placed](std::int64_t& sum, std::int64_t amount) {
      sum = saturated(sum + Int128{amount} * placed);
    };
    add(expansion.placed.pods, 1);
    add(expansion.placed.milli_cpu, each.pod->filter_request.milli_cpu);
    add(expansion.placed.memory, each.pod->filter_request.memory);
  }
  expansion.nodes = nodes.used();
  return expansion;
}

std::vector<Expansion> estimate_all(ClusterState& state, std::vector<Demand>& demand,
                                    const std::vector<Expansion>& offers, bool at_random,
                                    std::set<const schedule::Pod*> helped) {
  std::vector<Expansion> expansions;
  if (demand.empty()) return expansions;
  for (const Expansion& offer : offers) {
    const Expansion expansion = estimate(state, demand, offer, at_random, helped);
    if (expansion.nodes > 0) expansions.push_back(expansion);
  }
  std::erase_if(demand, [&](const Demand& each) { return helped.contains(each.pod); });
  return expansions;
}

// Puts the pods on the `booting` nodes, by priority and else in any order, and lowers their counts.
// Returns the kinds of which some pod got a place. REQUIRES: an open Trial.
std::set<const schedule::Pod*> place_on_booting(ClusterState& state, std::vector<Demand>& demand,
                                                const std::vector<NodeId>& booting) {
  TIGHTFIT_REQUIRE(state.cluster().has_checkpoint());
  std::set<const schedule::Pod*> helped;
  if (booting.empty()) return helped;
  std::vector<std::size_t> pods;                                  // their places in the demand
  std::vector<std::vector<NodeId>> open(demand.size(), booting);  // nodes that may take them
  for (std::size_t kind = 0; kind < demand.size(); ++kind) {
    pods.insert(pods.end(), demand[kind].count, kind);
    if (!depends_on_order(demand[kind])) continue;
    // The scheduler has refused today's nodes, but pods on booting ones may change that.
    for (NodeId id = 0; id < state.nodes().size(); ++id) {
      const SnapshotNode* const node = state.nodes()[id].source;
      if (node != nullptr && !is_out_of_service(*node)) open[kind].push_back(id);
    }
  }
  shuffle_items(pods, state);
  std::ranges::stable_sort(pods, std::greater<>(),
                           [&](std::size_t kind) { return demand[kind].pod->priority; });
  std::optional<PodFitter> fitter;
  std::size_t fitted = demand.size();
  for (const std::size_t kind : pods) {
    if (open[kind].empty()) continue;
    Demand& each = demand[kind];
    if (std::exchange(fitted, kind) != kind) {
      fitter.emplace(state.cluster(), *each.profile, *each.pod);
    }
    const NodeId node = draw_node(state, each, *fitter, open[kind]);
    if (node == kNoNode) {
      open[kind].clear();  // its replicas are not tried
      continue;
    }
    fitter->put(node);
    --each.count;
    helped.insert(each.pod);
  }
  return helped;
}

}  // namespace

std::vector<const schedule::Pod*> daemons_for(ClusterState& state, NodeId node,
                                              const NodeShape& shape) {
  std::vector<const schedule::Pod*> daemons;
  for (WorkloadIndex index = 0; index < state.workloads().size(); ++index) {
    const LiveWorkload& workload = state.workload(index);
    if (workload.kind == WorkloadKind::kDaemonSet && wants_daemon(state, index, node, &shape)) {
      daemons.push_back(&state.spec_of(index, workload.current, -1));
    }
  }
  return daemons;
}

bool depends_on_order(const Demand& demand) {
  return has_hard_spread(*demand.profile, *demand.pod) ||
         !demand.pod->pod_affinity.required.empty();
}

std::vector<Demand> find_demand(const ClusterState& state, const Configuration& configuration,
                                Millis latest) {
  std::map<ClusterState::Queue::value_type, Demand> by_age;
  for (const auto& [pod, queue] : state.pending()) {
    const auto profile = profile_of(configuration, *pod);
    const LivePod& first = state.pod(std::get<PodIndex>(*queue.begin()));
    // New nodes have no devices here: only a driver could tell which ones they would get.
    if (!profile || pod->gated || pod->devices != 0 || first.created > latest ||
        state.workload(first.workload).kind == WorkloadKind::kDaemonSet) {
      continue;
    }
    const auto young = queue.lower_bound({latest + 1, 0, 0});
    by_age[*queue.begin()] = {pod, &configuration.profiles[*profile],
                              std::ssize(queue) - std::distance(young, queue.end())};
  }
  std::vector<Demand> demand;
  demand.reserve(by_age.size());
  for (const auto& [age, each] : by_age) demand.push_back(each);
  return demand;
}

bool passes_on_some_node(ClusterState& state, const Demand& demand) {
  PodFitter fitter(state.cluster(), *demand.profile, *demand.pod);
  return std::ranges::any_of(state.cluster().order(),
                             [&](NodeId node) { return fitter.fits(node); });
}

std::vector<Expansion> estimate_expansions(ClusterState& state, std::vector<Demand>& demand,
                                           const std::vector<Expansion>& offers) {
  return estimate_all(state, demand, offers, /*at_random=*/false, {});
}

std::vector<Expansion> simulate_scale_up(ClusterState& state, std::vector<Demand>& demand,
                                         const std::vector<const NodeShape*>& booting,
                                         const std::vector<Expansion>& offers) {
  TrialNodes upcoming(state, " booting");
  for (const NodeShape* shape : booting) upcoming.add(*shape);
  std::set<const schedule::Pod*> helped = place_on_booting(state, demand, upcoming.nodes());
  std::erase_if(demand, [](const Demand& each) { return each.count == 0; });
  return estimate_all(state, demand, offers, /*at_random=*/true, std::move(helped));
}

}  // namespace tightfit::loop
