// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>
#include <vector>

#include "choice/node_set.hpp"
#include "choice/policy_rows.hpp"
#include "choice/ranking.hpp"
#include "core/replica_rule.hpp"

namespace tightfit {

// Where the other replicas of a pod are.
struct PlacedReplicas {
  std::vector<RowReplicas> rows{};      // No row occurs twice, and the sum fits in 32 bits.
  std::vector<DomainColumn> domains{};  // These have all rows, and replace the nodes' own labels.
};

// Applies replicaLimits, protectReplicas and avoidNodes to the rows where one pod fits, as TightFit
// does in a scheduler. It only reads its arguments, which must outlive it. Its methods throw only
// std::bad_alloc.
class Preferences {
 public:
  Preferences(const NodeSet& nodes, const SinglePod& pod, const PodRow& wants,
              const PlacedReplicas& replicas);

  // If this is false, the plain ranking is right.
  bool can_change_scores() const noexcept { return has_limits() || has_rule(); }
  // Returns the best `count` rows, with their changed scores.
  std::vector<Ranking::Ranked> first(std::size_t count, const Ranking& plain) const;

 private:
  struct InDomains {
    const std::uint32_t* of_row;
    std::vector<std::int32_t> replicas;  // by domain
  };

  bool has_limits() const noexcept {
    return placed_ > 0 && !nodes_.profile().replica_limits.empty();
  }
  bool has_rule() const noexcept { return replica_.placed > 0 || !avoided_.empty(); }
  InDomains count_by(std::string_view key) const;
  std::vector<std::uint16_t> ranks_of_rows() const;
  void limit(std::span<const std::uint32_t> rows, std::span<std::uint8_t> scores) const;

  const NodeSet& nodes_;
  const PlacedReplicas& replicas_;
  std::int32_t placed_ = 0;
  Replica replica_;                           // as protectReplicas sees the pod
  std::vector<const std::int64_t*> avoided_;  // the allocatable amounts of the avoided resources
};

}  // namespace tightfit
