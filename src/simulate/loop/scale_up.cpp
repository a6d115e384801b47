// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/scale_up.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>

#include "cluster/node_fit.hpp"
#include "simulate/loop/controllers.hpp"

namespace tightfit::loop {
namespace {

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
    for (WorkloadIndex index = 0; is_new && index < state_.workloads().size(); ++index) {
      const LiveWorkload& workload = state_.workload(index);
      if (workload.kind == WorkloadKind::kDaemonSet && wants_daemon(state_, index, node, &shape)) {
        daemons->second.push_back(&state_.spec_of(index, workload.current, -1));
      }
    }
    for (const schedule::Pod* daemon : daemons->second) cluster.add_pod(*daemon, node);
    nodes_.push_back(node);
  }

  // Puts the pods on the first nodes that take them, and adds nodes of `shape` up to `most` in all.
  // Returns how many pods found one.
  std::int64_t fill(const Demand& demand, const NodeShape* shape, std::int64_t most) {
    PodFitter fitter(state_.cluster(), *demand.profile, *demand.pod);
    // New nodes make the filters count all pods again, so twice as many come each time. Only
    // topology spread can tell whether an empty node is there early.
    const std::int64_t growth = has_hard_spread(*demand.profile, *demand.pod) ? 1 : 2;
    const std::size_t before = nodes_.size();
    std::int64_t batch = 1;
    std::int64_t placed = 0;
    // If an empty node does not take the pod, another one will not either.
    for (std::size_t at = 0; placed < demand.count && (shape == nullptr || at <= used_);) {
      if (at == nodes_.size()) {
        if (shape == nullptr || std::ssize(nodes_) >= most) break;
        batch = std::min({batch, most - std::ssize(nodes_), demand.count - placed});
        for (std::int64_t i = 0; i < batch; ++i) add(*shape);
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
                   std::set<const schedule::Pod*>& helped) {
  const SnapshotNode& node = offer.shape->node;
  const schedule::Resources& has = node.allocatable;
  const schedule::NodeRoom whole{{has.milli_cpu, has.memory, has.ephemeral_storage},
                                 node.allowed_pods};
  std::erase_if(demand, [&](const Demand& each) { return !has_room(whole, *each.pod); });
  const auto share = [](std::int64_t part, std::int64_t all) {
    return all > 0 ? static_cast<double>(part) / static_cast<double>(all) : 0;
  };
  std::ranges::stable_sort(demand, std::greater<>(), [&](const Demand& each) {
    const schedule::Resources& request = each.pod->filter_request;
    return share(request.milli_cpu, has.milli_cpu) + share(request.memory, has.memory);
  });
  Expansion expansion{offer.shape};
  TrialNodes nodes(state, "");
  for (const Demand& each : demand) {
    const std::int64_t placed = nodes.fill(each, offer.shape, offer.nodes);
    if (placed > 0) helped.insert(each.pod);
    const auto add = [placed](std::int64_t& sum, std::int64_t amount) {
      sum = schedule::saturated(sum + Int128{amount} * placed);
    };
    add(expansion.placed.pods, 1);
    add(expansion.placed.milli_cpu, each.pod->filter_request.milli_cpu);
    add(expansion.placed.memory, each.pod->filter_request.memory);
  }
  expansion.nodes = nodes.used();
  return expansion;
}

}  // namespace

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

std::vector<Expansion> estimate_expansions(ClusterState& state, std::vector<Demand>& demand,
                                           const std::vector<const NodeShape*>& booting,
                                           const std::vector<Expansion>& offers) {
  std::vector<Expansion> expansions;
  if (demand.empty()) return expansions;
  std::set<const schedule::Pod*> helped;
  TrialNodes upcoming(state, " booting");
  for (const NodeShape* shape : booting) upcoming.add(*shape);
  for (Demand& each : demand) {
    const std::int64_t placed = upcoming.fill(each, nullptr, 0);
    if (placed > 0) helped.insert(each.pod);
    each.count -= placed;
  }
  std::erase_if(demand, [](const Demand& each) { return each.count == 0; });
  for (const Expansion& offer : offers) {
    const Expansion expansion = estimate(state, demand, offer, helped);
    if (expansion.nodes > 0) expansions.push_back(expansion);
  }
  std::erase_if(demand, [&](const Demand& each) { return helped.contains(each.pod); });
  return expansions;
}

}  // namespace tightfit::loop
