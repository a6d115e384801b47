// SPDX-License-Identifier: Apache-2.0
// The devices of Dynamic Resource Allocation and the claims for them, as plain values. Whoever
// fills them has evaluated the CEL selectors and applied the DeviceTaintRules.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/model.hpp"
#include "core/semantics.hpp"

namespace tightfit::schedule {

// With this prefix the name of any DeviceClass is an extended resource.
inline constexpr std::string_view kDeviceClassPrefix = "deviceclass.resource.kubernetes.io/";
// The API's limits.
inline constexpr std::int64_t kMostDevicesOfClaim = 32;
inline constexpr std::int64_t kMostSubrequests = 8;
inline constexpr std::int64_t kMostPodsOfClaim = 256;

// The place of a device in Devices::devices.
using DeviceId = std::uint32_t;

// What selectors say about a device.
enum class DeviceMatch : std::uint8_t { kNo, kYes, kError, kNotSure };

// The nodes that can use a device. At most one member is set.
struct DeviceNodes {
  std::string name;
  bool all = false;
  std::optional<NodeSelectorTerm> term;
};

enum class DeviceForm : std::uint8_t {
  kWhole,
  // The others are allocated as if they never ran out, or as if they were whole.
  kShareable,  // allowMultipleAllocations
  kPartition,  // consumesCounters
  kOther,      // it uses another feature that is not implemented
};

struct Device {
  std::string name;
  std::uint32_t slice = 0;
  DeviceId first = 0;  // the first one with this driver, pool and name, of any generation
  DeviceNodes nodes;   // its own, or its slice's
  std::vector<Taint> taints;
  Labels attributes;  // by their full names; equal values have equal types
  DeviceForm form = DeviceForm::kWhole;
  bool binds_to_node = false;
  bool has_binding_conditions = false;
  // It is tied to a node by name, in the newest generation of a complete pool.
  bool counts = false;
};

struct ResourceSlice {
  std::string name;
  std::string driver;
  std::string pool;
  std::int64_t generation = 0;
  std::int64_t slice_count = 0;
  DeviceNodes nodes;
  bool per_device = false;  // perDeviceNodeSelection
  DeviceId begin = 0;       // its devices
  DeviceId end = 0;
  std::uint32_t pool_begin = 0;  // the slices of its pool
  std::uint32_t pool_end = 0;
};

struct DeviceClass {
  std::string name;
  // Its extendedResourceName, unless a newer class has the same. Otherwise its implicit name.
  std::string resource;
  std::uint32_t matches = 0;  // in Devices::matches
  bool is_sure = true;        // none of them is kNotSure
};

// matchAttribute or distinctAttribute.
struct DeviceConstraint {
  std::size_t number = 0;  // in its claim
  std::string attribute;
  bool distinct = false;
  bool operator==(const DeviceConstraint&) const = default;
};

// `exactly`, or an entry of `firstAvailable`.
struct DeviceChoice {
  static constexpr std::uint32_t kNoClass = ~std::uint32_t{0};

  std::string name;  // "gpu", "gpu/large"
  std::string device_class;
  std::uint32_t matches = kNoClass;  // in Devices::matches: by class, selectors and capacity
  std::int64_t count = 1;            // at least 1
  bool all = false;                  // allocationMode All
  bool admin_access = false;
  std::vector<Toleration> tolerations;
  std::vector<DeviceConstraint> constraints;  // those of the claim that apply to it
  bool operator==(const DeviceChoice&) const = default;
};

struct DeviceRequest {
  std::vector<DeviceChoice> choices;  // at least one
  bool prioritized = false;           // firstAvailable
  bool operator==(const DeviceRequest&) const = default;
};

struct DeviceAllocation {
  std::vector<DeviceId> devices;                       // Device::first, without admin access
  std::optional<std::vector<NodeSelectorTerm>> nodes;  // absent: all can use it
  std::int64_t score = 0;                              // for its choices in firstAvailable
  bool operator==(const DeviceAllocation&) const = default;
};

// A ResourceClaim that does not come and go with one pod.
struct SharedClaim {
  std::string namespace_name;
  std::string name;
  std::optional<DeviceAllocation> allocation;  // at the start
  std::int64_t other_users = 0;                // in reservedFor, but not among the cluster's pods
};

// An entry of a pod's resourceClaims.
struct PodDeviceClaim {
  static constexpr std::uint32_t kOwn = ~std::uint32_t{0};

  std::string name;
  std::uint32_t shared = kOwn;  // in Devices::claims; kOwn: each pod gets one from a template
  std::vector<DeviceRequest> requests;
  bool operator==(const PodDeviceClaim&) const = default;
};

// A request for an extended resource that a DeviceClass provides on nodes without any of it.
struct ExtendedRequest {
  std::string resource;
  DeviceRequest request;
  bool operator==(const ExtendedRequest&) const = default;
};

struct DeviceNeeds {
  std::vector<PodDeviceClaim> claims;
  std::vector<ExtendedRequest> extended;
  std::string refusal;              // why no node is tried, in kube-scheduler's words
  std::vector<std::string> doubts;  // why upstream may allocate differently
  bool operator==(const DeviceNeeds&) const = default;
};

// What a running pod has got for its own claims and extended resources.
struct RunningDevices {
  std::string node_name;
  std::vector<DeviceId> devices;
  bool known = true;  // otherwise it gets what is free
};

// Any number of threads may use it.
struct Devices {
  Semantics semantics = kDefaultSemantics;  // of the allocator
  std::vector<ResourceSlice> slices;        // sorted by driver, pool and name
  std::vector<Device> devices;              // in the order of the slices
  // Places in `slices`, ascending: of those with a nodeName, and of all others.
  std::map<std::string, std::vector<std::uint32_t>, std::less<>> slices_of_node;
  std::vector<std::uint32_t> network_slices;

  std::vector<std::vector<DeviceMatch>> matches;  // each by DeviceId
  std::map<std::string, DeviceClass, std::less<>> classes;
  std::vector<SharedClaim> claims;
  std::vector<DeviceNeeds> needs = {{}};       // by PodRequirements::devices
  std::vector<RunningDevices> running = {{}};  // by Pod::allocation
  bool use_is_known = true;                    // the claims of all running pods are there
  // By PodRequirements::devices: whether a search for these needs has run out of steps, in any
  // cluster with these objects.
  mutable std::vector<std::atomic<bool>> gave_up;

  const DeviceClass* find_class(std::string_view name) const {
    const auto found = classes.find(name);
    return found != classes.end() ? &found->second : nullptr;
  }
  // "driver/pool/name"
  std::string title(DeviceId device) const {
    const ResourceSlice& slice = slices[devices[device].slice];
    return slice.driver + "/" + slice.pool + "/" + devices[device].name;
  }
};

// Whether a selector that may match counts as a match. What is not sure does.
constexpr bool may_match(DeviceMatch match) {
  return match == DeviceMatch::kYes || match == DeviceMatch::kNotSure;
}

// The first taint that keeps a request with these tolerations from the device, or null.
// Source: taintPreventsAllocation and ToleratesTaint of k8s.io/dynamic-resource-allocation.
inline const Taint* blocking_taint(const Device& device,
                                   const std::vector<Toleration>& tolerations) {
  for (const Taint& taint : device.taints) {
    bool blocks =
        taint.effect == TaintEffect::kNoSchedule || taint.effect == TaintEffect::kNoExecute;
    for (const Toleration& each : tolerations) {
      const bool applies = (each.effect == TaintEffect::kAny || each.effect == taint.effect) &&
                           (each.key.empty() || each.key == taint.key);
      const bool accepts = each.op == TolerationOperator::kExists ||
                           (each.op == TolerationOperator::kEqual && each.value == taint.value);
      blocks = blocks && !(applies && accepts);
    }
    if (blocks) return &taint;
  }
  return nullptr;
}

// How many devices a choice counts as in scores and tables.
constexpr std::int64_t counted_devices(const DeviceChoice& choice) {
  if (choice.admin_access) return 0;
  return choice.all ? 1 : choice.count;
}

}  // namespace tightfit::schedule
