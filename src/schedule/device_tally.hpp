// SPDX-License-Identifier: Apache-2.0
// What claims have of devices. Devices and slots are those of schedule/device_model.hpp.
#pragma once

#include <cstdint>
#include <vector>

#include "core/arithmetic.hpp"

namespace tightfit::schedule {

// A whole device, or an amount of one capacity of a shared device.
struct HeldDevice {
  static constexpr std::uint32_t kNoSlot = ~std::uint32_t{0};

  std::uint32_t device = 0;  // Device::first
  std::uint32_t slot = kNoSlot;
  std::int64_t amount = 0;  // thousandths of the capacity's unit
  bool operator==(const HeldDevice&) const = default;
};

// The sums over some claims.
struct DeviceTally {
  std::vector<std::uint32_t> users;  // by Device::first; 0: no claim has any of it
  std::vector<Int128> consumed;      // by slot

  // Adds (`sign` 1) or subtracts (-1).
  void count(const std::vector<HeldDevice>& devices, int sign) {
    for (const HeldDevice& held : devices) {
      users[held.device] += static_cast<std::uint32_t>(sign);
      if (held.slot != HeldDevice::kNoSlot) {
        consumed[held.slot] += Int128{held.amount} * sign;
      }
    }
  }
};

}  // namespace tightfit::schedule
