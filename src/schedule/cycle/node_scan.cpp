// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/node_scan.hpp"

#include <algorithm>
#include <utility>

namespace tightfit::schedule {
namespace {

// The plugins that read a pod's claims, which differ between the pods of a workload.
bool reads_claims(Plugin plugin) {
  return plugin == Plugin::kVolumeRestrictions || plugin == Plugin::kNodeVolumeLimits ||
         plugin == Plugin::kVolumeBinding || plugin == Plugin::kVolumeZone;
}

}  // namespace

bool NodeScan::prepare(const Cycle& cycle, const Known& known) {
  cycle_ = &cycle;
  known_.emplace(known);
  all_filters_.reset();
  is_counted_ = false;
  return prepare_claims();
}

std::optional<Decision> NodeScan::decide(const Cycle& cycle, const Known& known, Memory& memory) {
  if (!prepare(cycle, known)) {
    return std::nullopt;
  }
  Cluster& cluster = cycle.cluster;

  const std::optional<NodeId> nominated = cycle.pod.nominated_node_name.empty()
                                              ? std::nullopt
                                              : cluster.find_node(cycle.pod.nominated_node_name);
  if (nominated && accepts(*nominated)) {
    return Decision{Outcome::kScheduled, *nominated, 1, 1, 1};
  }

  const std::size_t nodes = cluster.node_count();
  const std::size_t start = memory.next_start % nodes;
  const bool scores = anything_scores(cycle.profile);
  std::size_t evaluated = search(start, scores ? wanted_nodes(cycle.profile, nodes) : 1);
  if (nominated && (cluster.places()[*nominated] + nodes - start) % nodes >= evaluated) {
    ++evaluated;
  }
  Decision decision{Outcome::kUnschedulable, kNoNode, evaluated, feasible_.size(), 0};
  if (feasible_.size() == 1) {
    decision = {Outcome::kScheduled, feasible_.front(), evaluated, 1, 1};
  } else if (!feasible_.empty()) {
    if (!score()) {
      return std::nullopt;
    }
    const std::size_t winner = choose_winner(totals_, cycle.profile.semantics, memory);
    decision = {Outcome::kScheduled, feasible_[winner], evaluated, feasible_.size(),
                count_ties(totals_, winner)};
  }
  memory.next_start = (start + evaluated) % nodes;
  return decision;
}

bool NodeScan::prepare_claims() {
  claim_filters_.clear();
  for (const Plugin plugin : cycle_->profile.filter) {
    if (!reads_claims(plugin)) {
      continue;
    }
    FilterPlan plan = prepare_filter(plugin, *cycle_);
    if (!plan.verdict.ok() || plan.node_names) {
      return false;
    }
    if (plan.filter != nullptr) {
      claim_filters_.push_back(std::move(plan.filter));
    }
  }
  // The later ones refuse more nodes, for less work.
  std::reverse(claim_filters_.begin(), claim_filters_.end());
  return true;
}

// Fills feasible_. The search ends at the first feasible node too many, or from 1.38 on after the
// last one that is wanted. Returns how many nodes came before that end.
std::size_t NodeScan::search(std::size_t start, std::size_t wanted) {
  constexpr std::size_t kLeastAtOnce = 32;
  Cluster& cluster = cycle_->cluster;
  const std::vector<NodeId>& open = known_->rules.open();
  feasible_.clear();
  has_room_ = false;
  std::size_t next = first_from(cluster, open, start);
  for (std::size_t left = is_still_roomless() ? 0 : open.size();
       left > 0 && feasible_.size() <= wanted;) {
    next = next == open.size() ? 0 : next;
    const std::size_t found = feasible_.size();
    const std::size_t count =
        std::min({left, open.size() - next, std::max(kLeastAtOnce, wanted + 1 - found)});
    feasible_.insert(feasible_.end(), open.data() + next, open.data() + next + count);
    feasible_.resize(found + keep_feasible(std::span(feasible_).subspan(found)).size());
    next += count;
    left -= count;
  }
  if (known_->roomless != nullptr) {
    *known_->roomless =
        has_room_ ? Roomless() : Roomless{cluster.changes().count(), cluster.node_version()};
  }
  const std::size_t nodes = cluster.node_count();
  if (feasible_.size() >= wanted && cycle_->profile.semantics >= Semantics::k138) {
    feasible_.resize(wanted);
    return (cluster.places()[feasible_.back()] + nodes - start) % nodes + 1;
  }
  if (feasible_.size() <= wanted) {
    return nodes;
  }
  const std::size_t end = cluster.places()[feasible_[wanted]];
  feasible_.resize(wanted);
  return (end + nodes - start) % nodes;
}

std::span<const NodeId> NodeScan::first_accepted(std::size_t count) {
  search(0, count);
  return feasible_;
}

// In a full cluster few nodes change between two pods of a kind.
bool NodeScan::is_still_roomless() {
  const Cluster& cluster = cycle_->cluster;
  const Roomless* const last = known_->roomless;
  if (last == nullptr || !last->changes || last->node_version != cluster.node_version()) {
    return false;
  }
  const auto changed = cluster.changes().since(*last->changes);
  return changed && changed->size() < known_->rules.open().size() / 4 &&
         std::none_of(changed->begin(), changed->end(), [&](NodeId node) {
           return known_->rules.allows(node) && !known_->worth.keep_fitting({&node, 1}).empty();
         });
}

std::span<NodeId> NodeScan::keep_feasible(std::span<NodeId> nodes) {
  nodes = known_->worth.keep_fitting(nodes);
  if (nodes.empty()) {
    return nodes;
  }
  has_room_ = true;
  if (!std::exchange(is_counted_, true)) {
    related_.count(*cycle_, known_->relations, known_->rules);
  }
  nodes = related_.keep_allowed(nodes);
  for (const auto& filter : claim_filters_) {
    nodes = keep_nodes(nodes, [&](NodeId node) { return filter->filter(node).ok(); });
  }
  if (cycle_->cluster.has_nominated_pods()) {
    nodes = keep_nodes(nodes, [&](NodeId node) { return fits_beside_nominated(node); });
  }
  return nodes;
}

// For a node where the pod fits without the nominated pods. Most of them only take room.
bool NodeScan::fits_beside_nominated(NodeId node) {
  const Cluster& cluster = cycle_->cluster;
  const std::vector<Nomination>& nominations = cluster.nominations(node);
  if (nominations.empty()) {
    return true;
  }
  const FitRequest* const request = known_->worth.fit_request();
  if (request != nullptr) {
    room_.measure(*request, cluster, node);
  }
  room_.count_nominated(*cycle_, node);
  if (request != nullptr && !room_.fits()) {
    return false;
  }
  const auto heeds = [&](const Nomination& nomination) {
    const PodState& other = nomination.state;
    const auto needs_it_there = [&](const auto& filter) {
      return !filter->counts_nominated() && filter->heeds(other);
    };
    return counts_as_nominated(*cycle_, nomination) &&
           ((!cycle_->pod.host_ports.empty() && !cluster.facts().load(other.load).ports.empty()) ||
            related_.heeds(other) ||
            std::any_of(claim_filters_.begin(), claim_filters_.end(), needs_it_there));
  };
  if (std::none_of(nominations.begin(), nominations.end(), heeds)) {
    return std::all_of(claim_filters_.begin(), claim_filters_.end(), [&](const auto& filter) {
      return !filter->counts_nominated() || filter->filter_beside_nominated(node).ok();
    });
  }
  if (all_filters_ == nullptr) {
    all_filters_ = std::make_unique<NodeFilters>(*cycle_);
  }
  return !all_filters_->refuse(node);
}

// REQUIRES: ranks_nodes() has read the pod.
void NodeScan::add_ranked_scores() {
  const Profile& profile = cycle_->profile;
  const bool has_rules = has_replica_rule(profile) || domains_.find_domains(*cycle_);
  if (has_rules) {
    known_->worth.mark_avoided(feasible_, facts_.read_nodes(*cycle_, feasible_));
  }
  const DomainQuestion& domains = domains_.ask(*cycle_, facts_, feasible_);
  const auto rank = [&](std::span<std::uint8_t> scores) {
    if (const auto counter = known_->relations.replicas) {
      replicas_.count(cycle_->cluster, profile, *counter, feasible_);
      replicas_.limit(scores);
    }
    if (!has_rules) return;
    rank_with_domains(domains, facts_.pod(), facts_.nodes(), scores);
  };
  known_->worth.add_ranked_scores(feasible_, rank, totals_.data());
  const std::int64_t weight = score_weight(profile, Plugin::kTightFitReplicas).value_or(0);
  if (weight == 0 || !profile.protects_replicas || !ranks_before_preferences(cycle_->pod)) return;
  std::vector<std::uint8_t> points(feasible_.size());
  spread_with_domains(domains, facts_.pod(), facts_.nodes(), points);
  for (std::size_t i = 0; i < points.size(); ++i) totals_[i] += points[i] * weight;
}

// Fills totals_, less what all nodes get alike. Returns false if a plugin fails.
bool NodeScan::score() {
  totals_.assign(feasible_.size(), 0);
  if (ranks_nodes(*cycle_, *known_)) {
    add_ranked_scores();
  } else {
    known_->worth.add_scores(feasible_, totals_.data());
  }
  known_->rules.add_scores(known_->worth, feasible_, totals_.data());
  related_.add_scores(feasible_, totals_.data());
  for (const auto& [plugin, weight] : cycle_->profile.score) {
    if (plugin != Plugin::kImageLocality && !reads_claims(plugin)) {
      continue;
    }
    const ScorePlan plan =
        prepare_score(plugin, *cycle_, feasible_, contains(cycle_->profile.pre_score, plugin));
    if (!plan.verdict.ok()) {
      return false;
    }
    if (plan.scorer == nullptr || plan.same_for_all) {
      continue;
    }
    scores_.clear();
    for (const NodeId node : feasible_) {
      scores_.push_back(plan.scorer->score(node));
    }
    plan.scorer->normalize(feasible_, scores_);
    for (std::size_t i = 0; i < scores_.size(); ++i) {
      totals_[i] += scores_[i] * weight;
    }
  }
  return true;
}

}  // namespace tightfit::schedule
