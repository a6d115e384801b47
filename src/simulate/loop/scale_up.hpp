// SPDX-License-Identifier: Apache-2.0
// How many new nodes Pending pods need, by the filters alone.
// Source: the binpacking estimator and filter_out_schedulable.go of
// kubernetes-sigs/cluster-autoscaler at 33c3f97.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

#include "simulate/loop/cluster_state.hpp"
#include "simulate/simulation.hpp"

namespace tightfit::loop {

// Pending pods with the same spec.
struct Demand {
  const schedule::Pod* pod = nullptr;
  const schedule::Profile* profile = nullptr;
  std::int64_t count = 0;
};

// The pods that a new node might help and that were created up to `latest`, the oldest first.
std::vector<Demand> find_demand(const ClusterState& state, const Configuration& configuration,
                                Millis latest);

// Whether the pod passes the filters on a node that exists. It is then Pending for another reason,
// such as an error of a plugin that scores, and no autoscaler adds a node for it.
bool passes_on_some_node(ClusterState& state, const Demand& demand);

struct Expansion {
  const NodeShape* shape = nullptr;
  std::int64_t nodes = 0;
  Footprint placed{};  // the pods that fit on them
};

// For each offer, which has the most nodes that may be added: how many would get pods, if each pod
// takes the first that fits. Offers that help no pod are left out, and `demand` keeps the pods that
// none helps. The cluster is the same afterwards. Not thread-safe.
std::vector<Expansion> estimate_expansions(ClusterState& state, std::vector<Demand>& demand,
                                           const std::vector<Expansion>& offers);

// The pods of DaemonSets that a node of that shape gets. `node`: one that a Trial has added.
std::vector<const schedule::Pod*> daemons_for(ClusterState& state, schedule::NodeId node,
                                              const NodeShape& shape);

// Whether a node that refuses the pod may take it once other pods have found a place.
bool depends_on_order(const Demand& demand);

// The same as one loop of cluster-autoscaler estimates it. Pods go to the `booting` nodes first.
// The real one takes pods and nodes from Go's maps, so their order is drawn here. It cannot keep
// the places of its last loop, since it names booting nodes anew each time. So any loop may pack
// worse than those before it, and ask for more nodes.
std::vector<Expansion> simulate_scale_up(ClusterState& state, std::vector<Demand>& demand,
                                         const std::vector<const NodeShape*>& booting,
                                         const std::vector<Expansion>& offers);

// Alike on all platforms, unlike std::shuffle.
template <typename Item>
void shuffle_items(std::vector<Item>& items, ClusterState& state) {
  for (std::size_t left = items.size(); left > 1; --left) {
    std::swap(items[left - 1], items[state.random() % left]);
  }
}

}  // namespace tightfit::loop
