// SPDX-License-Identifier: Apache-2.0
#include "kube/devices/device_counts.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "core/arithmetic.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {
namespace {

// By Device::first.
std::vector<bool> allocated_devices(const schedule::Devices& devices) {
  std::vector<bool> allocated(devices.devices.size());
  for (const schedule::SharedClaim& claim : devices.claims) {
    if (!claim.allocation) continue;
    for (const schedule::DeviceId device : claim.allocation->devices) allocated[device] = true;
  }
  for (const schedule::RunningDevices& running : devices.running) {
    for (const schedule::DeviceId device : running.devices) allocated[device] = true;
  }
  return allocated;
}

// By node and resource: what the pods ask for whose claims are not in the input.
using UnknownUse = std::map<std::pair<std::string_view, std::string>, std::int64_t>;
UnknownUse unknown_use(const Snapshot& snapshot) {
  UnknownUse use;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (snapshot.surroundings.devices->running[pod.allocation].known) continue;
    for (const auto& amounts : {pod.node_request.scalars, claimed_devices(snapshot, pod)}) {
      for (const schedule::ScalarAmount& each : amounts) {
        std::int64_t& sum = use[{pod.node_name, each.name}];
        sum = saturating_add(sum, each.amount);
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
  const std::vector<bool> allocated = allocated_devices(devices);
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
      for (const schedule::DeviceId id : own->second) {
        const schedule::Device& device = devices.devices[id];
        if (!may_match(devices.matches[device_class.matches][id])) continue;
        ++count.total;
        if (allocated[device.first] || blocking_taint(device, {}) != nullptr) ++count.in_use;
      }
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

std::vector<schedule::ScalarAmount> claimed_devices(const Snapshot& snapshot,
                                                    const schedule::Pod& pod) {
  std::vector<schedule::ScalarAmount> amounts;
  if (pod.devices == 0) return amounts;
  const schedule::Devices& devices = *snapshot.surroundings.devices;
  for (const schedule::PodDeviceClaim& claim : devices.needs[pod.devices].claims) {
    add_claimed_devices(devices, claim, amounts);
  }
  return amounts;
}

void add_claimed_devices(const schedule::Devices& devices, const schedule::PodDeviceClaim& claim,
                         std::vector<schedule::ScalarAmount>& amounts) {
  for (const schedule::DeviceRequest& request : claim.requests) {
    const schedule::DeviceChoice& first = request.choices.front();
    const schedule::DeviceClass* const found = devices.find_class(first.device_class);
    if (found == nullptr || counted_devices(first) == 0) continue;
    auto known = std::find_if(amounts.begin(), amounts.end(),
                              [&](const auto& each) { return each.name == found->resource; });
    if (known == amounts.end()) known = amounts.insert(known, {found->resource, 0});
    known->amount = saturating_add(known->amount, counted_devices(first));
  }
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
  for (const auto& [name, device_class] : devices.classes) {
    for (schedule::DeviceId id = 0; id < devices.devices.size(); ++id) {
      const schedule::Device& device = devices.devices[id];
      const schedule::DeviceMatch match = devices.matches[device_class.matches][id];
      if (!device.counts || !may_match(match)) continue;
      if (match == schedule::DeviceMatch::kNotSure) {
        return "a selector of DeviceClass " + name + " is not evaluated";
      }
      if (device.form == schedule::DeviceForm::kShareable ||
          device.form == schedule::DeviceForm::kPartition) {
        return "shares and partitions of DeviceClass " + name + " count as whole devices";
      }
    }
  }
  return "";
}

}  // namespace tightfit
