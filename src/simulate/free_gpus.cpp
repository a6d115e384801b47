// SPDX-License-Identifier: Apache-2.0
#include "simulate/free_gpus.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "cluster/node_fit.hpp"
#include "explain/device_offers.hpp"
#include "simulate/measures.hpp"

namespace tightfit {
namespace {

// Returns the free GPUs of the nodes where some Pending pod with such GPUs passes the filters.
// Returns nothing if there is no such pod.
std::optional<std::int64_t> usable_by_pending(const Scene& scene, const schedule::Profile& profile,
                                              schedule::ResourceId resource) {
  schedule::Cluster cluster = scene.cluster();
  const std::string name(cluster.facts().resource_name(resource));
  std::vector<schedule::NodeId> left = cluster.order();
  std::set<WorkloadName> asked;
  Int128 usable = 0;
  for (const SnapshotPod& pod : scene.snapshot().pods) {
    if (pod.state != PodState::kPending || pod.gated || amount_of(pod.filter_request, name) <= 0) {
      continue;
    }
    // The pods of other controllers can differ in their requests or their volumes.
    const bool is_replica = is_owned_by(pod, "ReplicaSet") || is_owned_by(pod, "Job");
    if (!asked.insert(controller_name(pod)).second && is_replica) continue;
    PodFitter fitter(cluster, profile, pod);
    std::erase_if(left, [&](schedule::NodeId node) {
      const Int128 free = cluster.allocatable(node, resource) - cluster.requested(node, resource);
      const bool fits = free > 0 && fitter.fits(node);
      if (fits) usable += free;
      return fits || free <= 0;
    });
  }
  return asked.empty() ? std::nullopt : std::optional(saturated(usable));
}

}  // namespace

std::string usual_gpu(const Snapshot& snapshot) {
  std::map<std::string, Int128> counts = {{"", 0}};
  for (const SnapshotNode& node : snapshot.nodes) {
    for (const schedule::ScalarAmount& each : node.allocatable.scalars) {
      if (form_of_gpu(each.name) == DeviceOffer::Kind::kWhole) counts[each.name] += each.amount;
    }
  }
  return std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; })->first;
}

std::vector<FreeGpus> find_free_gpus(const Snapshot& snapshot, const schedule::Profile& profile) {
  if (usual_gpu(snapshot).empty()) return {};
  const Scene scene(snapshot, {});
  const schedule::Cluster& cluster = scene.cluster();
  const Measurer measurer(scene, {});
  const CapacitySums sums = measurer.capacity_with(nodes_now(scene));
  std::vector<FreeGpus> all;
  for (std::size_t i = 0; i < measurer.resources().size(); ++i) {
    const schedule::ResourceId resource = measurer.resources()[i];
    FreeGpus own{std::string(cluster.facts().resource_name(resource))};
    if (!form_of_gpu(own.resource)) continue;
    Int128 with_cordoned = 0;
    for (schedule::NodeId node = 0; node < scene.node_count(); ++node) {
      const std::int64_t free =
          saturated(cluster.allocatable(node, resource) - cluster.requested(node, resource));
      with_cordoned += std::max<std::int64_t>(0, free);
      if (free <= 0 || scene.node(node).unschedulable) continue;
      own.free = saturating_add(own.free, free);
      own.most_on_node = std::max(own.most_on_node, free);
    }
    own.usable = std::max<std::int64_t>(0, saturated(with_cordoned - sums.resources[i].stranded));
    const std::optional<std::int64_t> by_pending = usable_by_pending(scene, profile, resource);
    own.has_pending = by_pending.has_value();
    own.usable = std::min(own.free, by_pending.value_or(own.usable));
    if (own.free > 0) all.push_back(std::move(own));
  }
  return all;
}

}  // namespace tightfit
