// SPDX-License-Identifier: Apache-2.0
// How many new nodes Pending pods need, by the filters alone.
// Source: the binpacking estimator of kubernetes-sigs/cluster-autoscaler at 33c3f97.
#pragma once

#include <cstdint>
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

struct Expansion {
  const NodeShape* shape = nullptr;
  std::int64_t nodes = 0;
  Footprint placed{};  // the pods that fit on them
};

// For each offer, which has the most nodes that may be added: how many would get pods. Offers that
// help no pod are left out. Pods go to the `booting` nodes first; `demand` keeps those that no
// offer and no booting node helps. The cluster is the same afterwards. Not thread-safe.
std::vector<Expansion> estimate_expansions(ClusterState& state, std::vector<Demand>& demand,
                                           const std::vector<const NodeShape*>& booting,
                                           const std::vector<Expansion>& offers);

}  // namespace tightfit::loop
