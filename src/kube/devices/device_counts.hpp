// SPDX-License-Identifier: Apache-2.0
// Devices as amounts of resources. The resource of a DeviceClass is its extendedResourceName, or
// else deviceclass.resource.kubernetes.io/CLASS. These functions keep no state and cannot fail.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/snapshot.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {

struct NodeDeviceCount {
  std::string node;
  std::string device_class;
  std::string resource;
  std::int64_t total = 0;   // tied to the node by name, in complete pools; at least 1
  std::int64_t in_use = 0;  // allocated, or with a taint that keeps pods away; rounded up
  std::int64_t unused = 0;  // by so many thousandths
};

// By node and class, in the order of the nodes. None where the node has that resource allocatable.
// A device counts for each class that it matches.
std::vector<NodeDeviceCount> count_devices(const Snapshot& snapshot);

// A request of a claim, by its first choice. It asks for counted_devices().
struct ClaimedDevices {
  std::string resource;
  const schedule::DeviceChoice* choice = nullptr;
};
// Without requests for admin access, and for classes that do not exist.
std::vector<ClaimedDevices> claimed_devices(const schedule::Devices& devices,
                                            const schedule::PodDeviceClaim& claim);

bool has_device_class(const Snapshot& snapshot, std::string_view name);

// Why count_devices() may be wrong, as a clause; "" if it is not.
std::string device_count_doubt(const Snapshot& snapshot);

}  // namespace tightfit
