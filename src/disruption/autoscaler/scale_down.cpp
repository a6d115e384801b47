// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/scale_down.hpp"

#include <algorithm>
#include <set>

#include "base/require.hpp"
#include "cluster/node_fit.hpp"
#include "cluster/predicates.hpp"
#include "disruption/autoscaler/remedy_trial.hpp"
#include "disruption/autoscaler/removal_trial.hpp"
#include "explain/not_considered.hpp"

namespace tightfit {
namespace {

using schedule::NodeId;

bool rests_on_flags(const Blocker& blocker) { return blocker.rule->rests_on_flags; }

// `drain` and forecasts place the Pending pods first, so they may keep a node that is removable
// now.
Caveats pending_caveats(const SnapshotCluster& source, const schedule::Profile& profile,
                        NodeId node) {
  std::optional<schedule::Cluster> emptied;
  std::set<WorkloadName> tried;
  for (const SnapshotPod& pod : source.snapshot().pods) {
    if (pod.state != PodState::kPending || !is_reschedulable(pod) || pod.gated ||
        !tried.insert(workload_name(pod)).second) {
      continue;
    }
    if (!emptied) {
      emptied.emplace(source.scheduled());
      for (const schedule::PodId each : source.scheduled().node(node).pods) {
        if (!belongs_to_node(source.pod(each))) emptied->remove_pod(each);
      }
    }
    if (!PodFitter(*emptied, profile, pod).fits(node)) continue;
    return {{CaveatKind::kNodeAutoscaler,
             "this leaves out the Pending pod " + pod_title(pod) + ", which may need the node",
             kMayBeWorse}};
  }
  return {};
}

void add_budget_cause(const Snapshot& snapshot, Blocker& blocker) {
  if (blocker.budget != nullptr) blocker.cause = find_budget_cause(snapshot, *blocker.budget);
}

// REQUIRES: a pod is stuck.
Blocker stuck_blocker(const NodeRemoval::Moves& moves) {
  TIGHTFIT_REQUIRE(moves.stuck != nullptr);
  if (moves.by_preference) return preference_blocker(*moves.stuck);
  Blocker blocker{&keep::kNoPlaceToMovePods, moves.stuck, moves.why, moves.remedy};
  if (moves.stuck->terminating) {
    blocker.remedy = "Wait: the pod is being deleted, and counts until it is gone.";
  } else if (moves.room) {
    blocker.cause = *moves.room;
  }
  return blocker;
}

void add_blocked(const Workloads& owners, const SnapshotNode& node,
                 const std::vector<Blocker>& blockers,
                 std::map<std::string, BlockingWorkload>& workloads) {
  std::set<std::string> here;
  for (const Blocker& blocker : blockers) {
    if (blocker.pod == nullptr) continue;
    const SnapshotPod& pod = *blocker.pod;
    const std::string name = workload_title(
        is_static(pod) ? WorkloadName{pod.namespace_name, "", pod.name} : owners.owner_of(pod));
    if (!here.insert(name).second) continue;
    workloads.try_emplace(name, BlockingWorkload{name, blocker, {}, 0})
        .first->second.nodes.push_back(&node);
  }
  if (here.size() == 1) ++workloads[*here.begin()].alone;
}

}  // namespace

NodeAnswer explain_node_removal(const SnapshotCluster& cluster, const schedule::Profile& profile,
                                const NodeAutoscaling& autoscaling, const Prices& prices,
                                NodeId node) {
  NodeRemoval removal(cluster, profile, autoscaling, prices);
  const RuleFindings& found = removal.findings(node);
  NodeAnswer answer;
  answer.node = &cluster.node(node);
  answer.autoscaler = &autoscaling.of(*answer.node);
  answer.remarks = found.remarks;
  answer.being_deleted = found.being_deleted;
  answer.drifts = found.drifts;
  std::vector<Blocker>& blockers = answer.blockers;
  blockers = found.blockers;
  if (found.rule_of_node() == &keep::kNotAutoscaled) {
    if (!is_control_plane(*answer.node)) answer.caveats = autoscaling.unmatched;
    return answer;
  }
  try_remedies(cluster.snapshot(), autoscaling, *answer.node, blockers);
  if (answer.autoscaler->has_threshold) {
    answer.threshold = answer.utilization.emplace(removal.utilization(node)).threshold;
  }
  if (auto blocker = removal.check_group(node)) blockers.push_back(std::move(*blocker));
  if (auto blocker = removal.check_threshold(node, answer.threshold)) {
    const auto& cause = blocker->cause.emplace<ThresholdCause>(removal.threshold_cause(node));
    blocker->is_tried = cause.enough <= 1 && !removal.check_threshold(node, cause.enough);
    blockers.push_back(std::move(*blocker));
  }
  for (Blocker& blocker : blockers) add_budget_cause(cluster.snapshot(), blocker);
  const auto of_pods =
      std::stable_partition(blockers.begin(), blockers.end(),
                            [](const Blocker& blocker) { return blocker.pod == nullptr; });
  // Once the deletion has begun, only pods can hold it up.
  if (found.being_deleted) blockers.erase(blockers.begin(), of_pods);

  std::optional<NodeRemoval> together;
  if (blockers.empty() && answer.utilization && !found.being_deleted) together.emplace(removal);
  NodeRemoval::Moves moves = removal.move_pods(node, /*explain=*/true);
  answer.moves = std::move(moves.done);
  Caveats assumed = answer.utilization ? autoscaling.caveats : Caveats();
  if (found.being_deleted) {
    add_caveats(answer.caveats, assumed, 0);
    return answer;
  }
  if (moves.stuck != nullptr) {
    const bool may_replace = blockers.empty() && removal.owner(node).consolidates;
    blockers.push_back(stuck_blocker(moves));
    if (may_replace) explain_replacement(removal, node, autoscaling, answer);
  }
  if (blockers.empty()) {
    if (together && !answer.moves.empty()) answer.competition = together->find_competition(node);
    add_caveats(assumed, removal.caveats());
    add_caveats(assumed, pending_caveats(cluster, profile, node));
    add_caveats(answer.caveats, assumed, kMayBeWorse);
    return answer;
  }
  if (std::ranges::all_of(blockers, rests_on_flags)) {
    add_caveats(assumed, removal.rules(node).assumed_flags(autoscaling));
  }
  // Without budgets in the input, every pod of kube-system seems to have none.
  if (!cluster.snapshot().present.disruption_budgets &&
      std::ranges::count(blockers, &keep::kUnmovableKubeSystemPod, &Blocker::rule) > 0) {
    assumed.push_back(missing_budgets(kMayBeBetter));
  }
  add_caveats(answer.caveats, assumed,
              std::ranges::all_of(blockers, rests_on_flags) ? kMayBeBetter : 0);
  add_caveats(answer.caveats, autoscaling.unmatched);
  return answer;
}

ScaleDownAnswer explain_scale_down(const SnapshotCluster& cluster, const schedule::Profile& profile,
                                   const NodeAutoscaling& autoscaling, const Prices& prices,
                                   const ScaleDownForecast& forecast) {
  NodeRemoval removal(cluster, profile, autoscaling, prices);
  ScaleDownAnswer answer;
  answer.is_assumed = autoscaling.is_assumed();
  answer.node_count = removal.order().size();
  answer.threshold = autoscaling.flags.threshold;
  removal.follow(forecast);
  for (const NodeId node : forecast.removed) answer.removable.push_back(&cluster.node(node));
  std::set<const NodeAutoscaler*> autoscalers;
  std::vector<NodeId> blocked;
  for (const NodeId node : removal.order()) {
    autoscalers.insert(&autoscaling.of(cluster.node(node)));
    if (!removal.exists(node)) continue;
    const RuleFindings& found = removal.findings(node);
    const KeepRule* rule = nullptr;
    if (found.blockers.empty() && (removal.owner(node).consolidates || found.being_deleted)) {
      rule = removal.remove(node, answer.threshold);
    } else if (found.blockers.empty()) {
      rule = removal.rule_but_for_pods(node, answer.threshold);
      if (rule == nullptr) rule = forecast.kept_by[node];
    }
    if (!found.blockers.empty()) {
      blocked.push_back(node);
    } else if (rule == nullptr) {
      answer.removable.push_back(&cluster.node(node));
    } else {
      ++answer.others[rule->name];
    }
  }
  answer.autoscalers.assign(autoscalers.begin(), autoscalers.end());
  std::ranges::sort(answer.autoscalers, std::greater<>(), &NodeAutoscaler::name);
  answer.fewest = answer.removable.size() - forecast.removed.size() + forecast.fewest;
  answer.most = answer.removable.size() - forecast.removed.size() + forecast.most;

  const bool has_threshold = std::ranges::any_of(autoscalers, &NodeAutoscaler::has_threshold);
  if (has_threshold) answer.caveats = autoscaling.caveats;
  if (has_threshold && answer.threshold < kHigherThreshold) {
    SnapshotNodes& freed = answer.at_higher_threshold.emplace();
    for (const NodeId node : forecast.at_higher_threshold) {
      if (!removal.exists(node)) continue;
      removal.note_moved(node);
      freed.push_back(&cluster.node(node));
    }
  }

  if (autoscaling.consolidates()) find_replacements(removal, cluster, answer);

  const Workloads owners(cluster.snapshot());
  std::map<std::string, BlockingWorkload> workloads;
  for (const NodeId node : blocked) {
    const RuleFindings& found = removal.findings(node);
    const KeepRule* rule = found.rule_of_node();
    if (rule == nullptr) rule = removal.remove(node, answer.threshold);
    if (rule != nullptr) {
      ++answer.others[rule->name];
      continue;
    }
    answer.blocked.push_back(&cluster.node(node));
    add_blocked(owners, cluster.node(node), found.blockers, workloads);
    if (std::ranges::any_of(found.blockers, rests_on_flags)) {
      add_caveats(answer.caveats, removal.rules(node).assumed_flags(autoscaling));
    }
  }
  add_caveats(answer.caveats, removal.caveats());
  for (auto& [name, workload] : workloads) {
    add_budget_cause(cluster.snapshot(), workload.example);
    answer.workloads.push_back(std::move(workload));
  }
  std::stable_sort(answer.workloads.begin(), answer.workloads.end(),
                   [](const BlockingWorkload& a, const BlockingWorkload& b) {
                     return a.nodes.size() > b.nodes.size();
                   });
  return answer;
}

}  // namespace tightfit
