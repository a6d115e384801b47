// SPDX-License-Identifier: Apache-2.0
#include "explain/free_room.hpp"

#include <algorithm>
#include <functional>
#include <map>

#include "api/fit_filter.hpp"
#include "base/names.hpp"
#include "core/arithmetic.hpp"
#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit {
namespace {

using ShortagesByNode = std::map<schedule::NodeId, std::vector<schedule::Shortage>>;

// For the nodes that all other filters accept.
ShortagesByNode shortages_of_suitable(schedule::Cluster& cluster, const schedule::Profile& profile,
                                      const schedule::Pod& pod) {
  schedule::Profile others = profile;
  std::erase(others.filter, schedule::Plugin::kNodeResourcesFit);
  std::erase(others.pre_filter, schedule::Plugin::kNodeResourcesFit);
  const schedule::Cycle cycle = make_cycle(cluster, others, pod);
  schedule::NodeFilters filters(cycle);
  ShortagesByNode found;
  if (filters.refused_pod()) return found;
  const schedule::FitRequest request(make_cycle(cluster, profile, pod));
  const auto& only = filters.only();
  for (schedule::NodeId node = 0; node < cluster.nodes().size(); ++node) {
    if (!cluster.node(node).exists || (only && std::ranges::count(*only, node) == 0)) continue;
    if (!filters.refuse(node)) found[node] = request.shortages(cluster, node);
  }
  return found;
}

const schedule::Shortage* shortage_of(const std::vector<schedule::Shortage>& shortages,
                                      std::string_view resource) {
  const auto found = std::ranges::find(shortages, resource, &schedule::Shortage::name);
  return found != shortages.end() ? &*found : nullptr;
}

// Extended resources are tried first, because fewer nodes can supply them.
std::string lacking_everywhere(const ShortagesByNode& nodes) {
  std::vector<schedule::Shortage> first = nodes.begin()->second;
  std::ranges::stable_partition(
      first, [](const schedule::Shortage& each) { return is_extended_resource_name(each.name); });
  for (const schedule::Shortage& each : first) {
    const auto lacks = [&](const auto& node) {
      return shortage_of(node.second, each.name) != nullptr;
    };
    if (std::ranges::all_of(nodes, lacks)) return each.name;
  }
  return "";
}

// Keeps the nodes that have enough of the first extended resource that some node has enough of.
// Returns its name, or "".
std::string keep_nodes_with_devices(const schedule::Profile& profile, const schedule::Pod& pod,
                                    ShortagesByNode& nodes) {
  for (const schedule::ScalarAmount& scalar : pod.filter_request.scalars) {
    const auto lacks = [&](const auto& node) {
      return shortage_of(node.second, scalar.name) != nullptr;
    };
    if (!is_extended_resource_name(scalar.name) ||
        !schedule::is_checked(profile.fit, scalar.name, scalar.amount)) {
      continue;
    }
    if (std::ranges::all_of(nodes, lacks)) return "";
    std::erase_if(nodes, lacks);
    return scalar.name;
  }
  return "";
}

}  // namespace

std::int64_t FreeRoom::total() const {
  std::int64_t sum = 0;
  for (const OnNode& node : nodes) sum = saturating_add(sum, node.free);
  return sum;
}

FreeRoom find_free_room(schedule::Cluster& cluster, const schedule::Profile& profile,
                        const schedule::Pod& pod, schedule::NodeId leaving) {
  ShortagesByNode nodes = shortages_of_suitable(cluster, profile, pod);
  FreeRoom room;
  room.suitable = nodes.size();
  const bool is_choosy =
      !pod.claims.empty() || !pod.node_selector.empty() || pod.node_affinity.required;
  if (leaving != schedule::kNoNode && (nodes.empty() || is_choosy)) {
    room.rule = find_deciding_cause(cluster, profile, pod, leaving);
  }
  if (nodes.empty()) return room;
  // With a DeviceClass, a node without a shortage need not have the devices.
  if (pod.devices == 0) room.stranded = keep_nodes_with_devices(profile, pod, nodes);
  room.resource = lacking_everywhere(nodes);
  for (const auto& [id, shortages] : nodes) {
    const schedule::Shortage* const shortage = shortage_of(shortages, room.resource);
    if (shortage == nullptr) continue;
    room.requested = shortage->requested;
    if (shortage->allocatable <= 0) continue;
    const std::int64_t free = saturating_subtract(shortage->allocatable, shortage->used);
    room.nodes.push_back({id, std::string(cluster.node_name(id)), std::max<std::int64_t>(free, 0),
                          shortage->allocatable, shortages.size() > 1});
  }
  std::ranges::stable_sort(room.nodes, std::greater<>(), &FreeRoom::OnNode::free);
  return room;
}

}  // namespace tightfit
