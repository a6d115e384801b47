// SPDX-License-Identifier: Apache-2.0
// The trial behind the answers of scale_down.hpp. karpenter_trial.cpp has Karpenter's part of it.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "cluster/configuration.hpp"
#include "disruption/autoscaler/karpenter_scheduling.hpp"
#include "disruption/autoscaler/scale_down.hpp"

namespace tightfit {

struct KnownOffers;
std::shared_ptr<KnownOffers> known_offers(const SnapshotCluster& source,
                                          const NodeAutoscaling& autoscaling, const Prices& prices);
Blocker preference_blocker(const SnapshotPod& pod);

// Removes nodes from a copy of a cluster, as an autoscaler simulates it. A copy is independent,
// but must stay on the same thread.
class NodeRemoval {
 public:
  using NodeId = schedule::NodeId;

  struct Moves {
    std::vector<std::pair<const SnapshotPod*, const SnapshotNode*>> done;
    const SnapshotPod* stuck = nullptr;  // fits nowhere: nothing has changed then
    std::string why;
    const char* remedy = "Make room elsewhere, or relax the pod's requests or constraints.";
    bool by_preference = false;    // it would fit but for its preferences
    std::optional<FreeRoom> room;  // if `why` has the reasons of the scheduler's filters
  };

  NodeRemoval(const SnapshotCluster& source, const schedule::Profile& profile,
              const NodeAutoscaling& autoscaling, const Prices& prices);

  // The likeliest to go first: empty nodes, then by utilization.
  const std::vector<NodeId>& order() const { return order_; }
  const RuleFindings& findings(NodeId node) const { return findings_[node]; }
  const NodeAutoscaler& owner(NodeId node) const { return autoscaling_.of(source_.node(node)); }
  const AutoscalerRules& rules(NodeId node) const { return owner(node).rules(); }

  NodeUtilization utilization(NodeId node) const;

  // `threshold`: for nodes without GPUs.
  std::optional<Blocker> check_threshold(NodeId node, double threshold) const;

  ThresholdCause threshold_cause(NodeId node) const;

  std::optional<Blocker> check_group(NodeId node);

  // A new node may have got the id of one that has gone.
  bool exists(NodeId node) const { return !is_gone_[node]; }

  // Removes the node if its pods fit on the others. `explain`: Moves::why is wanted.
  Moves move_pods(NodeId node, bool explain);

  // What Karpenter does with a node whose pods do not all fit on the others.
  struct Replacing {
    std::optional<NodeReplacement> replacement{};  // the node has gone then
    std::optional<OversizedNode> oversized{};
    bool stays_as_spot = false;
    bool may_be_cheaper = false;  // a type whose size or price is not known may be
  };
  Replacing replace(NodeId id);

  // Removes the node as if no pod blocked, or returns the rule that keeps it. A preference that
  // keeps it becomes one of its blockers, so that it does not count the next time.
  const KeepRule* remove(NodeId node, double threshold);

  // The rule that keeps the node even if all its pods could go; null if there is none.
  const KeepRule* rule_but_for_pods(NodeId node, double threshold);

  // Makes the cluster what the forecast leaves of it.
  void follow(const ScaleDownForecast& forecast);

  // Lets caveats() cover the node and its pods, too.
  void note_moved(NodeId node);

  // cluster-autoscaler tries all nodes in one simulation, in any order, and each that can go uses
  // up budgets and room. Returns what the node may lack then. Discard this object afterwards.
  std::vector<Blocker> find_competition(NodeId node);

  // What may keep the nodes that were removed here.
  Caveats caveats() const;

 private:
  void note_doubts(NodeId node);
  void doubt(const std::string& sentence);

  void erase(NodeId node);

  // Nodes that stay anyway come first, so that pods do not land on the next one to go.
  // `picky`: the pod, if Karpenter's rules for destinations apply.
  NodeId fullest(NodeId from, PodFitter& fitter, const schedule::Pod* picky) const;

  // Why Karpenter moves the pod to no such node, though the scheduler would allow it; or "".
  std::string karpenter_refusal(NodeId to, const schedule::Pod& pod) const;

  karpenter::ExistingNodes existing_but(NodeId from) const;

  // Karpenter lowers its demands only if no new node can meet them. Returns kNoNode if the pod
  // needs a new node, too.
  NodeId choose_as_karpenter(NodeId from, const schedule::Pod& pod, PodFitter& fitter,
                             Moves& moves);

  void doubt_unknown_nodes(NodeId from, const schedule::Pod& pod, bool has_relaxed, bool respects);

  NodePods pods_on(NodeId node) const;

  // The pods that need another node.
  std::vector<const schedule::Pod*> leaving(NodeId node) const;

  void drop_expendable(NodeId node);

  bool takes_pods(NodeId to, NodeId from) const;

  // Counts only the nodes that take pods, unless the others matter as domains of topology spread.
  // REQUIRES: an open Trial.
  std::string why_nowhere(const schedule::Pod& pod, NodeId emptied);

  const SnapshotCluster& source_;
  const Prices& prices_;
  std::shared_ptr<KnownOffers> known_;  // copies share it
  GroupLimits limits_;                  // of the NodePools
  Configuration configuration_;
  const NodeAutoscaling& autoscaling_;
  schedule::Cluster cluster_;
  std::shared_ptr<const ScaleDownFacts> facts_;
  NodePods pods_;                       // by PodId
  std::vector<RuleFindings> findings_;  // by NodeId
  std::vector<bool> is_gone_;           // likewise
  std::vector<NodeId> order_;
  std::map<std::string_view, std::int64_t> group_sizes_;
  NodePods moved_;
  Caveats caveats_;
};

// Tries the nodes of Karpenter that stay only because their pods need a new node.
void find_replacements(NodeRemoval removal, const SnapshotCluster& cluster,
                       ScaleDownAnswer& answer);

// For a node of Karpenter whose pods do not all fit on the others, and that nothing else keeps.
void explain_replacement(NodeRemoval& removal, schedule::NodeId node,
                         const NodeAutoscaling& autoscaling, NodeAnswer& answer);

}  // namespace tightfit
