// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/scale_down.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "cluster/replacement.hpp"
#include "disruption/autoscaler/removal.hpp"
#include "explain/not_considered.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {
namespace {

using schedule::NodeId;
using schedule::PodId;

// Whether other flags of cluster-autoscaler, or a budget that the input lacks, could lift it.
bool depends_on_settings(const Blocker& blocker) {
  return blocker.rule == "NotUnderutilized" || blocker.rule == "LocalStorageRequested" ||
         blocker.rule == "UnmovableKubeSystemPod" ||
         (blocker.rule == "NotReplicated" && blocker.pod->controller);
}

// The rule that keeps the node whatever its pods are; "" if there is none.
std::string_view rule_of_node(const RuleFindings& found) {
  return found.blockers.empty() || found.blockers.front().pod != nullptr
             ? ""
             : found.blockers.front().rule;
}

// Removes nodes from a copy of a cluster, as an autoscaler simulates it. A copy is independent.
class NodeRemoval {
 public:
  struct Moves {
    std::vector<std::pair<const SnapshotPod*, const SnapshotNode*>> done;
    const SnapshotPod* stuck = nullptr;  // fits nowhere: nothing has changed then
    std::string why;
  };

  NodeRemoval(const SnapshotCluster& source, const schedule::Profile& profile,
              const NodeAutoscaling& autoscaling)
      : source_(source),
        configuration_{"", {profile}, /*takes_all=*/true},
        autoscaling_(autoscaling),
        cluster_(source.scheduled()),
        shows_initialized_(std::ranges::any_of(source.snapshot().nodes, has_initialized_label)) {
    configuration_.profiles.front().spread.system = false;  // default spreading only scores
    for (PodId pod = 0; pod < cluster_.pods().size(); ++pod) pods_.push_back(&source.pod(pod));
    const ScaleDownFacts facts(source.snapshot(), autoscaling);
    std::vector<std::tuple<bool, bool, bool, double, NodeId>> ranks;
    for (NodeId id = 0; id < cluster_.nodes().size(); ++id) {
      const SnapshotNode& node = source.node(id);
      if (!is_karpenters(id)) drop_expendable(id);
      const NodePods pods = pods_on(id);
      RuleFindings& found =
          findings_.emplace_back(is_karpenters(id) ? karpenter::check(facts, node, pods)
                                                   : cluster_autoscaler::check(facts, node, pods));
      if (is_karpenters(id) && is_unregistered(node)) {
        found.blockers.insert(found.blockers.begin(),
                              {"NotInitialized", nullptr, "Karpenter has not registered it yet",
                               "Look at the conditions of its NodeClaim."});
      }
      if (!found.being_deleted) ++group_sizes_[node_group(node)];
      const bool stays =
          !rule_of_node(found).empty() || check_threshold(id, autoscaling.flags.threshold);
      ranks.emplace_back(stays, !found.blockers.empty(), !leaving(id).empty(),
                         utilization(id).share, id);
    }
    std::sort(ranks.begin(), ranks.end());
    for (const auto& rank : ranks) order_.push_back(std::get<NodeId>(rank));
  }

  // The likeliest to go first: empty nodes, then by utilization.
  const std::vector<NodeId>& order() const { return order_; }
  const RuleFindings& findings(NodeId node) const { return findings_[node]; }
  bool is_karpenters(NodeId node) const {
    return autoscaling_.of(source_.node(node)) == NodeAutoscaler::kKarpenter;
  }
  NodeUtilization utilization(NodeId node) const {
    return cluster_autoscaler::utilization(autoscaling_, source_.node(node), pods_on(node));
  }

  // `threshold`: for nodes without GPUs.
  std::optional<Blocker> check_threshold(NodeId node, double threshold) const {
    if (is_karpenters(node)) return std::nullopt;
    NodeUtilization used = utilization(node);
    if (!used.of_gpus) used.threshold = threshold;
    if (cluster_autoscaler::is_underutilized(autoscaling_, used)) return std::nullopt;
    return cluster_autoscaler::not_underutilized(autoscaling_, used);
  }

  std::optional<Blocker> check_group(NodeId node) {
    if (is_karpenters(node)) return std::nullopt;
    const std::string_view group = node_group(source_.node(node));
    return cluster_autoscaler::check_group(autoscaling_.flags, group, group_sizes_[group]);
  }

  // Removes the node if its pods fit on the others. `explain`: Moves::why is wanted.
  Moves move_pods(NodeId node, bool explain) {
    Moves moves;
    // Nodes that stay anyway come first, so that pods do not land on the next one to go.
    const auto fullest = [&](PodFitter& fitter) {
      const auto found = std::find_if(order_.rbegin(), order_.rend(), [&](NodeId to) {
        return to != node && cluster_.node(to).exists && fitter.fits(to) && takes_pods(to);
      });
      return found != order_.rend() ? *found : schedule::kNoNode;
    };
    const auto stuck = [&](const schedule::Pod& pod) {
      moves.stuck = static_cast<const SnapshotPod*>(&pod);
      if (explain) moves.why = why_nowhere(pod, node);
    };
    const auto done =
        simulate_removal(cluster_, node, leaving(node), {configuration_, fullest, stuck});
    if (!done) return moves;
    cluster_.remove_node(node);
    pods_.resize(cluster_.pods().size());
    for (const auto& [pod, id] : *done) {
      pods_[id] = moved_.emplace_back(static_cast<const SnapshotPod*>(pod));
      moves.done.emplace_back(pods_[id], &source_.node(cluster_.pods()[id].node));
    }
    for (const std::string& doubt : findings_[node].doubts) {
      add_caveats(caveats_, {{CaveatKind::kNodeAutoscaler, doubt, kMayBeWorse}});
    }
    if (!findings_[node].being_deleted) --group_sizes_[node_group(source_.node(node))];
    return moves;
  }

  // Removes the node as if no pod blocked, or returns the rule that keeps it.
  std::string_view remove(NodeId node, double threshold) {
    if (!findings_[node].being_deleted) {
      if (const std::string_view rule = rule_of_node(findings_[node]); !rule.empty()) return rule;
      if (const auto blocker = check_threshold(node, threshold)) return blocker->rule;
      if (const auto blocker = check_group(node)) return blocker->rule;
    }
    return move_pods(node, /*explain=*/false).stuck != nullptr ? kNoPlaceRule : "";
  }

  // What may keep the nodes that were removed here.
  Caveats caveats() const {
    Caveats all = caveats_;
    if (!moved_.empty() && !source_.snapshot().present.disruption_budgets) {
      all.push_back(missing_budgets(kMayBeWorse));
    }
    NodePods open = moved_;
    std::erase_if(open, [](const SnapshotPod* pod) {
      return pod->unmodelled.empty() && pod->claims.empty() && pod->devices == 0;
    });
    add_caveats(all, not_considered(source_, open, configuration_), kMayBeWorse);
    return all;
  }

 private:
  NodePods pods_on(NodeId node) const {
    std::vector<PodId> ids = cluster_.node(node).pods;
    std::sort(ids.begin(), ids.end());
    NodePods pods;
    pods.reserve(ids.size());
    for (const PodId pod : ids) pods.push_back(pods_[pod]);
    return pods;
  }

  // The pods that need another node.
  std::vector<const schedule::Pod*> leaving(NodeId node) const {
    const auto moves = is_karpenters(node) ? karpenter::moves : cluster_autoscaler::moves;
    NodePods pods = pods_on(node);
    std::erase_if(pods, [&](const SnapshotPod* pod) { return !moves(*pod); });
    return {pods.begin(), pods.end()};
  }

  void drop_expendable(NodeId node) {
    for (const PodId pod : std::vector<PodId>(cluster_.node(node).pods)) {
      if (autoscaling_.flags.ignores(*pods_[pod])) cluster_.remove_pod(pod);
    }
  }

  // Hand-written inputs omit Karpenter's labels of progress. Where other nodes have them, their
  // absence means something.
  bool is_unregistered(const SnapshotNode& node) const {
    return shows_initialized_ && !value_at(node.labels, kNodePoolLabel).empty() &&
           !has_initialized_label(node) && karpenter::is_initialized(node);
  }
  static bool has_initialized_label(const SnapshotNode& node) {
    return value_at(node.labels, "karpenter.sh/initialized") == "true";
  }

  bool takes_pods(NodeId id) const {
    const SnapshotNode& node = source_.node(id);
    return !findings_[id].being_deleted && !node.not_ready && karpenter::is_initialized(node) &&
           !is_unregistered(node);
  }

  // Counts only the nodes that take pods, unless the others matter as domains of topology spread.
  // REQUIRES: an open Trial.
  std::string why_nowhere(const schedule::Pod& pod, NodeId emptied) {
    const schedule::Profile& profile = configuration_.profiles.front();
    for (const NodeId node : order_) {
      if (!cluster_.node(node).exists || (node != emptied && takes_pods(node))) continue;
      has_hard_spread(profile, pod) ? cluster_.cordon(node) : cluster_.remove_node(node);
    }
    std::string why = waiting_message(cluster_, profile, moved_pod(pod));
    if (why.ends_with('.')) why.pop_back();
    return why;
  }

  const SnapshotCluster& source_;
  Configuration configuration_;
  const NodeAutoscaling& autoscaling_;
  schedule::Cluster cluster_;
  bool shows_initialized_;
  NodePods pods_;                       // by PodId
  std::vector<RuleFindings> findings_;  // by NodeId
  std::vector<NodeId> order_;
  std::map<std::string_view, std::int64_t> group_sizes_;
  NodePods moved_;
  Caveats caveats_;
};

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
                                const NodeAutoscaling& autoscaling, NodeId node) {
  NodeRemoval removal(cluster, profile, autoscaling);
  const RuleFindings& found = removal.findings(node);
  NodeAnswer answer;
  answer.node = &cluster.node(node);
  answer.autoscaler = autoscaling.of(*answer.node);
  answer.being_deleted = found.being_deleted;
  std::vector<Blocker>& blockers = answer.blockers;
  blockers = found.blockers;
  if (rule_of_node(found) == "NotAutoscaled") return answer;
  if (!removal.is_karpenters(node)) {
    answer.threshold = answer.utilization.emplace(removal.utilization(node)).threshold;
  }
  if (auto blocker = removal.check_group(node)) blockers.push_back(std::move(*blocker));
  if (auto blocker = removal.check_threshold(node, answer.threshold)) {
    blockers.push_back(std::move(*blocker));
  }
  const auto of_pods =
      std::stable_partition(blockers.begin(), blockers.end(),
                            [](const Blocker& blocker) { return blocker.pod == nullptr; });
  // Once the deletion has begun, only pods can hold it up.
  if (found.being_deleted) blockers.erase(blockers.begin(), of_pods);

  NodeRemoval::Moves moves = removal.move_pods(node, /*explain=*/true);
  answer.moves = std::move(moves.done);
  Caveats assumed = answer.utilization ? autoscaling.caveats : Caveats();
  if (found.being_deleted) {
    add_caveats(answer.caveats, assumed, 0);
    return answer;
  }
  if (moves.stuck != nullptr) {
    if (blockers.empty() && removal.is_karpenters(node)) {
      answer.caveats.push_back(
          {CaveatKind::kNodeAutoscaler,
           "Karpenter may replace the node by a cheaper one, which is not simulated",
           kMayBeBetter});
    }
    blockers.push_back({kNoPlaceRule, moves.stuck, "fits on no other node: " + moves.why,
                        "Make room elsewhere, or relax the pod's requests or constraints."});
  }
  if (blockers.empty()) {
    add_caveats(assumed, removal.caveats());
    add_caveats(answer.caveats, assumed, kMayBeWorse);
    return answer;
  }
  // Without budgets in the input, every pod of kube-system seems to have none.
  if (!cluster.snapshot().present.disruption_budgets &&
      std::ranges::count(blockers, "UnmovableKubeSystemPod", &Blocker::rule) > 0) {
    assumed.push_back(missing_budgets(kMayBeBetter));
  }
  add_caveats(answer.caveats, assumed,
              std::ranges::all_of(blockers, depends_on_settings) ? kMayBeBetter : 0);
  return answer;
}

ScaleDownAnswer explain_scale_down(const SnapshotCluster& cluster, const schedule::Profile& profile,
                                   const NodeAutoscaling& autoscaling) {
  NodeRemoval removal(cluster, profile, autoscaling);
  ScaleDownAnswer answer;
  answer.is_assumed = autoscaling.is_assumed();
  answer.node_count = removal.order().size();
  answer.threshold = autoscaling.flags.threshold;
  std::set<NodeAutoscaler> autoscalers;
  std::vector<NodeId> too_full;
  std::vector<NodeId> blocked;
  for (const NodeId node : removal.order()) {
    autoscalers.insert(autoscaling.of(cluster.node(node)));
    if (!removal.findings(node).blockers.empty()) {
      blocked.push_back(node);
    } else if (const std::string_view rule = removal.remove(node, answer.threshold); rule.empty()) {
      answer.removable.push_back(&cluster.node(node));
    } else {
      ++answer.others[rule];
      if (rule != kNoPlaceRule) too_full.push_back(node);
    }
  }
  answer.autoscalers.assign(autoscalers.begin(), autoscalers.end());

  const bool has_threshold = autoscalers.contains(NodeAutoscaler::kClusterAutoscaler);
  if (has_threshold) answer.caveats = autoscaling.caveats;
  if (has_threshold && answer.threshold < kHigherThreshold) {
    NodeRemoval higher = removal;
    SnapshotNodes& freed = answer.at_higher_threshold.emplace();
    for (const NodeId node : too_full) {
      if (higher.remove(node, kHigherThreshold).empty()) freed.push_back(&cluster.node(node));
    }
    add_caveats(answer.caveats, higher.caveats());
  }

  const Workloads owners(cluster.snapshot());
  std::map<std::string, BlockingWorkload> workloads;
  for (const NodeId node : blocked) {
    const RuleFindings& found = removal.findings(node);
    std::string_view rule = rule_of_node(found);
    if (rule.empty()) rule = removal.remove(node, answer.threshold);
    if (!rule.empty()) {
      ++answer.others[rule];
      continue;
    }
    answer.blocked.push_back(&cluster.node(node));
    add_blocked(owners, cluster.node(node), found.blockers, workloads);
  }
  add_caveats(answer.caveats, removal.caveats());
  for (auto& [name, workload] : workloads) answer.workloads.push_back(std::move(workload));
  std::stable_sort(answer.workloads.begin(), answer.workloads.end(),
                   [](const BlockingWorkload& a, const BlockingWorkload& b) {
                     return a.nodes.size() > b.nodes.size();
                   });
  return answer;
}

}  // namespace tightfit
