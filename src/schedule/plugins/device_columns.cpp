// SPDX-License-Identifier: Apache-2.0
#include "schedule/plugins/device_columns.hpp"

#include <algorithm>
#include <map>
#include <string_view>

#include "core/arithmetic.hpp"
#include "schedule/devices/node_devices.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {
namespace {

// Whether NodeResourcesFitArgs can describe the policy. The plugin lets upstream score these.
bool is_in_tree_policy(const Policy& policy) {
  return std::all_of(policy.resources.begin(), policy.resources.end(), [&](const auto& spec) {
    const ResourceSpec& first = policy.resources.front();
    return is_upstreams(spec.strategy) && !spec.pattern && spec.strategy == first.strategy &&
           spec.shape == first.shape;
  });
}

const DeviceClassResource* listed_class(const Profile& profile, std::string_view name) {
  for (const DeviceClassResource& listed : profile.device_classes) {
    if (listed.name == name) return &listed;
  }
  return nullptr;
}

// The requests of a pod's containers for the resources of deviceClasses.
std::map<std::string_view, std::int64_t> requested_devices(const Profile& profile, const Pod& pod) {
  std::map<std::string_view, std::int64_t> amounts;
  for (const DeviceClassResource& listed : profile.device_classes) amounts[listed.resource] = 0;
  for (const ScalarAmount& scalar : pod.filter_request.scalars) {
    std::string_view name = scalar.name;
    if (name.starts_with(kDeviceClassPrefix)) {
      const auto* const listed = listed_class(profile, name.substr(kDeviceClassPrefix.size()));
      if (listed != nullptr) name = listed->resource;
    }
    const auto known = amounts.find(name);
    if (known != amounts.end()) known->second = saturating_add(known->second, scalar.amount);
  }
  return amounts;
}

}  // namespace

DeviceColumns::DeviceColumns(Cluster& cluster, const Profile& profile) {
  const Devices* const devices = cluster.devices().objects();
  for (const DeviceClassResource& listed : profile.device_classes) {
    Column& column = column_for(cluster, listed.resource, /*as_upstream=*/false);
    const DeviceClass* const found =
        devices != nullptr ? devices->find_class(listed.name) : nullptr;
    if (found != nullptr) column.matches.push_back(found->matches);
  }
}

DeviceColumns::DeviceColumns(Cluster& cluster, const Profile& profile, const Pod& pod)
    : DeviceColumns(cluster, profile) {
  if (pod.devices != 0 && is_in_tree_policy(fit_policy(profile, pod))) add_extended(cluster, pod);
}

void DeviceColumns::add_extended(Cluster& cluster, const Pod& pod) {
  const DeviceNeeds* const needs = device_needs(cluster, pod);
  if (needs == nullptr) return;
  for (const ExtendedRequest& extended : needs->extended) {
    Column& column = column_for(cluster, extended.resource, /*as_upstream=*/true);
    if (column.as_upstream) column.matches = {extended.request.choices.front().matches};
  }
}

DeviceColumns::Column& DeviceColumns::column_for(Cluster& cluster, const std::string& resource,
                                                 bool as_upstream) {
  const ResourceId id = cluster.facts().resource_id(resource);
  for (Column& column : columns_) {
    if (column.resource == id) return column;
  }
  return columns_.emplace_back(Column{id, {}, as_upstream});
}

std::optional<DeviceCount> DeviceColumns::find_count(const Cluster& cluster, NodeId node,
                                                     ResourceId resource) const {
  const auto column = std::find_if(columns_.begin(), columns_.end(),
                                   [&](const Column& each) { return each.resource == resource; });
  if (column == columns_.end() || cluster.allocatable(node, resource) > 0) return std::nullopt;
  const NodeState& state = cluster.node(node);
  if (state.devices == nullptr) {
    for (const DeviceAmount& amount : state.device_amounts) {
      if (amount.resource == cluster.facts().resource_name(resource)) return amount.count;
    }
    return std::nullopt;
  }
  const Devices& devices = *cluster.devices().objects();
  DeviceCount count;
  for (const DeviceId id : state.devices->published) {
    const Device& device = devices.devices[id];
    if (!device.counts && !column->as_upstream) continue;
    bool matches = false;
    for (const std::uint32_t of_class : column->matches) {
      const DeviceMatch match = devices.matches[of_class][id];
      if (match == DeviceMatch::kError && column->as_upstream) return std::nullopt;
      matches = matches || may_match(match);
    }
    if (!matches) continue;
    ++count.total;
    const bool is_blocked = !column->as_upstream && blocking_taint(device, {}) != nullptr;
    if (is_blocked || cluster.devices().users()[device.first] > 0) ++count.in_use;
  }
  return count.total > 0 ? std::optional(count) : std::nullopt;
}

void count_claimed_devices(const Cluster& cluster, const Profile& profile, Pod& pod) {
  const DeviceNeeds* const needs = device_needs(cluster, pod);
  if (needs == nullptr || profile.device_classes.empty()) return;
  std::map<std::string_view, std::int64_t> amounts = requested_devices(profile, pod);
  for (const PodDeviceClaim& claim : needs->claims) {
    if (claim.shared != PodDeviceClaim::kOwn && cluster.devices().claim(claim.shared).allocation) {
      continue;
    }
    for (const DeviceRequest& request : claim.requests) {
      for (const DeviceChoice& choice : request.choices) {
        const DeviceClassResource* const listed = listed_class(profile, choice.device_class);
        if (listed == nullptr) continue;
        std::int64_t& amount = amounts[listed->resource];
        amount = saturating_add(amount, counted_devices(choice));
        break;
      }
    }
  }
  std::vector<ScalarAmount>& scalars = pod.score_request.scalars;
  std::erase_if(scalars, [&](const ScalarAmount& scalar) { return amounts.contains(scalar.name); });
  for (const auto& [resource, amount] : amounts) {
    if (amount > 0) scalars.push_back({std::string(resource), amount});
  }
}

}  // namespace tightfit::schedule
