// SPDX-License-Identifier: Apache-2.0
#include "explain/surprises.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cluster/placeholders.hpp"
#include "cluster/replacement.hpp"
#include "cluster/workloads.hpp"
#include "explain/causes.hpp"
#include "explain/phrases.hpp"

namespace tightfit {
namespace {

// Returns the pods that would have to go beside those of a lower priority. Returns none if a few
// are not enough.
std::vector<const SnapshotPod*> unpreemptable_on(SnapshotCluster& cluster, const Placement& asked,
                                                 const std::string& resource,
                                                 schedule::NodeId node) {
  constexpr std::size_t kMostRemoved = 16;
  schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::Trial trial(scheduled);
  std::vector<schedule::PodId> pods = scheduled.node(node).pods;
  std::ranges::stable_sort(pods, std::greater<>(), [&](schedule::PodId id) {
    return std::pair(cluster.pod(id).priority < asked.asked.priority,
                     amount_of(cluster.pod(id).node_request, resource));
  });
  std::vector<const SnapshotPod*> staying;
  for (const schedule::PodId id : pods) {
    const SnapshotPod& pod = cluster.pod(id);
    const bool is_lower = pod.priority < asked.asked.priority;
    if (!is_lower && (belongs_to_node(pod) || staying.size() == kMostRemoved)) continue;
    scheduled.remove_pod(id);
    if (is_lower) continue;
    staying.push_back(&pod);
    if (passes_filters(cluster, *asked.profile, asked.asked, node)) return staying;
  }
  return {};
}

std::optional<Surprise> find_failed_preemption(SnapshotCluster& cluster, const PodAnswer& answer) {
  constexpr std::size_t kMostTriedNodes = 20;
  const Placement& asked = answer.placement;
  if (!answer.room || asked.asked.priority <= 0 || asked.pod->state == PodState::kBound) {
    return std::nullopt;
  }
  if (!asked.profile->preemption.enabled) {
    return Surprise{"It preempts no pod, because the profile has preemption disabled."};
  }
  schedule::Pod willing = asked.asked;
  willing.never_preempts = false;
  schedule::Memory memory;
  if (!schedule::find_victims(cluster.scheduled(), *asked.profile, willing, memory).empty()) {
    if (!asked.asked.never_preempts) return std::nullopt;
    return Surprise{"It preempts no pod, because its preemptionPolicy is Never.",
                    "With the preemptionPolicy PreemptLowerPriority, it would preempt other pods."};
  }
  std::vector<const SnapshotPod*> fewest;
  std::size_t tried = 0;
  for (const auto& [node, index] : asked.account.refused) {
    const schedule::Refusal& refusal = asked.account.refusals[index];
    if (refusal.resources.empty() || refusal.verdict.code != schedule::Code::kUnschedulable) {
      continue;
    }
    if (++tried > kMostTriedNodes) break;
    auto pods = unpreemptable_on(cluster, asked, refusal.resources.back(), node);
    if (!pods.empty() && (fewest.empty() || pods.size() < fewest.size())) fewest = std::move(pods);
  }
  if (fewest.empty()) return std::nullopt;
  std::vector<std::string> titles(fewest.size());
  std::ranges::transform(fewest, titles.begin(), [](const auto* pod) { return pod_title(*pod); });
  const std::string names = listed_names(titles, 2);
  const std::string& node = fewest.front()->node_name;
  return Surprise{fmt::format("Preemption frees too little, because it removes only pods of a "
                              "priority below {}. On {} it would leave {}.",
                              asked.asked.priority, node, names),
                  asked.asked.never_preempts
                      ? ""
                      : fmt::format("It would go to {} if you stopped or moved {}.", node, names)};
}

std::optional<Surprise> find_unusable_gpus(const SnapshotCluster& cluster,
                                           const PodAnswer& answer) {
  if (!answer.room || answer.room->resource.empty()) return std::nullopt;
  const FreeRoom& room = *answer.room;
  if (form_of_gpu(room.resource) && room.total() >= room.requested) {
    return Surprise{"The free GPUs are scattered over several nodes.",
                    "Packing keeps free GPUs together. tightfit suggest tries it."};
  }
  if (!form_of_gpu(room.stranded)) return std::nullopt;
  std::int64_t pods = 0;
  std::int64_t taken = 0;
  for (const FreeRoom::OnNode& node : room.nodes) {
    for (const schedule::PodId id : cluster.scheduled().node(node.id).pods) {
      const SnapshotPod& pod = cluster.pod(id);
      if (belongs_to_node(pod) || amount_of(pod.node_request, room.stranded) > 0) continue;
      ++pods;
      taken = saturating_add(taken, amount_of(pod.node_request, room.resource));
    }
  }
  if (taken == 0) return std::nullopt;
  return Surprise{
      fmt::format("Enough GPUs are free on {}, but {} without GPUs {} {} there.",
                  counted(std::ssize(room.nodes), "node"), counted(pods, "pod"),
                  pods == 1 ? "requests" : "request", spelled_amount(room.resource, taken)),
      "Packing or a taint keeps such pods off the GPU nodes. tightfit suggest tries both."};
}

// `strict` requires what the pod prefers.
std::optional<Surprise> judge_preference(SnapshotCluster& cluster, const Placement& asked,
                                         const schedule::Pod& strict, schedule::Plugin plugin,
                                         const std::string& wish) {
  const schedule::Profile alone = with_only_filter(*asked.profile, plugin);
  const auto is_met_on = [&](schedule::NodeId node) {
    return passes_filters(cluster, alone, strict, node);
  };
  if (is_met_on(
          cluster.scheduled().find_node(asked.pod->node_name).value_or(asked.decision.node))) {
    return std::nullopt;
  }
  const std::string unmet = fmt::format("Its {} is not met", wish);
  const Placement then = place(cluster, *asked.pod, strict, *asked.profile);
  if (!then.placed()) {
    const DecidingCause cause = find_deciding_cause(cluster.scheduled(), *asked.profile, strict);
    if (cause.clause.empty()) return std::nullopt;
    return Surprise{fmt::format("{}: {}.", unmet, cause.clause),
                    cause.may_need_node
                        ? "Make room on a node that meets the preference, or add one."
                        : cause.change,
                    true};
  }
  if (is_met_on(asked.decision.node)) {
    return Surprise{unmet + ", and kube-scheduler never moves a pod that has a node.",
                    "A new pod in its place would meet the preference now."};
  }
  return Surprise{unmet + ", because other scores outweigh it.",
                  fmt::format("It would go to {} if that term were required.",
                              cluster.node(then.decision.node).name)};
}

// Looks at the heaviest term of each kind, because lighter ones are often fallbacks.
std::optional<Surprise> find_unmet_preference(SnapshotCluster& cluster, const Placement& asked) {
  if (!asked.placed()) return std::nullopt;
  const auto weight = [](const auto& each) { return each.weight; };
  if (const auto& preferred = asked.asked.node_affinity.preferred; !preferred.empty()) {
    schedule::Pod strict = asked.asked;
    auto& required = strict.node_affinity.required.emplace();
    const std::int32_t heaviest = std::ranges::max(preferred, {}, weight).weight;
    std::vector<schedule::NodeSelectorTerm> wishes;
    for (const auto& [own, wish] : preferred) {
      if (own < heaviest) continue;
      wishes.push_back(wish);
      for (auto term : asked.asked.node_affinity.required.value_or(decltype(wishes)(1))) {
        std::ranges::copy(wish.match_expressions, std::back_inserter(term.match_expressions));
        std::ranges::copy(wish.match_fields, std::back_inserter(term.match_fields));
        required.push_back(std::move(term));
      }
    }
    auto found = judge_preference(cluster, asked, strict, schedule::Plugin::kNodeAffinity,
                                  "preference for " + node_terms_text(wishes));
    if (found) return found;
  }
  for (const bool is_anti : {true, false}) {
    schedule::Pod strict = asked.asked;
    schedule::PodAffinity& own = is_anti ? strict.pod_anti_affinity : strict.pod_affinity;
    if (own.preferred.empty()) continue;
    own.required.push_back(std::ranges::max(own.preferred, {}, weight).term);
    auto found = judge_preference(cluster, asked, strict, schedule::Plugin::kInterPodAffinity,
                                  is_anti ? "preferred podAntiAffinity" : "preferred podAffinity");
    if (found) return found;
  }
  return std::nullopt;
}

// People expect a pod to take the place of a placeholder, which it does only as a last resort.
std::optional<Surprise> find_placeholders(SnapshotCluster& cluster, const Placement& asked) {
  if (!asked.placed() || is_placeholder(*asked.pod)) return std::nullopt;
  schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::Trial trial(scheduled);
  std::map<schedule::NodeId, const SnapshotPod*> held;
  for (const schedule::RefusedNode& refused : asked.account.refused) {
    for (const schedule::PodId id : std::vector(scheduled.node(refused.node).pods)) {
      if (!is_placeholder(cluster.pod(id))) continue;
      held[refused.node] = &cluster.pod(id);
      scheduled.remove_pod(id);
    }
  }
  if (held.empty()) return std::nullopt;
  const auto better =
      held.find(place(cluster, *asked.pod, asked.asked, *asked.profile).decision.node);
  if (better == held.end()) return std::nullopt;
  return Surprise{fmt::format(
      "Placeholders such as {} keep it from {}, because a pod preempts only if it fits nowhere.",
      pod_title(*better->second), better->second->node_name)};
}

// Says why a claim has no volume or no DeviceClass.
std::optional<Surprise> find_unbound_claim(const SnapshotCluster& cluster, const Placement& asked) {
  const std::optional<schedule::Refusal>& refused = asked.account.refused_pod;
  if (!refused || refused->plugin != schedule::Plugin::kVolumeBinding) {
    const std::string text = missing_class_text(cluster, asked);
    return text.empty() ? std::nullopt : std::optional(Surprise{text});
  }
  const schedule::Volumes& volumes = cluster.scheduled().volumes();
  for (const schedule::PodClaim& each : asked.asked.claims) {
    const auto* const claim = volumes.claim(asked.asked.namespace_name, each.name);
    if (claim == nullptr || claim->bound) continue;
    const std::string& name = claim->storage_class;
    const auto* const storage_class = volumes.storage_class(name);
    const std::string text = "Its claim " + each.name + " has no volume";
    if (name.empty()) {
      return Surprise{text +
                      " and no StorageClass, so somebody has to create a PersistentVolume for it."};
    }
    if (storage_class == nullptr) {
      if (volumes.objects().unknown.classes) continue;
      return Surprise{fmt::format("{}, because there is no StorageClass {}.", text, name),
                      "Create that StorageClass, or create the claim again with one that exists.",
                      true};
    }
    if (storage_class->waits_for_consumer && claim->volume_name.empty()) continue;
    return Surprise{text + " from " + storage_class->provisioner +
                    " yet; the claim's events say why (kubectl describe pvc)."};
  }
  return std::nullopt;
}

}  // namespace

std::optional<Surprise> find_held_volume(const SnapshotCluster& cluster, const SnapshotPod& pod) {
  if (pod.state != PodState::kBound || pod.pod.status.phase != PodPhase::kPending) {
    return std::nullopt;
  }
  for (const schedule::PodClaim& claim : pod.claims) {
    const Attachment attachment =
        attachment_of(cluster.scheduled().volumes(), pod.namespace_name, claim.name);
    if (attachment == Attachment::kAnyNodes) continue;
    for (const SnapshotPod& other : cluster.snapshot().pods) {
      if (other.state != PodState::kBound || other.pod.status.phase == PodPhase::kPending ||
          other.namespace_name != pod.namespace_name || other.node_name == pod.node_name ||
          std::ranges::count(other.claims, claim.name, &schedule::PodClaim::name) == 0) {
        continue;
      }
      const bool is_rollout =
          workload_name(other) == workload_name(pod) && other.controller != pod.controller;
      return Surprise{
          fmt::format("The volume of its claim {} is ReadWriteOnce, and {} attached to {} for {}.",
                      claim.name, attachment == Attachment::kOneNode ? "is" : "may be",
                      other.node_name, pod_title(other)),
          is_rollout ? "Set the Deployment's strategy to Recreate, so that the old pod stops first."
                     : "Stop the other pod, or give this one its own claim.",
          true, true};
    }
  }
  return std::nullopt;
}

std::vector<Surprise> find_surprises(SnapshotCluster& cluster, const PodAnswer& answer) {
  std::vector<Surprise> all;
  for (const std::optional<Surprise>& each :
       {find_held_volume(cluster, *answer.placement.pod), find_unusable_gpus(cluster, answer),
        find_failed_preemption(cluster, answer), find_unmet_preference(cluster, answer.placement),
        find_placeholders(cluster, answer.placement),
        find_unbound_claim(cluster, answer.placement)}) {
    if (each) all.push_back(*each);
  }
  return all;
}

}  // namespace tightfit
