// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "simulate/loop/controllers.hpp"

namespace tightfit::loop {
namespace {

// Those that want pods, the oldest first.
std::vector<Revision*> old_replica_sets(LiveWorkload& workload) {
  std::vector<Revision*> old;
  for (Revision& each : workload.revisions) {
    if (each.replicas > 0 && &each != &workload.revisions[workload.current]) old.push_back(&each);
  }
  std::stable_sort(old.begin(), old.end(),
                   [](const Revision* a, const Revision* b) { return a->age < b->age; });
  return old;
}

// These three take one step, and return whether they changed the replicas of a ReplicaSet.

bool recreate(LiveWorkload& workload) {
  const std::vector<Revision*> old = old_replica_sets(workload);
  for (Revision* each : old) each->replicas = 0;
  if (!old.empty()) return true;
  Revision& current = workload.revisions[workload.current];
  const bool old_pods_remain = std::ranges::any_of(workload.revisions, [&](const Revision& each) {
    return &each != &current && each.active + each.terminating > 0;
  });
  return !old_pods_remain &&
         std::exchange(current.replicas, workload.replicas) != workload.replicas;
}

bool roll(LiveWorkload& workload) {
  const RollingLimits limits = deployment_limits(*workload.strategy, workload.replicas);
  Revision& current = workload.revisions[workload.current];
  const std::vector<Revision*> old = old_replica_sets(workload);
  std::int64_t old_replicas = 0;
  for (const Revision* each : old) old_replicas += each->replicas;

  const std::int64_t room = workload.replicas + limits.surge - old_replicas;
  const std::int64_t grown = std::min(workload.replicas, std::max(current.replicas, room));
  if (std::exchange(current.replicas, grown) != grown) return true;

  // Old pods that are not available may go as long as they and the available pods are enough.
  const std::int64_t needed = workload.replicas - limits.unavailable;
  std::int64_t spare = old_replicas + current.available - needed;
  if (spare <= 0) return false;
  bool changed = false;
  const auto shrink = [&](Revision& each, std::int64_t most, std::int64_t& budget) {
    const std::int64_t count = std::max<std::int64_t>(0, std::min(most, budget));
    each.replicas -= count;
    budget -= count;
    changed = changed || count > 0;
  };
  for (Revision* each : old) shrink(*each, each->replicas - each->available, spare);
  spare = workload.available - needed;
  for (Revision* each : old) shrink(*each, each->replicas, spare);
  return changed;
}

bool shift_traffic(LiveWorkload& workload) {
  Revision& current = workload.revisions[workload.current];
  const RolloutStep step = traffic_step(*workload.strategy, workload.replicas, current.available);
  bool changed = std::exchange(current.replicas, step.updated) != step.updated;
  const std::vector<Revision*> old = old_replica_sets(workload);
  std::int64_t surplus = -step.outdated;
  for (const Revision* each : old) surplus += each->replicas;
  for (Revision* each : old) {
    const std::int64_t count = std::clamp<std::int64_t>(surplus, 0, each->replicas);
    each->replicas -= count;
    surplus -= count;
    changed = changed || count > 0;
  }
  return changed;
}

}  // namespace

void sync_deployment(ClusterState& state, WorkloadIndex index) {
  LiveWorkload& workload = state.workload(index);
  sync_replica_sets(state, index);
  if (!workload.rolling || workload.strategy->paused) return;
  using Type = UpdateStrategy::Type;
  const Type type = workload.strategy->type;
  const auto step = type == Type::kRecreate       ? recreate
                    : type == Type::kTrafficShift ? shift_traffic
                                                  : roll;
  if (!step(workload)) return;
  sync_replica_sets(state, index);
  state.mark_dirty(index);
}

void scale_replica_sets(LiveWorkload& workload, std::int64_t replicas) {
  std::vector<Revision*> active;
  std::int64_t before = 0;
  for (Revision& each : workload.revisions) {
    if (each.replicas > 0) active.push_back(&each);
    before += each.replicas;
  }
  if (before == 0 || active.size() <= 1) {
    (active.empty() ? workload.revisions[workload.current] : *active.front()).replicas = replicas;
    return;
  }
  const bool surges = workload.kind == WorkloadKind::kDeployment && workload.rolling;
  const std::int64_t allowed =
      replicas +
      (surges && replicas > 0 ? deployment_limits(*workload.strategy, replicas).surge : 0);
  std::int64_t left = allowed;
  for (Revision* each : active) {
    each->replicas = std::min(left, (each->replicas * allowed + before / 2) / before);
    left -= each->replicas;
  }
  const auto is_smaller = [](const Revision* a, const Revision* b) {
    return a->replicas < b->replicas;
  };
  (*std::max_element(active.begin(), active.end(), is_smaller))->replicas += left;
}

}  // namespace tightfit::loop
