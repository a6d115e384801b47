// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>

#include "schedule/state/cluster.hpp"

namespace tightfit {

// What pods request of the cpu and of the memory of some nodes.
struct Utilization {
  static constexpr std::array<schedule::ResourceId, 2> kResources = {schedule::kMilliCpu,
                                                                     schedule::kMemory};
  std::array<Int128, 2> requested = {};
  std::array<Int128, 2> allocatable = {};

  void add(const Utilization& other, int sign);
  void add_node(const schedule::Cluster& cluster, schedule::NodeId node);
  // In tenths of a percent, rounded up. 0 if nothing is allocatable.
  std::int64_t tenths(std::size_t resource) const;
  // "cpu 93.5%, memory 91.0%" for those that are above the percentage; "" if neither is.
  std::string above(std::int64_t percent) const;
};

}  // namespace tightfit
