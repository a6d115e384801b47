// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/decide.hpp"

#include <algorithm>
#include <utility>

#include "schedule/plugins/plugins.hpp"
#include "schedule/plugins/replica_facts.hpp"

namespace tightfit::schedule {

namespace {

// Filters nodes from the start index on until one more than wanted is feasible, or from 1.38 on as
// many as wanted. Returns false on an error.
bool walk(const Cycle& cycle, NodeFilters& filters, std::size_t start, Account& account) {
  const std::vector<NodeId>& nodes = filters.only() ? *filters.only() : cycle.cluster.order();
  const std::size_t wanted =
      anything_scores(cycle.profile) ? wanted_nodes(cycle.profile, nodes.size()) : 1;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const NodeId node = nodes[(start + i) % nodes.size()];
    ++account.visited;
    std::optional<Refusal> refusal = filters.refuse(node);
    if (!refusal) {
      if (account.feasible.size() == wanted) break;
      account.feasible.push_back(node);
      if (account.feasible.size() == wanted && cycle.profile.semantics >= Semantics::k138) break;
      continue;
    }
    const bool failed = refusal->verdict.code == Code::kError;
    add_refusal(account, node, std::move(*refusal));
    if (failed) return false;
  }
  return true;
}

// The next random number of the series that begins with the seed.
std::uint64_t next_random(std::uint64_t& seed) noexcept {
  seed += 0x9E3779B97F4A7C15u;
  return mix(mix(0, seed), seed >> 32);
}

}  // namespace

bool anything_scores(const Profile& profile) noexcept {
  return !profile.score.empty() || profile.unmodelled_scores;
}

std::size_t random_tie(std::size_t ties, Memory& memory) { return next_random(memory.seed) % ties; }

std::size_t choose_winner(const std::vector<std::int64_t>& totals, Semantics semantics,
                          Memory& memory) {
  if (semantics >= Semantics::k135) return heap_top(totals);
  const std::vector<std::size_t> places = best_places(totals);
  return places[random_tie(places.size(), memory)];
}

std::size_t wanted_nodes(const Profile& profile, std::size_t nodes) noexcept {
  constexpr std::size_t kLeast = 100;
  if (nodes < kLeast) return nodes;
  auto percentage = static_cast<std::size_t>(profile.percentage_of_nodes_to_score);
  if (percentage == 0) percentage = nodes / 125 >= 45 ? 5 : 50 - nodes / 125;
  return std::max(kLeast, nodes * percentage / 100);
}

Decision decide(Cluster& cluster, const Profile& profile, const Pod& pod, Memory& memory,
                Account* account) {
  Account own;
  Account& told = account != nullptr ? *account : own;
  told = Account{};
  if (cluster.node_count() == 0) return {Outcome::kNoNodes, kNoNode, 0, 0};

  const Cycle cycle = make_cycle(cluster, profile, pod);
  NodeFilters filters(cycle);
  told.narrowed_by = filters.narrowed_by();
  if (filters.refused_pod()) {
    told.refused_pod = filters.refused_pod();
    const bool failed = told.refused_pod->verdict.code == Code::kError;
    return {failed ? Outcome::kError : Outcome::kUnschedulable, kNoNode, 0, 0};
  }

  if (const auto node = cluster.find_node(pod.nominated_node_name)) {
    told.nominated = NominatedNode{*node, filters.refuse(*node)};
    if (!told.nominated->refusal) {
      told.feasible = {*node};
      told.visited = 1;
      return {Outcome::kScheduled, *node, 1, 1, 1};
    }
  }

  // In upstream a list of named nodes has a random order.
  const std::size_t start = memory.next_start;
  const bool walked = walk(cycle, filters, filters.only() ? 0 : start, told);
  const std::size_t evaluated =
      told.feasible.size() + told.refused.size() + (tried_nominated_alone(told) ? 1 : 0);
  // The search for the next pod begins with the node at which a plugin failed.
  memory.next_start = (start + evaluated - (walked ? 0 : 1)) % cluster.node_count();
  if (!walked) return {Outcome::kError, kNoNode, 0, 0};
  if (told.feasible.empty()) return {Outcome::kUnschedulable, kNoNode, evaluated, 0};

  std::size_t winner = 0;
  std::size_t tied = 1;
  if (told.feasible.size() > 1 && anything_scores(profile)) {
    NodeScores scores = score_nodes(cycle, told.feasible);
    if (scores.failure) {
      told.refused_pod = std::move(scores.failure);
      return {Outcome::kError, kNoNode, 0, 0};
    }
    told.scores = std::move(scores.plugins);
    told.totals = std::move(scores.totals);
    winner = choose_winner(told.totals, profile.semantics, memory);
    tied = count_ties(told.totals, winner);
  }
  return {Outcome::kScheduled, told.feasible[winner], evaluated, told.feasible.size(), tied};
}

std::size_t count_ties(const std::vector<std::int64_t>& totals, std::size_t winner) {
  return static_cast<std::size_t>(std::count(totals.begin(), totals.end(), totals[winner]));
}

std::vector<std::size_t> best_places(const std::vector<std::int64_t>& totals) {
  const std::int64_t best = *std::max_element(totals.begin(), totals.end());
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < totals.size(); ++i) {
    if (totals[i] == best) places.push_back(i);
  }
  return places;
}

std::size_t heap_top(const std::vector<std::int64_t>& totals) {
  std::size_t top = 0;
  for (std::size_t i = 1; i < totals.size(); ++i) {
    const bool is_better = totals[i] > totals[top] ||
                           (totals[i] == totals[top] && preorder_key(i) < preorder_key(top));
    if (is_better) top = i;
  }
  return top;
}

ScorePlan prepare_score(Plugin plugin, const Cycle& cycle, const std::vector<NodeId>& feasible,
                        bool prepared) {
  switch (plugin) {
    case Plugin::kTaintToleration:
      return score_taint_toleration(cycle);
    case Plugin::kNodeAffinity:
      return score_node_affinity(cycle, prepared);
    case Plugin::kNodeResourcesFit:
      return score_node_resources_fit(cycle);
    case Plugin::kPodTopologySpread:
      return score_pod_topology_spread(cycle, feasible);
    case Plugin::kInterPodAffinity:
      return score_inter_pod_affinity(cycle);
    case Plugin::kNodeResourcesBalancedAllocation:
      return score_node_resources_balanced_allocation(cycle, prepared);
    case Plugin::kImageLocality:
      return score_image_locality(cycle);
    case Plugin::kVolumeBinding:
      return score_volume_binding(cycle, feasible);
    case Plugin::kDynamicResources:
      return score_dynamic_resources(cycle);
    case Plugin::kTightFitReplicas:
      return score_tightfit_replicas(cycle, prepared);
    case Plugin::kNodeName:
    case Plugin::kNodeUnschedulable:
    case Plugin::kNodePorts:
    case Plugin::kVolumeRestrictions:
    case Plugin::kNodeVolumeLimits:
    case Plugin::kVolumeZone:
    case Plugin::kNodeDeclaredFeatures:
      break;
  }
  return {};
}

bool needs_pre_score(Plugin plugin) {
  return plugin == Plugin::kTaintToleration || plugin == Plugin::kPodTopologySpread ||
         plugin == Plugin::kInterPodAffinity;
}

NodeScores score_nodes(const Cycle& cycle, const std::vector<NodeId>& feasible) {
  const Profile& profile = cycle.profile;
  NodeScores scores;
  scores.totals.assign(feasible.size(), 0);
  const auto is_scored = [&](Plugin plugin) {
    return std::any_of(profile.score.begin(), profile.score.end(),
                       [plugin](const ScorePlugin& scorer) { return scorer.plugin == plugin; });
  };
  // A plugin can also fail in preScore.
  for (const Plugin plugin : profile.pre_score) {
    if (is_scored(plugin)) continue;
    const ScorePlan plan = prepare_score(plugin, cycle, feasible, /*prepared=*/true);
    if (!plan.verdict.ok()) {
      scores.failure = Refusal{plugin, plan.verdict, {}};
      return scores;
    }
  }
  for (const ScorePlugin& scorer : profile.score) {
    const bool prepared = std::find(profile.pre_score.begin(), profile.pre_score.end(),
                                    scorer.plugin) != profile.pre_score.end();
    ScorePlan plan;
    if (!prepared && needs_pre_score(scorer.plugin)) {
      plan.verdict = {Code::kError, Reason::kNoPreparation};
    } else {
      plan = prepare_score(scorer.plugin, cycle, feasible, prepared);
    }
    if (!plan.verdict.ok()) {
      scores = NodeScores{};
      scores.failure = Refusal{scorer.plugin, plan.verdict, {}};
      return scores;
    }
    if (plan.scorer == nullptr) continue;
    PluginScores& plugin = scores.plugins.emplace_back();
    plugin.plugin = scorer.plugin;
    plugin.weight = scorer.weight;
    for (const NodeId node : feasible) plugin.raw.push_back(plan.scorer->score(node));
    plugin.normalized = plugin.raw;
    plan.scorer->normalize(feasible, plugin.normalized);
    for (std::size_t i = 0; i < feasible.size(); ++i) {
      scores.totals[i] += plugin.normalized[i] * scorer.weight;
    }
  }
  return scores;
}

}  // namespace tightfit::schedule
