// SPDX-License-Identifier: Apache-2.0
#include "report/removal_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <vector>

#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"

namespace tightfit {
namespace {

// "has minAvailable: 1".
std::string bound_text(const schedule::DisruptionBudget& budget) {
  if (!budget.min_available.empty()) return "has minAvailable: " + budget.min_available;
  if (!budget.max_unavailable.empty()) return "has maxUnavailable: " + budget.max_unavailable;
  return "requires " + counted(budget.desired_healthy, "Ready pod");
}

// Without a full stop.
std::string more_replicas_text(const BudgetCause::MoreReplicas& more) {
  const std::string workload = fmt::format("{} {}", more.workload.kind, more.workload.name);
  if (more.owner != nullptr) {
    return fmt::format("Raise the replicas to {} in {} {}, which controls {}", more.replicas,
                       more.owner->kind, more.owner->name, workload);
  }
  if (more.scaler == nullptr) {
    return fmt::format("Raise spec.replicas of {} to {}", workload, more.replicas);
  }
  const ReplicaScaler& scaler = *more.scaler;
  const std::string_view field = scaler.is_keda ? "ReplicaCount" : "Replicas";
  const bool is_capped = scaler.max_replicas > 0 && scaler.max_replicas < more.replicas;
  return fmt::format(
      "Raise spec.min{}{} of {} {} to {}, because the autoscaler would undo a manual scale", field,
      is_capped ? fmt::format(" and spec.max{}", field) : "",
      scaler.is_keda ? "ScaledObject" : "HorizontalPodAutoscaler", scaler.name, more.replicas);
}

CauseWords never_words(const BudgetCause& cause, const std::string& subject) {
  const schedule::DisruptionBudget& budget = *cause.budget;
  if (cause.custom != nullptr && !cause.more) {
    return {fmt::format("{} {} and covers {}, so it allows no eviction.", subject,
                        bound_text(budget), counted(cause.pods, "pod")),
            fmt::format("The operator of the kind {} may lift the budget itself when that is "
                        "safe, so find out what it waits for before you change the budget.",
                        cause.custom->kind)};
  }
  const std::string relax =
      fmt::format("maxUnavailable: 1 in the budget{}{}",
                  budget.min_available.empty() ? "" : " in place of minAvailable",
                  cause.pods == 1 ? ", if its only pod may be down for a while" : "");
  return {fmt::format("{} {} and covers {}, so it never allows an eviction. Waiting does not help.",
                      subject, bound_text(budget), counted(cause.pods, "pod")),
          fmt::format("{} {}.{}", cause.more ? more_replicas_text(*cause.more) + ". Or set" : "Set",
                      relax, cause.allows_if_relaxed ? "" : " All of its pods must also be Ready."),
          false};
}

CauseWords unready_words(const BudgetCause& cause, const std::string& subject) {
  const schedule::DisruptionBudget& budget = *cause.budget;
  const std::vector<std::string> names = pod_titles(cause.unready);
  CauseWords words{"", "", false};  // It only names the next step.
  words.cause = fmt::format(
      "{} requires {} of its {} to stay Ready, and {} Ready now.", subject, budget.desired_healthy,
      counted(cause.pods, "pod"),
      fmt::format("{} {}", budget.current_healthy, budget.current_healthy == 1 ? "is" : "are"));
  words.change = names.empty()
                     ? "Wait until its missing pods have been created and are Ready."
                     : fmt::format("Find out why {} {} not Ready.", listed_names(names, 2),
                                   names.size() == 1 ? "is" : "are");
  const auto runs = [](const SnapshotPod* pod) {
    return pod->pod.status.phase == PodPhase::kRunning;
  };
  if (!budget.always_allow_unhealthy && budget.current_healthy < budget.desired_healthy &&
      std::ranges::any_of(cause.unready, runs)) {
    words.change +=
        " With unhealthyPodEvictionPolicy: AlwaysAllow in the budget, pods that are not Ready may "
        "be evicted.";
  }
  return words;
}

std::string requests_text(const ThresholdCause& cause) {
  const NodeUtilization& used = cause.used;
  if (used.of_devices) {
    return fmt::format("Claims have {:.0f} of the {} in that pool.",
                       used.share * static_cast<double>(used.whole), counted(used.whole, "device"));
  }
  Breakdown requests = resource_breakdown(used.resource, used.whole);
  for (const auto& [pod, amount] : cause.requests) {
    requests.parts.push_back({pod_title(*pod), amount, pod->terminating ? "is being deleted" : ""});
  }
  return fmt::format("The requests for {} are {}.", used.resource, breakdown_text(requests));
}

std::string threshold_change(const ThresholdCause& cause) {
  const NodeUtilization& used = cause.used;
  // Lower requests would abolish the spare room that placeholders are there for.
  if (cause.placeholder != nullptr) {
    return "Placeholders hold spare room on purpose. If you need less of it, run fewer of them.";
  }
  const std::string lower = used.of_devices ? "free some of the devices"
                                            : "lower the requests of these pods if they use less";
  const double enough = cause.enough;
  const std::string raise = fmt::format("--scale-down-{}utilization-threshold to {:.2f}",
                                        used.of_gpus ? "gpu-" : "", enough);
  if (!cause.flags.empty()) {
    return fmt::format("Set {}=true, with which the node is at {:.4g}%. Or {}.",
                       fmt::join(cause.flags, "=true and "), cause.with_flags * 100,
                       enough > 1 ? lower : "raise " + raise);
  }
  if (enough > 1) return fmt::format("No threshold is high enough, so {}.", lower);
  return fmt::format("Raise {}, or {}.", raise, lower);
}

}  // namespace

std::string CauseWords::text() const { return joined({cause, change}); }

Breakdown resource_breakdown(const std::string& resource, std::int64_t whole) {
  return {{},
          whole,
          [resource](std::int64_t amount) { return in_units(resource, amount); },
          unit_of(resource, whole)};
}

CauseWords budget_words(const BudgetCause& cause) {
  using enum BudgetCause::Kind;
  const schedule::DisruptionBudget& budget = *cause.budget;
  const std::string subject = "PodDisruptionBudget " + budget.name;
  switch (cause.kind) {
    case kStale:
      return {fmt::format("The status of {} is older than its spec.", subject),
              "Wait until kube-controller-manager has updated it."};
    case kUsedUp:
      return {fmt::format("{} allows {}, and a pod without a controller never gives one back.",
                          subject, counted(budget.disruptions_allowed, "disruption")),
              "Create those pods on other nodes first, or relax the budget."};
    case kNever:
      return never_words(cause, subject);
    case kUnready:
      return unready_words(cause, subject);
    case kNoReplicas:
      return {fmt::format("{} {}, which needs a number of replicas. Its pods have no controller "
                          "with replicas, so it never allows an eviction.",
                          subject, bound_text(budget)),
              "Set minAvailable to a number of pods in its place."};
    case kUnknown:
      break;
  }
  return {"", fmt::format("Relax {}, or add a replica if it sets minAvailable.", subject)};
}

CauseWords threshold_words(const ThresholdCause& cause) {
  std::string text = requests_text(cause);
  if (cause.of_daemon_sets) {
    text += fmt::format(
        " The pods of DaemonSets alone request {:.4g}%, so the node stays even when it is empty.",
        *cause.of_daemon_sets * 100);
  }
  if (cause.placeholder != nullptr) {
    text += fmt::format(" The node is at {:.4g}% without the placeholder pods of {}.",
                        cause.without_placeholders * 100,
                        workload_title(workload_name(*cause.placeholder)));
  }
  return {text, threshold_change(cause)};
}

std::string free_room_text(const FreeRoom& room) {
  if (room.nodes.empty() || room.resource == kPods) return "";
  const FreeRoom::OnNode& best = room.nodes.front();
  if (!room.stranded.empty()) {
    return fmt::format("{} has enough {} free, but only {}.", best.name, room.stranded,
                       part_of_amount(room.resource, best.free, room.requested));
  }
  const std::string start = "The pod requests " + spelled_amount(room.resource, room.requested);
  if (best.free == 0) return start + ", and none is free on the nodes that suit it.";
  Breakdown free = resource_breakdown(room.resource, 0);
  for (const FreeRoom::OnNode& node : room.nodes) free.parts.push_back({node.name, node.free});
  if (room.total() < room.requested) {
    return fmt::format("{}, but the nodes that suit it have free only {}.", start,
                       breakdown_text(free));
  }
  return fmt::format(
      "{}. Enough is free in all, but on no single node. What is free adds up to {}.", start,
      breakdown_text(free));
}

CauseWords no_place_words(const FreeRoom& room) {
  const DecidingCause& rule = room.rule;
  const std::string cause = joined(
      {rule.clause.empty() ? "" : "Without its node, " + rule.clause + ".", free_room_text(room)});
  if (room.suitable == 0 && !rule.change.empty()) return {cause, rule.change, !rule.may_need_node};
  if (room.suitable == 0) {
    return {"More room would not help, because other filters refuse every node.",
            "Relax the constraint that refuses the pod, or add a node that meets it."};
  }
  if (room.resource.empty()) return {cause, ""};
  if (room.nodes.empty()) {
    return {fmt::format("No other node that suits the pod has any {}.", room.resource), ""};
  }
  if (room.resource == kPods) return {"", "Raise maxPods of the other nodes, or run fewer pods."};
  const auto large_enough = std::ranges::min_element(room.nodes, {}, [&](const auto& node) {
    return std::pair(node.allocatable < room.requested, node.lacks_more);
  });
  if (large_enough->allocatable < room.requested) {
    return {cause, "Lower that request, or add a node that is large enough."};
  }
  // The node's next pod may be stuck then, so this promises no more than a place for this one.
  return {cause,
          fmt::format("To place this pod, free {} more on {}, or lower its request.",
                      spelled_amount(room.resource, room.requested - large_enough->free),
                      large_enough->name),
          large_enough->lacks_more};
}

CauseWords blocker_words(const Blocker& blocker) {
  CauseWords words;
  if (const auto* const budget = std::get_if<BudgetCause>(&blocker.cause)) {
    words = budget_words(*budget);
  } else if (const auto* const threshold = std::get_if<ThresholdCause>(&blocker.cause)) {
    words = threshold_words(*threshold);
  } else if (const auto* const room = std::get_if<FreeRoom>(&blocker.cause)) {
    words = no_place_words(*room);
  }
  if (words.change.empty()) words.change = blocker.remedy;
  words.is_untried = words.is_untried && !blocker.is_tried;
  return words;
}

}  // namespace tightfit
