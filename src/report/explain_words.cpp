// SPDX-License-Identifier: Apache-2.0
#include "report/explain_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <string_view>

#include "api/label_selector.hpp"
#include "base/text.hpp"
#include "core/policy.hpp"
#include "explain/causes.hpp"
#include "explain/status_message.hpp"
#include "report/cause_words.hpp"
#include "report/node_side_words.hpp"
#include "report/removal_words.hpp"
#include "report/render/amount_text.hpp"
#include "report/render/statement.hpp"

namespace tightfit {
namespace {

const std::string& node_name(const SnapshotCluster& cluster, schedule::NodeId node) {
  return cluster.node(node).name;
}

// How many resources of a refusal are named.
constexpr std::size_t kResourcesShown = 4;

std::int64_t free_amount(const schedule::Shortage& shortage) {
  return std::max<std::int64_t>(0, shortage.allocatable - shortage.used);
}

// The reasons of all plugins that refuse a node.
std::string obstacles_text(const std::vector<Obstacle>& obstacles) {
  const auto reasons = [](const Obstacle& each) { return short_reasons_text(each.refusal); };
  return joined(mapped(obstacles, reasons), ", ");
}

std::string taint_text(const schedule::Taint& taint) {
  std::string text = taint.key;
  if (!taint.value.empty()) text += "=" + taint.value;
  switch (taint.effect) {
    case schedule::TaintEffect::kNoSchedule:
      return text + ":NoSchedule";
    case schedule::TaintEffect::kPreferNoSchedule:
      return text + ":PreferNoSchedule";
    case schedule::TaintEffect::kNoExecute:
      return text + ":NoExecute";
    case schedule::TaintEffect::kAny:
    case schedule::TaintEffect::kUnknown:
      break;
  }
  return text;
}

// Completes `start`, which ends with the name of the node, by why that node was chosen.
Statement choice_text(const SnapshotCluster& cluster, const PodAnswer& answer,
                      const std::string& start) {
  const Placement& placement = answer.placement;
  if (placement.account.nominated && !placement.account.nominated->refusal) {
    return {start + ", which its status names (nominatedNodeName)."};
  }
  if (answer.fitting() == 1) return {start + ", the only node where it fits."};
  if (placement.account.scores.empty())
    return {start + ", the first where it fits: no plugin scores."};
  const std::int64_t total = *placement.total(0);
  const auto with_points = [&](const std::string& claim, const char* who, const std::string& end) {
    const std::string points = counted(total, "point") + end;
    return is_short(claim + ": " + points) ? Statement{claim + ": " + points}
                                           : Statement{claim + ".", false, who + points};
  };
  if (placement.tied > 1 && answer.rival.value_or(0) < placement.tied) {
    const std::string others =
        placement.tied == 2 ? node_name(cluster, placement.node(1)) + ", which scores"
                            : fmt::format("one of {} more nodes, which score", placement.tied - 1);
    return with_points(fmt::format("{} or to {} the same", start, others), "Each has ", ".");
  }
  const std::size_t rival = answer.rival.value_or(1);
  const std::int64_t lead = total - *placement.total(rival);
  // Another node can have more points only if kube-scheduler does not try all nodes.
  return with_points(start, "That node has ",
                     fmt::format(", {} {} than {}.", std::abs(lead), lead < 0 ? "fewer" : "more",
                                 node_name(cluster, placement.node(rival))));
}

// Other pods that may take the room before this one.
std::string competitors_sentence(const PodAnswer& answer) {
  if (answer.competitors == 0) return "";
  const bool one = answer.competitors == 1;
  return counted(answer.competitors, "other pod") + (one ? " waits" : " wait") +
         ", too, and there is not room for all: see tightfit simulate.";
}

// Which pods would be preempted; "" if none.
std::string preemption_text(const SnapshotCluster& cluster, const PodAnswer& answer) {
  if (!answer.victims) return "";
  constexpr std::size_t kPodsShown = 2;
  const auto names =
      mapped(answer.victims->pods, [&](auto pod) { return pod_title(cluster.pod(pod)); });
  const bool is_sure = cluster.snapshot().present.disruption_budgets || !answer.other_victims;
  return fmt::format(
      "To make room it {} preempt {} on {}{}.", is_sure ? "would" : "may",
      listed_names(names, kPodsShown), node_name(cluster, answer.victims->node),
      is_sure ? "" : "; PodDisruptionBudgets, which are not in the input, can change that");
}

// For which pods the pod waits, and where: what follows its name.
std::string departure_text(const SnapshotCluster& cluster, const PodAnswer& answer) {
  const Departure& departure = *answer.departure;
  const std::string& node = node_name(cluster, departure.node);
  return " waits for " + listed_names(pod_titles(departure.pods)) + " to end on " + node +
         (answer.placement.asked.nominated_node_name == node ? ", its nominated node." : ".");
}

Statement unserved_headline(const PodAnswer& answer) {
  const SnapshotPod& pod = *answer.placement.pod;
  const IdleScheduler idle = answer.idle.value_or(IdleScheduler());
  const std::string title = pod_title(pod);
  const std::string scheduler =
      " for the scheduler " + tightfit::quoted(pod.scheduler_name) +
      (idle.pod != nullptr ? "." : ", which no running pod and no profile has.");
  if (pod.state == PodState::kTemplate) return {"A pod of " + title + " would wait" + scheduler};
  if (is_to_be_created(pod)) return {title + " would wait" + scheduler};
  return {
      title + " waits" + scheduler, false,
      "No scheduler has tried it" +
          (idle.ignored_seconds > 0 ? " for " + counted(idle.ignored_seconds / 60, "minute") : "") +
          "."};
}

// " Its requests add up to 16: container web (15) and sidecar proxy (1)."; "" without parts.
std::string request_parts_text(const Oversize& oversize) {
  if (oversize.parts.empty()) return "";
  if (oversize.parts.size() == 1) {
    return " That is the request of its " + oversize.parts.front().first + ".";
  }
  Breakdown request = resource_breakdown(oversize.resource, 0);
  for (const auto& [name, amount] : oversize.parts) request.parts.push_back({name, amount});
  return " Its requests add up to " + breakdown_text(request) + ".";
}

// "ml/a moved from there to gpu-2, and ml/b to gpu-3".
std::string moves_text(const SnapshotCluster& cluster, const Remedy& remedy) {
  std::string text;
  for (const auto& [pod, node] : remedy.moves) {
    const bool is_first = text.empty();
    text += is_first ? "" : ", and ";
    text += pod_title(*pod) + (is_first ? " moved from there to " : " to ");
    text += node_name(cluster, node);
  }
  return text;
}

}  // namespace

std::string strategy_text(ScoringStrategyType strategy,
                          const std::vector<UtilizationShapePoint>& shape) {
  const std::string name(strategy_name(strategy));
  return shape.empty() ? name : name + " by the shape " + shape_text(shape);
}

std::string pods_text(const PodChoice& pods) {
  std::string text = "pods";
  if (!pods.owner_kind.empty()) text += " of the owner kind " + pods.owner_kind;
  if (const std::string labels = pods.selector ? selector_query(*pods.selector) : "";
      !labels.empty()) {
    text += " with the labels " + labels;
  }
  if (!pods.namespace_name.empty()) text += " in the namespace " + pods.namespace_name;
  if (!pods.strategy.empty()) {
    text += " with " + std::string(schedule::kStrategyAnnotation) + ": " + pods.strategy;
  }
  if (!pods.requests.empty()) text += " that request " + pods.requests;
  return text;
}

std::string shape_text(const std::vector<UtilizationShapePoint>& shape) {
  const auto point = [](auto each) { return fmt::format("{}:{}", each.utilization, each.score); };
  return joined(mapped(shape, point), ", ");
}

std::string_view unconsidered_reason(const PodAnswer& answer) {
  const SnapshotPod& pod = *answer.placement.pod;
  const bool is_open = std::ranges::any_of(answer.doubts, [](const Doubt& doubt) {
    return doubt.kind == DoubtKind::kDevices || doubt.kind == DoubtKind::kVolumes ||
           doubt.kind == DoubtKind::kClaim;
  });
  const bool waits = pod.state == PodState::kPending && !pod.gated && !pod.terminating;
  if (!waits || !is_open || !answer.placement.placed()) return "";
  return claim_message(schedule_message(pod));
}

Statement headline(const SnapshotCluster& cluster, const PodAnswer& answer,
                   const std::string& cause) {
  const Placement& placement = answer.placement;
  const SnapshotPod& pod = *placement.pod;
  std::string title = pod_title(pod);
  if (is_static(pod)) {
    return {title + " is a static pod: the kubelet of " + pod.controller->name +
            " runs it, and kube-scheduler never places it."};
  }
  if (answer.unserved && !answer.creation) return unserved_headline(answer);
  const auto nowhere = [&](const std::string& start) {
    const bool is_sure = std::ranges::none_of(answer.doubts, &Doubt::admits);
    return with_reason(start + (is_sure ? " nowhere" : " nowhere, as far as the input tells"),
                       cause.empty() ? short_failure_message(cluster, placement) : cause) +
           Statement{preemption_text(cluster, answer)};
  };
  const auto outcome = [&](std::string start) -> Statement {
    start += is_certain(pod_caveats(cluster, placement, answer.doubts)) ? " would" : " may";
    if (placement.kubelet) {
      start += " bypass kube-scheduler and go to " + pod.node_name + " (spec.nodeName)";
      if (answer.rejection.empty()) return {start + "."};
      return with_clause(start, "but " + answer.rejection, ", ");
    }
    if (!placement.placed()) return nowhere(start + " fit");
    const std::string& node = node_name(cluster, placement.decision.node);
    start += pod.state == PodState::kBound && pod.node_name == node ? " go there again"
                                                                    : " go to " + node;
    return choice_text(cluster, answer, start) + Statement{competitors_sentence(answer)};
  };
  const bool is_template = pod.state == PodState::kTemplate;
  if (answer.creation) {
    return with_reason((is_template ? "A new pod of " : "") + title + " would not be created",
                       answer.creation->message) +
           outcome("Otherwise it");
  }
  if (const std::string resize = resize_text(pod, placement.profile->semantics); !resize.empty()) {
    return Statement{title + " is on " + pod.node_name + ".", false, resize} +
           outcome("As a new pod of that size it");
  }

  Statement text;
  std::string subject = (is_template ? "A pod of " : "") + title;
  if (answer.refused_rival && !answer.rival &&
      !placement.kubelet) {  // the user asked about that node
    text = with_reason(subject + " cannot go to " + node_name(cluster, *answer.refused_rival),
                       obstacles_text(answer.obstacles));
    subject = "It";
    title = "The DaemonSet";
  }
  if (pod.state == PodState::kTerminal || pod.state == PodState::kBound) {
    return text + pod_state_text(subject, pod) +
           outcome(pod.state == PodState::kBound ? "Placed now, it"
                                                 : "If it were created again, it");
  }
  if (is_template ? !pod.gates.empty() && text.sentence.empty() : pod.gated) {
    return text +
           Statement{subject + (is_template ? " would wait" : " waits") +
                     " for its schedulingGates to be removed" +
                     (pod.gates.empty() ? "" : ": " + listed_names(pod.gates)) + "."} +
           outcome("Without them it");
  }
  if (answer.rest_refused) {
    return text + with_clause(fmt::format("{} would get only {} of {}", title, answer.admitted,
                                          counted(answer.fitting(), "pod")),
                              "then " + answer.rest_refused->message);
  }
  if (is_template && is_daemon(pod) && placement.placed()) {
    return text + Statement{fmt::format("{} has a pod on each node that takes it: {} of {}.", title,
                                        answer.fitting(), cluster.scheduled().node_count())};
  }
  if (pod.terminating && !is_template) {
    return text + Statement{subject + " is being deleted, so kube-scheduler skips it."} +
           outcome("Otherwise it");
  }
  if (const std::string reason(unconsidered_reason(answer)); !reason.empty()) {
    return text + with_reason(subject + " waits, as its status says", reason) +
           outcome("Otherwise it");
  }
  if (is_template || placement.placed()) return text + outcome(subject);
  if (!answer.departure) return text + nowhere(subject + " fits");
  return text + Statement{subject + departure_text(cluster, answer)} +
         nowhere("Until then it fits");
}

std::string failure_message(const SnapshotCluster& cluster, const Placement& placement) {
  const schedule::Outcome outcome = placement.decision.outcome;
  if (is_static(*placement.pod) || outcome == schedule::Outcome::kScheduled) return "";
  if (const schedule::Account& account = placement.account; outcome == schedule::Outcome::kError) {
    const auto& refusal = account.refused_pod ? *account.refused_pod : account.refusals.back();
    return fmt::format("running {} fails: {}.", schedule::plugin_name(refusal.plugin),
                       reasons_text(refusal));
  }
  return schedule::failure_text(placement.account, cluster.scheduled().node_count());
}

std::string short_failure_message(const SnapshotCluster& cluster, const Placement& placement) {
  return without_long_end(failure_message(cluster, placement));
}

std::string without_long_end(const std::string& message) {
  constexpr std::size_t kReadable = 600;
  const std::size_t end =
      message.size() < kReadable ? message.npos : message.rfind(", ", kReadable);
  if (end == message.npos) return message;
  std::size_t more = 0;
  for (std::size_t at = end; at != message.npos; at = message.find(", ", at + 1)) ++more;
  return message.substr(0, end) + " and " + std::to_string(more) + " more reasons.";
}

std::string reasons_text(const schedule::Refusal& refusal) {
  return listed_names(schedule::reason_texts(refusal), SIZE_MAX);
}

std::string short_reasons_text(const schedule::Refusal& refusal) {
  if (refusal.resources.empty() || refusal.resources.front() == "pods") {
    return reasons_text(refusal);
  }
  return "Insufficient " + listed_names(refusal.resources);
}

namespace {

// What other pods have to do with a refusal.
std::string relation_text(const Obstacle& obstacle) {
  const auto domain = [&] { return obstacle.domain->key + "=" + obstacle.domain->value; };
  const schedule::Reason reason = obstacle.refusal.verdict.reason;
  if (obstacle.domain && obstacle.domain->value.empty()) {
    return "has no label " + obstacle.domain->key;
  }
  if (obstacle.skew) {
    const Obstacle::Skew& skew = *obstacle.skew;
    return counted(skew.pods, "pod") + " in " + domain() + ", " + std::to_string(skew.fewest) +
           (skew.emptiest.empty() ? " in a missing domain" : " in " + skew.emptiest) +
           ", maxSkew " + std::to_string(skew.max);
  }
  if (reason == schedule::Reason::kPodAffinity && obstacle.domain) {
    return "no pod " + (obstacle.cause.empty() ? "that it wants" : "with " + obstacle.cause) +
           " in " + domain();
  }
  if (obstacle.pod == nullptr) return obstacle.cause;
  const std::string pod = pod_title(*obstacle.pod);
  if (reason == schedule::Reason::kExistingPodsAntiAffinity) {
    return pod + " keeps it out of " + domain();
  }
  if (reason == schedule::Reason::kPodAntiAffinity) return pod + " is in " + domain();
  return pod + " uses the claim " + obstacle.cause +
         (obstacle.pod->node_name.empty() ? "" : " on " + obstacle.pod->node_name);
}

}  // namespace

std::string obstacle_text(const Obstacle& obstacle, OutputFormat format) {
  std::string text;
  const std::size_t shown = std::min(kResourcesShown, obstacle.shortages.size());
  for (std::size_t i = 0; i < shown; ++i) {
    const schedule::Shortage& shortage = obstacle.shortages[i];
    const auto amount = [&](std::int64_t value) {
      return amount_text(shortage.name, value, format);
    };
    text += text.empty() ? "" : "; ";
    text += shortage.name + ": " + amount(shortage.requested) + " asked, ";
    if (shortage.allocatable == 0) {
      text += "none on the node";
    } else if (shortage.requested > shortage.allocatable) {
      text += amount(shortage.allocatable) + " in total";
    } else {
      text += amount(free_amount(shortage)) + " of " + amount(shortage.allocatable) + " free";
    }
  }
  if (const std::size_t more = obstacle.shortages.size() - shown)
    text += fmt::format(" and {} more", more);
  if (obstacle.taint) text = taint_text(*obstacle.taint);
  if (obstacle.selector) {
    text = "wants " + obstacle.selector->key + "=" + obstacle.selector->value + ", " +
           (obstacle.value ? "has " + *obstacle.value : "has no such label");
  }
  if (obstacle.port) text = "port " + std::to_string(*obstacle.port) + " is taken";
  if (obstacle.port && obstacle.pod) text += " by " + pod_title(*obstacle.pod);
  return text.empty() ? relation_text(obstacle) : text;
}

std::string shortages_text(const std::vector<schedule::Shortage>& shortages) {
  const bool lacks_kind = std::ranges::count(shortages, 0, &schedule::Shortage::allocatable) > 0;
  std::vector<std::string> parts;
  for (const schedule::Shortage& each : shortages) {
    if (each.allocatable > 0 && lacks_kind) continue;
    const bool is_small = each.requested > each.allocatable;
    const std::int64_t has = is_small ? each.allocatable : free_amount(each);
    const int decimals = telling_decimals(has, each.requested);
    parts.push_back(lacks_kind
                        ? "no " + each.name
                        : fmt::format("{} {} (needs {})", spelled_amount(each.name, has, decimals),
                                      is_small ? "in total" : "free",
                                      in_units(each.name, each.requested, decimals)));
  }
  return listed_names(parts, kResourcesShown);
}

std::string oversize_text(const Oversize& oversize) {
  if (oversize.listed) {
    return "Nodes list " + oversize.resource +
           " with 0 allocatable: its device plugin may be down.";
  }
  if (oversize.largest == 0) {
    return "No node has any " + oversize.resource +
           (oversize.meant.empty() ? "." : "; did you mean " + oversize.meant + "?");
  }
  return fmt::format("It is too large for every node: the largest one has {}.{}",
                     part_of_amount(oversize.resource, oversize.largest, oversize.requested),
                     request_parts_text(oversize));
}

std::string remedy_text(const SnapshotCluster& cluster, const Remedy& remedy) {
  const std::string goes = "It would go to " + node_name(cluster, remedy.node);
  switch (remedy.kind) {
    case RemedyKind::kSelector:
      return goes + " if its nodeSelector had " + remedy.selector.key + "=" +
             remedy.selector.value + " instead of " + remedy.selector_now.key + "=" +
             remedy.selector_now.value + ", which no node has.";
    case RemedyKind::kUncordon:
      return goes + " if that node were not cordoned (kubectl uncordon).";
    case RemedyKind::kUnit:
    case RemedyKind::kRequest:
      return goes + " if it requested " + remedy.resource + " " +
             quantity_text(remedy.resource, remedy.to) + " instead of " +
             quantity_text(remedy.resource, remedy.from) + ".";
    case RemedyKind::kToleration:
      return goes + " if it tolerated " + taint_text(remedy.taint) + ".";
    case RemedyKind::kMove:
      return goes + " if " + moves_text(cluster, remedy) + "." +
             (remedy.needs_cordon ? " Cordon the first node during the move." : "");
  }
  return "";
}

}  // namespace tightfit
