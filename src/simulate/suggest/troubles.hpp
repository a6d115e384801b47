// SPDX-License-Identifier: Apache-2.0
// What happens to single workloads in one run of a forecast.
#pragma once

#include <cstdint>
#include <set>

#include "simulate/loop/cluster_state.hpp"

namespace tightfit {

struct Troubles {
  Troubles() = default;
  // Those of a cluster that stays as it is.
  explicit Troubles(const loop::ClusterState& state) { note_end(state); }

  // Adds where the replicas are now, unless they are just being replaced.
  void note_places(const loop::ClusterState& state, bool is_end = false);
  void note_end(const loop::ClusterState& state);

  using Workloads = std::set<loop::WorkloadIndex>;
  // At any time.
  Workloads on_one_node;  // with all of their several replicas
  Workloads in_one_zone;  // the same
  Workloads quorum_on_one_node;
  Workloads quorum_in_one_zone;
  Workloads evicted;
  std::int64_t waits_for_nodes = 0;  // see loop::Counts
  // At the end.
  Workloads stalled;
  Workloads short_of_pods;
  std::int64_t full_nodes = 0;  // see DaemonSetRoom
  Workloads cramped_daemon_sets;
};

}  // namespace tightfit
