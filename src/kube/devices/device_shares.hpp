// SPDX-License-Identifier: Apache-2.0
// Consumable capacity: what requests and allocations take of devices with allowMultipleAllocations.
// Source: consumable_capacity.go of the allocator in k8s.io/dynamic-resource-allocation.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "kube/objects/device_objects.hpp"

namespace tightfit {

// The device's capacity that a request means by this name, or null.
const DeviceCapacity* find_capacity(const DeviceProperties& device, const std::string& name,
                                    Semantics semantics);
// Whether the list has both NAME and DOMAIN/NAME.
bool names_capacity_twice(const std::vector<DeviceCapacity>& capacities);

// Fills the models, shares and slots of schedule::Devices. Not thread-safe.
class DeviceShares {
 public:
  // `devices` must outlive this.
  explicit DeviceShares(schedule::Devices& devices) : devices_(devices) {}

  // Gives a shared device its model and its slots. The properties must outlive this.
  // REQUIRES: Device::first is set, and no other function has been called.
  void add(const DeviceProperties& properties, schedule::Device& device);
  // Returns the value of DeviceChoice::shares. Sets `doubt`, if it is empty, to the reason why
  // upstream may take other amounts.
  std::uint32_t shares_of(const ClaimSpec::Choice& choice, std::string& doubt);
  // Adds what a result in the status of a claim has of the device `first`. Sets Devices::use_doubt
  // if that contradicts the device.
  void add_held(const ClaimObject::Result& result, schedule::DeviceId first,
                std::vector<schedule::HeldDevice>& to);

 private:
  std::uint32_t model_of(const DeviceProperties& properties);
  schedule::DeviceShare share_of(const std::vector<DeviceCapacity>& wanted,
                                 std::uint32_t model) const;
  std::string slot_name(const std::string& driver, const std::string& name) const;

  schedule::Devices& devices_;
  std::vector<const DeviceProperties*> examples_;  // by model
  std::map<std::string, std::uint32_t> known_models_;
  std::map<std::string, std::uint32_t> known_shares_;
  // By Device::first: whether it is shared in all generations, and its slots by slot_name().
  struct Shared {
    bool always = true;
    std::map<std::string, std::uint32_t> slots;
  };
  std::map<schedule::DeviceId, Shared> shared_;
  std::vector<Int128> held_;  // by slot
};

}  // namespace tightfit
