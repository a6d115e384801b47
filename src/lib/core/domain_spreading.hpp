// SPDX-License-Identifier: Apache-2.0
// Sentence 5 of the replica rule spreads only over nodes in use, and packDomains gathers those in
// the first domains. Together they would put a whole Deployment in one rack.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>
#include <vector>

#include "core/domain_rule.hpp"

namespace tightfit {

// Does what rank_before_preferences() does, but prefers an empty node to a crowded domain. It is
// thread-safe, and throws only std::bad_alloc.
inline void spread_with_domains(const DomainQuestion& question, const Replica& pod,
                                std::span<const ReplicaNode> facts,
                                std::span<std::uint8_t> scores) {
  if (question.domains.empty() || !pod.only_spreads_itself) {
    rank_before_preferences(pod, facts, scores);
    return;
  }
  std::vector<ReplicaNode> in_use(facts.begin(), facts.end());
  for (ReplicaNode& node : in_use) node.is_empty = false;
  rank_before_preferences(pod, in_use, scores);
  const auto faults = [&](std::size_t i) {
    const std::int32_t domain = question.nodes[i].domain;
    return std::pair(
        domain != kOutsideDomains && crowds_domain(pod, question.domains[domain].peers),
        facts[i].is_empty);
  };
  std::pair least(true, true);
  for (std::size_t i = 0; i < scores.size(); ++i) {
    if (scores[i] > 0) least = std::min(least, faults(i));
  }
  for (std::size_t i = 0; i < scores.size(); ++i) {
    if (scores[i] > 0 && faults(i) != least) scores[i] = 0;
  }
}

}  // namespace tightfit
