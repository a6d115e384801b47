// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <vector>

#include "simulate/forecast/forecast.hpp"

namespace tightfit {

// Spreads so many new nodes over the shapes of a group. Each goes to the zone that has fewest.
void spread_nodes(const loop::ClusterState& state, const loop::NodeGroups& groups,
                  const std::vector<const NodeShape*>& shapes, std::int64_t nodes,
                  NodeAdditions& additions);

// Adds to the scenario what "auto", "GROUP=N" or "GROUP/ZONE=N" ask for. Returns an error, or "".
std::string find_added_nodes(const std::vector<std::string>& words, const loop::ClusterState& state,
                             const loop::NodeGroups& groups, Scenario& scenario);

// At the end of a run: the limits of groups that its additions exceed, or else those for which the
// autoscaler of a period adds no node for its Pending pods.
std::vector<ExceededLimit> find_exceeded_limits(loop::EventLoop& events,
                                                const Forecaster& forecaster,
                                                const NodeAdditions& additions);

// Whether additions are weighed by price. If a group has none, it is by cpu and memory.
bool has_all_prices(const loop::NodeGroups& groups);

// The scenario's additions, and the cheapest further ones that a greedy search finds with which, in
// the runs of these seeds, no pod lacks a node that any group could give it. It is no optimum.
// Thread-safe.
NodeAdditions find_additions(const Forecaster& forecaster, const Configuration& configuration,
                             const std::vector<std::uint64_t>& seeds);

}  // namespace tightfit
