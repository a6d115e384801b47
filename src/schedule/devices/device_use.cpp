// SPDX-License-Identifier: Apache-2.0
#include "schedule/devices/device_use.hpp"

#include <algorithm>

#include "schedule/device_model.hpp"
#include "schedule/devices/allocator.hpp"

namespace tightfit::schedule {

DeviceUse::DeviceUse(std::shared_ptr<const Devices> objects) : objects_(std::move(objects)) {
  if (objects_ == nullptr) return;
  tally_ = objects_->empty_tally();
  counts_shares_ = objects_->counts_shares;
  claims_.resize(objects_->claims.size());
  for (std::uint32_t i = 0; i < claims_.size(); ++i) {
    const auto& allocation = objects_->claims[i].allocation;
    if (allocation) set_allocation(i, {objects_, &*allocation});
  }
}

bool DeviceUse::find_wanted(const DeviceNeeds& needs, const NodeDevices& node, bool own,
                            std::vector<WantedRequest>& wanted) const {
  wanted.clear();
  std::size_t open = 0;  // claims without devices
  for (const PodDeviceClaim& claim : needs.claims) {
    const bool is_own = claim.shared == PodDeviceClaim::kOwn;
    if (is_own ? !own : claims_[claim.shared].allocation != nullptr) continue;
    for (const DeviceRequest& request : claim.requests) {
      for (const DeviceChoice& choice : request.choices) {
        if (choice.matches == DeviceChoice::kNoClass) return false;
      }
      wanted.push_back({&request, open});
    }
    ++open;
  }
  for (const ExtendedRequest& extended : needs.extended) {
    const std::vector<std::string>& has = node.own_resources;
    if (own && std::find(has.begin(), has.end(), extended.resource) == has.end()) {
      wanted.push_back({&extended.request, open});
    }
  }
  return true;
}

void DeviceUse::add_pod(std::uint32_t id, const Pod& pod, std::string_view node_name,
                        const NodeDevices* node, bool returns) {
  PodDevices& devices = pods_[id];
  devices.needs = pod.devices;
  const bool has_own = returns && take_back(pod, node_name, devices);
  if (node != nullptr) allocate(*node, !has_own, devices);
  for (const PodDeviceClaim& claim : objects_->needs[pod.devices].claims) {
    if (claim.shared != PodDeviceClaim::kOwn) ++claims_[claim.shared].pods;
  }
}

// Returns whether the pod has its own devices again.
bool DeviceUse::take_back(const Pod& pod, std::string_view node_name, PodDevices& devices) {
  const RunningDevices& before = objects_->running[pod.allocation];
  if (pod.allocation == 0 || before.node_name != node_name) return false;
  for (const PodDeviceClaim& claim : objects_->needs[pod.devices].claims) {
    if (claim.shared == PodDeviceClaim::kOwn || claims_[claim.shared].allocation) continue;
    const auto& allocation = objects_->claims[claim.shared].allocation;
    if (allocation && are_free(allocation->devices)) {
      set_allocation(claim.shared, {objects_, &*allocation});
    }
  }
  if (!before.known || !are_free(before.devices)) return false;
  devices.own = before.devices;
  tally_.count(devices.own, 1);
  return true;
}

void DeviceUse::allocate(const NodeDevices& node, bool own, PodDevices& devices) {
  const DeviceNeeds& needs = objects_->needs[devices.needs];
  std::vector<WantedRequest> wanted;
  DeviceAllocator allocator(*objects_, tally_);
  if (!find_wanted(needs, node, own, wanted) ||
      allocator.search(node, wanted) != SearchResult::kFound) {
    return;
  }
  std::size_t open = 0;
  const auto take_own = [&] {
    const std::vector<HeldDevice> taken = allocator.allocation(open++).devices;
    devices.own.insert(devices.own.end(), taken.begin(), taken.end());
    tally_.count(taken, 1);
  };
  for (const PodDeviceClaim& claim : needs.claims) {
    if (claim.shared == PodDeviceClaim::kOwn) {
      if (own) take_own();
    } else if (!claims_[claim.shared].allocation) {
      set_allocation(claim.shared,
                     std::make_shared<const DeviceAllocation>(allocator.allocation(open++)));
    }
  }
  take_own();  // for the extended resources
}

void DeviceUse::remove_pod(std::uint32_t id) {
  const auto pod = pods_.find(id);
  tally_.count(pod->second.own, -1);
  for (const PodDeviceClaim& claim : objects_->needs[pod->second.needs].claims) {
    if (claim.shared == PodDeviceClaim::kOwn) continue;
    if (--claims_[claim.shared].pods + objects_->claims[claim.shared].other_users == 0) {
      set_allocation(claim.shared, nullptr);
    }
  }
  pods_.erase(pod);
}

DeviceUse::Saved DeviceUse::save(std::uint32_t pod, std::uint32_t needs) const {
  Saved saved{pod, has_pod(pod) ? pods_.at(pod) : PodDevices(), {}};
  for (const PodDeviceClaim& claim : objects_->needs[needs].claims) {
    if (claim.shared == PodDeviceClaim::kOwn) continue;
    saved.claims.emplace_back(claim.shared, claims_[claim.shared]);
  }
  return saved;
}

void DeviceUse::restore(const Saved& saved) {
  tally_.count(pods_[saved.pod].own, -1);
  tally_.count(saved.devices.own, 1);
  pods_[saved.pod] = saved.devices;
  if (saved.devices.needs == 0 && saved.devices.own.empty()) pods_.erase(saved.pod);
  for (const auto& [place, state] : saved.claims) {
    set_allocation(place, state.allocation);
    claims_[place].pods = state.pods;
  }
}

bool DeviceUse::are_free(const std::vector<HeldDevice>& devices) const {
  return std::all_of(devices.begin(), devices.end(), [&](const HeldDevice& held) {
    if (held.slot == HeldDevice::kNoSlot) {
      return tally_.users[held.device] == 0 ||
             objects_->devices[held.device].model != Device::kNotShared;
    }
    Int128 sum = tally_.consumed[held.slot];
    for (const HeldDevice& each : devices) sum += each.slot == held.slot ? each.amount : 0;
    return sum <= objects_->slots[held.slot];
  });
}

void DeviceUse::set_allocation(std::uint32_t claim,
                               std::shared_ptr<const DeviceAllocation> allocation) {
  std::shared_ptr<const DeviceAllocation>& now = claims_[claim].allocation;
  if (now) tally_.count(now->devices, -1);
  now = std::move(allocation);
  if (now) tally_.count(now->devices, 1);
}

}  // namespace tightfit::schedule
