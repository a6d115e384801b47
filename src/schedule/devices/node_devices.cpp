// SPDX-License-Identifier: Apache-2.0
#include "schedule/devices/node_devices.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

namespace tightfit::schedule {
namespace {

// The slices of a pool that have something for the node, of the newest generation among those.
struct ReachedPool {
  std::vector<std::uint32_t> slices;
  std::vector<NodeDevices::Candidate> candidates;
};

enum class PoolState : std::uint8_t { kUsable, kOutdated, kIncomplete, kInvalid };

PoolState state_of(const Devices& devices, const ReachedPool& pool) {
  const ResourceSlice& first = devices.slices[pool.slices.front()];
  // Upstream looks at the slices of other nodes only if these are not enough.
  if (std::ssize(pool.slices) != first.slice_count) {
    std::int64_t count = 0;
    for (std::uint32_t i = first.pool_begin; i < first.pool_end; ++i) {
      if (devices.slices[i].generation > first.generation) return PoolState::kOutdated;
      count += devices.slices[i].generation == first.generation ? 1 : 0;
    }
    if (count != first.slice_count) return PoolState::kIncomplete;
  }
  std::set<DeviceId> names;
  for (const NodeDevices::Candidate& candidate : pool.candidates) {
    if (!names.insert(devices.devices[candidate.device].first).second) return PoolState::kInvalid;
  }
  return PoolState::kUsable;
}

std::vector<std::uint32_t> slices_to_try(const Devices& devices, const std::string& node_name) {
  const auto own = devices.slices_of_node.find(node_name);
  if (own == devices.slices_of_node.end()) return devices.network_slices;
  std::vector<std::uint32_t> all;
  std::merge(own->second.begin(), own->second.end(), devices.network_slices.begin(),
             devices.network_slices.end(), std::back_inserter(all));
  return all;
}

}  // namespace

NodeDevices find_node_devices(const Devices& devices, const Node& node,
                              const std::function<bool(const NodeSelectorTerm&)>& matches) {
  NodeDevices found;
  found.node_name = node.name;
  for (const ScalarAmount& scalar : node.allocatable.scalars) {
    if (scalar.amount > 0) found.own_resources.push_back(scalar.name);
  }
  const auto reaches = [&](const DeviceNodes& nodes) {
    if (!nodes.name.empty()) return nodes.name == node.name;
    return nodes.all || (nodes.term && matches(*nodes.term));
  };

  std::map<std::uint32_t, ReachedPool> pools;  // by ResourceSlice::pool_begin
  for (const std::uint32_t place : slices_to_try(devices, node.name)) {
    const ResourceSlice& slice = devices.slices[place];
    if (!slice.per_device && !reaches(slice.nodes)) continue;
    const std::size_t published = found.published.size();
    std::vector<NodeDevices::Candidate> candidates;
    for (DeviceId id = slice.begin; id < slice.end; ++id) {
      candidates.push_back({id, !slice.per_device || reaches(devices.devices[id].nodes)});
      if (candidates.back().reachable) found.published.push_back(id);
    }
    if (slice.per_device && found.published.size() == published) continue;

    ReachedPool& pool = pools[slice.pool_begin];
    if (!pool.slices.empty()) {
      const std::int64_t newest = devices.slices[pool.slices.front()].generation;
      if (slice.generation < newest) continue;
      if (slice.generation > newest) pool = {};
    }
    pool.slices.push_back(place);
    pool.candidates.insert(pool.candidates.end(), candidates.begin(), candidates.end());
  }

  std::vector<NodeDevices::Candidate> last;  // of pools with binding conditions
  for (const auto& [begin, pool] : pools) {
    const PoolState state = state_of(devices, pool);
    if (state == PoolState::kOutdated) continue;
    if (state != PoolState::kUsable) {
      found.unusable_slice = found.unusable_slice.value_or(begin);
      found.has_invalid_pool = found.has_invalid_pool || state == PoolState::kInvalid;
      continue;
    }
    const bool waits = std::any_of(pool.candidates.begin(), pool.candidates.end(), [&](auto each) {
      return devices.devices[each.device].has_binding_conditions;
    });
    std::vector<NodeDevices::Candidate>& list = waits ? last : found.candidates;
    list.insert(list.end(), pool.candidates.begin(), pool.candidates.end());
  }
  found.candidates.insert(found.candidates.end(), last.begin(), last.end());
  return found;
}

}  // namespace tightfit::schedule
