// SPDX-License-Identifier: Apache-2.0
// What is not sure about the devices of a pod, and about scores by devices.
#include <algorithm>
#include <string>
#include <vector>

#include "base/names.hpp"
#include "explain/causes.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {
namespace {

bool is_on_a_node(const Snapshot& snapshot, const std::string& resource) {
  return std::any_of(snapshot.nodes.begin(), snapshot.nodes.end(), [&](const SnapshotNode& node) {
    const auto& scalars = node.allocatable.scalars;
    return std::any_of(scalars.begin(), scalars.end(),
                       [&](const auto& each) { return each.name == resource && each.amount > 0; });
  });
}

// For an input without devices. Source: shouldDelegateResourceToDRA of the plugin noderesources.
bool may_come_from_class(const Snapshot& snapshot, const std::string& resource) {
  if (resource.starts_with(schedule::kDeviceClassPrefix)) return true;
  if (!is_extended_resource_name(resource)) return false;
  const auto& classes = snapshot.device_classes;
  if (!classes.empty()) {
    return std::any_of(classes.begin(), classes.end(),
                       [&](const DeviceClass& known) { return known.resource == resource; });
  }
  const bool is_forbidden = !snapshot.record.listed_devices.value_or(true);
  return snapshot.lacks_device_classes || (is_forbidden && !is_on_a_node(snapshot, resource));
}

// Whether the devices that deviceClasses counts are known on all nodes.
bool are_counts_known(const Snapshot& snapshot, const schedule::Profile& profile) {
  const schedule::Devices* const devices = snapshot.surroundings.devices.get();
  if (profile.device_classes.empty()) return true;
  if (devices == nullptr || snapshot.lacks_devices) return !snapshot.lacks_devices;
  return std::all_of(profile.device_classes.begin(), profile.device_classes.end(),
                     [&](const schedule::DeviceClassResource& listed) {
                       const schedule::DeviceClass* const found = devices->find_class(listed.name);
                       return found == nullptr || (found->is_sure && devices->use_is_known &&
                                                   devices->use_doubt.empty());
                     });
}

}  // namespace

void add_device_doubts(const Snapshot& snapshot, const Placement& placement,
                       std::vector<Doubt>& doubts) {
  const schedule::Profile& profile = *placement.profile;
  const schedule::Devices* const devices = snapshot.surroundings.devices.get();
  if ((devices == nullptr || snapshot.lacks_devices) && profile.semantics >= Semantics::k136) {
    for (const schedule::ScalarAmount& scalar : placement.asked.filter_request.scalars) {
      if (!may_come_from_class(snapshot, scalar.name)) continue;
      doubts.push_back({DoubtKind::kDevices, scalar.name + " by a DeviceClass", false, true});
    }
  }
  if (devices != nullptr && placement.asked.devices != 0) {
    const schedule::DeviceNeeds& needs = devices->needs[placement.asked.devices];
    if (placement.pod->pinned && !needs.claims.empty()) {
      doubts.push_back({DoubtKind::kDevices, "the devices of a pod with spec.nodeName", true});
    }
    if (has_filter(profile, schedule::Plugin::kDynamicResources)) {
      for (const std::string& what : needs.doubts) {
        doubts.push_back({DoubtKind::kDevices, what, true, true});
      }
      if (devices->gave_up[placement.asked.devices]) {
        doubts.push_back({DoubtKind::kDevices, "the devices of a long search", true, true});
      }
    }
  }
  if (!are_counts_known(snapshot, profile)) {
    doubts.push_back({DoubtKind::kPlugin, "the devices of deviceClasses in scores"});
  }
}

}  // namespace tightfit
