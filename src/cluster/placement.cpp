// SPDX-License-Identifier: Apache-2.0
#include "cluster/placement.hpp"

#include <algorithm>
#include <cstdlib>
#include <numeric>
#include <utility>

#include "cluster/kubelet.hpp"
#include "cluster/node_fit.hpp"
#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/device_columns.hpp"

namespace tightfit {
namespace {

void rank_nodes(Placement& placement) {
  const schedule::Account& account = placement.account;
  if (!placement.placed()) return;
  if (account.feasible.empty()) {  // only the nominated node was tried
    placement.account.feasible.push_back(placement.decision.node);
  }
  std::vector<std::size_t>& ranking = placement.ranking;
  ranking.resize(account.feasible.size());
  std::iota(ranking.begin(), ranking.end(), std::size_t{0});
  const auto& totals = account.totals;
  if (!totals.empty()) {
    std::stable_sort(ranking.begin(), ranking.end(),
                     [&](std::size_t a, std::size_t b) { return totals[a] > totals[b]; });
  }
  const auto chosen = std::find_if(ranking.begin(), ranking.end(), [&](std::size_t place) {
    return account.feasible[place] == placement.decision.node;
  });
  std::rotate(ranking.begin(), chosen, chosen + 1);
  placement.tied = 1;
  while (!totals.empty() && placement.tied < ranking.size() &&
         totals[ranking[placement.tied]] == totals[ranking[0]]) {
    ++placement.tied;
  }
}

// The node at which the search begins is known only if no plugin scores: then kube-scheduler takes
// the first feasible node, and the next search begins after it.
std::size_t next_start(SnapshotCluster& cluster, const schedule::Profile& profile) {
  if (schedule::anything_scores(profile)) return 0;
  const SnapshotPod* last = nullptr;
  for (const SnapshotPod& pod : cluster.snapshot().pods) {
    if (pod.node_name.empty() || pod.scheduler_name != profile.scheduler_name) continue;
    if (last == nullptr || pod.start_time >= last->start_time) last = &pod;
  }
  if (last == nullptr) return 0;
  const std::vector<schedule::NodeId>& order = cluster.scheduled().order();
  const auto node = cluster.scheduled().find_node(last->node_name);
  const auto place = std::find(order.begin(), order.end(), node.value_or(schedule::kNoNode));
  if (place == order.end()) return 0;
  return static_cast<std::size_t>(place - order.begin() + 1) % order.size();
}

}  // namespace

std::optional<std::int64_t> Placement::total(std::size_t rank) const {
  if (account.totals.empty()) return std::nullopt;
  return account.totals[ranking[rank]];
}

std::optional<std::size_t> Placement::rank_of(schedule::NodeId node) const {
  for (std::size_t rank = 0; rank < ranking.size(); ++rank) {
    if (account.feasible[ranking[rank]] == node) return rank;
  }
  return std::nullopt;
}

Placement place(SnapshotCluster& cluster, const SnapshotPod& pod,
                const schedule::Profile& profile) {
  const PodAside aside(cluster, pod);
  return place(cluster, pod, waiting_pod(pod), profile);
}

Placement place(SnapshotCluster& cluster, const SnapshotPod& pod, schedule::Pod asked,
                const schedule::Profile& profile) {
  Placement placement;
  placement.pod = &pod;
  placement.asked = std::move(asked);
  placement.profile = &profile;
  count_claimed_devices(cluster.scheduled(), profile, placement.asked);
  if (pod.pinned && !is_static(pod) && !pod.node_name.empty()) {
    placement.kubelet = std::make_shared<const schedule::Profile>(kubelet_profile(profile));
    placement.profile = placement.kubelet.get();
    placement.asked = kubelet_pod(std::move(placement.asked), pod.node_name);
  }
  schedule::Memory memory{next_start(cluster, profile), {}};
  placement.decision = schedule::decide(cluster.scheduled(), *placement.profile, placement.asked,
                                        memory, &placement.account);
  schedule::Account& account = placement.account;
  if (account.feasible.size() == 1 && !placement.kubelet) {
    schedule::NodeScores scores =
        schedule::score_nodes(make_cycle(cluster, profile, placement.asked), account.feasible);
    account.scores = std::move(scores.plugins);
    if (!account.scores.empty()) account.totals = std::move(scores.totals);
  }
  rank_nodes(placement);
  return placement;
}

schedule::Cycle make_cycle(SnapshotCluster& cluster, const schedule::Profile& profile,
                           const schedule::Pod& asked) {
  return make_cycle(cluster.scheduled(), profile, asked);
}

void look_at_rest(SnapshotCluster& cluster, Placement& placement) {
  schedule::Account& account = placement.account;
  const std::vector<schedule::NodeId>& order = cluster.scheduled().order();
  // The last node that was tried is feasible, too, and ended the search.
  const std::size_t looked_at = account.feasible.size() + account.refused.size();
  const bool is_narrowed = !account.narrowed_by.empty();
  if (account.visited == looked_at && !is_narrowed) return;
  const schedule::Cycle cycle = make_cycle(cluster, *placement.profile, placement.asked);
  schedule::NodeFilters filters(cycle);
  const auto& only = filters.only();
  for (std::size_t i = is_narrowed ? 0 : looked_at; i < order.size(); ++i) {
    if (is_narrowed && only && std::binary_search(only->begin(), only->end(), order[i])) continue;
    std::optional<schedule::Refusal> refusal = filters.refuse(order[i]);
    if (!refusal) {
      placement.passed_over.push_back(order[i]);
    } else {
      schedule::add_refusal(account, order[i], std::move(*refusal));
    }
  }
}

void rank_too(SnapshotCluster& cluster, Placement& placement, schedule::NodeId node) {
  std::erase(placement.passed_over, node);
  schedule::Account& account = placement.account;
  account.feasible.push_back(node);
  schedule::NodeScores scores = schedule::score_nodes(
      make_cycle(cluster, *placement.profile, placement.asked), account.feasible);
  account.scores = std::move(scores.plugins);
  account.totals = account.scores.empty() ? std::vector<std::int64_t>() : std::move(scores.totals);
  rank_nodes(placement);
}

std::vector<PluginDuel> compare(const Placement& placement, std::size_t first, std::size_t second) {
  std::vector<PluginDuel> duels;
  for (const schedule::PluginScores& scores : placement.account.scores) {
    duels.push_back({scores.plugin, scores.weight, scores.normalized[placement.ranking[first]],
                     scores.normalized[placement.ranking[second]]});
  }
  std::stable_sort(duels.begin(), duels.end(), [](const PluginDuel& a, const PluginDuel& b) {
    return std::abs(a.lead()) > std::abs(b.lead());
  });
  return duels;
}

std::optional<FitInfluence> find_fit_influence(const Placement& placement) {
  const schedule::Account& account = placement.account;
  const auto fit = std::find_if(account.scores.begin(), account.scores.end(), [](const auto& one) {
    return one.plugin == schedule::Plugin::kNodeResourcesFit;
  });
  if (fit == account.scores.end() || placement.ranking.size() < 2) return std::nullopt;
  const std::vector<std::int64_t>& own = fit->normalized;
  const auto [low, high] = std::minmax_element(own.begin(), own.end());
  const auto others = [&](std::size_t place) {
    return account.totals[place] - own[place] * fit->weight;
  };

  FitInfluence influence;
  influence.weight = fit->weight;
  influence.own_spread = (*high - *low) * fit->weight;
  // The ranking is by totals, so the first node with the highest score is the best one of those.
  const auto favourite =
      std::find_if(placement.ranking.begin(), placement.ranking.end(),
                   [&, best = *high](std::size_t place) { return own[place] == best; });
  influence.favourite = static_cast<std::size_t>(favourite - placement.ranking.begin());
  influence.outvoted = own[placement.ranking[0]] != *high;
  std::int64_t least = others(*favourite);
  std::int64_t most = least;
  for (std::size_t place = 0; place < own.size(); ++place) {
    least = std::min(least, others(place));
    most = std::max(most, others(place));
    if (own[place] == *high) continue;
    // At least one point above `place`.
    const std::int64_t behind = others(place) - others(*favourite);
    if (behind >= 0) {
      influence.deciding = std::max(influence.deciding, behind / (*high - own[place]) + 1);
    }
  }
  influence.other_spread = most - least;
  return influence;
}

}  // namespace tightfit
