// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "kube/devices/device_shares.hpp"
#include "kube/objects/device_objects.hpp"

namespace tightfit {

// Fills the slices, devices, classes and matches of schedule::Devices. Not thread-safe.
class DeviceInventory {
 public:
  // Both must outlive this. It reorders the slices of `objects`, none of which may be repeated.
  // REQUIRES: devices.semantics is set.
  DeviceInventory(DeviceObjects& objects, schedule::Devices& devices);

  // The requests with the devices that match them. Sets `doubt`, if it is empty, to the reason why
  // upstream may allocate them differently.
  std::vector<schedule::DeviceRequest> requests_of(const ClaimSpec& spec, std::string& doubt);
  // The allocation that the claim's status has. Devices that are in no slice are left out.
  // REQUIRES: it is called once for each claim that has one, before any call of requests_of().
  schedule::DeviceAllocation allocation_of(const ClaimObject& claim);
  // The value of DeviceNeeds::is_local.
  bool is_local(const schedule::DeviceNeeds& needs) const;
  // The name of the class that provides an extended resource, or null.
  const std::string* provider(std::string_view resource) const;

 private:
  // About the devices that an entry of Devices::matches does not rule out.
  struct MatchFacts {
    std::string_view doubt;
    bool has_shared = false;
    bool are_local = true;  // each is of one node, and no selector fails
  };

  void add_slices(std::vector<SliceObject>& slices);
  void add_pool(const std::vector<SliceObject>& slices, std::uint32_t begin, std::uint32_t end);
  void note_lists(const DeviceProperties& properties, schedule::Device& device);
  void apply(const TaintRuleObject& rule);
  void add_classes(const std::vector<DeviceClassObject>& classes);
  std::uint32_t matches_of(const ClaimSpec::Choice& choice, std::uint32_t shares);
  // Narrows the matches `from`, or all devices, and returns the place of the result.
  std::uint32_t narrow(std::optional<std::uint32_t> from, const std::vector<std::string>& selectors,
                       const std::vector<DeviceCapacity>& capacity, std::uint32_t shares);
  std::uint32_t add_matches(std::vector<schedule::DeviceMatch> matches);

  schedule::Devices& devices_;
  DeviceShares shares_;
  std::vector<const DeviceProperties*> properties_;                        // by DeviceId
  std::map<std::array<std::string_view, 3>, schedule::DeviceId> by_name_;  // driver, pool, device
  std::map<std::string, std::string, std::less<>> providers_;              // by resource
  std::map<std::vector<std::string>, std::uint32_t> known_matches_;
  std::vector<MatchFacts> facts_;          // by the place in Devices::matches
  std::set<std::string> list_attributes_;  // the full names of those that any device has
  std::optional<std::uint32_t> all_unsure_;
  bool has_invalid_counters_ = false;
  bool has_moved_device_ = false;  // slices of two nodes have it
  std::int64_t work_ = 0;          // bytes of selectors, times devices
};

}  // namespace tightfit
