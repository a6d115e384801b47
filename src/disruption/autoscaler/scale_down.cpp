// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/scale_down.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <memory>
#include <set>
#include <tuple>

#include "cluster/replacement.hpp"
#include "disruption/autoscaler/karpenter_consolidation.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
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

bool depends_on_karpenters_flags(const Blocker& blocker) {
  return blocker.rule == karpenter::kClaimsRule || blocker.rule == karpenter::kPreferenceRule;
}

Blocker spot_blocker(const KarpenterFlags& flags) {
  if (flags.replaces_spot) {
    return {karpenter::kSpotRule, nullptr,
            "it is a spot node, and Karpenter replaces a spot node by another only if 15 cheaper "
            "types would do",
            "Check that the NodePool allows so many. With --prices, more types are known here."};
  }
  return {
      karpenter::kSpotRule, nullptr,
      "it is a spot node, and by default Karpenter does not replace a spot node by a cheaper one",
      fmt::format("Turn on Karpenter's feature gate {}, and let the NodePool allow at least 15 "
                  "cheaper types.",
                  kSpotGate)};
}

// The nodes that Karpenter can launch, with the DaemonSets that the nodes of the input have.
struct KnownOffers {
  KnownOffers(const SnapshotCluster& source, const NodeAutoscaling& autoscaling,
              const Prices& prices)
      : shapes(karpenter::known_shapes(
            source, prices,
            autoscaling.has(NodeAutoscaler::kKarpenter) && !autoscaling.shows_karpenter)),
        offers(source.snapshot(), addresses(),
               [&](const NodeShape& shape) { return karpenter::daemons_on(source, shape.like); }) {}

  std::vector<const NodeShape*> addresses() const {
    std::vector<const NodeShape*> all;
    all.reserve(shapes.size());
    for (const NodeShape& shape : shapes) all.push_back(&shape);
    return all;
  }

  std::vector<NodeShape> shapes;
  karpenter::Offers offers;
};

Caveat assumed_karpenter(Effects effect) {
  return {CaveatKind::kNodeAutoscaler,
          "Karpenter's flags are not read; assuming its defaults (--autoscaler-flag)", effect};
}

Blocker preference_blocker(const SnapshotPod& pod) {
  return {karpenter::kPreferenceRule, &pod,
          "prefers an affinity or spreading that only a new node would meet",
          "Drop the preference, or set Karpenter's --preference-policy=Ignore."};
}

// The rule that keeps the node whatever its pods are; "" if there is none.
std::string_view rule_of_node(const RuleFindings& found) {
  return found.blockers.empty() || found.blockers.front().pod != nullptr
             ? ""
             : found.blockers.front().rule;
}

// Removes nodes from a copy of a cluster, as an autoscaler simulates it. A copy is independent,
// but must stay on the same thread.
class NodeRemoval {
 public:
  struct Moves {
    std::vector<std::pair<const SnapshotPod*, const SnapshotNode*>> done;
    const SnapshotPod* stuck = nullptr;  // fits nowhere: nothing has changed then
    std::string why;
    const char* remedy = "Make room elsewhere, or relax the pod's requests or constraints.";
    bool by_preference = false;    // it would fit but for its preferences
    std::optional<FreeRoom> room;  // if `why` has the reasons of the scheduler's filters
  };

  NodeRemoval(const SnapshotCluster& source, const schedule::Profile& profile,
              const NodeAutoscaling& autoscaling, const Prices& prices)
      : source_(source),
        prices_(prices),
        known_(std::make_shared<KnownOffers>(source, autoscaling, prices)),
        limits_(source.snapshot(), {}),
        configuration_{"", {profile}, /*takes_all=*/true},
        autoscaling_(autoscaling),
        cluster_(source.scheduled()),
        shows_initialized_(std::ranges::any_of(source.snapshot().nodes, has_initialized_label)) {
    configuration_.profiles.front().spread.system = false;  // default spreading only scores
    configuration_.profiles.front().replica_limits.clear();
    for (PodId pod = 0; pod < cluster_.pods().size(); ++pod) pods_.push_back(&source.pod(pod));
    is_gone_.resize(cluster_.nodes().size());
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
      limits_.count("", node);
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
    return cluster_autoscaler::utilization(autoscaling_, source_.node(node), pods_on(node),
                                           cluster_, node);
  }

  // `threshold`: for nodes without GPUs.
  std::optional<Blocker> check_threshold(NodeId node, double threshold) const {
    if (is_karpenters(node)) return std::nullopt;
    NodeUtilization used = utilization(node);
    if (!used.of_gpus) used.threshold = threshold;
    if (cluster_autoscaler::is_underutilized(autoscaling_, used)) return std::nullopt;
    return cluster_autoscaler::not_underutilized(autoscaling_, used);
  }

  ThresholdCause threshold_cause(NodeId node) const {
    return cluster_autoscaler::threshold_cause(autoscaling_, source_.node(node), pods_on(node),
                                               utilization(node));
  }

  std::optional<Blocker> check_group(NodeId node) {
    if (is_karpenters(node)) return std::nullopt;
    const std::string_view group = node_group(source_.node(node));
    return cluster_autoscaler::check_group(autoscaling_.flags, group, group_sizes_[group]);
  }

  // A new node may have got the id of one that has gone.
  bool exists(NodeId node) const { return !is_gone_[node]; }

  // Removes the node if its pods fit on the others. `explain`: Moves::why is wanted.
  Moves move_pods(NodeId node, bool explain) {
    Moves moves;
    const auto choose = [&](const schedule::Pod& pod, PodFitter& fitter) {
      return is_karpenters(node) ? choose_as_karpenter(node, pod, fitter, moves)
                                 : fullest(node, fitter, nullptr);
    };
    const auto stuck = [&](const schedule::Pod& pod) {
      moves.stuck = static_cast<const SnapshotPod*>(&pod);
      if (explain && moves.why.empty() && !moves.by_preference) {
        moves.why = "fits on no other node: " + why_nowhere(pod, node);
        if (cluster_.node_count() > 0) {
          moves.room = find_free_room(cluster_, configuration_.profiles.front(), moved_pod(pod));
        }
      }
    };
    const auto done =
        simulate_removal(cluster_, node, leaving(node), {configuration_, choose, stuck});
    if (!done) return moves;
    pods_.resize(cluster_.pods().size());
    for (const auto& [pod, id] : *done) {
      const NodeId to = cluster_.pods()[id].node;
      pods_[id] = moved_.emplace_back(static_cast<const SnapshotPod*>(pod));
      moves.done.emplace_back(pods_[id], &source_.node(to));
      findings_[to].is_empty = false;
    }
    erase(node);
    return moves;
  }

  // What Karpenter does with a node whose pods do not all fit on the others.
  struct Replacing {
    std::optional<NodeReplacement> replacement{};  // the node has gone then
    std::optional<OversizedNode> oversized{};
    bool stays_as_spot = false;
    bool may_be_cheaper = false;  // a type whose size or price is not known may be
  };
  Replacing replace(NodeId id) {
    using enum karpenter::Consolidation::Verdict;
    const SnapshotNode& node = source_.node(id);
    const karpenter::ExistingNodes existing = existing_but(id);
    const karpenter::Consolidator consolidator{known_->offers, configuration_,
                                               autoscaling_.karpenter, existing, true};
    schedule::Trial trial(cluster_);
    const auto made =
        consolidator.judge(cluster_, {id, &node, prices_.of(node), leaving(id)}, limits_);
    Replacing result{.may_be_cheaper = made.may_be_cheaper};
    if (made.verdict != kReplace) {
      const bool is_oversized =
          made.fill <= 0.5 && (made.verdict == kKeepSpot || made.may_be_cheaper);
      result.stays_as_spot =
          made.verdict == kKeepSpot ||
          (is_oversized && karpenter::is_spot(node) && !autoscaling_.karpenter.replaces_spot);
      if (is_oversized) result.oversized = {&node, made.fill, result.stays_as_spot};
      return result;
    }
    trial.commit();
    const NodeShape& shape = *made.cheapest->shape;
    result.replacement = {&node, type_name(shape.node), made.cheapest->is_spot};
    if (known_->offers.has_prices()) {
      result.replacement->saving = prices_.of(node).value_or(0) - made.cheapest->cost;
    } else {
      doubt("without prices, this assumes that a smaller type is cheaper (--prices)");
    }
    if (shape.is_derived) {
      doubt(
          fmt::format("no node of the NodePool has the type {}, so its size is taken from its name",
                      result.replacement->type));
    }
    pods_.resize(cluster_.pods().size());
    for (const auto& [pod, moved] : made.moves) {
      pods_[moved] = moved_.emplace_back(static_cast<const SnapshotPod*>(pod));
    }
    erase(id);
    limits_.count("", shape.node);
    return result;
  }

  // Removes the node as if no pod blocked, or returns the rule that keeps it. A preference that
  // keeps it becomes one of its blockers, so that it does not count the next time.
  std::string_view remove(NodeId node, double threshold) {
    if (const std::string_view rule = rule_but_for_pods(node, threshold); !rule.empty()) {
      return rule;
    }
    const Moves moves = move_pods(node, /*explain=*/false);
    if (moves.stuck == nullptr) return "";
    if (!moves.by_preference) return kNoPlaceRule;
    return findings_[node].blockers.emplace_back(preference_blocker(*moves.stuck)).rule;
  }

  // The rule that keeps the node even if all its pods could go; "" if there is none.
  std::string_view rule_but_for_pods(NodeId node, double threshold) {
    if (findings_[node].being_deleted) return "";
    if (const std::string_view rule = rule_of_node(findings_[node]); !rule.empty()) return rule;
    if (const auto blocker = check_threshold(node, threshold)) return blocker->rule;
    if (const auto blocker = check_group(node)) return blocker->rule;
    return "";
  }

  // Makes the cluster what the forecast leaves of it.
  void follow(const ScaleDownForecast& forecast) {
    for (const NodeId node : forecast.removed) note_moved(node);
    for (NodeId node = 0; node < cluster_.nodes().size(); ++node) {
      for (const PodId pod : std::vector(cluster_.node(node).pods)) {
        if (!forecast.stays[pod]) cluster_.remove_pod(pod);
      }
    }
    for (const NodeId node : forecast.removed) erase(node);
    for (const auto& [pod, node] : forecast.arrived) {
      if (!is_karpenters(node) && autoscaling_.flags.ignores(*pod)) continue;
      const PodId id = cluster_.place_pod(moved_pod(*pod), node);
      pods_.resize(cluster_.pods().size());
      pods_[id] = pod;
      findings_[node].is_empty = false;
    }
  }

  // Lets caveats() cover the node and its pods, too.
  void note_moved(NodeId node) {
    for (const schedule::Pod* pod : leaving(node)) {
      moved_.push_back(static_cast<const SnapshotPod*>(pod));
    }
    note_doubts(node);
  }

  // cluster-autoscaler tries all nodes in one simulation, in any order, and each that can go uses
  // up budgets and room. Returns what the node may lack then. Discard this object afterwards.
  std::vector<Blocker> find_competition(NodeId node) {
    constexpr std::size_t kMostRivals = 100;  // the time grows with their pods times all nodes
    const double threshold = autoscaling_.flags.threshold;
    std::vector<NodeId> rivals;
    std::map<const schedule::DisruptionBudget*, std::int64_t> used;
    const Budgets budgets(source_.snapshot());
    for (const NodeId other : order_) {
      if (other == node || is_karpenters(other) || !findings_[other].blockers.empty() ||
          !rule_but_for_pods(other, threshold).empty()) {
        continue;
      }
      if (rivals.size() < kMostRivals) rivals.push_back(other);
      for (const schedule::Pod* pod : leaving(other)) {
        for (const auto* budget : budgets.matching(static_cast<const SnapshotPod&>(*pod))) {
          ++used[budget];
        }
      }
    }
    std::vector<Blocker> found;
    for (const schedule::Pod* each : leaving(node)) {
      const auto& pod = static_cast<const SnapshotPod&>(*each);
      if (!cluster_autoscaler::heeds_budgets(pod)) continue;
      for (const auto* budget : budgets.matching(pod)) {
        if (used[budget] < budget->disruptions_allowed) continue;
        found.push_back(
            {"NotEnoughPdb", &pod,
             fmt::format("is under PodDisruptionBudget {}, which their pods use up", budget->name),
             ""});
      }
    }
    findings_[node].being_deleted = true;  // so that it takes none of their pods
    for (const NodeId rival : rivals) move_pods(rival, /*explain=*/false);
    if (const SnapshotPod* const stuck = move_pods(node, /*explain=*/false).stuck) {
      found.push_back({kNoPlaceRule, stuck, "fits nowhere once their pods have moved", ""});
    }
    return found;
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
  void note_doubts(NodeId node) {
    for (const std::string& each : findings_[node].doubts) doubt(each);
  }
  void doubt(const std::string& sentence) {
    add_caveats(caveats_, {{CaveatKind::kNodeAutoscaler, sentence, kMayBeWorse}});
  }

  void erase(NodeId node) {
    cluster_.remove_node(node);
    is_gone_[node] = true;
    note_doubts(node);
    limits_.count("", source_.node(node), -1);
    if (!findings_[node].being_deleted) --group_sizes_[node_group(source_.node(node))];
  }

  // Nodes that stay anyway come first, so that pods do not land on the next one to go.
  // `picky`: the pod, if Karpenter's rules for destinations apply.
  NodeId fullest(NodeId from, PodFitter& fitter, const schedule::Pod* picky) const {
    const auto found = std::find_if(order_.rbegin(), order_.rend(), [&](NodeId to) {
      return to != from && exists(to) && fitter.fits(to) && takes_pods(to) &&
             (picky == nullptr || karpenter_refusal(to, *picky).empty());
    });
    return found != order_.rend() ? *found : schedule::kNoNode;
  }

  // Why Karpenter moves the pod to no such node, though the scheduler would allow it; or "".
  std::string karpenter_refusal(NodeId to, const schedule::Pod& pod) const {
    if (findings_[to].is_settling) return "is within its consolidateAfter";
    const schedule::Taint* const taint =
        karpenter::soft_taint(source_.snapshot(), source_.node(to), pod);
    return taint == nullptr ? "" : fmt::format("has the taint {}:PreferNoSchedule", taint->key);
  }

  karpenter::ExistingNodes existing_but(NodeId from) const {
    return [this, from](const schedule::Pod& pod, PodFitter& fitter) {
      return fullest(from, fitter, &pod);
    };
  }

  // Karpenter lowers its demands only if no new node can meet them. Returns kNoNode if the pod
  // needs a new node, too.
  NodeId choose_as_karpenter(NodeId from, const schedule::Pod& pod, PodFitter& fitter,
                             Moves& moves) {
    if (fullest(from, fitter, &pod) == schedule::kNoNode) {
      if (const NodeId to = fullest(from, fitter, nullptr); to != schedule::kNoNode) {
        moves.why = fmt::format("fits only where Karpenter moves no pod: {} {}",
                                source_.node(to).name, karpenter_refusal(to, pod));
        moves.remedy = findings_[to].is_settling ? "Wait, or shorten consolidateAfter."
                                                 : "Remove the taint, or let the pod tolerate it.";
      }
      return schedule::kNoNode;
    }
    const bool respects = autoscaling_.karpenter.respects_preferences &&
                          std::ranges::count(findings_[from].blockers, karpenter::kPreferenceRule,
                                             &Blocker::rule) == 0;
    GroupLimits limits = limits_;
    limits.count("", source_.node(from), -1);
    const auto choose = [&](karpenter::Round& round) {
      auto replicas = round.prepare(pod, configuration_.profiles.front());
      return round.choose(replicas, existing_but(from));
    };
    karpenter::Round round(known_->offers, cluster_, limits, {respects, 0});
    if (const NodeId to = choose(round); to != schedule::kNoNode) {
      doubt_unknown_nodes(from, pod, round.has_relaxed(), respects);
      return to;
    }
    karpenter::Round lenient(known_->offers, cluster_, limits, {false, 0});
    moves.by_preference = choose(lenient) != schedule::kNoNode;
    if (moves.by_preference) return schedule::kNoNode;
    if (lenient.unused_zone().empty()) {
      moves.why =
          "fits on other nodes only by a later term of its required node affinity, and Karpenter "
          "holds to an earlier term that a new node can meet";
      moves.remedy = "Join the terms into one, or change their order.";
    } else {
      moves.why = fmt::format(
          "would exceed its maxSkew on the other nodes, because Karpenter also counts {}, which a "
          "NodePool allows and which has no node for it",
          lenient.unused_zone());
      moves.remedy = "Raise maxSkew, or take that zone out of the NodePools.";
    }
    return schedule::kNoNode;
  }

  void doubt_unknown_nodes(NodeId from, const schedule::Pod& pod, bool has_relaxed, bool respects) {
    const karpenter::Offers& offers = known_->offers;
    if (has_relaxed &&
        (offers.may_lack_zones() || offers.pool_with_unknown_types(pod) != nullptr)) {
      findings_[from].doubts.emplace_back(
          "Karpenter keeps a node if a new one of another kind meets a preference of its pods");
    }
    const auto spreads_over_zones = [&](const schedule::TopologySpreadConstraint& each) {
      return each.topology_key == kZoneLabel && (each.do_not_schedule || respects);
    };
    if (offers.may_lack_zones() &&
        std::ranges::any_of(pod.spread_constraints, spreads_over_zones)) {
      findings_[from].doubts.emplace_back(
          "a NodePool lists no zones, and Karpenter also spreads pods over zones without a node");
    }
  }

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
    NodePods pods = pods_on(node);
    const bool by_karpenter = is_karpenters(node);
    std::erase_if(pods, [&](const SnapshotPod* pod) {
      if (by_karpenter) return findings_[node].is_empty || !karpenter::moves(*pod);
      return !cluster_autoscaler::moves(*pod) ||
             cluster_autoscaler::is_long_terminating(*pod, autoscaling_.now);
    });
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
  const Prices& prices_;
  std::shared_ptr<KnownOffers> known_;  // copies share it
  GroupLimits limits_;                  // of the NodePools
  Configuration configuration_;
  const NodeAutoscaling& autoscaling_;
  schedule::Cluster cluster_;
  bool shows_initialized_;
  NodePods pods_;                       // by PodId
  std::vector<RuleFindings> findings_;  // by NodeId
  std::vector<bool> is_gone_;           // likewise
  std::vector<NodeId> order_;
  std::map<std::string_view, std::int64_t> group_sizes_;
  NodePods moved_;
  Caveats caveats_;
};

void add_budget_cause(const Snapshot& snapshot, Blocker& blocker) {
  if (blocker.budget != nullptr) blocker.cause = find_budget_cause(snapshot, *blocker.budget);
}

// REQUIRES: a pod is stuck.
Blocker stuck_blocker(const NodeRemoval::Moves& moves) {
  if (moves.by_preference) return preference_blocker(*moves.stuck);
  Blocker blocker{kNoPlaceRule, moves.stuck, moves.why, moves.remedy};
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

// Tries the nodes of Karpenter that stay only because their pods need a new node.
void find_replacements(NodeRemoval removal, const SnapshotCluster& cluster,
                       ScaleDownAnswer& answer) {
  for (const NodeId node : removal.order()) {
    const RuleFindings& found = removal.findings(node);
    if (!removal.exists(node) || !removal.is_karpenters(node) || found.being_deleted) continue;
    if (found.drifts) answer.drifted.push_back(&cluster.node(node));
    if (std::ranges::count(found.blockers, karpenter::kPreferenceRule, &Blocker::rule) <
        std::ssize(found.blockers)) {
      continue;
    }
    NodeRemoval::Replacing made = removal.replace(node);
    if (made.replacement) answer.replaced.push_back(std::move(*made.replacement));
    if (made.oversized) answer.oversized.push_back(*made.oversized);
  }
  std::ranges::stable_sort(answer.oversized, {}, &OversizedNode::fill);
  if (!answer.replaced.empty()) add_caveats(answer.caveats, removal.caveats());
}

// For a node of Karpenter whose pods do not all fit on the others, and that nothing else keeps.
void explain_replacement(NodeRemoval& removal, NodeId node, const KarpenterFlags& flags,
                         NodeAnswer& answer) {
  NodeRemoval::Replacing made = removal.replace(node);
  answer.replacement = std::move(made.replacement);
  if (answer.replacement) {
    add_caveats(answer.caveats, removal.caveats());
    if (!made.may_be_cheaper) return;
    answer.caveats.push_back({CaveatKind::kNodeAutoscaler,
                              "Karpenter may find a type that is cheaper still, because only the "
                              "types of the input's nodes and prices are known"});
    return;
  }
  if (made.stays_as_spot) {
    answer.blockers.push_back(spot_blocker(flags));
    if (!flags.is_given) answer.caveats.push_back(assumed_karpenter(kMayBeBetter));
    if (!flags.replaces_spot) return;
  }
  if (!made.may_be_cheaper) return;
  answer.caveats.push_back(
      {CaveatKind::kNodeAutoscaler,
       "Karpenter may replace the node by a cheaper type whose size or price is not in the input",
       kMayBeBetter});
}

}  // namespace

NodeAnswer explain_node_removal(const SnapshotCluster& cluster, const schedule::Profile& profile,
                                const NodeAutoscaling& autoscaling, const Prices& prices,
                                NodeId node) {
  NodeRemoval removal(cluster, profile, autoscaling, prices);
  const RuleFindings& found = removal.findings(node);
  NodeAnswer answer;
  answer.node = &cluster.node(node);
  answer.autoscaler = autoscaling.of(*answer.node);
  answer.being_deleted = found.being_deleted;
  answer.drifts = found.drifts;
  std::vector<Blocker>& blockers = answer.blockers;
  blockers = found.blockers;
  if (rule_of_node(found) == "NotAutoscaled") return answer;
  if (!removal.is_karpenters(node)) {
    answer.threshold = answer.utilization.emplace(removal.utilization(node)).threshold;
  }
  if (auto blocker = removal.check_group(node)) blockers.push_back(std::move(*blocker));
  if (auto blocker = removal.check_threshold(node, answer.threshold)) {
    blocker->cause = removal.threshold_cause(node);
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
    const bool may_replace = blockers.empty() && removal.is_karpenters(node);
    blockers.push_back(stuck_blocker(moves));
    if (may_replace) explain_replacement(removal, node, autoscaling.karpenter, answer);
  }
  if (blockers.empty()) {
    if (together && !answer.moves.empty()) answer.competition = together->find_competition(node);
    add_caveats(assumed, removal.caveats());
    add_caveats(answer.caveats, assumed, kMayBeWorse);
    return answer;
  }
  if (!autoscaling.karpenter.is_given &&
      std::ranges::all_of(blockers, depends_on_karpenters_flags)) {
    add_caveats(answer.caveats, {assumed_karpenter(kMayBeBetter)});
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
                                   const NodeAutoscaling& autoscaling, const Prices& prices,
                                   const ScaleDownForecast& forecast) {
  NodeRemoval removal(cluster, profile, autoscaling, prices);
  ScaleDownAnswer answer;
  answer.is_assumed = autoscaling.is_assumed();
  answer.node_count = removal.order().size();
  answer.threshold = autoscaling.flags.threshold;
  removal.follow(forecast);
  for (const NodeId node : forecast.removed) answer.removable.push_back(&cluster.node(node));
  std::set<NodeAutoscaler> autoscalers;
  std::vector<NodeId> blocked;
  for (const NodeId node : removal.order()) {
    autoscalers.insert(autoscaling.of(cluster.node(node)));
    if (!removal.exists(node)) continue;
    const RuleFindings& found = removal.findings(node);
    std::string_view rule;
    if (found.blockers.empty() && (removal.is_karpenters(node) || found.being_deleted)) {
      rule = removal.remove(node, answer.threshold);
    } else if (found.blockers.empty()) {
      rule = removal.rule_but_for_pods(node, answer.threshold);
      if (rule.empty()) rule = forecast.kept_by[node];
    }
    if (!found.blockers.empty()) {
      blocked.push_back(node);
    } else if (rule.empty()) {
      answer.removable.push_back(&cluster.node(node));
    } else {
      ++answer.others[rule];
    }
  }
  answer.autoscalers.assign(autoscalers.begin(), autoscalers.end());
  answer.fewest = answer.removable.size() - forecast.removed.size() + forecast.fewest;
  answer.most = answer.removable.size() - forecast.removed.size() + forecast.most;

  const bool has_threshold = autoscalers.contains(NodeAutoscaler::kClusterAutoscaler);
  if (has_threshold) answer.caveats = autoscaling.caveats;
  if (has_threshold && answer.threshold < kHigherThreshold) {
    SnapshotNodes& freed = answer.at_higher_threshold.emplace();
    for (const NodeId node : forecast.at_higher_threshold) {
      if (!removal.exists(node)) continue;
      removal.note_moved(node);
      freed.push_back(&cluster.node(node));
    }
  }

  if (autoscalers.contains(NodeAutoscaler::kKarpenter)) find_replacements(removal, cluster, answer);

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
    if (!autoscaling.karpenter.is_given &&
        std::ranges::any_of(found.blockers, depends_on_karpenters_flags)) {
      add_caveats(answer.caveats, {assumed_karpenter(kMayBeBetter)});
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
