// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "schedule/device_model.hpp"

namespace tightfit::schedule {

// The devices around one node.
struct NodeDevices {
  struct Candidate {
    DeviceId device = 0;
    bool reachable = true;  // otherwise only other devices of its slice are
  };

  std::string node_name;
  // Of complete and valid pools, in the order in which the allocator tries them.
  std::vector<Candidate> candidates;
  // A slice of the first pool that is left out.
  std::optional<std::uint32_t> unusable_slice;
  bool has_invalid_pool = false;  // a pool has two devices with one name
  // All that the node can reach, whatever the state of their pools.
  std::vector<DeviceId> published;
  // The scalar resources that it has itself, as from a device plugin.
  std::vector<std::string> own_resources;
};

// `matches`: whether the node matches a term.
// Source: GatherPools of k8s.io/dynamic-resource-allocation/structured.
NodeDevices find_node_devices(const Devices& devices, const Node& node,
                              const std::function<bool(const NodeSelectorTerm&)>& matches);

}  // namespace tightfit::schedule
