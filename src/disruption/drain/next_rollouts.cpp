// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/next_rollouts.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

#include "base/require.hpp"
#include "cluster/creation.hpp"
#include "cluster/node_fit.hpp"

namespace tightfit {
namespace {

using schedule::NodeId;

std::map<WorkloadName, std::vector<const LeavingPod*>> restarted_pods(const Snapshot& snapshot,
                                                                      const PodsByNode& pods) {
  const Workloads workloads(snapshot);
  std::map<WorkloadName, std::vector<const LeavingPod*>> all;
  for (const std::vector<PodOnNode>& on_node : pods) {
    for (const PodOnNode& each : on_node) {
      const SnapshotPod& pod = *each.pod->source;
      if (!needs_node(each.pod->fate)) continue;
      const WorkloadName owner = workloads.owner_of(pod);
      if (has_replica_sets(owner.kind) || is_owned_by_built_in(pod, "StatefulSet")) {
        all[owner].push_back(each.pod);
      }
    }
  }
  return all;
}

// Whether a second pod beside the old one is refused or cannot start, whichever nodes there are.
bool cannot_surge(const SnapshotPod& pod, PodCreation& creation, const schedule::Volumes& volumes) {
  if (creation.create(pod)) return true;
  creation.remove(pod);
  return std::ranges::any_of(pod.claims, [&](const schedule::PodClaim& claim) {
    return !claim.ephemeral && attaches_to_one_node(volumes, pod.namespace_name, claim.name);
  });
}

// The pod could go to a node whose labels, taints and size allow it, above all if it has room
// today.
std::vector<NodeNeed> node_uses(const Scene& scene, schedule::Cluster& cluster,
                                const schedule::Pod& pod) {
  const schedule::RequiredNodeAffinity affinity(pod.node_selector, pod.node_affinity,
                                                cluster.facts().texts());
  const auto amounts = cluster.facts().amounts_of(pod.filter_request);
  std::vector<NodeNeed> uses(scene.node_count());
  for (schedule::NodeId node = 0; node < uses.size(); ++node) {
    if (affinity.matches(cluster.node(node), cluster.facts().texts()) &&
        schedule::untolerated_taint(scene.node(node).taints, pod.tolerations) == nullptr &&
        !scene.node(node).unschedulable && std::ranges::all_of(amounts, [&](const auto& each) {
          return each.amount <= cluster.allocatable(node, each.resource);
        })) {
      uses[node] =
          has_room(scene.cluster().room(node), pod) ? NodeNeed::kLikely : NodeNeed::kPossible;
    }
  }
  return uses;
}

}  // namespace

NextRollouts::NextRollouts(const Scene& scene, const Configuration& configuration,
                           schedule::Schedulers& schedulers, const PodsByNode& pods)
    : scene_(scene), configuration_(configuration), schedulers_(schedulers) {
  using Type = UpdateStrategy::Type;
  static const UpdateStrategy kDefaults;
  const Snapshot& snapshot = scene.snapshot();
  std::map<WorkloadName, const UpdateStrategy*> strategies;
  for (const UpdateStrategy& each : snapshot.updates) {
    strategies[{each.namespace_name, each.kind, each.name}] = &each;
  }
  PodIds today;
  for (const std::vector<PodOnNode>& on_node : pods) {
    for (const auto& [pod, id] : on_node) today[pod] = id;
  }
  const schedule::Cluster& cluster = schedulers.cluster();
  const auto cannot_return = [&](const LeavingPod* pod) {
    const schedule::NodeState& node = cluster.node(cluster.pods()[today.at(pod)].node);
    return node.unschedulable ||
           schedule::untolerated_taint(node.taints, pod->replacement.tolerations) != nullptr;
  };
  PodCreation creation(snapshot, configuration.profiles.front().semantics);
  for (auto& [name, members] : restarted_pods(snapshot, pods)) {
    const auto known = strategies.find(name);
    const UpdateStrategy& strategy = known != strategies.end() ? *known->second : kDefaults;
    // The newest pod is of the present template, or has the highest ordinal.
    const bool is_set = !has_replica_sets(name.kind);
    std::ranges::stable_sort(members, {}, [&](const LeavingPod* pod) {
      const SnapshotPod& source = *pod->source;
      return std::tuple(is_set ? std::ssize(source.name) : source.creation_time,
                        std::string_view(source.name));
    });
    const LeavingPod& model = *members.back();
    const bool runs = std::ranges::any_of(
        members, [](const LeavingPod* pod) { return pod->source->state == PodState::kBound; });
    if (!runs || strategy.paused || strategy.type == Type::kOnDelete ||
        !profile_of(configuration, *model.source)) {
      continue;
    }
    const RollingLimits limits =
        is_set ? RollingLimits{0, 1} : deployment_limits(strategy, std::ssize(members));
    // Otherwise a new pod can always take the place of an old one.
    const bool needs_others =
        has_hard_spread(schedulers.profile(model.profile), model.replacement) ||
        !model.replacement.pod_affinity.required.empty() ||
        std::ranges::any_of(members, cannot_return);
    if (limits.unavailable > 0 ? !needs_others
                               : cannot_surge(*model.source, creation, cluster.volumes())) {
      continue;
    }
    Restart restart{&strategy,
                    limits,
                    std::move(members),
                    {},
                    !needs_others && strategy.type != Type::kTrafficShift};
    if (is_set) {
      restart.successors.reserve(restart.pods.size());
      for (const LeavingPod* pod : restart.pods) restart.successors.push_back(pod->replacement);
    } else {
      set_replica_set(restart.successors.emplace_back(model.replacement), "restart");
    }
    if (try_restart(restart, today)) continue;
    cost_ += restart.needs_only_one ? 1 : restart.pods.size();
    for (const LeavingPod* pod : restart.pods) {
      if (!restart.needs_only_one) ids_[pod] = today.at(pod);
    }
    restarts_.push_back(std::move(restart));
  }
}

const schedule::Pod* NextRollouts::roll_out(const Restart& restart, const PodIds& moved) {
  TIGHTFIT_REQUIRE(schedulers_.cluster().has_checkpoint());
  const std::size_t profile = restart.pods.back()->profile;
  const auto replicas = std::ssize(restart.pods);
  std::int64_t updated = 0;
  std::int64_t outdated = replicas;
  const auto wanted = [&]() -> RolloutStep {
    if (restart.strategy->type == UpdateStrategy::Type::kTrafficShift) {
      return traffic_step(*restart.strategy, replicas, updated);
    }
    return {std::min(replicas, replicas + restart.limits.surge - outdated),
            std::max<std::int64_t>(0, replicas - restart.limits.unavailable - updated)};
  };
  while (updated < replicas) {
    for (; outdated > wanted().outdated; --outdated) {
      const LeavingPod* const old = restart.pods[outdated - 1];
      const auto elsewhere = moved.find(old);
      schedulers_.cluster().remove_pod(elsewhere != moved.end() ? elsewhere->second : ids_.at(old));
    }
    const std::int64_t before = updated;
    for (const std::int64_t most = wanted().updated; updated < most; ++updated) {
      const schedule::Pod& pod =
          restart.successors[restart.successors.size() > 1 ? replicas - 1 - updated : 0];
      ++work_;
      const schedule::Decision decision = schedulers_.decide(profile, pod);
      if (decision.outcome != schedule::Outcome::kScheduled) {
        if (updated == before) return &pod;
        break;
      }
      if (restart.needs_only_one) return nullptr;
      schedulers_.bind(profile, pod, decision.node);
    }
    if (updated == before) break;  // no valid strategy allows nothing
  }
  return nullptr;
}

std::optional<Hold> NextRollouts::try_restart(const Restart& restart, const PodIds& moved) {
  schedule::Cluster& cluster = schedulers_.cluster();
  const schedule::Trial trial(cluster);
  const schedule::Pod* const pod = roll_out(restart, moved);
  if (pod == nullptr) return std::nullopt;
  const schedule::Profile& profile = configuration_.profiles[restart.pods.back()->profile];
  schedule::Memory memory;
  if (profile.preemption.enabled &&
      !schedule::find_victims(cluster, profile, *pod, memory).empty()) {
    return std::nullopt;
  }
  std::string why = waiting_message(cluster, profile, *pod);
  if (restart.needs_only_one) why += " With maxUnavailable: 1 it needs no spare room.";
  return Hold{restart.pods.back()->source, HoldReason::kRolloutStalls, std::move(why)};
}

NextRollouts::PodIds NextRollouts::ids_after(const std::vector<ReplayedMove>& moves) const {
  PodIds moved;
  for (const ReplayedMove& move : moves) {
    if (ids_.contains(move.pod.pod)) moved[move.pod.pod] = move.pod.id;
  }
  return moved;
}

void NextRollouts::keep(const std::vector<ReplayedMove>& moves) {
  for (const auto& [pod, id] : ids_after(moves)) ids_[pod] = id;
}

std::vector<LaterHarm> NextRollouts::find_stalls(const NodeList& drained,
                                                 const std::vector<ReplayedMove>& moves,
                                                 std::size_t most) {
  const PodIds moved = ids_after(moves);
  std::vector<LaterHarm> stalls;
  for (std::size_t i = 0; i < restarts_.size() && stalls.size() < most; ++i) {
    std::optional<Hold> hold = try_restart(restarts_[i], moved);
    if (!hold) continue;
    const auto uses = node_uses(scene_, schedulers_.cluster(), restarts_[i].successors.back());
    stalls.push_back({std::move(*hold), rank_suspects(drained, moves, uses)});
    if (i >= stalled_) std::swap(restarts_[i], restarts_[stalled_++]);
  }
  return stalls;
}

std::optional<Hold> NextRollouts::find_known_stall(const std::vector<ReplayedMove>& moves) {
  const PodIds moved = ids_after(moves);
  for (std::size_t i = 0; i < stalled_; ++i) {
    if (auto hold = try_restart(restarts_[i], moved)) return hold;
  }
  return std::nullopt;
}

}  // namespace tightfit
