// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "api/model.hpp"
#include "schedule/device_tally.hpp"

namespace tightfit::schedule {

struct DeviceAllocation;
struct DeviceNeeds;
struct NodeDevices;
struct WantedRequest;

// Which claims and pods have which devices. As by the resource claim controller, a claim loses its
// devices when its last pod leaves. A copy is independent. Pods are known by their PodId.
class DeviceUse {
 public:
  struct ClaimState {
    std::shared_ptr<const DeviceAllocation> allocation;  // null: it has none
    std::int64_t pods = 0;
  };
  struct PodDevices {
    std::uint32_t needs = 0;
    std::vector<HeldDevice> own;  // of its own claims and extended resources
  };
  // All that adding or removing one pod can change.
  struct Saved {
    std::uint32_t pod = 0;
    PodDevices devices;
    std::vector<std::pair<std::uint32_t, ClaimState>> claims;
  };

  explicit DeviceUse(std::shared_ptr<const Devices> objects);

  // Null if the cluster has no devices. Then only has_pod() and the two on shares may be called.
  const Devices* objects() const { return objects_.get(); }
  const DeviceTally& tally() const { return tally_; }
  // Whether scores count shares of devices. For a caller that counts devices itself, they do from
  // the first count with a share on.
  bool counts_shares() const { return counts_shares_; }
  void note_share() { counts_shares_ = true; }
  // By the place in Devices::claims.
  const ClaimState& claim(std::uint32_t place) const { return claims_[place]; }
  bool has_pod(std::uint32_t pod) const { return !pods_.empty() && pods_.contains(pod); }
  const std::unordered_map<std::uint32_t, PodDevices>& pods() const { return pods_; }

  // Sets `wanted` to the requests that a pod with these needs has no devices for on that node. The
  // extended resources are one more claim, the last. `own`: also those of the
  // pod's own claims and extended resources. Returns false if a DeviceClass is missing.
  bool find_wanted(const DeviceNeeds& needs, const NodeDevices& node, bool own,
                   std::vector<WantedRequest>& wanted) const;

  // Allocates devices for the pod; it gets none if the node has not enough. `returns`: on the node
  // where it has been running it gets the same devices again, if they are free. `node` is null if
  // the cluster lacks it.
  void add_pod(std::uint32_t id, const Pod& pod, std::string_view node_name,
               const NodeDevices* node, bool returns);
  void remove_pod(std::uint32_t id);

  // `needs`: the pod's PodRequirements::devices.
  Saved save(std::uint32_t pod, std::uint32_t needs) const;
  void restore(const Saved& saved);

 private:
  bool take_back(const Pod& pod, std::string_view node_name, PodDevices& devices);
  void allocate(const NodeDevices& node, bool own, PodDevices& devices);
  bool are_free(const std::vector<HeldDevice>& devices) const;
  void set_allocation(std::uint32_t claim, std::shared_ptr<const DeviceAllocation> allocation);

  std::shared_ptr<const Devices> objects_;
  DeviceTally tally_;
  bool counts_shares_ = false;
  std::vector<ClaimState> claims_;
  std::unordered_map<std::uint32_t, PodDevices> pods_;
};

}  // namespace tightfit::schedule
