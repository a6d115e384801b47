// SPDX-License-Identifier: Apache-2.0
#include "report/cause_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "explain/causes.hpp"
#include "explain/status_message.hpp"
#include "report/explain_words.hpp"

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

}  // namespace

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
  std::vector<std::string> labels;
  labels.reserve(answer.hidden.missing_labels.size());
  for (const schedule::Label& label : answer.hidden.missing_labels) {
    labels.push_back(fmt::format("{}={}", label.key, label.value));
  }
  if (answer.remedy && answer.remedy->kind == RemedyKind::kSelector) return "";  // it says so
  if (!labels.empty()) return fmt::format("No node has the label {}.", fmt::join(labels, " or "));
  if (answer.hidden.everywhere.empty() || answer.oversize) return "";
  return fmt::format("On every node: {}.", fmt::join(answer.hidden.everywhere, ", "));
}

std::string reasons_gone_text(const SnapshotCluster& cluster, const PodAnswer& answer) {
  if (answer.placement.placed()) return "";
  std::vector<std::string> counts;
  counts.reserve(answer.hidden.nodes.size());
  for (const auto& [reason, nodes] : answer.hidden.nodes) {
    counts.push_back(fmt::format("{} {}", nodes, reason));
  }
  return reasons_gone(schedule_message(*answer.placement.pod),
                      fmt::format("0/{} nodes are available: {}.", cluster.scheduled().node_count(),
                                  fmt::join(counts, ", ")));
}

std::string fix_text(const SnapshotCluster& cluster, const Fix& fix) {
  if (fix.changes.size() == 1 && !fix.not_everywhere) return fix.changes.front();
  const std::size_t more = fix.nodes.size() - 1;
  return fmt::format("For {}{}{}: {}", cluster.node(fix.nodes.front()).name,
                     more == 0 ? "" : fmt::format(" or {} more like it", more),
                     fix.changes.size() == 1 ? "" : ", all of these", fmt::join(fix.changes, " "));
}

Json fix_json(const SnapshotCluster& cluster, const Fix& fix) {
  Json json = {{"changes", fix.changes}};
  for (const schedule::NodeId node : fix.nodes) json["nodes"].push_back(cluster.node(node).name);
  return json;
}

Json creation_json(const CreationRefusal& refusal) {
  return {{"kind", refusal.kind},
          {"name", refusal.name},
          {"message", refusal.message},
          {"change", refusal.change}};
}

}  // namespace tightfit
