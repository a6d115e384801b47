// SPDX-License-Identifier: Apache-2.0
#include "kube/devices/device_counts.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/arithmetic.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {
namespace {

schedule::DeviceTally allocated_devices(const schedule::Devices& devices) {
  schedule::DeviceTally tally = devices.empty_tally();
  for (const schedule::SharedClaim& claim : devices.claims) {
    if (claim.allocation) tally.count(claim.allocation->devices, 1);
  }
  for (const schedule::RunningDevices& running : devices.running) tally.count(running.devices, 1);
  return tally;
}

// By node and resource: what the pods ask for whose claims are not in the input.
using UnknownUse = std::map<std::pair<std::string_view, std::string>, std::int64_t>;
UnknownUse unknown_use(const Snapshot& snapshot) {
  const schedule::Devices& devices = *snapshot.surroundings.devices;
  UnknownUse use;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (devices.running[pod.allocation].known) continue;
    const auto add = [&](const std::string& resource, std::int64_t amount) {
      std::int64_t& sum = use[{pod.node_name, resource}];
      sum = saturating_add(sum, amount);
    };
    for (const schedule::ScalarAmount& each : pod.node_request.scalars) add(each.name, each.amount);
    for (const schedule::PodDeviceClaim& claim : devices.needs[pod.devices].claims) {
      for (const ClaimedDevices& each : claimed_devices(devices, claim)) {
        add(each.resource, counted_devices(*each.choice));
      }
    }
  }
  return use;
}

}  // namespace

std::vector<NodeDeviceCount> count_devices(const Snapshot& snapshot) {
  std::vector<NodeDeviceCount> counts;
  if (snapshot.surroundings.devices == nullptr) return counts;
  const schedule::Devices& devices = *snapshot.surroundings.devices;
  const schedule::DeviceTally allocated = allocated_devices(devices);
  const UnknownUse unknown = unknown_use(snapshot);
  std::map<std::string_view, std::vector<schedule::DeviceId>> of_node;
  for (schedule::DeviceId id = 0; id < devices.devices.size(); ++id) {
    if (devices.devices[id].counts) of_node[devices.devices[id].nodes.name].push_back(id);
  }
  for (const SnapshotNode& node : snapshot.nodes) {
    const auto own = of_node.find(node.name);
    if (own == of_node.end()) continue;
    for (const auto& [name, device_class] : devices.classes) {
      NodeDeviceCount count{node.name, name, device_class.resource};
      std::int64_t used = 0;
      for (const schedule::DeviceId id : own->second) {
        const schedule::Device& device = devices.devices[id];
        if (!may_match(devices.matches[device_class.matches][id])) continue;
        ++count.total;
        used += used_part(devices, allocated, device);
      }
      count.in_use = (used + schedule::kWholeDevice - 1) / schedule::kWholeDevice;
      count.unused = count.in_use * schedule::kWholeDevice - used;
      if (const auto more = unknown.find({node.name, count.resource}); more != unknown.end()) {
        count.in_use = std::min(count.total, saturating_add(count.in_use, more->second));
      }
      const auto& scalars = node.allocatable.scalars;
      const bool has_own = std::any_of(scalars.begin(), scalars.end(), [&](const auto& scalar) {
        return scalar.name == count.resource && scalar.amount > 0;
      });
      if (count.total > 0 && !has_own) counts.push_back(std::move(count));
    }
  }
  return counts;
}

std::vector<ClaimedDevices> claimed_devices(const schedule::Devices& devices,
                                            const schedule::PodDeviceClaim& claim) {
  std::vector<ClaimedDevices> all;
  for (const schedule::DeviceRequest& request : claim.requests) {
    const schedule::DeviceChoice& first = request.choices.front();
    const schedule::DeviceClass* const found = devices.find_class(first.device_class);
    if (found != nullptr && counted_devices(first) > 0) all.push_back({found->resource, &first});
  }
  return all;
}

bool has_device_class(const Snapshot& snapshot, std::string_view name) {
  return std::any_of(snapshot.device_classes.begin(), snapshot.device_classes.end(),
                     [name](const DeviceClass& each) { return each.name == name; });
}

std::string device_count_doubt(const Snapshot& snapshot) {
  if (snapshot.lacks_devices) return "the input lacks objects that describe them";
  if (snapshot.surroundings.devices == nullptr) return "";
  const schedule::Devices& devices = *snapshot.surroundings.devices;
  if (!devices.use_is_known) return "the input lacks claims that are in use";
  if (!devices.use_doubt.empty()) return devices.use_doubt;
  for (const auto& [name, device_class] : devices.classes) {
    for (schedule::DeviceId id = 0; id < devices.devices.size(); ++id) {
      const schedule::Device& device = devices.devices[id];
      const schedule::DeviceMatch match = devices.matches[device_class.matches][id];
      if (!device.counts || !may_match(match)) continue;
      if (match == schedule::DeviceMatch::kNotSure) {
        return "a selector of DeviceClass " + name + " is not evaluated";
      }
      if (device.form == schedule::DeviceForm::kPartition) {
        return "partitions of DeviceClass " + name + " count as whole devices";
      }
    }
  }
  return "";
}

}  // namespace tightfit
