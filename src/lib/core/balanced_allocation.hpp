// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cmath>
#include <cstddef>
#include <cstdint>

#include "core/policy.hpp"
#include "core/rounding.hpp"
#include "core/semantics.hpp"

#if defined(__FAST_MATH__)
#error "the score depends on the exact rounding of each operation"
#endif

namespace tightfit {

// How much of a resource is requested, 0..1.
inline double used_fraction(double requested, double allocatable) noexcept {
  return std::clamp(requested / allocatable, 0.0, 1.0);
}

// The score of a node by the deviation of its resources' fractions.
inline std::int64_t evenness(double deviation) noexcept {
  return static_cast<std::int32_t>((1 - deviation) * static_cast<double>(kMaxNodeScore));
}

// balanced_use() by the fractions of two resources. Half the difference is the standard deviation,
// but rounds differently.
inline std::int64_t balanced_use_of_two(double first, double second) noexcept {
  return evenness(std::abs((first - second) / 2));
}

// How evenly a node is used, 0..100: 100 when every resource is used to the same fraction. Arrays
// of `count` amounts; a resource with allocatable 0 is left out, a negative sum counts as 0.
//
// The fractions and their population standard deviation are doubles, added in the order of the
// list, as upstream does it.
// Source: balanced_allocation.go of the in-tree noderesources package.
inline std::int64_t balanced_use(const std::int64_t* requested, const std::int64_t* allocatable,
                                 std::size_t count) noexcept {
  double total = 0.0;
  double first_two[2] = {0.0, 0.0};
  std::size_t counted = 0;
  for (std::size_t i = 0; i < count; ++i) {
    if (allocatable[i] == 0) continue;
    const double fraction =
        used_fraction(static_cast<double>(requested[i]), static_cast<double>(allocatable[i]));
    total += fraction;
    if (counted < 2) first_two[counted] = fraction;
    ++counted;
  }
  if (counted < 2) return evenness(0.0);
  if (counted == 2) return balanced_use_of_two(first_two[0], first_two[1]);
  const double mean = total / static_cast<double>(counted);
  double squares = 0.0;
  for (std::size_t i = 0; i < count; ++i) {
    if (allocatable[i] == 0) continue;
    const double distance =
        used_fraction(static_cast<double>(requested[i]), static_cast<double>(allocatable[i])) -
        mean;
    squares = multiply_add(distance, distance, squares);
  }
  return evenness(std::sqrt(squares / static_cast<double>(counted)));
}

// NodeResourcesBalancedAllocation's score, 0..100, from balanced_use() with the pod and without it.
// Since 1.36 the score says what the pod changes (75: nothing); before, it was balanced_use() with
// the pod.
constexpr std::int64_t balanced_score(std::int64_t with_pod, std::int64_t without_pod,
                                      Semantics semantics) noexcept {
  constexpr std::int64_t kHalf = kMaxNodeScore / 2;
  return semantics < Semantics::k136 ? with_pod : kHalf + (kHalf + with_pod - without_pod) / 2;
}

// The same from amounts. requested = allocated and the pod together.
inline std::int64_t balanced_allocation(const std::int64_t* requested,
                                        const std::int64_t* allocated,
                                        const std::int64_t* allocatable, std::size_t count,
                                        Semantics semantics) noexcept {
  const std::int64_t with_pod = balanced_use(requested, allocatable, count);
  if (semantics < Semantics::k136) return with_pod;
  return balanced_score(with_pod, balanced_use(allocated, allocatable, count), semantics);
}

}  // namespace tightfit
