// SPDX-License-Identifier: Apache-2.0
#include "explain/device_offers.hpp"

#include <algorithm>
#include <optional>

#include "cluster/predicates.hpp"

namespace tightfit {

// These are the names of NVIDIA's device plugin.
std::optional<DeviceOffer::Kind> form_of_gpu(std::string_view resource) {
  if (resource.ends_with(".shared")) return DeviceOffer::Kind::kShared;
  if (resource.find("/mig-") != std::string_view::npos) return DeviceOffer::Kind::kSlices;
  if (resource.ends_with("/gpu")) return DeviceOffer::Kind::kWhole;
  return std::nullopt;
}

std::vector<DeviceOffer> find_device_offers(const Snapshot& snapshot, const std::string& resource) {
  std::vector<DeviceOffer> offers;
  const auto add = [&](DeviceOffer offer) {
    if (std::ranges::count(offers, offer.offered, &DeviceOffer::offered) == 0) {
      offers.push_back(std::move(offer));
    }
  };
  const std::string vendor = resource.substr(0, resource.find('/') + 1);
  for (const SnapshotNode& node : snapshot.nodes) {
    const std::int64_t own = amount_of(node.allocatable, resource);
    bool has_other = false;
    for (const schedule::ScalarAmount& each : node.allocatable.scalars) {
      const auto form = form_of_gpu(each.name);
      if (!form || !form_of_gpu(resource) || each.amount <= 0 || each.name == resource ||
          !each.name.starts_with(vendor)) {
        continue;
      }
      add({*form, &node, each.name, each.amount});
      has_other = true;
    }
    // A kubelet keeps the capacity of a resource for a while after it has been renamed.
    for (const schedule::ScalarAmount& each : node.installed) {
      if (each.name != resource || (has_other && own == 0)) continue;
      add({DeviceOffer::Kind::kUnhealthy, &node, resource, own, each.amount});
    }
  }
  return offers;
}

}  // namespace tightfit
