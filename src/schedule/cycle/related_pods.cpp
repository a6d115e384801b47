// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/related_pods.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "core/rounding.hpp"
#include "schedule/plugins/plugins.hpp"
#include "schedule/plugins/replica_counts.hpp"

namespace tightfit::schedule {

namespace {

using Pods = Relations::Pods;

bool scores_with(const Profile& profile, Plugin plugin) {
  return std::any_of(profile.score.begin(), profile.score.end(),
                     [plugin](const ScorePlugin& scorer) { return scorer.plugin == plugin; });
}

bool filters_with(const Profile& profile, Plugin plugin) {
  return std::find(profile.filter.begin(), profile.filter.end(), plugin) != profile.filter.end();
}

std::optional<std::vector<Relations::Spread>> spread_relations(const Cycle& cycle, bool hard) {
  const auto constraints = spread_constraints(cycle, hard);
  if (!constraints) return std::nullopt;
  std::vector<Relations::Spread> relations;
  for (const SpreadConstraint& constraint : *constraints) {
    const bool counts_none =
        constraint.selector.is_empty() && cycle.profile.semantics < Semantics::k138;
    CountedPods counted;
    counted.terms = {{0,
                      counts_none ? Selector::nothing() : constraint.selector,
                      {cycle.labels.namespace_name},
                      Selector::nothing()}};
    counted.terminating = false;
    relations.push_back({cycle.cluster.counter(counted), constraint.topology_key,
                         constraint.by_hostname, constraint.max_skew, constraint.min_domains,
                         constraint.selector.matches(cycle.labels.labels, cycle.texts()),
                         constraint.honor_node_affinity, constraint.honor_node_taints,
                         counts_none});
  }
  return relations;
}

Pods pods_that_match(const Cycle& cycle, std::vector<AffinityTerm> terms, TextId topology_key,
                     std::int64_t weight) {
  for (AffinityTerm& term : terms) term.topology_key = 0;
  CountedPods counted;
  counted.terms = std::move(terms);
  return {cycle.cluster.counter(counted), topology_key, weight};
}

// Answers whether terms of other pods match this pod.
class Asked {
 public:
  explicit Asked(const Cycle& cycle)
      : cycle_(cycle),
        namespace_labels_(cycle.cluster.objects().namespace_labels(cycle.labels.namespace_name)) {}
  bool matched_by(TermId term) const {
    return cycle_.cluster.facts().term(term).matches(cycle_.labels, namespace_labels_,
                                                     cycle_.texts());
  }

 private:
  const Cycle& cycle_;
  const LabelSet& namespace_labels_;
};

// Adds the terms of other pods that match this one, from PodTerms number `first` on.
void add_terms_of_others(const Cycle& cycle, std::size_t first, Relations& relations) {
  const Profile& profile = cycle.profile;
  Cluster& cluster = cycle.cluster;
  const Asked asked(cycle);
  const bool filters = filters_with(profile, Plugin::kInterPodAffinity);
  const bool has_preferences =
      !cycle.pod.pod_affinity.preferred.empty() || !cycle.pod.pod_anti_affinity.preferred.empty();
  const bool scores = scores_with(profile, Plugin::kInterPodAffinity) &&
                      (has_preferences || !profile.ignore_preferred_terms_of_existing_pods);
  const auto add = [&](std::vector<Pods>& list, TermPlace place, TermId term, std::int64_t own,
                       std::int64_t weight) {
    if (!asked.matched_by(term)) return;
    CountedPods counted;
    counted.place = place;
    counted.term = term;
    counted.weight = own;
    list.push_back({cluster.counter(counted), cluster.facts().term(term).topology_key, weight});
  };
  for (const std::uint32_t id : cluster.facts().terms_that_may_match(cycle.labels, first)) {
    const PodTerms& terms = cluster.facts().terms(id);
    if (filters) {
      for (const TermId term : terms.required_anti_affinity) {
        add(relations.unwanted, TermPlace::kRequiredAntiAffinity, term, 0, 0);
      }
    }
    if (!scores) continue;
    if (profile.hard_pod_affinity_weight > 0) {
      for (const TermId term : terms.required_affinity) {
        add(relations.scored, TermPlace::kRequiredAffinity, term, 0,
            profile.hard_pod_affinity_weight);
      }
    }
    for (const WeightedTerm& weighted : terms.preferred) {
      add(relations.scored, TermPlace::kPreferred, weighted.term, weighted.weight, weighted.weight);
    }
  }
}

void remove_repeated(std::vector<Pods>& pods) {
  std::sort(pods.begin(), pods.end());
  pods.erase(std::unique(pods.begin(), pods.end()), pods.end());
}

bool add_own_terms(const Cycle& cycle, Relations& relations) {
  const Pod& pod = cycle.pod;
  const auto affinity = incoming_terms(cycle, pod.pod_affinity.required);
  const auto anti_affinity = incoming_terms(cycle, pod.pod_anti_affinity.required);
  if (!affinity || !anti_affinity) return false;
  for (const AffinityTerm& term : *affinity) {
    relations.wanted.push_back(pods_that_match(cycle, *affinity, term.topology_key, 0));
  }
  relations.wants_itself = std::all_of(
      affinity->begin(), affinity->end(),
      [&](const AffinityTerm& term) { return term.matches(cycle.labels, {}, cycle.texts()); });
  for (const AffinityTerm& term : *anti_affinity) {
    relations.unwanted.push_back(pods_that_match(cycle, {term}, term.topology_key, 0));
  }
  // Each preferred term of the pod itself counts, even if it is repeated.
  for (const int sign : {1, -1}) {
    const PodAffinity& side = sign > 0 ? pod.pod_affinity : pod.pod_anti_affinity;
    for (const WeightedPodAffinityTerm& weighted : side.preferred) {
      const auto terms = incoming_terms(cycle, {weighted.term});
      if (!terms) return false;
      relations.scored.push_back(pods_that_match(cycle, *terms, terms->front().topology_key,
                                                 std::int64_t{weighted.weight} * sign));
    }
  }
  return true;
}

}  // namespace

std::optional<Relations> make_relations(const Cycle& cycle) {
  const Profile& profile = cycle.profile;
  Relations relations;
  auto hard = spread_relations(cycle, true);
  auto soft = spread_relations(cycle, false);
  if (!hard || !soft) return std::nullopt;
  if (filters_with(profile, Plugin::kPodTopologySpread)) relations.hard = std::move(*hard);
  if (scores_with(profile, Plugin::kPodTopologySpread)) relations.soft = std::move(*soft);
  relations.replicas = replica_counter(cycle);
  add_terms_of_others(cycle, 0, relations);
  remove_repeated(relations.unwanted);
  remove_repeated(relations.scored);
  Relations own;
  if (!add_own_terms(cycle, own)) return std::nullopt;
  if (filters_with(profile, Plugin::kInterPodAffinity)) {
    relations.wanted = std::move(own.wanted);
    relations.wants_itself = own.wants_itself;
    relations.unwanted.insert(relations.unwanted.end(), own.unwanted.begin(), own.unwanted.end());
  }
  if (scores_with(profile, Plugin::kInterPodAffinity)) {
    relations.scored.insert(relations.scored.end(), own.scored.begin(), own.scored.end());
  }
  return relations;
}

bool has_new_relations(const Cycle& cycle, std::size_t first) {
  Relations relations;
  add_terms_of_others(cycle, first, relations);
  return !relations.unwanted.empty() || !relations.scored.empty();
}

RelatedPods::RelatedPods(const Cycle& cycle, const Relations& relations, bool scores)
    : cycle_(cycle),
      relations_(relations),
      node_version_(cycle.cluster.node_version()),
      spread_weight_(score_weight(cycle.profile, Plugin::kPodTopologySpread).value_or(0)),
      affinity_weight_(score_weight(cycle.profile, Plugin::kInterPodAffinity).value_or(0)),
      needs_all_labels_(!cycle.pod.spread_constraints.empty() || !cycle.profile.spread.system) {
  if (!relations.hard.empty()) {
    const std::vector<std::uint8_t> nodes = nodes_with_labels(cycle.cluster, relations.hard);
    for (const Relations::Spread& relation : relations.hard) {
      hard_.push_back(make_hard(relation, nodes));
    }
  }
  for (const Relations::Pods& pods : relations.wanted) {
    wanted_.push_back(domains_of(pods, wanted_sums_.emplace_back()));
  }
  for (const Relations::Pods& pods : relations.unwanted) {
    SumId sum = 0;
    const Domains domains = domains_of(pods, sum);
    (domains.single ? unwanted_on_node_ : unwanted_).push_back(domains);
  }
  if (scores && !relations.soft.empty()) {
    const std::vector<std::uint8_t> nodes =
        needs_all_labels_ ? nodes_with_labels(cycle.cluster, relations.soft)
                          : std::vector<std::uint8_t>(cycle.cluster.nodes().size(), 1);
    for (const Relations::Spread& relation : relations.soft) {
      soft_.push_back(make_soft(relation, nodes));
    }
  }
  if (scores) {
    SumId sum = 0;
    for (const Relations::Pods& pods : relations.scored) scored_.push_back(domains_of(pods, sum));
  }
  trait_count_ = hard_.size() + wanted_.size() + unwanted_.size() + soft_.size() + scored_.size();
  for (const Spread& spread : hard_) watch(spread.domains, spread.relation->counter);
  for (std::size_t i = 0; i < wanted_.size(); ++i) watch(wanted_[i], relations.wanted[i].counter);
  for (const Spread& spread : soft_) watch(spread.domains, spread.relation->counter);
  for (std::size_t i = 0; i < scored_.size(); ++i) watch(scored_[i], relations.scored[i].counter);
}

RelatedPods::~RelatedPods() {
  if (node_version_ != cycle_.cluster.node_version()) return;  // the sums have been dropped already
  for (const Spread& spread : hard_) cycle_.cluster.counters().remove_sum(spread.sum);
  for (const Spread& spread : soft_) {
    if (!spread.relation->by_hostname) cycle_.cluster.counters().remove_sum(spread.sum);
  }
}

// Only the traits of single domains change with the pods of a node.
void RelatedPods::watch(const Domains& domains, PodCounters::CounterId counter) {
  const bool is_known = std::any_of(watched_.begin(), watched_.end(), [&](const Watched& watched) {
    return watched.counter == counter;
  });
  if (!domains.single || is_known) return;
  watched_.push_back({counter, cycle_.cluster.counters().watch(counter).changes.count()});
}

std::optional<std::vector<NodeId>> RelatedPods::take_changed() {
  std::vector<NodeId> nodes;
  for (Watched& watched : watched_) {
    const NodeChanges& changes = cycle_.cluster.counters().watch(watched.counter).changes;
    const auto since = changes.since(watched.seen);
    if (!since) return std::nullopt;
    nodes.insert(nodes.end(), since->begin(), since->end());
    watched.seen = changes.count();
  }
  return nodes;
}

std::vector<std::uint8_t> nodes_with_labels(Cluster& cluster,
                                            const std::vector<Relations::Spread>& relations) {
  std::vector<std::uint8_t> nodes(cluster.nodes().size(), 1);
  for (const Relations::Spread& relation : relations) {
    const auto id = cluster.counters().topology(relation.topology_key, cluster.nodes());
    const Topology& topology = cluster.counters().topology(id);
    for (NodeId node = 0; node < nodes.size(); ++node) nodes[node] &= topology.has_label[node];
  }
  return nodes;
}

std::vector<std::uint8_t> eligible_nodes(const Cycle& cycle, const Relations::Spread& relation,
                                         const std::vector<std::uint8_t>& nodes,
                                         std::vector<NodeMatch>* selected) {
  const SpreadEligibility eligibility(cycle);
  SpreadConstraint constraint;
  constraint.honor_node_affinity = relation.honor_node_affinity;
  constraint.honor_node_taints = relation.honor_node_taints;
  const bool remembers =
      selected != nullptr && relation.honor_node_affinity && !relation.honor_node_taints;
  std::vector<std::uint8_t> eligible(nodes.size(), 0);
  for (NodeId node = 0; node < nodes.size(); ++node) {
    if (nodes[node] == 0) continue;
    NodeMatch unknown = NodeMatch::kUnknown;
    NodeMatch& match = remembers ? (*selected)[node] : unknown;
    if (match == NodeMatch::kUnknown) {
      const NodeState& state = cycle.cluster.node(node);
      const bool counts = state.exists && eligibility.counts(state, constraint);
      match = counts ? NodeMatch::kYes : NodeMatch::kNo;
    }
    eligible[node] = match == NodeMatch::kYes ? 1 : 0;
  }
  return eligible;
}

RelatedPods::Spread RelatedPods::make_hard(const Relations::Spread& relation,
                                           const std::vector<std::uint8_t>& nodes) {
  PodCounters& counters = cycle_.cluster.counters();
  const auto id = counters.topology(relation.topology_key, cycle_.cluster.nodes());
  Spread spread;
  spread.relation = &relation;
  spread.sum = counters.add_sum(relation.counter, id, eligible_nodes(cycle_, relation, nodes));
  const Topology& topology = counters.topology(id);
  spread.domains = {topology.has_label.data(), topology.domains.data(),
                    &counters.domain_pods(spread.sum), 0, !topology.is_shared};
  return spread;
}

RelatedPods::Spread RelatedPods::make_soft(const Relations::Spread& relation,
                                           const std::vector<std::uint8_t>& nodes) {
  PodCounters& counters = cycle_.cluster.counters();
  const auto id = counters.topology(relation.topology_key, cycle_.cluster.nodes());
  Spread spread;
  spread.relation = &relation;
  if (relation.by_hostname) {
    // Counts the pods of all nodes with this hostname, even if the node itself is not eligible.
    spread.domains = {counters.topology(id).has_label.data(), nullptr,
                      &counters.watch(relation.counter).pods, 0, true};
    return spread;
  }
  spread.sum = counters.add_sum(relation.counter, id, eligible_nodes(cycle_, relation, nodes));
  const Topology& topology = counters.topology(id);
  // The number of domains matters as well, so the trait must be the domain.
  spread.domains = {topology.has_label.data(), topology.domains.data(),
                    &counters.domain_pods(spread.sum), 0, false};
  spread.seen.resize(topology.size, 0);
  return spread;
}

RelatedPods::Domains RelatedPods::domains_of(const Relations::Pods& pods, SumId& sum) const {
  PodCounters& counters = cycle_.cluster.counters();
  const auto id = counters.topology(pods.topology_key, cycle_.cluster.nodes());
  sum = counters.label_sum(pods.counter, id);
  const Topology& topology = counters.topology(id);
  return {topology.has_label.data(), topology.domains.data(), &counters.domain_pods(sum),
          pods.weight, !topology.is_shared};
}

void RelatedPods::read_traits(NodeId node, std::int32_t* traits) const {
  for (const Spread& spread : hard_) *traits++ = spread.domains.trait(node);
  // It is enough that there is a pod.
  for (const Domains& domains : wanted_) {
    *traits++ = domains.single ? std::min(domains.trait(node), 1) : domains.trait(node);
  }
  for (const Domains& domains : unwanted_) *traits++ = domains.trait(node);
  for (const Spread& spread : soft_) *traits++ = spread.domains.trait(node);
  for (const Domains& domains : scored_) *traits++ = domains.trait(node);
}

void RelatedPods::look() {
  const PodCounters& counters = cycle_.cluster.counters();
  for (Spread& spread : hard_) {
    const Relations::Spread& relation = *spread.relation;
    const std::int64_t least = counters.domain_count(spread.sum) >= relation.min_domains
                                   ? counters.least_domain_pods(spread.sum)
                                   : 0;
    spread.most = relation.max_skew + least - (relation.selects_itself ? 1 : 0);
  }
  may_be_first_ =
      relations_.wants_itself && std::all_of(wanted_sums_.begin(), wanted_sums_.end(),
                                             [&](SumId sum) { return counters.total(sum) == 0; });
}

bool RelatedPods::allows(Traits traits) const {
  const std::int32_t* trait = traits.data();
  for (const Spread& spread : hard_) {
    if (*trait == kNoLabel || spread.domains.count(*trait) > spread.most) return false;
    ++trait;
  }
  bool all_there = true;
  for (const Domains& domains : wanted_) {
    if (*trait == kNoLabel) return false;
    if (domains.count(*trait) == 0) all_there = false;
    ++trait;
  }
  if (!all_there && !may_be_first_) return false;
  for (const Domains& domains : unwanted_) {
    if (*trait != kNoLabel && domains.count(*trait) > 0) return false;
    ++trait;
  }
  return true;
}

void RelatedPods::add_scores(std::vector<NodesAlike>& feasible) {
  if (!soft_.empty()) add_spread(feasible);
  if (!scored_.empty()) add_affinity(feasible);
}

void RelatedPods::add_spread(std::vector<NodesAlike>& feasible) {
  const std::size_t first = hard_.size() + wanted_.size() + unwanted_.size();
  constexpr std::int64_t kLeftOut = -1;
  raw_.assign(feasible.size(), 0);
  for (std::size_t i = 0; needs_all_labels_ && i < feasible.size(); ++i) {
    const Traits own = feasible[i].traits.subspan(first, soft_.size());
    if (std::find(own.begin(), own.end(), kNoLabel) != own.end()) raw_[i] = kLeftOut;
  }

  // One constraint after another, so that each sum is added up in their order.
  sums_.assign(feasible.size(), 0.0);
  for (std::size_t k = 0; k < soft_.size(); ++k) {
    const Domains& domains = soft_[k].domains;
    const double weight = topology_weight(count_domains(soft_[k], first + k, feasible));
    const auto allowance = static_cast<double>(soft_[k].relation->max_skew - 1);
    for (std::size_t i = 0; i < feasible.size(); ++i) {
      const std::int32_t trait = feasible[i].traits[first + k];
      if (trait == kNoLabel) continue;
      sums_[i] += multiply_add(static_cast<double>(domains.count(trait)), weight, allowance);
    }
  }

  std::int64_t min = std::numeric_limits<std::int64_t>::max();
  std::int64_t max = 0;
  for (std::size_t i = 0; i < feasible.size(); ++i) {
    if (raw_[i] == kLeftOut) continue;
    raw_[i] = rounded_spread(sums_[i]);
    min = std::min(min, raw_[i]);
    max = std::max(max, raw_[i]);
  }
  for (std::size_t i = 0; i < feasible.size(); ++i) {
    if (raw_[i] == kLeftOut) continue;
    feasible[i].total += normalized_spread(raw_[i], min, max) * spread_weight_;
  }
}

// The number of domains that the feasible nodes are in, without nodes that have no score (see
// raw_).
std::size_t RelatedPods::count_domains(Spread& spread, std::size_t trait,
                                       const std::vector<NodesAlike>& feasible) {
  std::size_t size = 0;
  ++decision_;
  for (std::size_t i = 0; i < feasible.size(); ++i) {
    if (raw_[i] < 0) continue;
    if (spread.relation->by_hostname) {
      size += static_cast<std::size_t>(feasible[i].nodes);
      continue;
    }
    // A node without the label counts as if its value were "", which is domain 0.
    const std::int32_t domain = std::max(feasible[i].traits[trait], 0);
    std::uint32_t& seen = spread.seen[static_cast<std::size_t>(domain)];
    if (seen != decision_) ++size;
    seen = decision_;
  }
  return size;
}

void RelatedPods::add_affinity(std::vector<NodesAlike>& feasible) {
  const std::size_t first = trait_count_ - scored_.size();
  raw_.assign(feasible.size(), 0);
  for (std::size_t i = 0; i < feasible.size(); ++i) {
    for (std::size_t k = 0; k < scored_.size(); ++k) {
      const std::int32_t trait = feasible[i].traits[first + k];
      if (trait != kNoLabel) raw_[i] += scored_[k].weight * scored_[k].count(trait);
    }
  }
  const auto [min, max] = std::minmax_element(raw_.begin(), raw_.end());
  const std::int64_t least = *min;
  const std::int64_t most = *max;
  if (least == most) return;
  for (std::size_t i = 0; i < feasible.size(); ++i) {
    feasible[i].total += normalized_affinity(raw_[i], least, most) * affinity_weight_;
  }
}

}  // namespace tightfit::schedule
