// SPDX-License-Identifier: Apache-2.0
// Random input for property tests. The seed is printed; TIGHTFIT_SEED=N tries another.
#pragma once

#include <cstddef>
#include <cstdint>
#include <random>
#include <vector>

#include "core/policy.hpp"

namespace tightfit::testing {

class Random {
 public:
  Random();  // seeds with TIGHTFIT_SEED or 1, and prints the seed

  std::uint64_t seed() const { return seed_; }

  // Both ends included.
  std::int64_t between(std::int64_t low, std::int64_t high);
  bool one_in(int n) { return between(1, n) == 1; }

  // Any amount: everyday ones, bounds of the fast arithmetic, ends of int64, negative ones.
  std::int64_t amount();
  // A positive amount.
  std::int64_t positive_amount();
  // A part of `whole` > 0: at, next to and away from whole percentages, empty, full,
  // over-committed.
  std::int64_t part_of(std::int64_t whole);

  std::vector<UtilizationShapePoint> shape();
  // 1 to max_resources resources with one strategy, as in Kubernetes, or with `mixed` each with its
  // own.
  Policy policy(std::size_t max_resources, bool mixed);
  // Some resources have TightFit's own strategies.
  Policy own_policy(std::size_t max_resources);

 private:
  std::uint64_t seed_;
  std::mt19937_64 engine_;
};

}  // namespace tightfit::testing
