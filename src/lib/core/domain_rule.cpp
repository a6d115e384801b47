// SPDX-License-Identifier: Apache-2.0
#include "core/domain_rule.hpp"

#include <algorithm>
#include <array>
#include <cstddef>

#include "core/score_bands.hpp"

namespace tightfit {
namespace {

// One point is enough, and cannot lift a node over a preference or into another band.
void prefer_first_domain(std::span<const DomainNode> nodes, std::span<std::uint8_t> scores) {
  const std::uint8_t top = std::ranges::max(scores);
  std::int32_t first = INT32_MAX;
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (scores[i] == top && nodes[i].domain != kOutsideDomains) {
      first = std::min(first, nodes[i].domain);
    }
  }
  if (first == INT32_MAX) return;
  const std::uint8_t winning = std::max<std::uint8_t>(top, 1);
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    if (scores[i] != top) continue;
    scores[i] = static_cast<std::uint8_t>(winning - (nodes[i].domain > first ? 1 : 0));
  }
}

}  // namespace

DomainChoice choose_domain(const DomainQuestion& question, std::span<const ReplicaNode> facts) {
  // A group that has begun outside the domains gains nothing from entering one.
  const bool is_inside =
      std::ranges::any_of(question.domains, [](const DomainTally& each) { return each.peers > 0; });
  if (!question.is_of_member() || (question.placed > 0 && !is_inside)) return {};
  const bool avoids_all = std::ranges::all_of(facts, &ReplicaNode::is_avoided);
  std::vector<std::vector<std::int32_t>> slots(question.domains.size());
  for (std::size_t i = 0; i < facts.size(); ++i) {
    const DomainNode& node = question.nodes[i];
    if (node.domain != kOutsideDomains && (avoids_all || !facts[i].is_avoided)) {
      slots[node.domain].push_back(std::max(1, node.slots));
    }
  }
  DomainChoice best;
  std::array<std::int64_t, 4> best_merit{};
  for (std::int32_t domain = 0; domain < std::ssize(slots); ++domain) {
    if (slots[domain].empty()) continue;
    const DomainTally& tally = question.domains[domain];
    DomainChoice each{domain, tally.peers, std::max(1, question.size - question.placed),
                      -tally.owed};
    // Small pods must not open an empty node in a tight domain while another domain has gaps for
    // them. So tightness first goes by the largest node that the group would need.
    std::ranges::sort(slots[domain]);
    std::int32_t largest_needed = 0;
    for (const std::int32_t of_node : slots[domain]) {
      if (each.room < each.rest) largest_needed = of_node;
      each.room += of_node;
    }
    const std::array<std::int64_t, 4> merit = {
        each.members, std::min<std::int64_t>(each.room, each.rest), -largest_needed, -each.room};
    if (best.domain != kOutsideDomains && merit <= best_merit) continue;
    best = each;
    best_merit = merit;
  }
  return best;
}

bool crowds_domain(const Replica& pod, std::int32_t peers) noexcept {
  return weigh(pod.is_stateful ? Concern::kQuorumInZone : Concern::kMajorityInZone, pod,
               {.in_zone = peers}) > 0;
}

void rank_with_domains(const DomainQuestion& question, const Replica& pod,
                       std::span<const ReplicaNode> facts, std::span<std::uint8_t> scores) {
  const bool has_domains = !question.domains.empty() && !scores.empty();
  const std::span nodes(question.nodes);
  if (has_domains && question.is_of_member()) {
    if (const std::int32_t chosen = choose_domain(question, facts).domain;
        chosen != kOutsideDomains) {
      put_in_bands(scores, [&](std::size_t i) { return nodes[i].domain == chosen ? 0U : 1U; });
    }
  } else if (has_domains && pod.placed > 0) {
    std::vector<std::uint8_t> is_crowded = {0};  // The first entry is for kOutsideDomains.
    for (const DomainTally& each : question.domains) {
      is_crowded.push_back(crowds_domain(pod, each.peers) ? 1 : 0);
    }
    put_in_bands(scores, [&](std::size_t i) { return is_crowded[nodes[i].domain + 1]; });
  }
  rank_after_preferences(pod, facts, scores);
  if (has_domains) prefer_first_domain(nodes, scores);
}

}  // namespace tightfit
