// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "cluster/snapshot_cluster.hpp"

namespace tightfit {

// DRA devices as amounts of resources, so that they are measured like those of a device plugin.
// Resources and counts are those of kube/devices/device_counts.hpp. Many threads can read it.
class DeviceLoads {
 public:
  // Gives the resources their ids in the cluster.
  explicit DeviceLoads(SnapshotCluster& cluster);

  // 0 for a node that is not in the snapshot.
  std::int64_t allocatable(schedule::NodeId node, schedule::ResourceId resource) const;
  // What a pod with this PodRequirements::devices claims.
  std::vector<schedule::Amount> claimed(std::uint32_t needs) const;
  // The same for several pods on one node, where a claim that they share counts once.
  std::vector<schedule::Amount> claimed(std::span<const std::uint32_t> needs) const;
  // The PodRequirements::devices, other than 0, of the pods on a node.
  static std::vector<std::uint32_t> needs_on(const schedule::Cluster& cluster,
                                             schedule::NodeId node);

 private:
  struct Claim {
    std::uint32_t shared = 0;  // as in PodDeviceClaim
    std::vector<schedule::Amount> amounts;
  };
  std::vector<std::vector<schedule::Amount>> allocatable_;  // by node
  std::vector<std::vector<Claim>> claims_;                  // by needs
};

// Adds to the amount of the same resource, if `to` has one.
void merge_amounts(const std::vector<schedule::Amount>& amounts, std::vector<schedule::Amount>& to);

}  // namespace tightfit
