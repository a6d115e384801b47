// SPDX-License-Identifier: Apache-2.0
// What the manifests of --pods do to a cluster, and why a rollout does not finish.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "explain/deciding_cause.hpp"
#include "simulate/forecast/timeline.hpp"
#include "simulate/loop/controllers.hpp"
#include "simulate/loop/event_loop.hpp"

namespace tightfit {

// A dump does not tell whether a manifest changes what scheduling does not read, such as env.
enum class ChangeKind : std::uint8_t {
  kNew,         // the workload does not run yet
  kTemplate,    // its pods change
  kReplicas,    // only their number does
  kAutoscaled,  // only its autoscaler is applied, which changes that number
  kAssumed,     // it shows no change, and one that does not show is assumed
  kNone,        // it shows none, and other manifests do: it is left alone
};

struct Change {
  loop::Manifest manifest;
  ChangeKind kind = ChangeKind::kNew;
  // Containers of the running pods that the manifest lacks. A webhook may add them again.
  std::vector<std::string> injected{};
  // Of a hook: when it runs. One for upgrades does not run in an install, and vice versa.
  bool runs_before = false;
  bool runs_after = false;

  bool is_hook() const { return manifest.pod->hook != 0; }
  // Whether an upgrade would run the hook at a time when this install does not.
  bool misses_upgrade() const {
    return ((manifest.pod->hook & kPreUpgrade) != 0 && !runs_before) ||
           ((manifest.pod->hook & kPostUpgrade) != 0 && !runs_after);
  }
  bool is_update() const { return kind != ChangeKind::kNew && kind != ChangeKind::kNone; }
  bool keeps_pods() const { return kind == ChangeKind::kReplicas || kind == ChangeKind::kNone; }
  // Whether a change that does not show would replace pods.
  bool may_roll() const {
    return !manifest.strategy->paused && manifest.strategy->type != UpdateStrategy::Type::kOnDelete;
  }
};

// One for each manifest. `trace`: if not null, it says when its new workloads get pods.
std::vector<Change> find_changes(const loop::LoadedCluster& cluster, const ClusterTrace* trace);
void apply_change(loop::ClusterState& state, const Change& change);

struct Stall {
  std::string cause;                        // one line
  std::string remedy;                       // a sentence; "" if none is known without trying
  bool needs_room = false;                  // the nodes refuse a new pod, so new ones may help
  std::optional<loop::PodIndex> pending{};  // the Pending pod that it waits for, in this run
  DecidingCause deciding{};                 // of that pod
  bool is_tried = false;                    // the remedy
};
// For the updates that are not applied because the pod of this hook does not start.
Stall explain_hook(loop::EventLoop& events, loop::WorkloadIndex hook);
// For a workload whose rollout has come to rest unfinished.
Stall explain_stall(loop::EventLoop& events, loop::WorkloadIndex index);

// For a workload whose rollout is complete: the place among its pods' spread constraints of a hard
// one that they exceed now.
std::optional<std::size_t> exceeded_spread(loop::EventLoop& events, loop::WorkloadIndex index);

// Sets those members for which the state has a value, and leaves the others.
void note_volume_conflicts(const loop::ClusterState& state, VolumeConflicts& conflicts);

// Strategies that might finish where this one stalls, the mildest first, each with the settings
// that differ: "maxSurge: 0 and maxUnavailable: 1".
std::vector<std::pair<std::string, UpdateStrategy>> other_strategies(loop::WorkloadKind kind,
                                                                     const UpdateStrategy& strategy,
                                                                     std::int64_t replicas);

}  // namespace tightfit
