// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "api/profile.hpp"
#include "core/policy.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit::schedule {

// The resources that a scorer takes from a node's devices if the node has none of them allocatable.
class DeviceColumns {
 public:
  DeviceColumns() = default;
  // Those of deviceClasses in TightFitArgs, which count for all pods.
  DeviceColumns(Cluster& cluster, const Profile& profile);
  // These, and the ones that NodeResourcesFit counts if it has the pod's policy, too.
  DeviceColumns(Cluster& cluster, const Profile& profile, const Pod& pod);

  // Adds the pod's extended resources that a DeviceClass provides, counted as upstream does: all
  // devices that a node can reach, and those of them that are allocated.
  // Source: calculateDRAResourceTotals of the in-tree noderesources package.
  void add_extended(Cluster& cluster, const Pod& pod);

  // Nothing if the node's own amounts count.
  std::optional<DeviceCount> count(const Cluster& cluster, NodeId node, ResourceId resource) const {
    return columns_.empty() ? std::nullopt : find_count(cluster, node, resource);
  }

 private:
  struct Column {
    ResourceId resource = 0;
    std::vector<std::uint32_t> matches;  // of its classes, in Devices::matches
    bool as_upstream = false;
  };

  Column& column_for(Cluster& cluster, const std::string& resource, bool as_upstream);
  std::optional<DeviceCount> find_count(const Cluster& cluster, NodeId node,
                                        ResourceId resource) const;

  std::vector<Column> columns_;
};

// Sets in the pod's score_request what it asks of the resources of deviceClasses, with the devices
// of its claims that have none yet. Rules and scores need that. A second call changes nothing.
void count_claimed_devices(const Cluster& cluster, const Profile& profile, Pod& pod);

}  // namespace tightfit::schedule
