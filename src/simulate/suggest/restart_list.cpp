// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/restart_list.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "cluster/protection.hpp"
#include "cluster/rollout.hpp"
#include "cluster/scheduler_names.hpp"
#include "disruption/drain/eviction.hpp"
#include "kube/objects/chart_pods.hpp"
#include "simulate/forecast/restarts.hpp"

namespace tightfit {
namespace {

std::string closed_budget(const std::string& name) {
  return fmt::format("its PodDisruptionBudget {} allows no disruption", name);
}

// Returns "" if a rollout does not have that problem of a drain.
std::string hazard_of(const Hold& hold) {
  const SnapshotPod& pod = *hold.pod;
  switch (hold.reason) {
    case HoldReason::kProtected:
      return "its pods have the annotation " + hold.detail;
    case HoldReason::kEmptyDir:
      for (const std::string& volume : pod.empty_dirs) {
        if (may_lose_volume(pod, volume)) continue;
        return fmt::format("its pods would lose their emptyDir volume {} (--delete-emptydir-data)",
                           volume);
      }
      return "";
    case HoldReason::kHostPath:
      return "its pods would leave the data of their hostPath volume " + hold.detail;
    case HoldReason::kDisruptionBudget:
      return closed_budget(hold.detail);
    case HoldReason::kSeveralBudgets:
      return "its pods have several PodDisruptionBudgets: " + hold.detail;
    case HoldReason::kPinned:
      return "its template names a node";
    case HoldReason::kNotRecreated:
      return "its new pods would be refused: " + hold.detail;
    case HoldReason::kNotSimulated:
      return "its new pods cannot be simulated: " + hold.detail;
    default:
      return "";
  }
}

// A rollout asks no budget, so its own limits have to keep within them.
std::string hazard_of_rollout(const loop::LiveWorkload& workload, const BudgetList& budgets) {
  const UpdateStrategy& strategy = *workload.strategy;
  if (strategy.paused) return "it is paused";
  if (strategy.type == UpdateStrategy::Type::kOnDelete) return "its update strategy is OnDelete";
  if (strategy.partition > 0) return "a partition holds its rollouts back";
  const std::int64_t down =
      workload.kind == loop::WorkloadKind::kDeployment
          ? deployment_limits(strategy, workload.replicas).unavailable
          : std::max<std::int64_t>(
                1, pod_count(strategy.max_unavailable.value_or(CountOrPercent{1, false}),
                             workload.replicas, false));
  if (down >= workload.replicas) return "all its pods would stop at once";
  for (const schedule::DisruptionBudget* budget : budgets) {
    if (budget->disruptions_allowed < 1) return closed_budget(budget->name);
    if (down <= budget->disruptions_allowed) continue;
    return fmt::format("its maxUnavailable is {}, and its PodDisruptionBudget {} allows only {}",
                       down, budget->name, budget->disruptions_allowed);
  }
  return "";
}

// The new pod of a Deployment waits for a volume that an old pod holds, unless it happens to get
// the same node.
std::string hazard_of_volumes(const SnapshotPod& pod, const schedule::Volumes& volumes) {
  for (const schedule::PodClaim& claim : pod.claims) {
    if (claim.ephemeral ||
        attachment_of(volumes, pod.namespace_name, claim.name) == Attachment::kAnyNodes) {
      continue;
    }
    return fmt::format("its rollout can stall, because its claim {} serves only one node",
                       claim.name);
  }
  return "";
}

std::string hazard_of_images(const SnapshotPod& model) {
  for (const std::string& image : model.images) {
    const std::string_view last = std::string_view(image).substr(image.rfind('/') + 1);
    if (last.empty() || (last.find(':') != last.npos && !last.ends_with(":latest"))) continue;
    return fmt::format("its image {} has no fixed tag, so new pods may run another version", image);
  }
  return "";
}

// Admission adds requests, limits and containers, so only an amount that both pods have counts.
std::string hazard_of_resize(const SnapshotPod& pod, const SnapshotPod& model) {
  std::string hazard;
  const auto compare = [&](const auto& own, const auto& fresh) {
    for (const auto& [has, gets] :
         {std::pair(&own.limits, &fresh.limits), std::pair(&own.requests, &fresh.requests)}) {
      for (const std::string_view name : {kCpu, kMemory}) {
        const Quantity* const now = has->find(name);
        const Quantity* const then = gets->find(name);
        if (now == nullptr || then == nullptr || std::is_eq(now->compare(*then))) continue;
        hazard = fmt::format("a pod seems to be resized: it has {} of {}, and a new one may get {}",
                             now->text(kDefaultSemantics), name, then->text(kDefaultSemantics));
      }
    }
  };
  compare(pod.pod, model.pod);
  for (const auto list : {&Pod::init_containers, &Pod::containers}) {
    for (const Container& own : pod.pod.*list) {
      const auto fresh = std::ranges::find(model.pod.*list, own.name, &Container::name);
      if (fresh != (model.pod.*list).end()) compare(own, *fresh);
    }
  }
  return hazard;
}

// `model` is the workload's template, or without that one of its pods.
std::string hazard_of_change(const loop::ClusterState& state, const loop::LiveWorkload& workload,
                             const SnapshotPod& model) {
  std::string hazard = hazard_of_images(model);
  for (const loop::PodIndex each : workload.pods) {
    const loop::LivePod& pod = state.pod(each);
    if (hazard.empty() && pod.is_active()) hazard = hazard_of_resize(*pod.source, model);
  }
  return hazard;
}

}  // namespace

RestartList list_restarts(const loop::ClusterState& state, const Configuration& today,
                          bool loses_empty_dirs) {
  const Scene& scene = state.scene();
  const DrainRules flags{.delete_emptydir_data = loses_empty_dirs};
  const EvictionRules rules(scene, today, flags);
  const Budgets budgets(scene.snapshot());
  const Workloads owners(scene.snapshot());
  std::map<const SnapshotPod*, schedule::PodId> bound;
  for (const schedule::NodeState& node : scene.cluster().nodes()) {
    for (const schedule::PodId id : node.pods) bound[&scene.snapshot_cluster().pod(id)] = id;
  }
  std::map<WorkloadName, const SnapshotPod*> templates;
  for (const SnapshotPod& pod : scene.snapshot().pods) {
    if (pod.state == PodState::kTemplate) templates[workload_name(pod)] = &pod;
  }
  RestartList list;
  for (const loop::WorkloadIndex index : restartable_workloads(state, today)) {
    const loop::LiveWorkload& workload = state.workload(index);
    const SnapshotPod& model = *workload.revisions[workload.current].source;
    const WorkloadName name = owners.owner_of(model);
    ListedWorkload listed{index, workload.facts->title, model.namespace_name,
                          fmt::format("{}/{}", lower_case(name.kind), name.name), &model};
    const bool is_managed = is_add_on(model, scene.snapshot());
    listed.is_foreign = workload.pods.empty() || is_managed || !release_of(model).empty();
    const auto note = [&](std::string hazard) {
      if (listed.hazard.empty()) listed.hazard = std::move(hazard);
    };
    if (is_provider_namespace(model.namespace_name)) note("it is in a namespace of the system");
    if (is_managed) note("it is an add-on of the provider");
    if (name.kind == "Rollout" || (model.controller && !is_built_in(*model.controller))) {
      note("kubectl cannot restart it");
    }
    BudgetList own;
    for (const loop::PodIndex each : workload.pods) {
      const SnapshotPod& pod = *state.pod(each).source;
      if (!state.pod(each).is_active()) continue;
      for (const schedule::DisruptionBudget* budget : budgets.matching(pod)) {
        if (std::ranges::count(own, budget) == 0) own.push_back(budget);
      }
      const auto id = bound.find(&pod);
      if (id == bound.end() || pod.pod.status.ready == ReadyStatus::kFalse) {
        note("not all its pods are Ready");
        continue;
      }
      for (const Hold& hold : rules.of_pod(id->second).holds) note(hazard_of(hold));
    }
    note(hazard_of_rollout(workload, own));
    if (workload.kind == loop::WorkloadKind::kDeployment) {
      note(hazard_of_volumes(model, scene.cluster().volumes()));
    }
    if (listed.hazard.empty()) {
      note(hazard_of_change(state, workload, *templates.try_emplace(name, &model).first->second));
      listed.only_changes = !listed.hazard.empty();
    }
    list.push_back(std::move(listed));
  }
  return list;
}

RestartList restarts_for(RestartList list, const Candidate& candidate,
                         const UnroutedPods& unrouted) {
  const bool replaces_default =
      candidate.configuration.takes_all && candidate.route != Route::kRelease;
  for (ListedWorkload& each : list) {
    const std::string& scheduler = each.pod->scheduler_name;
    const bool is_affected = std::ranges::count(candidate.changed_profiles, scheduler) > 0 ||
                             (replaces_default && scheduler == kDefaultScheduler);
    each.is_foreign = each.is_foreign || !is_affected || unrouted.includes(*each.pod);
  }
  return list;
}

std::set<std::uint32_t> spared_workloads(const RestartList& list) {
  std::set<std::uint32_t> spared;
  for (const ListedWorkload& each : list) {
    if (!each.is_restarted()) spared.insert(each.index);
  }
  return spared;
}

std::string restart_list_text(const RestartList& list) {
  std::string restarted;
  std::string left_out;
  for (const ListedWorkload& each : list) {
    const std::string line = visible_text(fmt::format("{} {}", each.namespace_name, each.object));
    if (each.is_restarted()) restarted += line + "\n";
    if (each.is_left_out()) {
      left_out += fmt::format("# {}  # {}\n", line, visible_text(each.hazard));
    }
  }
  std::string text = std::string(kRestartListHead) + restarted;
  if (!left_out.empty()) {
    text += "\n# These workloads are left out, each for its reason.\n" + left_out;
  }
  return text;
}

}  // namespace tightfit
