// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/karpenter_scheduling.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "api/label_selector.hpp"
#include "cluster/predicates.hpp"
#include "disruption/autoscaler/karpenter_rules.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "disruption/autoscaler/scale_down_rules.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::karpenter {
namespace {

using schedule::kNoNode;
using schedule::NodeId;

std::int64_t& scalar_of(schedule::Resources& amounts, const std::string& name) {
  const auto found = std::ranges::find(amounts.scalars, name, &schedule::ScalarAmount::name);
  if (found != amounts.scalars.end()) return found->amount;
  amounts.scalars.push_back({name, 0});
  return amounts.scalars.back().amount;
}

// Calls change(own amount, other amount) for each resource of `other`.
template <typename Change>
void combine(schedule::Resources& own, const schedule::Resources& other, Change change) {
  change(own.milli_cpu, other.milli_cpu);
  change(own.memory, other.memory);
  change(own.ephemeral_storage, other.ephemeral_storage);
  for (const auto& [name, amount] : other.scalars) change(scalar_of(own, name), amount);
}

bool allows_zone(const schedule::Pod& pod, const std::string& zone) {
  const std::string_view selected = value_at(pod.node_selector, kZoneLabel);
  const auto allows = [&](const schedule::NodeSelectorTerm& term) {
    return std::ranges::all_of(term.match_expressions, [&](const auto& each) {
      if (each.key != kZoneLabel) return true;
      return is_met_by(each, {{each.key, zone}});
    });
  };
  return (selected.empty() || selected == zone) &&
         (!pod.node_affinity.required || std::ranges::any_of(*pod.node_affinity.required, allows));
}

}  // namespace

void Load::add(const schedule::Pod& pod) {
  combine(amounts, pod.filter_request,
          [](std::int64_t& sum, std::int64_t amount) { sum = saturated(Int128{sum} + amount); });
  ++pods;
}

bool Offer::holds(const Load& load) const {
  const schedule::Resources& has = shape->node.allocatable;
  const auto fits = [](std::int64_t wanted, std::int64_t taken, std::int64_t all) {
    return wanted <= 0 || wanted <= all - taken;
  };
  const schedule::Resources& wanted = load.amounts;
  return fits(load.pods, daemons.pods, shape->node.allowed_pods) &&
         fits(wanted.milli_cpu, daemons.amounts.milli_cpu, has.milli_cpu) &&
         fits(wanted.memory, daemons.amounts.memory, has.memory) &&
         fits(wanted.ephemeral_storage, daemons.amounts.ephemeral_storage, has.ephemeral_storage) &&
         std::ranges::all_of(wanted.scalars, [&](const schedule::ScalarAmount& each) {
           return fits(each.amount, amount_of(daemons.amounts, each.name),
                       amount_of(has, each.name));
         });
}

Offers::Offers(const Snapshot& snapshot, const std::vector<const NodeShape*>& shapes,
               const DaemonsOf& daemons_of)
    : has_prices_(std::ranges::all_of(shapes, [](auto* each) { return each->price.has_value(); })) {
  const std::vector<NodePool>& pools = snapshot.node_pools;
  offers_.reserve(shapes.size());
  for (const NodeShape* shape : shapes) {
    offers_.push_back({shape, cost_of(shape->node, shape->price), is_spot(shape->node)});
    for (const schedule::Pod* daemon : daemons_of(*shape)) offers_.back().daemons.add(*daemon);
  }
  std::ranges::stable_sort(offers_, {}, [&](const Offer& each) {
    const NodeShape& shape = *each.shape;
    const auto pool = std::ranges::find(pools, shape.group, &NodePool::name);
    return std::tuple(pool != pools.end() ? -pool->weight : 0, std::string_view(shape.group),
                      std::string_view(shape.zone), each.cost, !each.is_spot);
  });
  const NodeShape* last = nullptr;
  for (const Offer& each : offers_) {
    const NodeShape& shape = *each.shape;
    offered_.set_node(node_like(shape, fmt::format("offer {}", offered_.node_count())));
    if (last == nullptr || last->group != shape.group || last->zone != shape.zone) {
      if (!shape.zone.empty()) zones_.push_back({shape.zone, &shape.node.taints});
    }
    last = &shape;
  }
  static const NodePool kMissing;
  if (pools.empty()) open_pools_.push_back(&kMissing);
  bool leaves_zones = false;
  for (const NodePool& pool : pools) {
    if (!pool.can_grow()) continue;
    if (allows_unknown_types(pool, shapes)) open_pools_.push_back(&pool);
    std::vector<std::string> listed = listed_zones(pool);
    leaves_zones = leaves_zones || listed.empty();
    if (std::ranges::count(shapes, pool.name, &NodeShape::group) > 0) continue;
    for (std::string& zone : listed) zones_.push_back({std::move(zone), &pool.taints});
  }
  constexpr std::size_t kUsualZones = 3;
  std::set<std::string_view> known;
  for (const PoolZone& each : zones_) known.insert(each.zone);
  may_lack_zones_ = leaves_zones && known.size() < kUsualZones;
}

std::vector<bool> Offers::admitting(const schedule::Pod& pod) {
  schedule::Texts& texts = offered_.facts().texts();
  const schedule::RequiredNodeAffinity affinity(pod.node_selector, pod.node_affinity, texts);
  std::vector<bool> admits(offers_.size());
  for (NodeId id = 0; id < offers_.size(); ++id) {
    admits[id] =
        schedule::untolerated_taint(offers_[id].shape->node.taints, pod.tolerations) == nullptr &&
        affinity.matches(offered_.node(id), texts);
  }
  return admits;
}

const NodePool* Offers::pool_with_unknown_types(const schedule::Pod& pod) const {
  const NodePool* found = nullptr;
  for (const NodePool* pool : open_pools_) {
    // A pod that tolerates the taints of a NodePool is probably meant for that one.
    const bool is_likelier = found == nullptr || pool->taints.size() > found->taints.size();
    if (is_likelier && may_serve(*pool, pod)) found = pool;
  }
  return found;
}

std::string_view Offers::unused_zone(schedule::Cluster& cluster, const schedule::Pod& pod,
                                     const schedule::TopologySpreadConstraint& constraint) const {
  schedule::Texts& texts = cluster.facts().texts();
  std::vector<std::string_view> tried;
  for (const auto& [zone, taints] : zones_) {
    if (std::ranges::count(tried, zone) > 0 ||
        (constraint.honor_node_taints &&
         schedule::untolerated_taint(*taints, pod.tolerations) != nullptr)) {
      continue;
    }
    tried.emplace_back(zone);
    if (!allows_zone(pod, zone)) continue;
    const bool honors = constraint.honor_node_affinity;
    schedule::Labels selector = honors ? pod.node_selector : schedule::Labels();
    if (value_at(selector, kZoneLabel).empty()) selector.push_back({std::string(kZoneLabel), zone});
    const schedule::RequiredNodeAffinity there(
        selector, honors ? pod.node_affinity : schedule::NodeAffinity(), texts);
    if (std::ranges::none_of(cluster.nodes(), [&](const schedule::NodeState& node) {
          return node.exists && there.matches(node, texts);
        })) {
      return zone;
    }
  }
  return {};
}

Round::Round(Offers& offers, schedule::Cluster& cluster, GroupLimits limits, Terms terms)
    : offers_(offers), cluster_(cluster), limits_(std::move(limits)), terms_(terms) {}

// The filters get a node with the labels of the cheapest option, and the room of the largest.
NodeId Round::add_node(const std::vector<const Offer*>& options) {
  // Names are reused, because the cluster remembers every text that it has seen.
  const auto name = [&] { return fmt::format("claim {}", next_name_); };
  while (cluster_.find_node(name())) ++next_name_;
  const NodeShape& cheapest = *options.front()->shape;
  schedule::Node node = node_like(cheapest, name());
  for (const Offer* each : options) {
    combine(node.allocatable, each->shape->node.allocatable,
            [](std::int64_t& most, std::int64_t amount) { most = std::max(most, amount); });
    node.allowed_pods = std::max(node.allowed_pods, each->shape->node.allowed_pods);
  }
  cluster_.volumes().copy_csi_node(cheapest.node.name, node.name);
  return cluster_.set_node(node);
}

void Round::add_booting(const Offer& offer) {
  claims_.push_back({add_node({&offer}), {&offer}});
  count(offer, 1);
}

Round::Replicas Round::prepare(const schedule::Pod& pod, const schedule::Profile& profile) const {
  Replicas replicas{&pod, &profile, demands_of(pod, terms_.respects_preferences)};
  replicas.admitting.resize(std::max<std::size_t>(1, replicas.demands.size()));
  return replicas;
}

// A zone without nodes has no pods. With too few domains, the filter takes that for the minimum
// too.
const schedule::Pod& Round::with_unused_zones(const schedule::Pod& pod,
                                              std::optional<schedule::Pod>& copy) {
  for (std::size_t i = 0; i < pod.spread_constraints.size(); ++i) {
    const schedule::TopologySpreadConstraint& constraint = pod.spread_constraints[i];
    if (!constraint.do_not_schedule || constraint.topology_key != kZoneLabel) continue;
    const std::string_view zone = offers_.unused_zone(cluster_, pod, constraint);
    if (zone.empty()) continue;
    unused_zone_ = zone;
    if (!copy) copy = pod;
    copy->spread_constraints[i].min_domains = INT32_MAX;
  }
  // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): the caller holds both pods.
  return copy ? *copy : pod;
}

NodeId Round::join_claim(Replicas& replicas, const schedule::Pod& pod, PodFitter& fitter,
                         const std::vector<bool>& admitting) {
  for (std::size_t i = replicas.first_claim; i < claims_.size(); ++i) {
    Claim& claim = claims_[i];
    Load load = claim.load;
    load.add(pod);
    if (std::ranges::none_of(claim.options, [&](const Offer* each) {
          return each->cost < terms_.cost_below && each->holds(load);
        })) {
      if (i == replicas.first_claim) ++replicas.first_claim;
      continue;
    }
    std::vector<const Offer*> options = claim.options;
    const Offer& before = *claim.options.front();
    count(before, -1);
    std::erase_if(options, [&](const Offer* each) {
      return !admitting[each - offers_.all().data()] || !each->holds(load) ||
             (each != &before && limits_.room_for(*each->shape) <= 0);
    });
    const bool joins =
        !options.empty() && options.front()->cost < terms_.cost_below && fitter.fits(claim.node);
    count(joins ? *options.front() : before, 1);
    if (!joins) {
      may_fit_in_other_zone_ = true;
      continue;
    }
    claim.options = std::move(options);
    claim.load = std::move(load);
    return claim.node;
  }
  return kNoNode;
}

// Returns nothing if no new node meets the demand, and kNoNode if the terms rule out one that does.
std::optional<NodeId> Round::open_claim(const Replicas& replicas, const schedule::Pod& pod,
                                        const std::vector<bool>& admitting, bool is_last) {
  Load load;
  load.add(pod);
  // The options for each NodePool and zone.
  std::vector<std::vector<const Offer*>> choices;
  std::size_t first_of_pool = 0;
  for (const Offer& each : offers_.all()) {
    const NodeShape& shape = *each.shape;
    if (!admitting[&each - offers_.all().data()] || !each.holds(load) ||
        limits_.room_for(shape) <= 0) {
      continue;
    }
    const bool is_new_pool = choices.empty() || choices.back().front()->shape->group != shape.group;
    if (is_new_pool) first_of_pool = choices.size();
    const auto same =
        std::find_if(choices.begin() + static_cast<std::ptrdiff_t>(first_of_pool), choices.end(),
                     [&](auto& one) { return one.front()->shape->zone == shape.zone; });
    if (same != choices.end()) {
      same->push_back(&each);
    } else {
      const std::size_t place = shape.zone == terms_.first_zone ? first_of_pool : choices.size();
      choices.insert(choices.begin() + static_cast<std::ptrdiff_t>(place), {&each});
    }
  }
  for (std::vector<const Offer*>& options : choices) {
    const bool is_wanted =
        claims_.size() < terms_.most_nodes && options.front()->cost < terms_.cost_below;
    // After the last demand the result is the same whether the node would do or not.
    if (!is_wanted && is_last) return kNoNode;
    schedule::Trial trial(cluster_);
    const NodeId node = add_node(options);
    if (!PodFitter(cluster_, *replicas.profile, pod).fits(node)) continue;
    if (!is_wanted) return kNoNode;
    trial.commit();
    count(*options.front(), 1);
    claims_.push_back({node, std::move(options), load});
    return node;
  }
  return std::nullopt;
}

NodeId Round::choose(Replicas& replicas, const ExistingNodes& existing) {
  for (std::size_t step = 0; step < replicas.admitting.size(); ++step) {
    has_relaxed_ = has_relaxed_ || step > 0;
    std::optional<schedule::Pod> copy;
    const schedule::Pod& pod =
        with_unused_zones(replicas.demands.empty() ? *replicas.pod : replicas.demands[step], copy);
    std::vector<bool>& admitting = replicas.admitting[step];
    {
      PodFitter fitter = replicas.schedulers != nullptr
                             ? PodFitter(*replicas.schedulers, replicas.place, pod)
                             : PodFitter(cluster_, *replicas.profile, pod);
      if (const NodeId node = existing(pod, fitter); node != kNoNode) return node;
      if (admitting.empty()) admitting = offers_.admitting(pod);
      if (const NodeId node = join_claim(replicas, pod, fitter, admitting); node != kNoNode) {
        return node;
      }
    }
    const bool is_last = step + 1 == replicas.admitting.size();
    if (const auto node = open_claim(replicas, pod, admitting, is_last)) return *node;
  }
  return kNoNode;
}

}  // namespace tightfit::karpenter
