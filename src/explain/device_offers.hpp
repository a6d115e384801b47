// SPDX-License-Identifier: Apache-2.0
// What nodes offer in place of the devices that a pod requests.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

struct DeviceOffer {
  enum class Kind : std::uint8_t { kShared, kSlices, kWhole, kUnhealthy };
  Kind kind = Kind::kShared;
  const SnapshotNode* node = nullptr;  // the first one with this offer
  std::string offered;
  std::int64_t allocatable = 0;
  std::int64_t capacity = 0;  // of kUnhealthy
};

// Returns in which form a resource of this name offers GPUs, if it does.
std::optional<DeviceOffer::Kind> form_of_gpu(std::string_view resource);

// Returns one offer for each resource that nodes have in place of this one, and one for a node with
// fewer allocatable devices than installed ones. Thread-safe.
std::vector<DeviceOffer> find_device_offers(const Snapshot& snapshot, const std::string& resource);

}  // namespace tightfit
