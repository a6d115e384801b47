// SPDX-License-Identifier: Apache-2.0
// Where Karpenter moves the pods of a node, and which cheaper node it launches for the rest.
#include <fmt/format.h>

#include <algorithm>

#include "disruption/autoscaler/karpenter_consolidation.hpp"
#include "disruption/autoscaler/karpenter_rules.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "disruption/autoscaler/removal_trial.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {
namespace {

using schedule::NodeId;

Blocker spot_blocker(const KarpenterFlags& flags) {
  if (flags.replaces_spot) {
    return {&keep::kSpotToSpotConsolidation, nullptr,
            "it is a spot node, and Karpenter replaces a spot node by another only if 15 cheaper "
            "types would do",
            "Check that the NodePool allows so many. With --prices, more types are known here."};
  }
  return {
      &keep::kSpotToSpotConsolidation, nullptr,
      "it is a spot node, and by default Karpenter does not replace a spot node by a cheaper one",
      fmt::format("Turn on Karpenter's feature gate {}, and let the NodePool allow at least 15 "
                  "cheaper types.",
                  kSpotGate)};
}

}  // namespace

// The nodes that Karpenter can launch, with the DaemonSets that the nodes of the input have.
struct KnownOffers {
  KnownOffers(const SnapshotCluster& source, const NodeAutoscaling& autoscaling,
              const Prices& prices)
      : shapes(karpenter::known_shapes(
            source, prices, autoscaling.has(kKarpenterKind) && !autoscaling.shows_karpenter)),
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

std::shared_ptr<KnownOffers> known_offers(const SnapshotCluster& source,
                                          const NodeAutoscaling& autoscaling,
                                          const Prices& prices) {
  return std::make_shared<KnownOffers>(source, autoscaling, prices);
}

Blocker preference_blocker(const SnapshotPod& pod) {
  return {&keep::kPreference, &pod,
          "prefers an affinity or spreading that only a new node would meet",
          "Drop the preference, or set Karpenter's --preference-policy=Ignore."};
}

NodeRemoval::Replacing NodeRemoval::replace(NodeId id) {
  using enum karpenter::Consolidation::Verdict;
  const SnapshotNode& node = source_.node(id);
  const karpenter::ExistingNodes existing = existing_but(id);
  const karpenter::Consolidator consolidator{known_->offers, configuration_, autoscaling_.karpenter,
                                             existing, true};
  schedule::Trial trial(cluster_);
  const auto made =
      consolidator.judge(cluster_, {id, &node, prices_.of(node), leaving(id)}, limits_);
  Replacing result{.may_be_cheaper = made.may_be_cheaper};
  if (made.verdict != kReplace) {
    const bool is_oversized =
        made.fill <= 0.5 && (made.verdict == kKeepSpot || made.may_be_cheaper);
    result.stays_as_spot = made.verdict == kKeepSpot || (is_oversized && karpenter::is_spot(node) &&
                                                         !autoscaling_.karpenter.replaces_spot);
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
    doubt(fmt::format("no node of the NodePool has the type {}, so its size is taken from its name",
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

std::string NodeRemoval::karpenter_refusal(NodeId to, const schedule::Pod& pod) const {
  if (findings_[to].is_settling) return "is within its consolidateAfter";
  const schedule::Taint* const taint =
      karpenter::soft_taint(source_.snapshot(), source_.node(to), pod);
  return taint == nullptr ? "" : fmt::format("has the taint {}:PreferNoSchedule", taint->key);
}

karpenter::ExistingNodes NodeRemoval::existing_but(NodeId from) const {
  return [this, from](const schedule::Pod& pod, PodFitter& fitter) {
    return fullest(from, fitter, &pod);
  };
}

NodeId NodeRemoval::choose_as_karpenter(NodeId from, const schedule::Pod& pod, PodFitter& fitter,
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
  const bool respects =
      autoscaling_.karpenter.respects_preferences &&
      std::ranges::count(findings_[from].blockers, &keep::kPreference, &Blocker::rule) == 0;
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

void NodeRemoval::doubt_unknown_nodes(NodeId from, const schedule::Pod& pod, bool has_relaxed,
                                      bool respects) {
  const karpenter::Offers& offers = known_->offers;
  if (has_relaxed && (offers.may_lack_zones() || offers.pool_with_unknown_types(pod) != nullptr)) {
    findings_[from].doubts.emplace_back(
        "Karpenter keeps a node if a new one of another kind meets a preference of its pods");
  }
  const auto spreads_over_zones = [&](const schedule::TopologySpreadConstraint& each) {
    return each.topology_key == kZoneLabel && (each.do_not_schedule || respects);
  };
  if (offers.may_lack_zones() && std::ranges::any_of(pod.spread_constraints, spreads_over_zones)) {
    findings_[from].doubts.emplace_back(
        "a NodePool lists no zones, and Karpenter also spreads pods over zones without a node");
  }
}

void find_replacements(NodeRemoval removal, const SnapshotCluster& cluster,
                       ScaleDownAnswer& answer) {
  for (const NodeId node : removal.order()) {
    const RuleFindings& found = removal.findings(node);
    if (!removal.exists(node) || !removal.owner(node).consolidates || found.being_deleted) continue;
    if (found.drifts) answer.drifted.push_back(&cluster.node(node));
    if (std::ranges::count(found.blockers, &keep::kPreference, &Blocker::rule) <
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

void explain_replacement(NodeRemoval& removal, NodeId node, const NodeAutoscaling& autoscaling,
                         NodeAnswer& answer) {
  const KarpenterFlags& flags = autoscaling.karpenter;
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
    add_caveats(answer.caveats, karpenter::rules().assumed_flags(autoscaling));
    if (!flags.replaces_spot) return;
  }
  if (!made.may_be_cheaper) return;
  answer.caveats.push_back(
      {CaveatKind::kNodeAutoscaler,
       "Karpenter may replace the node by a cheaper type whose size or price is not in the input",
       kMayBeBetter});
}

}  // namespace tightfit
