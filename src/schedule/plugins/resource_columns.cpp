// SPDX-License-Identifier: Apache-2.0
#include "schedule/plugins/resource_columns.hpp"

#include <algorithm>
#include <utility>

#include "core/arithmetic.hpp"
#include "core/policy.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

Columns columns_of(const std::vector<std::string>& names, PodFacts& facts) {
  Columns columns;
  for (const std::string& name : names) columns.push_back({facts.resource_id(name)});
  return columns;
}

Columns columns_of(const Policy& policy, const Resources& request, PodFacts& facts) {
  facts.amounts_of(request);  // gives new resources an id
  Columns columns;
  for (std::size_t i = 0; i < policy.resources.size(); ++i) {
    std::vector<ResourceId>& column = columns.emplace_back();
    if (!policy.resources[i].pattern) {
      column.push_back(facts.resource_id(policy.resources[i].name));
      continue;
    }
    for (ResourceId id = kCommonResources; id < facts.resource_count(); ++id) {
      if (stands_for(policy, i, facts.resource_name(id))) column.push_back(id);
    }
  }
  return columns;
}

std::vector<std::int64_t> requested_amounts(const Columns& columns, const Resources& request,
                                            PodFacts& facts) {
  const std::vector<Amount> amounts = facts.amounts_of(request);
  std::vector<std::int64_t> requested;
  for (const std::vector<ResourceId>& column : columns) {
    std::int64_t sum = 0;
    for (const Amount& amount : amounts) {
      if (std::find(column.begin(), column.end(), amount.resource) == column.end()) continue;
      sum = saturating_add(sum, amount.amount);
    }
    requested.push_back(sum);
  }
  return requested;
}

namespace {

std::int64_t of_devices(std::int64_t thousandths, std::int64_t unit) {
  return unit == 1 ? thousandths / kWholeDevice : thousandths;
}

}  // namespace

std::int64_t allocatable_amount(const Cluster& cluster, NodeId node,
                                const std::vector<ResourceId>& column,
                                const DeviceColumns& devices) {
  const std::int64_t unit = devices.unit(cluster, column);
  std::int64_t sum = 0;
  for (const ResourceId id : column) {
    const std::optional<DeviceCount> count = devices.count(cluster, node, id);
    sum = saturating_add(sum, count ? of_devices(count->total, unit)
                                    : saturated(Int128{cluster.allocatable(node, id)} * unit));
  }
  return sum;
}

std::int64_t allocated_amount(const Cluster& cluster, NodeId node,
                              const std::vector<ResourceId>& column, bool non_zero,
                              const DeviceColumns& devices) {
  const NodeResources& resources = cluster.resources(node);
  const std::int64_t unit = devices.unit(cluster, column);
  std::int64_t sum = 0;
  for (const ResourceId id : column) {
    if (non_zero && id == kMilliCpu) return saturated(resources.non_zero_milli_cpu);
    if (non_zero && id == kMemory) return saturated(resources.non_zero_memory);
    const std::optional<DeviceCount> count = devices.count(cluster, node, id);
    sum = saturating_add(sum, count ? of_devices(count->in_use, unit)
                                    : saturated(cluster.requested(node, id) * unit));
  }
  return sum;
}

Policy policy_in_cluster(Cluster& cluster, const Profile& profile, const Pod* pod,
                         const Policy& policy, const Columns& columns,
                         const DeviceColumns& devices) {
  std::optional<UsableNodes> usable;
  if (pod != nullptr && profile.ignores_unusable) usable.emplace(*pod, cluster.facts().texts());
  std::vector<std::int64_t> largest(columns.size());
  for (std::size_t i = 0; i < columns.size(); ++i) {
    if (!depends_on_cluster(policy.resources[i], profile.ignores_absent)) continue;
    for (NodeId node = 0; node < cluster.nodes().size(); ++node) {
      if (!cluster.node(node).exists) continue;
      const std::int64_t amount = allocatable_amount(cluster, node, columns[i], devices);
      if (amount > largest[i] && (!usable || usable->has(cluster.node(node)))) {
        largest[i] = amount;
      }
    }
  }
  return for_cluster(devices.in_units(cluster, policy, columns), largest, profile.ignores_absent);
}

ResourceColumns::ResourceColumns(Columns columns, const Resources& request, bool non_zero,
                                 PodFacts& facts, DeviceColumns devices)
    : columns_(std::move(columns)),
      devices_(std::move(devices)),
      non_zero_(non_zero),
      pod_request_(requested_amounts(columns_, request, facts)),
      allocatable_(columns_.size()),
      allocated_(columns_.size()) {
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    const bool is_common = !columns_[i].empty() && columns_[i].front() < kCommonResources;
    skipped_.push_back(pod_request_[i] == 0 && !is_common);
  }
}

ResourceColumns::ResourceColumns(const std::vector<std::string>& names, const Resources& request,
                                 bool non_zero, PodFacts& facts, DeviceColumns devices)
    : ResourceColumns(columns_of(names, facts), request, non_zero, facts, std::move(devices)) {}

ResourceColumns::ResourceColumns(Cluster& cluster, const Profile& profile, const Pod& pod)
    : ResourceColumns(fit_policy(profile, pod), pod.score_request, cluster.facts(),
                      DeviceColumns(cluster, profile, pod)) {
  if (cluster.devices().counts_shares() || depends_on_cluster(*policy_, profile.ignores_absent)) {
    in_cluster_ = policy_in_cluster(cluster, profile, &pod, *policy_, columns_, devices_);
  }
}

ResourceColumns::ResourceColumns(const Policy& policy, const Resources& request, PodFacts& facts,
                                 DeviceColumns devices)
    : ResourceColumns(columns_of(policy, request, facts), request, /*non_zero=*/true, facts,
                      std::move(devices)) {
  policy_ = &policy;
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    if (!is_upstreams(policy.resources[i].strategy)) skipped_[i] = false;
  }
}

bool ResourceColumns::none_requested() const {
  return std::all_of(pod_request_.begin(), pod_request_.end(),
                     [](std::int64_t amount) { return amount == 0; });
}

ResourceColumns::Row ResourceColumns::row(const Cluster& cluster, NodeId node) const {
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    allocatable_[i] = skipped_[i] ? 0 : allocatable_amount(cluster, node, columns_[i], devices_);
    allocated_[i] = allocatable_[i] == 0
                        ? 0
                        : allocated_amount(cluster, node, columns_[i], non_zero_, devices_);
  }
  if (!in_cluster_ || !cluster.devices().counts_shares()) {
    return {allocatable_.data(), allocated_.data(), pod_request_.data()};
  }
  request_on_node_.resize(columns_.size());
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    request_on_node_[i] = devices_.request(cluster, node, columns_[i], pod_request_[i]);
  }
  return {allocatable_.data(), allocated_.data(), request_on_node_.data()};
}

ResourceColumns balanced_columns(Cluster& cluster, const Profile& profile, const Pod& pod) {
  DeviceColumns devices;
  devices.add_extended(cluster, pod);
  return {profile.balanced_resources, pod.node_request, /*non_zero=*/false, cluster.facts(),
          std::move(devices)};
}

}  // namespace tightfit::schedule
