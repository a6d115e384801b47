// SPDX-License-Identifier: Apache-2.0
#include "report/cause_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <variant>

#include "base/require.hpp"
#include "base/shell_word.hpp"
#include "base/text.hpp"
#include "explain/causes.hpp"
#include "explain/status_message.hpp"
#include "report/explain_words.hpp"
#include "report/removal_words.hpp"
#include "report/render/amount_text.hpp"

namespace tightfit {
namespace {

// "cpu 1 to 3" for each request that differs from what the kubelet has granted.
std::vector<std::string> resized_requests(const Pod& pod) {
  std::vector<std::string> changes;
  const auto add = [&](const ResourceList& wanted, const auto& status) {
    const std::optional<ResourceList>& granted = status.allocated_resources || !status.resources
                                                     ? status.allocated_resources
                                                     : status.resources->requests;
    if (!granted) return;
    for (const auto& [name, amount] : wanted) {
      const Quantity* const now = granted->find(name);
      if (now == nullptr || std::is_eq(now->compare(amount))) continue;
      changes.push_back(fmt::format("{} {} to {}", name, now->text(kDefaultSemantics),
                                    amount.text(kDefaultSemantics)));
    }
  };
  add(pod.requests, pod.status);
  const StatusesByName statuses(pod);
  for (const auto* containers : {&pod.containers, &pod.init_containers}) {
    for (const Container& container : *containers) {
      if (const auto* own = statuses.find(container.name)) add(container.requests, *own);
    }
  }
  return changes;
}

std::string holder_remark(const Holder& holder) {
  if (holder.nominated) return "nominated for this node";
  if (holder.pod->terminating) return "is being deleted";
  return pending_resize(*holder.pod) != nullptr ? "waits for a resize" : "";
}

// REQUIRES: the scheduler's pod is known.
std::string scheduler_pod_text(const IdleScheduler& idle) {
  TIGHTFIT_REQUIRE(idle.pod != nullptr);
  const std::string pod = "The scheduler's pod " + pod_title(*idle.pod);
  if (idle.pod->state == PodState::kPending) return pod + " is Pending itself: explain that pod.";
  std::string text = pod + (idle.is_ready ? " is Ready." : " is not Ready.");
  if (!idle.release.empty()) {
    text += fmt::format(
        " It runs kube-scheduler {} beside kubelets of {}, so it may wait for an API that the "
        "cluster lacks: use the cluster's version.",
        idle.release, idle.kubelet_release);
  }
  if (!idle.is_ready) return text + " Look in its log for the reason.";
  return text +
         " Look in its log for missing RBAC rights, or a Lease that another scheduler holds.";
}

// For a pod whose schedulerName nothing serves.
std::string scheduler_name_text(const PodAnswer& answer, bool shows_pod) {
  const std::string meant = answer.unserved.value_or("");
  const std::string question = meant.empty() ? "" : fmt::format("Did you mean {}? ", meant);
  if (!answer.given_profiles.empty()) {
    return fmt::format(
        "{}The configuration has the {} {}, but the pod's spec.schedulerName is {}. Make the two "
        "names equal.",
        question, answer.given_profiles.size() == 1 ? "profile" : "profiles",
        listed_names(answer.given_profiles), answer.placement.pod->scheduler_name);
  }
  return fmt::format("{}{} To simulate it, pass its configuration with -c.", question,
                     shows_pod ? "Check that a profile of that scheduler has this schedulerName."
                               : "Check spec.schedulerName, or that this scheduler runs.");
}

// "gpu-1 has 1800m cpu and 1 nvidia.com/gpu free."; "" unless lower requests would do there.
std::string free_on_node_text(const SnapshotCluster& cluster, const Fix& fix) {
  std::vector<std::string> amounts;
  for (const schedule::Shortage& each : fix.shortages) {
    if (each.used >= each.allocatable) return "";
    amounts.push_back(spelled_amount(each.name, each.allocatable - each.used));
  }
  if (amounts.empty()) return "";
  return fmt::format(" {} has {} free.", cluster.node(fix.nodes.front()).name,
                     first_few(amounts, " and "));
}

std::string own_replicas_text(const SnapshotPod& pod, const OwnReplicas& cause) {
  const WorkloadName own = workload_name(pod);
  std::string text = fmt::format(
      "The pods of its own {} {} are in the way, because their podAntiAffinity allows one pod for "
      "each {}.",
      own.kind, own.name, cause.topology_key);
  if (cause.replicas > cause.placed) {
    text += fmt::format(" There is room for {} of its {} replicas.", cause.placed, cause.replicas);
  }
  if (cause.old_revision == nullptr) return text;
  return text + fmt::format(
                    " {} is of another revision, and a rolling update keeps it until enough pods "
                    "are available. A higher maxUnavailable lets it go first.",
                    cause.old_revision->name);
}

}  // namespace

std::string workload_cause_text(const SnapshotCluster& cluster, const PodAnswer& answer) {
  const SnapshotPod& pod = *answer.placement.pod;
  if (const auto* const outdated = std::get_if<OutdatedPod>(&answer.workload_cause)) {
    return fmt::format(
        "The pod differs from the template of StatefulSet {}, with which it would go to {}. If you "
        "have changed the template, delete the pod, because the StatefulSet may wait for it for "
        "ever. Otherwise a webhook or a default has changed the pod.",
        pod.controller->name, cluster.node(outdated->node).name);
  }
  if (const auto* const pinned = std::get_if<PinnedPod>(&answer.workload_cause)) {
    return fmt::format(
        "Only {} can use the volume of its claim {}, so another node would not help.{}",
        cluster.node(pinned->node).name, pinned->claim,
        pinned->rival == nullptr
            ? ""
            : fmt::format(" A volume ties {} to the same node.", pod_title(*pinned->rival)));
  }
  const auto* const replicas = std::get_if<OwnReplicas>(&answer.workload_cause);
  return replicas != nullptr ? own_replicas_text(pod, *replicas) : "";
}

Caveats answer_caveats(const SnapshotCluster& cluster, const PodAnswer& answer) {
  if (answer.unserved) return {};
  Caveats caveats = pod_caveats(cluster, answer.placement, answer.doubts);
  if (answer.idle) {
    add_caveats(caveats, {idle_caveat(*answer.placement.pod, *answer.idle)},
                answer.placement.placed() ? kAnyEffect : 0);
  }
  return caveats;
}

std::string scheduler_text(const PodAnswer& answer) {
  std::vector<std::string> sentences;
  const bool shows_pod = answer.idle && answer.idle->pod != nullptr;
  // The first line says so of a pod that nothing serves.
  if (answer.idle && answer.idle->ignored_seconds > 0 && !answer.unserved) {
    sentences.push_back(fmt::format("No scheduler has tried it for {}.",
                                    counted(answer.idle->ignored_seconds / 60, "minute")));
  }
  if (shows_pod) sentences.push_back(scheduler_pod_text(*answer.idle));
  if (answer.unserved && (!shows_pod || answer.idle->is_ready)) {
    sentences.push_back(scheduler_name_text(answer, shows_pod));
  }
  return joined(sentences);
}

std::string scheduler_log_command(const PodAnswer& answer) {
  if (!answer.idle || answer.idle->pod == nullptr) return "";
  const SnapshotPod& pod = *answer.idle->pod;
  if (pod.state != PodState::kBound) return "";
  return visible_text(fmt::format("kubectl logs -n {} {}", shell_word(pod.namespace_name),
                                  shell_word("pod/" + pod.name)));
}

std::string holders_text(const SnapshotCluster& cluster, const Holders& holders,
                         OutputFormat format) {
  const std::string& node = cluster.node(holders.node).name;
  Breakdown used = resource_breakdown(holders.resource, holders.allocatable);
  if (format == OutputFormat::kWide) {
    used = {
        {}, used.whole, [&](std::int64_t each) { return quantity_text(holders.resource, each); }};
  }
  if (holders.resource == kPods) {
    std::map<std::string, std::int64_t> workloads;
    for (const Holder& each : holders.pods) ++workloads[workload_title(workload_name(*each.pod))];
    for (const auto& [name, pods] : workloads) used.parts.push_back({name, pods});
    return fmt::format("On {}, the number of pods is {}.", node, breakdown_text(used));
  }
  for (const Holder& each : holders.pods) {
    used.parts.push_back({pod_title(*each.pod), each.amount, holder_remark(each)});
  }
  return fmt::format("On {}, the requests for {} are {}.", node, holders.resource,
                     breakdown_text(used));
}

std::string room_text(const PodAnswer& answer) {
  if (!answer.room || (answer.room->nodes.size() < 2 && answer.room->stranded.empty())) return "";
  return free_room_text(*answer.room);
}

Caveats pod_caveats(const SnapshotCluster& cluster, const Placement& placement,
                    const std::vector<Doubt>& doubts) {
  Effects rests_on = placement.placed() ? kAnyEffect : kMayBeBetter;
  if (placement.placed() && (placement.kubelet || is_daemon(*placement.pod))) {
    rests_on = kMayFitOtherwise;
  }
  if (is_static(*placement.pod)) rests_on = 0;
  Caveats caveats;
  for (const Doubt& doubt : doubts) {
    Caveat caveat = doubt.caveat();
    if (doubt.kind == DoubtKind::kSampling) {
      caveat.subject = fmt::format("kube-scheduler {} {} nodes, from an unknown start",
                                   schedule::anything_scores(*placement.profile)
                                       ? "compares only some of the"
                                       : "takes the first that fits of",
                                   cluster.scheduled().node_count());
    }
    add_caveats(caveats, {caveat}, rests_on);
  }
  return caveats;
}

std::string resize_text(const SnapshotPod& pod, Semantics semantics) {
  if (pending_resize(pod) == nullptr) return "";
  const std::string changes = listed_names(resized_requests(pod.pod));
  const std::string deferred = fmt::format(
      "deferred until that node has room. {} the new requests already count against other pods",
      semantics < Semantics::k138 ? "Nothing is evicted for a resize, but"
                                  : "Pods of lower priority there may be preempted for it, and");
  return fmt::format("Its resize{} is {}.", changes.empty() ? "" : " from " + changes,
                     resize_is_infeasible(pod.pod)
                         ? "infeasible on that node: request less, or create the pod again"
                         : deferred);
}

std::vector<std::string> missing_key_texts(const PodAnswer& answer) {
  std::vector<std::string> texts;
  if (!answer.missing_spread_keys.empty()) {
    texts.push_back(fmt::format(
        "No node has the label {}, so PodTopologySpread scores every node 0. Correct the "
        "topologyKey in {}.",
        listed_names(answer.missing_spread_keys),
        answer.placement.asked.spread_constraints.empty() ? "the profile's defaultConstraints"
                                                          : "the pod's topologySpreadConstraints"));
  }
  if (!answer.missing_affinity_keys.empty()) {
    texts.push_back(
        fmt::format("No node has the label {}, so the pod's affinity or anti-affinity with that "
                    "topologyKey has no effect.",
                    listed_names(answer.missing_affinity_keys)));
  }
  return texts;
}

std::string common_cause_text(const PodAnswer& answer) {
  const auto labels = mapped(answer.hidden.missing_labels,
                             [](const auto& label) { return label.key + "=" + label.value; });
  if (answer.remedy && answer.remedy->kind == RemedyKind::kSelector) return "";  // it says so
  if (!labels.empty()) return fmt::format("No node has the label {}.", fmt::join(labels, " or "));
  if (answer.hidden.everywhere.empty() || answer.oversize) return "";
  return fmt::format("On every node: {}.", fmt::join(answer.hidden.everywhere, ", "));
}

std::string reasons_gone_text(const SnapshotCluster& cluster, const PodAnswer& answer) {
  if (answer.placement.placed()) return "";
  return reasons_gone(schedule_message(*answer.placement.pod),
                      fmt::format("0/{} nodes are available: {}.", cluster.scheduled().node_count(),
                                  tally_text(answer.hidden.nodes)));
}

std::string fix_text(const SnapshotCluster& cluster, const Fix& fix) {
  const std::string free = free_on_node_text(cluster, fix);
  const bool needs_new_node =
      std::ranges::count(fix.shortages, 0, &schedule::Shortage::allocatable) > 0;
  if (fix.tried.sentences.size() == 1 && (!fix.not_everywhere || needs_new_node)) {
    return fix.tried.sentences.front() + free;
  }
  const std::size_t more = fix.nodes.size() - 1;
  return fmt::format("For {}{}{}: {}{}", cluster.node(fix.nodes.front()).name,
                     more == 0 ? "" : fmt::format(" or {} more like it", more),
                     fix.tried.sentences.size() == 1 ? "" : ", all of these",
                     fmt::join(fix.tried.sentences, " "), free);
}

Json fix_json(const SnapshotCluster& cluster, const Fix& fix) {
  const auto name = [&](schedule::NodeId node) { return cluster.node(node).name; };
  return {{"changes", fix.tried.sentences}, {"nodes", json_list(fix.nodes, name)}};
}

Json creation_json(const CreationRefusal& refusal) {
  return {{"kind", refusal.kind},
          {"name", refusal.name},
          {"message", refusal.message},
          {"change", refusal.change}};
}

}  // namespace tightfit
