// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>

#include "core/arithmetic.hpp"
#include "core/policy.hpp"

namespace tightfit {

// LeastAllocated score of one resource, 0..100: the free share of `allocatable` (not 0) after
// placing, in percent, truncated; 0 when over-committed. `requested` includes the pod; below 0 it
// counts as 0. Nothing is free where `allocatable` is negative. Source: least_allocated.go of the
// in-tree noderesources package.
constexpr std::int64_t least_allocated(std::int64_t requested, std::int64_t allocatable) noexcept {
  if (requested > allocatable || allocatable < 0) return 0;
  const std::int64_t used = requested < 0 ? 0 : requested;
  return scaled_fraction(allocatable - used, allocatable, kMaxNodeScore);
}

// MostAllocated score of one resource, 0..100: the used share of `allocatable` (not 0) after
// placing, in percent, truncated; 100 when over-committed, 0 where `allocatable` is negative.
// `requested` includes the pod; below 0 it counts as 0. Source: most_allocated.go of the in-tree
// noderesources package.
constexpr std::int64_t most_allocated(std::int64_t requested, std::int64_t allocatable) noexcept {
  if (allocatable < 0) return 0;
  if (requested > allocatable) return kMaxNodeScore;
  const std::int64_t used = requested < 0 ? 0 : requested;
  return scaled_fraction(used, allocatable, kMaxNodeScore);
}

// Utilization of one resource in whole percent, 0..100, truncated; 100 when over-committed. The
// shape is read at this integer. The same arithmetic as MostAllocated, except for a negative
// `allocatable`.
constexpr std::int64_t utilization_percent(std::int64_t requested,
                                           std::int64_t allocatable) noexcept {
  if (requested > allocatable) return kMaxUtilization;
  return most_allocated(requested, allocatable);
}

// RequestedToCapacityRatio score of one resource, 0..100. A score of 0 leaves the resource out of
// the node's mean, weight included (weighted_mean).
// Source: requested_to_capacity_ratio.go of the in-tree noderesources package.
constexpr std::int64_t requested_to_capacity_ratio(std::int64_t requested, std::int64_t allocatable,
                                                   const ShapeTable& shape) noexcept {
  return shape[static_cast<std::size_t>(utilization_percent(requested, allocatable))];
}

// The strategies that kube-scheduler lacks: scores of one resource, 0..100. `requested` includes
// the pod; below 0 it counts as 0.

// BestFit: 100 minus what stays free, in percent of what the largest node has. A node without the
// resource has none of it free. Requires largest_node > 0 if allocatable > 0.
constexpr std::int64_t best_fit(std::int64_t requested, std::int64_t allocatable,
                                std::int64_t largest_node) noexcept {
  const std::int64_t used = std::max<std::int64_t>(requested, 0);
  if (used >= allocatable) return kMaxNodeScore;
  const std::int64_t free = allocatable - used;
  if (free >= largest_node) return 0;
  return kMaxNodeScore - scaled_fraction(free, largest_node, kMaxNodeScore);
}

// What stays free, in percent; 0 on a node that has none of the resource.
constexpr std::int64_t free_percent(std::int64_t requested, std::int64_t allocatable) noexcept {
  return allocatable == 0 ? 0 : least_allocated(requested, allocatable);
}

// Pairing: 100 minus the share of free devices that lack an equal share of free cpu and memory.
// Both shares in percent; `free_companions` is the smaller one of cpu and memory.
constexpr std::int64_t pairing(std::int64_t free_devices, std::int64_t free_companions) noexcept {
  return kMaxNodeScore - std::max<std::int64_t>(free_devices - free_companions, 0);
}

// A scarce resource that the pod does not request: the more of it is already allocated, the higher
// the score. 100 on a node that has none.
constexpr std::int64_t scarce(std::int64_t allocated, std::int64_t allocatable) noexcept {
  return allocatable == 0 ? kMaxNodeScore : most_allocated(allocated, allocatable);
}

}  // namespace tightfit
