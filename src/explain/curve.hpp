// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "cluster/placement.hpp"
#include "core/policy.hpp"

namespace tightfit {

// Where nodes are on a curve.
struct CurveDot {
  std::int64_t percent = 0;  // 0 to 100, see Curve::scores
  std::int64_t score = 0;
  std::vector<std::string> nodes;
};

// The score of a resource, from empty to full, and where the nodes are on this curve.
struct Curve {
  const schedule::FitRule* rule = nullptr;  // that has this strategy, or null
  const ResourceSpec* spec = nullptr;       // of the policy
  // At each whole percent in use. With Pairing, at each percent that is free without as much free
  // cpu and memory.
  std::array<std::int64_t, kMaxUtilization + 1> scores{};
  std::vector<CurveDot> dots;  // by percent
  std::size_t absent = 0;      // nodes that have none of it
};

// A curve for each resource that the profile scores, with all nodes as they are: those of its
// rules, then those for all other pods.
std::vector<Curve> resource_curves(const schedule::Profile& profile, SnapshotCluster& cluster);
// The same for the profile of the placement, with the pod on each node where it fits.
std::vector<Curve> resource_curves(SnapshotCluster& cluster, const Placement& placement);

}  // namespace tightfit
