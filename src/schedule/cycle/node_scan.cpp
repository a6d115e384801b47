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

// The first of the nodes, which are in the scheduler's order, that has this place or a later one.
std::size_t first_from(Cluster& cluster, const std::vector<NodeId>& nodes, std::size_t place) {
  const std::vector<std::uint32_t>& places = cluster.places();
  const auto found = std::partition_point(nodes.begin(), nodes.end(),
                                          [&](NodeId node) { return places[node] < place; });
  return static_cast<std::size_t>(found - nodes.begin());
}

}  // namespace

std::optional<Decision> NodeScan::decide(const Cycle& cycle, const Known& known, Memory& memory) {
  cycle_ = &cycle;
  known_ = &known;
  all_filters_.reset();
  if (!prepare_claims()) {
    return std::nullopt;
  }
  related_.count(cycle, known.relations, known.rules);
  Cluster& cluster = cycle.cluster;

  const std::optional<NodeId> nominated = cycle.pod.nominated_node_name.empty()
                                              ? std::nullopt
                                              : cluster.find_node(cycle.pod.nominated_node_name);
  if (nominated) {
    const std::vector<NodeId>& open = known.rules.open();
    const std::size_t at = first_from(cluster, open, cluster.places()[*nominated]);
    NodeId node = *nominated;
    if (at < open.size() && open[at] == node && !keep_feasible({&node, 1}).empty()) {
      return Decision{Outcome::kScheduled, node, 1, 1, 1};
    }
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
  std::size_t next = first_from(cluster, open, start);
  for (std::size_t left = open.size(); left > 0 && feasible_.size() <= wanted;) {
    next = next == open.size() ? 0 : next;
    const std::size_t found = feasible_.size();
    const std::size_t count =
        std::min({left, open.size() - next, std::max(kLeastAtOnce, wanted + 1 - found)});
    feasible_.insert(feasible_.end(), open.data() + next, open.data() + next + count);
    feasible_.resize(found + keep_feasible(std::span(feasible_).subspan(found)).size());
    next += count;
    left -= count;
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

std::span<NodeId> NodeScan::keep_feasible(std::span<NodeId> nodes) {
  nodes = related_.keep_allowed(known_->worth.keep_fitting(nodes));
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
  bool is_heeded = false;
  for (const Nomination& nomination : nominations) {
    if (!counts_as_nominated(*cycle_, nomination)) {
      continue;
    }
    const PodState& other = nomination.state;
    const PodLoad& load = cluster.facts().load(other.load);
    room_.count(load, 1);
    is_heeded = is_heeded || (!load.ports.empty() && !cycle_->pod.host_ports.empty()) ||
                related_.heeds(other) ||
                std::any_of(claim_filters_.begin(), claim_filters_.end(),
                            [&](const auto& filter) { return filter->heeds(other); });
  }
  if (request != nullptr && !room_.fits()) {
    return false;
  }
  if (is_heeded && all_filters_ == nullptr) {
    all_filters_ = std::make_unique<NodeFilters>(*cycle_);
  }
  return !is_heeded || !all_filters_->refuse(node);
}

// Fills totals_, less what all nodes get alike. Returns false if a plugin fails.
bool NodeScan::score() {
  totals_.assign(feasible_.size(), 0);
  known_->worth.add_scores(feasible_, totals_.data());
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
