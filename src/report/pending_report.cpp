// SPDX-License-Identifier: Apache-2.0
#include "report/pending_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string>

#include "base/require.hpp"
#include "base/shell_word.hpp"
#include "base/text.hpp"
#include "explain/pending_pods.hpp"
#include "explain/scheduler_caveats.hpp"
#include "report/cause_words.hpp"
#include "report/explain_words.hpp"

namespace tightfit {
namespace {

std::string unplaced_cause(const PodAnswer& answer) {
  if (answer.departure) return "waits for pods that are being deleted";
  if (answer.victims) return "has to preempt other pods";
  if (std::holds_alternative<OutdatedPod>(answer.workload_cause)) {
    return "differs from its StatefulSet's template";
  }
  if (!answer.cause.clause.empty()) return answer.cause.clause;
  if (const auto& refused = answer.placement.account.refused_pod) return reasons_text(*refused);
  return answer.refused.empty() ? "no node takes it"
                                : short_reasons_text(answer.refused.front().refusal);
}

std::string pending_cause(const PodAnswer& answer) {
  const SnapshotPod& pod = *answer.placement.pod;
  if (answer.creation) {
    return fmt::format("{} {} keeps it from being created", answer.creation->kind,
                       answer.creation->name);
  }
  if (pod.state == PodState::kBound) return "its ReadWriteOnce volume is in use on another node";
  if (pod.gated) return "schedulingGates " + listed_names(pod.gates);
  if (answer.idle && answer.idle->pod != nullptr && !answer.idle->is_ready) {
    return fmt::format("the scheduler {} is not Ready", pod.scheduler_name);
  }
  if (answer.idle || answer.unserved) return "no scheduler answers to " + pod.scheduler_name;
  if (!answer.rejection.empty()) return "the kubelet would reject it";
  if (!answer.placement.placed()) return unplaced_cause(answer);
  if (const std::string_view reason = unconsidered_reason(answer); !reason.empty()) {
    return fmt::format("its status says: {}", reason);
  }
  return "none: it fits now";
}

struct PendingGroup {
  std::string cause;
  const SnapshotPod* example = nullptr;
  std::size_t pods = 0;
  bool fits = false;
};

std::string pending_headline(const std::vector<const SnapshotPod*>& pods,
                             const std::vector<PendingGroup>& groups) {
  std::size_t fitting = 0;
  for (const PendingGroup& group : groups) fitting += group.fits ? group.pods : 0;
  const bool all_exist = std::ranges::all_of(
      pods, [](const SnapshotPod* pod) { return pod->state != PodState::kTemplate; });
  return fmt::format("{} {}.{}", pods.size(),
                     all_exist ? "pods are Pending" : "pods and new workloads have no node",
                     fitting == 0 ? ""
                                  : fmt::format(" {} of them would fit now{}.", fitting,
                                                fitting > 1 ? ", each by itself" : ""));
}

}  // namespace

Answer pending_report(SnapshotCluster& cluster, const std::vector<const SnapshotPod*>& pods,
                      const Configuration& configuration) {
  TIGHTFIT_REQUIRE(!pods.empty());
  Answer out;
  std::vector<PendingGroup> groups;
  const auto add = [&](const PodAnswer& answer, std::size_t replicas) {
    const SnapshotPod& pod = *answer.placement.pod;
    const bool fits = answer.placement.placed() && !answer.creation && !pod.gated && !answer.idle &&
                      !answer.unserved && answer.rejection.empty() &&
                      unconsidered_reason(answer).empty() && pod.state != PodState::kBound;
    const std::string cause = pending_cause(answer);
    auto group = std::ranges::find(groups, cause, &PendingGroup::cause);
    if (group == groups.end()) group = groups.insert(group, {cause, &pod, 0, fits});
    group->pods += replicas;
    if (answer.idle || answer.unserved) return;  // that is the cause, and no doubt
    Caveats caveats = answer_caveats(cluster, answer);
    add_caveats(caveats, scheduler_caveats(cluster.snapshot(), {&pod}, configuration));
    add_caveats(out.caveats, caveats, answer.placement.placed() ? kMayBeWorse : kMayBeBetter);
  };
  const std::size_t left_out = explain_replicas(cluster, pods, configuration, add);
  // The list names no node, so what could only change the node is of no interest.
  std::erase_if(out.caveats, [](const Caveat& caveat) { return !caveat.decides(); });
  std::ranges::stable_sort(groups, {}, [](const PendingGroup& group) {
    return std::pair(group.fits, SIZE_MAX - group.pods);
  });

  out.verdict = {pending_headline(pods, groups)};
  Table table({{"PODS", true}, {"CAUSE"}, {"FOR EXAMPLE"}});
  for (const PendingGroup& group : groups) {
    table.add({{std::to_string(group.pods)}, {group.cause}, {pod_title(*group.example)}});
  }
  out.add(std::move(table));
  if (left_out > 0) {
    out.say(fmt::format("{} of the pods were not examined. Select them with -n or -l.", left_out));
  }
  out.fixes = {{"For the details and what to change, name a pod:", false,
                "tightfit explain " + shell_word(pod_title(*groups.front().example))}};
  return out;
}

}  // namespace tightfit
