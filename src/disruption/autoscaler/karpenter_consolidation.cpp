// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/karpenter_consolidation.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "base/require.hpp"
#include "cluster/predicates.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit::karpenter {
namespace {

// With fewer cheaper types, Karpenter might replace a spot node again and again.
constexpr std::ptrdiff_t kLeastSpotTypes = 15;

Consolidation::Verdict verdict_of(const Round::Claim& claim, const Candidate& candidate, Money cost,
                                  const KarpenterFlags& flags) {
  using enum Consolidation::Verdict;
  if (candidate.is_drifted) return kReplace;
  if (claim.options.front()->cost >= cost) return kKeep;
  if (!is_spot(*candidate.node) || std::ranges::none_of(claim.options, &Offer::is_spot)) {
    return kReplace;
  }
  const auto is_cheaper_spot = [&](const Offer* each) {
    return each->is_spot && each->cost < cost;
  };
  return flags.replaces_spot &&
                 std::ranges::count_if(claim.options, is_cheaper_spot) >= kLeastSpotTypes
             ? kReplace
             : kKeepSpot;
}

double fill_of(const Round::Claim& claim, const SnapshotNode& node) {
  const schedule::Resources& daemons = claim.options.front()->daemons.amounts;
  double fill = 0;
  const auto add = [&](std::string_view resource) {
    const auto all = static_cast<double>(amount_of(node.allocatable, resource));
    if (all <= 0) return;
    fill = std::max(fill, (static_cast<double>(amount_of(claim.load.amounts, resource)) +
                           static_cast<double>(amount_of(daemons, resource))) /
                              all);
  };
  add(kCpu);
  add(kMemory);
  for (const schedule::ScalarAmount& each : claim.load.amounts.scalars) add(each.name);
  return fill;
}

// Whether the real price of the offer may be below the node's, although its cost here is not.
bool may_cost_less(const Offer& offer, const SnapshotNode& node, bool has_prices) {
  if (offer.is_spot && !is_spot(node)) return true;
  const schedule::Resources& other = offer.shape->node.allocatable;
  return !has_prices && type_name(offer.shape->node) != type_name(node) &&
         (other.milli_cpu <= node.allocatable.milli_cpu || other.memory <= node.allocatable.memory);
}

}  // namespace

Consolidation Consolidator::judge(schedule::Cluster& cluster, const Candidate& candidate,
                                  GroupLimits limits) const {
  TIGHTFIT_REQUIRE(cluster.has_checkpoint());
  const SnapshotNode& node = *candidate.node;
  limits.count(std::string(value_at(node.labels, kNodePoolLabel)), node, -1);
  const Money cost = offers.cost_of(node, candidate.price);
  Round::Terms terms{flags.respects_preferences, 1,
                     wants_details || candidate.is_drifted ? INT64_MAX : cost, zone_name(node)};
  std::set<std::string_view> untried;
  Consolidation made;
  // Karpenter leaves the zone of the new node open until a pod asks for one.
  for (bool is_first = true;; is_first = false) {
    Round round(offers, cluster, limits, terms);
    const auto choose = [&](const schedule::Pod& pod, PodFitter& /*fitter*/) {
      const std::size_t place = *profile_of(configuration, pod);
      auto replicas = round.prepare(pod, configuration.profiles[place]);
      replicas.schedulers = schedulers;
      replicas.place = place;
      const bool had_claim = !round.claims().empty();
      const schedule::NodeId to = round.choose(replicas, existing);
      if (wants_details && !had_claim && (to == schedule::kNoNode || !round.claims().empty())) {
        made.may_be_cheaper = offers.pool_with_unknown_types(pod) != nullptr;
      }
      return to;
    };
    auto moves = simulate_removal(
        cluster, candidate.id, candidate.leaving,
        {configuration, choose, [&](const schedule::Pod& pod) { made.stuck = &pod; }, nullptr,
         candidate.only});
    if (moves) {
      made.moves = std::move(*moves);
      made.verdict = Consolidation::Verdict::kDelete;
      if (round.claims().empty()) return made;
      const Round::Claim& claim = round.claims().front();
      made.verdict = verdict_of(claim, candidate, cost, flags);
      made.cheapest = claim.options.front();
      made.new_node = claim.node;
      if (!wants_details) return made;
      made.fill = fill_of(claim, node);
      made.may_be_cheaper =
          made.may_be_cheaper || std::ranges::any_of(claim.options, [&](const Offer* each) {
            return may_cost_less(*each, node, offers.has_prices());
          });
      return made;
    }
    if (is_first && round.may_fit_in_other_zone()) {
      for (const Offer& each : offers.all()) untried.insert(each.shape->zone);
      untried.erase(terms.first_zone);
    }
    if (untried.empty()) return made;
    terms.first_zone = untried.extract(untried.begin()).value();
  }
}

}  // namespace tightfit::karpenter
