// SPDX-License-Identifier: Apache-2.0
#include "choice/preferences.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "api/workload_kind.hpp"
#include "core/score_bands.hpp"

namespace tightfit {
namespace {

// Drops all rows but those of the best rank, and returns whether it has dropped any. Both loops
// have no branch, so that compilers use vector instructions.
bool keep_best_rank(std::span<const std::uint16_t> ranks, std::span<RowKey> keys) noexcept {
  std::int16_t best = INT16_MAX;
  for (std::size_t row = 0; row < ranks.size(); ++row) {
    best = std::min(best, static_cast<std::int16_t>(ranks[row] | (keys[row] == 0 ? INT16_MAX : 0)));
  }
  RowKey dropped = 0;
  for (std::size_t row = 0; row < ranks.size(); ++row) {
    const auto worse = static_cast<RowKey>(
        keys[row] & (ranks[row] == static_cast<std::uint16_t>(best) ? 0 : UINT16_MAX));
    dropped |= worse;
    keys[row] ^= worse;
  }
  return dropped != 0;
}

}  // namespace

Preferences::Preferences(const NodeSet& nodes, const SinglePod& pod, const PodRow& wants,
                         const PlacedReplicas& replicas)
    : nodes_(nodes), replicas_(replicas) {
  const schedule::Profile& profile = nodes.profile();
  for (const RowReplicas& each : replicas.rows) placed_ += each.pods;
  const WorkloadKind kind = workload_kind_of(pod.in(profile.semantics));
  if (profile.protects_replicas && has_replicas(kind)) {
    replica_ = {.placed = placed_,
                .lone_nodes = static_cast<std::int32_t>(
                    std::ranges::count(replicas.rows, 1, &RowReplicas::pods)),
                .is_stateful = kind == WorkloadKind::kStateful};
  }
  for (std::size_t i = 0; i < wants.policy.resources.size(); ++i) {
    if (avoids_nodes_with(profile, wants.policy.resources[i], wants.request[i])) {
      avoided_.push_back(nodes.table(wants.number).allocatable(i));
    }
  }
}

Preferences::InDomains Preferences::count_by(std::string_view key) const {
  const auto given = std::ranges::find(replicas_.domains, key, &DomainColumn::key);
  const DomainColumn& column = given == replicas_.domains.end() ? nodes_.domains(key) : *given;
  InDomains counted{column.domains(), std::vector<std::int32_t>(column.domain_count())};
  for (const auto [row, pods] : replicas_.rows) counted.replicas[counted.of_row[row]] += pods;
  return counted;
}

// Most rows have no replica, so the rule is asked only twice for each zone and once for each other
// row.
std::vector<std::uint16_t> Preferences::ranks_of_rows() const {
  const InDomains zones = count_by(kZoneTopology);
  const auto rank = [&](std::int32_t on_node, std::int32_t in_zone, bool is_avoided) {
    const std::int32_t counts = replica_.placed > 0 ? 1 : 0;
    return rank_by(kAfterPreferences, replica_, {counts * on_node, counts * in_zone, is_avoided});
  };
  std::vector<std::uint16_t> is_avoided(nodes_.size());
  for (const std::int64_t* const amounts : avoided_) {
    for (std::size_t row = 0; row < is_avoided.size(); ++row) {
      is_avoided[row] |= amounts[row] > 0 ? 1 : 0;
    }
  }
  std::vector<std::array<std::uint16_t, 2>> of_zone;
  of_zone.reserve(zones.replicas.size());
  for (const std::int32_t pods : zones.replicas) {
    of_zone.push_back({rank(0, pods, false), rank(0, pods, true)});
  }
  std::vector<std::uint16_t> ranks(nodes_.size());
  for (std::size_t row = 0; row < ranks.size(); ++row) {
    ranks[row] = of_zone[zones.of_row[row]][is_avoided[row]];
  }
  for (const auto [row, pods] : replicas_.rows) {
    ranks[row] = rank(pods, zones.replicas[zones.of_row[row]], is_avoided[row] != 0);
  }
  return ranks;
}

void Preferences::limit(std::span<const std::uint32_t> rows, std::span<std::uint8_t> scores) const {
  std::vector<std::int32_t> percents;
  std::vector<std::int32_t> counts(nodes_.profile().replica_limits.size() * rows.size());
  auto next = counts.begin();
  for (const auto& [key, percent] : nodes_.profile().replica_limits) {
    percents.push_back(percent);
    if (key == kNodeTopology) {
      std::vector<std::int32_t> on_row(nodes_.size());
      for (const auto [row, pods] : replicas_.rows) on_row[row] = pods;
      for (const std::uint32_t row : rows) *next++ = on_row[row];
    } else {
      const InDomains counted = count_by(key);
      for (const std::uint32_t row : rows) *next++ = counted.replicas[counted.of_row[row]];
    }
  }
  limit_replicas(percents, placed_, counts, scores);
}

std::vector<Ranking::Ranked> Preferences::first(std::size_t count, const Ranking& plain) const {
  std::vector<RowKey> keys = plain.exact_keys();
  if (keys.empty()) return {};
  const auto ranks = has_rule() ? ranks_of_rows() : std::vector<std::uint16_t>();
  if (count == 1 && !has_limits()) {
    // The best row of the best rank wins, and gets the top of the highest band if there are
    // several.
    const bool has_bands = keep_best_rank(ranks, keys);
    std::vector<Ranking::Ranked> best = plain.first(1, std::move(keys));
    if (has_bands) best.front().score = kMaxNodeScore;
    return best;
  }
  std::vector<std::uint32_t> rows(nodes_.size());
  std::vector<std::uint8_t> scores(nodes_.size());
  std::size_t fitting = 0;
  for (std::uint32_t row = 0; row < rows.size(); ++row) {
    rows[fitting] = row;
    scores[fitting] = static_cast<std::uint8_t>(keys[row] / kKeyPerPoint);
    fitting += keys[row] != 0 ? 1 : 0;
  }
  rows.resize(fitting);
  scores.resize(fitting);
  if (has_limits()) limit(rows, scores);
  if (has_rule()) put_in_bands(scores, [&](std::size_t i) { return ranks[rows[i]]; });
  for (std::size_t i = 0; i < fitting; ++i) {
    keys[rows[i]] = static_cast<RowKey>(scores[i] * kKeyPerPoint + keys[rows[i]] % kKeyPerPoint);
  }
  return plain.first(count, std::move(keys));
}

}  // namespace tightfit
