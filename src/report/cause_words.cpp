// SPDX-License-Identifier: Apache-2.0
#include "report/cause_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "explain/causes.hpp"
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

std::vector<std::string> doubt_texts(const std::vector<Doubt>& doubts) {
  std::vector<std::string> texts;
  for (const Doubt& doubt : doubts) {
    if (doubt.kind != DoubtKind::kSampling) texts.push_back(doubt.text());
  }
  return texts;
}

std::string group_caveat(const std::vector<std::string>& not_considered) {
  if (std::count(not_considered.begin(), not_considered.end(), "the other pods of its group") > 0) {
    return "Not sure: all pods of a pod group may stay Pending unless enough of them fit "
           "together. ";
  }
  const auto is_about_devices = [](const std::string& text) {
    return text.starts_with("resourceClaim ") || text.starts_with("the devices of ") ||
           text.find(" by a DeviceClass") != std::string::npos;
  };
  return std::any_of(not_considered.begin(), not_considered.end(), is_about_devices)
             ? "Not sure: devices may decide otherwise. "
             : "";
}

std::string resize_text(const SnapshotPod& pod) {
  if (pending_resize(pod) == nullptr) return "";
  const std::string changes = listed_names(resized_requests(pod.pod));
  return fmt::format("Its resize{} is {}.", changes.empty() ? "" : " from " + changes,
                     resize_is_infeasible(pod.pod)
                         ? "infeasible on that node: request less, or create the pod again"
                         : "deferred until that node has room. Nothing is evicted for a resize, "
                           "but the new requests already count against other pods");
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

Json creation_json(const CreationRefusal& refusal) {
  return {{"kind", refusal.kind},
          {"name", refusal.name},
          {"message", refusal.message},
          {"change", refusal.change}};
}

}  // namespace tightfit
