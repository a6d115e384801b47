// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "cluster/snapshot_cluster.hpp"

namespace tightfit {

namespace schedule {
struct DeviceChoice;
}  // namespace schedule

// DRA devices as amounts of resources, so that they are measured like those of a device plugin.
// Resources and counts are those of kube/devices/device_counts.hpp. Many threads can read it.
class DeviceLoads {
 public:
  // Gives the resources their ids in the cluster.
  explicit DeviceLoads(SnapshotCluster& cluster);

  // What 1 of the resource counts as in the amounts below: kWholeDevice if it may have shares,
  // else 1.
  std::int64_t unit(schedule::ResourceId resource) const;
  // What a pod with this PodRequirements::devices claims. A share is the smallest that it would
  // take of any device.
  std::vector<schedule::Amount> claimed(std::uint32_t needs) const;
  // Brings the requests of such a pod to their units, and adds what it claims.
  void add_to_requests(std::uint32_t needs, std::vector<schedule::Amount>& requests) const;
  // Brings a node's amounts of `resources` to their units. Adds its devices, and what pods with
  // these `needs` claim of them; a claim that they share counts once. `node` is kNoNode for one
  // that is not in the snapshot.
  void add_to_node(schedule::NodeId node, std::span<const std::uint32_t> needs,
                   std::span<const schedule::ResourceId> resources,
                   std::span<std::int64_t> allocatable, std::span<std::int64_t> requested) const;
  // The PodRequirements::devices, other than 0, of the pods on a node.
  static std::vector<std::uint32_t> needs_on(const schedule::Cluster& cluster,
                                             schedule::NodeId node);

 private:
  struct Request {
    schedule::ResourceId resource = 0;
    const schedule::DeviceChoice* choice = nullptr;
    std::uint32_t shared = 0;  // as in PodDeviceClaim
    std::size_t number = 0;    // in its claim
    // For an extended resource, which the pod's requests have as whole devices.
    bool is_extended = false;
    std::int64_t smallest = 1;  // what one device counts as, on any node
  };
  struct OfNode {
    std::vector<schedule::Amount> allocatable;
    std::vector<std::uint32_t> devices;  // only in a cluster with shares
  };

  std::int64_t smallest_part(const schedule::DeviceChoice& choice,
                             std::span<const std::uint32_t> among) const;

  const schedule::Devices* devices_;
  std::vector<schedule::ResourceId> with_shares_;
  std::vector<OfNode> nodes_;
  std::vector<std::vector<Request>> requests_;  // by needs
};

}  // namespace tightfit
