// SPDX-License-Identifier: Apache-2.0
// A new scheduler configuration moves no running pod, so workloads have to be restarted. One list
// of them serves the forecast and restart.sh. All functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/scene.hpp"
#include "simulate/suggest/candidates.hpp"
#include "simulate/suggest/unrouted_pods.hpp"

namespace tightfit {

// A Deployment or a StatefulSet.
struct ListedWorkload {
  std::uint32_t index = 0;  // its loop::WorkloadIndex
  std::string title;        // "shop/deployment/web"
  std::string namespace_name;
  std::string object;                // "deployment/web"
  const SnapshotPod* pod = nullptr;  // its new pods are like this one
  // Why a restart is unwise, as a clause; "" if it is safe.
  std::string hazard{};
  // The new scoring would not place its pods, or a provider manages it. It is not restarted.
  bool is_foreign = false;
  // The only hazard is that a restart changes its pods, which its owner's rollouts do anyway.
  bool only_changes = false;

  bool is_restarted() const { return hazard.empty() && !is_foreign; }
  bool is_left_out() const { return !hazard.empty() && !is_foreign; }
};
using RestartList = std::vector<ListedWorkload>;

namespace loop {
class ClusterState;
}  // namespace loop

// Lists the workloads of the input, with the hazards that `drain` and their update strategies
// show. `loses_empty_dirs` is drain's --delete-emptydir-data. The list refers to the snapshot.
RestartList list_restarts(const loop::ClusterState& state, const Configuration& today,
                          bool loses_empty_dirs);

// Marks the workloads whose pods the candidate would not place.
RestartList restarts_for(RestartList list, const Candidate& candidate,
                         const UnroutedPods& unrouted);

// Returns the indices of the workloads that are not restarted.
std::set<std::uint32_t> spared_workloads(const RestartList& list);

inline constexpr std::string_view kRestartListHead =
    "# restart.sh restarts these workloads, in this order.\n";

// Returns the text of workloads.txt.
std::string restart_list_text(const RestartList& list);

}  // namespace tightfit
