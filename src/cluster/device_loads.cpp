// SPDX-License-Identifier: Apache-2.0
#include "cluster/device_loads.hpp"

#include <algorithm>
#include <set>

#include "core/arithmetic.hpp"
#include "kube/devices/device_counts.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {

DeviceLoads::DeviceLoads(SnapshotCluster& cluster) {
  const schedule::Devices* const devices = cluster.scheduled().devices().objects();
  if (devices == nullptr) return;
  schedule::PodFacts& facts = cluster.scheduled().facts();
  allocatable_.resize(cluster.scheduled().nodes().size());
  for (const NodeDeviceCount& count : count_devices(cluster.snapshot())) {
    allocatable_[*cluster.scheduled().find_node(count.node)].push_back(
        {facts.resource_id(count.resource), count.total});
  }
  for (const schedule::DeviceNeeds& needs : devices->needs) {
    std::vector<Claim>& claims = claims_.emplace_back();
    for (const schedule::PodDeviceClaim& claim : needs.claims) {
      schedule::Resources resources;
      add_claimed_devices(*devices, claim, resources.scalars);
      claims.push_back({claim.shared, facts.amounts_of(resources)});
    }
  }
}

std::int64_t DeviceLoads::allocatable(schedule::NodeId node, schedule::ResourceId resource) const {
  if (node >= allocatable_.size()) return 0;
  for (const schedule::Amount& amount : allocatable_[node]) {
    if (amount.resource == resource) return amount.amount;
  }
  return 0;
}

std::vector<schedule::Amount> DeviceLoads::claimed(std::uint32_t needs) const {
  return needs == 0 ? std::vector<schedule::Amount>() : claimed(std::span(&needs, 1));
}

std::vector<schedule::Amount> DeviceLoads::claimed(std::span<const std::uint32_t> needs) const {
  std::vector<schedule::Amount> sum;
  std::set<std::uint32_t> counted;
  for (const std::uint32_t of_pod : needs) {
    for (const Claim& claim : claims_[of_pod]) {
      if (claim.shared == schedule::PodDeviceClaim::kOwn || counted.insert(claim.shared).second) {
        merge_amounts(claim.amounts, sum);
      }
    }
  }
  return sum;
}

std::vector<std::uint32_t> DeviceLoads::needs_on(const schedule::Cluster& cluster,
                                                 schedule::NodeId node) {
  std::vector<std::uint32_t> all;
  const auto& pods = cluster.devices().pods();
  if (pods.empty()) return all;
  for (const schedule::PodId pod : cluster.node(node).pods) {
    const auto found = pods.find(pod);
    if (found != pods.end() && found->second.needs != 0) all.push_back(found->second.needs);
  }
  return all;
}

void merge_amounts(const std::vector<schedule::Amount>& amounts,
                   std::vector<schedule::Amount>& to) {
  for (const schedule::Amount& amount : amounts) {
    auto known = std::find_if(to.begin(), to.end(),
                              [&](const auto& each) { return each.resource == amount.resource; });
    if (known == to.end()) known = to.insert(known, {amount.resource, 0});
    known->amount = saturating_add(known->amount, amount.amount);
  }
}

}  // namespace tightfit
