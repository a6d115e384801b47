// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "core/policy.hpp"
#include "schedule/plugins/device_columns.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit::schedule {

// The resources that a scorer uses, in its order. A pattern stands for any number of the cluster's
// resources, whose amounts are added up.
using Columns = std::vector<std::vector<ResourceId>>;
Columns columns_of(const std::vector<std::string>& names, PodFacts& facts);
// Patterns cover the resources that the cluster has so far, and those of `request`: of the pod to
// be scored, if there is one.
Columns columns_of(const Policy& policy, const Resources& request, PodFacts& facts);

// How much a pod requests of each.
std::vector<std::int64_t> requested_amounts(const Columns& columns, const Resources& request,
                                            PodFacts& facts);

// How much a node has of a column, and how much its pods request, in DeviceColumns::unit().
// `non_zero`: with defaults for containers that do not request cpu or memory.
std::int64_t allocatable_amount(const Cluster& cluster, NodeId node,
                                const std::vector<ResourceId>& column,
                                const DeviceColumns& devices = {});
std::int64_t allocated_amount(const Cluster& cluster, NodeId node,
                              const std::vector<ResourceId>& column, bool non_zero,
                              const DeviceColumns& devices = {});

// Returns a policy of the profile as it scores the pod in this cluster: in the units of its
// columns, and after for_cluster(). Without a pod, all nodes count as usable.
Policy policy_in_cluster(Cluster& cluster, const Profile& profile, const Pod* pod,
                         const Policy& policy, const Columns& columns,
                         const DeviceColumns& devices);

// The amounts that the two resource plugins score for one pod.
// Source: calculateResourceAllocatableRequest of the in-tree noderesources package.
class ResourceColumns {
 public:
  // `non_zero`: as for allocated_amount().
  ResourceColumns(const std::vector<std::string>& names, const Resources& request, bool non_zero,
                  PodFacts& facts, DeviceColumns devices = {});
  // For NodeResourcesFit and TightFit, after count_claimed_devices(). The profile must outlive
  // this.
  ResourceColumns(Cluster& cluster, const Profile& profile, const Pod& pod);

  // After that constructor: the pod's policy, as by policy_in_cluster().
  const Policy& policy() const { return in_cluster_ ? *in_cluster_ : *policy_; }

  // Whether the pod requests none of them.
  bool none_requested() const;

  // Arrays of size() amounts each, valid until the next call. If the pod does not request a scalar
  // resource, its allocatable amount is 0, unless the policy's strategy needs it anyway. Where the
  // allocatable amount is 0, so is the allocated one.
  struct Row {
    const std::int64_t* allocatable;
    const std::int64_t* allocated;
    const std::int64_t* pod_request;
  };
  Row row(const Cluster& cluster, NodeId node) const;
  std::size_t size() const { return columns_.size(); }
  std::int64_t request(std::size_t column) const { return pod_request_[column]; }
  const Columns& columns() const { return columns_; }
  const DeviceColumns& devices() const { return devices_; }

 private:
  ResourceColumns(const Policy& policy, const Resources& request, PodFacts& facts,
                  DeviceColumns devices);
  ResourceColumns(Columns columns, const Resources& request, bool non_zero, PodFacts& facts,
                  DeviceColumns devices);

  Columns columns_;
  DeviceColumns devices_;
  bool non_zero_;
  std::vector<std::int64_t> pod_request_;
  std::vector<bool> skipped_;
  const Policy* policy_ = nullptr;
  std::optional<Policy> in_cluster_;  // only if it can differ
  mutable std::vector<std::int64_t> request_on_node_;
  mutable std::vector<std::int64_t> allocatable_;
  mutable std::vector<std::int64_t> allocated_;
};

// The amounts of NodeResourcesBalancedAllocation for the pod.
ResourceColumns balanced_columns(Cluster& cluster, const Profile& profile, const Pod& pod);

}  // namespace tightfit::schedule
