// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/updates.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "api/pod_request.hpp"
#include "cluster/node_fit.hpp"
#include "cluster/spread.hpp"
#include "kube/objects/rollout_affinity.hpp"
#include "kube/schema/object_kinds.hpp"
#include "simulate/forecast/missing_nodes.hpp"

namespace tightfit {
namespace {

template <typename Item>
bool has_all(const std::vector<Item>& all, const std::vector<Item>& some) {
  return std::ranges::all_of(some, [&](const Item& each) { return std::ranges::count(all, each); });
}

// Admission and controllers add labels, tolerations and claims to a pod.
bool looks_like(const SnapshotPod& manifest, const SnapshotPod& pod) {
  schedule::Labels labels = manifest.labels;
  std::erase_if(labels, [](const schedule::Label& label) { return is_hash_label(label.key); });
  std::vector<schedule::Toleration> tolerations = manifest.tolerations;
  std::erase_if(tolerations,
                [](const auto& each) { return each.key.starts_with("node.kubernetes.io/"); });
  const auto same_limits = [](const Container& a, const Container& b) {
    return to_resources(a.limits) == to_resources(b.limits);
  };
  const bool same_nodes = is_daemon(manifest)
                              ? !manifest.node_affinity.required
                              : manifest.node_affinity.required == pod.node_affinity.required;
  return same_nodes && manifest.images == pod.images &&
         manifest.filter_request == pod.filter_request && manifest.priority == pod.priority &&
         manifest.node_selector == pod.node_selector && manifest.host_ports == pod.host_ports &&
         manifest.node_affinity.preferred == pod.node_affinity.preferred &&
         manifest.pod_affinity == pod.pod_affinity &&
         without_rollout_terms(manifest.pod_anti_affinity) ==
             without_rollout_terms(pod.pod_anti_affinity) &&
         manifest.spread_constraints == pod.spread_constraints && has_all(pod.labels, labels) &&
         has_all(pod.tolerations, tolerations) && has_all(pod.claims, manifest.claims) &&
         std::ranges::equal(manifest.pod.containers, pod.pod.containers, same_limits);
}

ChangeKind kind_of_change(const loop::ClusterState& state, const loop::Manifest& manifest) {
  if (!manifest.is_update) return ChangeKind::kNew;
  if (manifest.only_autoscaler) return ChangeKind::kAutoscaled;
  const loop::LiveWorkload& workload = state.workload(manifest.workload);
  // The reader has compared a Deployment with its ReplicaSets, if the input has them.
  const bool by_replica_set = workload.kind == loop::WorkloadKind::kDeployment &&
                              state.scene().snapshot().present.replica_sets;
  const bool is_same = std::ranges::all_of(workload.pods, [&](loop::PodIndex index) {
    const SnapshotPod& pod = *state.pod(index).source;
    return pod.terminating || (by_replica_set ? pod.controller == manifest.pod->controller
                                              : looks_like(*manifest.pod, pod));
  });
  if (!is_same) return ChangeKind::kTemplate;
  const bool scales = workload.kind != loop::WorkloadKind::kDaemonSet &&
                      (manifest.written_replicas ||
                       manifest.replicas.value_or(workload.replicas) != workload.replicas);
  const bool shifts = manifest.strategy->first_ordinal.value_or(0) != workload.first_ordinal;
  return scales || shifts ? ChangeKind::kReplicas : ChangeKind::kNone;
}

std::vector<std::string> injected_containers(const Pod& manifest, const Pod& running) {
  std::vector<std::string> names;
  for (const auto* list : {&running.containers, &running.init_containers}) {
    for (const Container& each : *list) {
      if (each.requests.begin() != each.requests.end() &&
          std::ranges::count(manifest.containers, each.name, &Container::name) +
                  std::ranges::count(manifest.init_containers, each.name, &Container::name) ==
              0) {
        names.push_back(each.name);
      }
    }
  }
  // If none of the names stays, the containers were renamed, as in a redacted snapshot.
  if (names.size() >= running.containers.size() + running.init_containers.size()) names.clear();
  return names;
}

// A new pod without a node is the likeliest cause, and the oldest of them came first.
std::optional<loop::PodIndex> likeliest_obstacle(const loop::ClusterState& state,
                                                 const loop::LiveWorkload& workload) {
  const auto suspicion = [&](loop::PodIndex each) {
    const loop::LivePod& pod = state.pod(each);
    return std::tuple(pod.phase == loop::Phase::kAvailable, !pod.is_waiting(),
                      pod.revision != workload.current, pod.serial);
  };
  const auto first = std::ranges::min_element(workload.pods, {}, suspicion);
  if (first == workload.pods.end() || state.pod(*first).phase == loop::Phase::kAvailable) {
    return std::nullopt;
  }
  return *first;
}

Stall find_obstacle(loop::EventLoop& events, loop::WorkloadIndex index) {
  const loop::ClusterState& state = events.state();
  const loop::LiveWorkload& workload = state.workload(index);
  if (workload.rolling && workload.strategy->paused) return {"it is paused", ""};
  if (workload.rolling && workload.strategy->type == UpdateStrategy::Type::kOnDelete) {
    return {"with the strategy OnDelete, pods are replaced only when you delete them", ""};
  }
  const std::optional<loop::PodIndex> first = likeliest_obstacle(state, workload);
  if (!first) return {"its controller has nothing left to do", ""};
  const loop::LivePod& pod = state.pod(*first);
  if (pod.phase == loop::Phase::kRefused) {
    return {events.why_waiting(*first), state.refusal(*first).change};
  }
  if (pod.is_waiting()) {
    const std::string message = events.why_waiting(*first);
    PendingCauses causes(events.state().cluster(), events.configuration());
    causes.add(*pod.spec, "", message, false);
    return {message, "", new_nodes_may_help(events, *pod.spec), first, causes.take().front()};
  }
  if (const SnapshotNode& node = *state.nodes()[pod.node].source; node.not_ready) {
    return {fmt::format("it waits for a pod on node {}, which is not ready", node.name),
            "Repair or delete that node."};
  }
  if (pod.unattached) return {why_unattached(state.awaited_claim(*first)), ""};
  return {fmt::format("it waits for pod {}, which is not Ready", pod.source->name),
          "Make that pod Ready, or delete it."};
}

// A quota that admits the next pod may refuse the one after it. So this raises the quotas pod by
// pod, until they stop no workload of the namespace.
void try_higher_quotas(const loop::EventLoop& events, loop::WorkloadIndex index, Stall& stall) {
  if (events.state().workload(index).refused == 0) return;
  loop::EventLoop trial(events);
  loop::ClusterState& state = trial.state();
  const auto raises_for = [&](loop::PodIndex pod) {
    std::string advice = state.raise_quotas(pod);
    if (advice.empty()) return false;
    stall.remedy = std::move(advice);
    stall.is_tried = true;
    return true;
  };
  const auto finish = [&](loop::WorkloadIndex each) {
    while (const auto pod = likeliest_obstacle(state, state.workload(each))) {
      if (state.pod(*pod).phase != loop::Phase::kRefused || !raises_for(*pod)) break;
      state.mark_dirty(each);
      trial.settle();
    }
  };
  finish(index);
  if (!stall.is_tried) return;
  std::vector<loop::WorkloadIndex> sharing;
  for (loop::WorkloadIndex each = 0; each < state.workloads().size(); ++each) {
    const loop::LiveWorkload& stalled = events.state().workload(each);
    if (stalled.refused > 0 &&
        stalled.facts->namespace_name == state.workload(index).facts->namespace_name) {
      sharing.push_back(each);
    }
  }
  std::ranges::for_each(sharing, finish);
  // In another run, any of them may be the last one that needs room for a surge pod.
  for (const loop::WorkloadIndex each : sharing) {
    const std::vector<loop::PodIndex>& pods = state.workload(each).pods;
    if (sharing.size() > 1 && !pods.empty()) raises_for(pods.front());
  }
  if (likeliest_obstacle(state, state.workload(index))) {
    const Stall next = find_obstacle(trial, index);
    const std::string& cause = next.deciding.clause.empty() ? next.cause : next.deciding.clause;
    stall.remedy +=
        fmt::format(" That is not enough: {}{}", cause, cause.ends_with('.') ? "" : ".");
  }
}

// It is an upgrade if the cluster has one of the workloads, also without pods. If all are new it is
// taken for an install. Hooks alone do not tell, so all of them run.
HookEvents events_of_release(const loop::LoadedCluster& cluster) {
  constexpr HookEvents kInstall = kPreInstall | kPostInstall;
  constexpr HookEvents kUpgrade = kPreUpgrade | kPostUpgrade;
  if (std::ranges::none_of(cluster.manifests,
                           [](const auto& each) { return each.pod->hook != 0; })) {
    return 0;
  }
  HookEvents events = kInstall | kUpgrade;
  for (const loop::Manifest& manifest : cluster.manifests) {
    const SnapshotPod& pod = *manifest.pod;
    if (manifest.only_autoscaler || pod.hook != 0) continue;
    const auto is_stored = [&](const UpdateStrategy& each) {
      return each.created && each.name == pod.name && each.kind == pod.workload_kind &&
             each.namespace_name == pod.namespace_name;
    };
    if (manifest.is_update ||
        std::ranges::any_of(cluster.state.scene().snapshot().updates, is_stored)) {
      return kUpgrade;
    }
    events = kInstall;
  }
  return events;
}

}  // namespace

std::vector<Change> find_changes(const loop::LoadedCluster& cluster, const ClusterTrace* trace) {
  std::vector<Change> changes;
  const HookEvents events = events_of_release(cluster);
  for (const loop::Manifest& manifest : cluster.manifests) {
    Change& change =
        changes.emplace_back(Change{manifest, kind_of_change(cluster.state, manifest)});
    change.runs_before = (manifest.pod->hook & events & (kPreInstall | kPreUpgrade)) != 0;
    change.runs_after = (manifest.pod->hook & events & (kPostInstall | kPostUpgrade)) != 0;
    const loop::LiveWorkload& workload = cluster.state.workload(manifest.workload);
    if (change.kind == ChangeKind::kTemplate) {
      change.injected =
          injected_containers(manifest.pod->pod, workload.revisions[workload.current].source->pod);
    }
    if (trace != nullptr && std::ranges::count(trace->workloads, manifest.workload) > 0) {
      change.manifest.replicas.reset();
      change.manifest.written_replicas.reset();
    }
  }
  if (trace == nullptr && std::ranges::all_of(changes, [](const Change& change) {
        return change.kind == ChangeKind::kNone || change.is_hook();
      })) {
    for (Change& change : changes) {
      if (change.may_roll() && !change.is_hook()) change.kind = ChangeKind::kAssumed;
    }
  }
  return changes;
}

void apply_change(loop::ClusterState& state, const Change& change) {
  if (change.kind == ChangeKind::kNone) return;
  loop::Manifest manifest = change.manifest;
  if (manifest.written_replicas) manifest.replicas = manifest.written_replicas;
  loop::apply_manifest(state, manifest, !change.keeps_pods() && !manifest.only_autoscaler);
  if (!manifest.written_replicas) return;
  // The workload's controller acts at once, and the autoscaler at its next sync.
  loop::sync_workload(state, manifest.workload);
  loop::scale_workload(state, manifest.workload, *change.manifest.replicas);
  state.workload(manifest.workload).rolling = true;
  state.mark_dirty(manifest.workload);
}

Stall explain_hook(loop::EventLoop& events, loop::WorkloadIndex hook) {
  Stall stall = find_obstacle(events, hook);
  stall.cause = fmt::format("it waits for the hook {}: {}",
                            events.state().workload(hook).facts->title, stall.cause);
  if (std::string& clause = stall.deciding.clause; !clause.empty()) {
    clause = fmt::format("the hook {} cannot start, because {}",
                         events.state().workload(hook).facts->title, clause);
  }
  return stall;
}

Stall explain_stall(loop::EventLoop& events, loop::WorkloadIndex index) {
  Stall stall = find_obstacle(events, index);
  if (!stall.remedy.empty()) try_higher_quotas(events, index, stall);
  const loop::ClusterState& state = events.state();
  const loop::LiveWorkload& workload = state.workload(index);
  const UpdateStrategy& strategy = *workload.strategy;
  if (!workload.rolling) return stall;  // it is new, so it has no old pods
  if (stall.needs_room && must_avoid_stable_pods(*workload.revisions[workload.current].source)) {
    stall.remedy =
        "The antiAffinity in spec.strategy is required, so new pods need room on nodes without a "
        "stable pod.";
  } else if (stall.needs_room && strategy.type == UpdateStrategy::Type::kTrafficShift) {
    const RolloutStep step =
        traffic_step(strategy, workload.replicas, workload.revisions[workload.current].available);
    stall.remedy = fmt::format(
        "Make room for {} pods: the stable ones stay until the new ones are available.",
        strategy.dynamic_stable_scale ? step.updated + step.outdated : 2 * workload.replicas);
  }
  if (workload.kind != loop::WorkloadKind::kStatefulSet || !stall.pending) return stall;

  // The controller waits for a pod that is not Ready before it replaces any, even that one.
  const loop::PodIndex stuck = *stall.pending;
  if (state.pod(stuck).revision == workload.current) return stall;
  loop::EventLoop trial(events);
  trial.state().delete_pod(stuck);
  trial.settle();
  const bool helps = !trial.state().workload(index).rolling;
  const Stall next = helps ? Stall() : find_obstacle(trial, index);
  if (next.cause == stall.cause) return stall;
  const std::string& name = state.pod(stuck).spec->name;
  return {.cause = fmt::format("it waits for pod {}, which is Pending with the old template", name),
          .remedy = helps ? fmt::format("Delete pod {} after applying, and it finishes.", name)
                          : fmt::format("Deleting that pod is not enough: {}{}", next.cause,
                                        next.cause.ends_with('.') ? "" : "."),
          .is_tried = true};
}

std::optional<std::size_t> exceeded_spread(loop::EventLoop& events, loop::WorkloadIndex index) {
  loop::ClusterState& state = events.state();
  const loop::LiveWorkload& workload = state.workload(index);
  if (workload.kind != loop::WorkloadKind::kDeployment) return std::nullopt;
  const schedule::Pod& pod = state.spec_of(index, workload.current, 0);
  const auto profile = profile_of(events.configuration(), pod);
  if (!profile) return std::nullopt;
  return exceeded_spread(
      make_cycle(state.cluster(), events.configuration().profiles[*profile], pod));
}

void note_volume_conflicts(const loop::ClusterState& state, VolumeConflicts& conflicts) {
  if (!state.doubted_claim().empty()) conflicts.doubted_claim = state.doubted_claim();
  for (const loop::PodIndex index : state.unattached()) {
    const loop::LivePod& pod = state.pod(index);
    if (!pod.is_active() || (pod.in_input && pod.source->state == PodState::kBound)) continue;
    conflicts.stuck =
        pod_does_not_start(state.workload(pod.workload).facts->title, state.awaited_claim(index));
    return;
  }
}

std::vector<std::pair<std::string, UpdateStrategy>> other_strategies(loop::WorkloadKind kind,
                                                                     const UpdateStrategy& strategy,
                                                                     std::int64_t replicas) {
  using Type = UpdateStrategy::Type;
  std::vector<std::pair<std::string, UpdateStrategy>> others;
  const auto add = [&](std::string settings) -> UpdateStrategy& {
    return others.emplace_back(std::move(settings), strategy).second;
  };
  const auto pods = [](std::int64_t count) {
    return CountOrPercent{static_cast<std::int32_t>(count), false};
  };
  const auto add_without_surge = [&](std::int64_t down) {
    UpdateStrategy& other = add(fmt::format("maxSurge: 0 and maxUnavailable: {}", down));
    other.max_surge = pods(0);
    other.max_unavailable = pods(down);
  };
  if (strategy.paused) {
    add("paused: false").paused = false;
  } else if (strategy.type == Type::kOnDelete) {
    add("the strategy RollingUpdate").type = Type::kRollingUpdate;
  } else if (kind == loop::WorkloadKind::kDaemonSet) {
    const RollingLimits limits = daemon_set_limits(strategy, replicas);
    if (limits.surge > 0) add_without_surge(1);
    // Nodes that are not ready use it up.
    for (std::int64_t down = 2 * limits.unavailable; limits.surge == 0 && down < replicas;
         down *= 2) {
      add(fmt::format("maxUnavailable: {}", down)).max_unavailable = pods(down);
    }
  } else if (strategy.type == Type::kTrafficShift) {
    if (!strategy.dynamic_stable_scale && !strategy.weights.empty()) {
      add("dynamicStableScale: true").dynamic_stable_scale = true;
    }
  } else if (kind == loop::WorkloadKind::kDeployment && strategy.type == Type::kRollingUpdate) {
    const RollingLimits limits = deployment_limits(strategy, replicas);
    if (limits.unavailable == 0) add("maxUnavailable: 1").max_unavailable = pods(1);
    const std::int64_t least = std::max<std::int64_t>(1, limits.unavailable);
    if (limits.surge > 0) add_without_surge(least);
    for (std::int64_t down = 2 * least; down < replicas; down *= 2) {
      add(fmt::format("maxUnavailable: {}", down)).max_unavailable = pods(down);
    }
    if (strategy.kind == "Rollout") return others;
    add("the strategy Recreate, which stops all pods first,").type = Type::kRecreate;
  }
  return others;
}

}  // namespace tightfit
