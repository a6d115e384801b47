// SPDX-License-Identifier: Apache-2.0
#include "simulate/free_gpus.hpp"

#include <algorithm>
#include <map>

#include "explain/device_offers.hpp"
#include "simulate/measures.hpp"

namespace tightfit {
namespace {

// Returns the free GPUs of the nodes that have room for some Pending pod with such GPUs. Returns
// nothing if there is no such pod.
std::optional<std::int64_t> usable_by_pending(const Scene& scene, const std::string& name,
                                              schedule::ResourceId resource) {
  std::vector<const schedule::Resources*> requests;
  for (const SnapshotPod& pod : scene.snapshot().pods) {
    if (pod.state == PodState::kPending && !pod.gated && amount_of(pod.filter_request, name) > 0) {
      requests.push_back(&pod.filter_request);
    }
  }
  if (requests.empty()) return std::nullopt;
  Int128 usable = 0;
  for (schedule::NodeId node = 0; node < scene.node_count(); ++node) {
    const auto free = [&](schedule::ResourceId id) {
      return scene.cluster().allocatable(node, id) - scene.cluster().requested(node, id);
    };
    const auto fits = [&](const schedule::Resources* each) {
      return each->milli_cpu <= free(schedule::kMilliCpu) &&
             each->memory <= free(schedule::kMemory) && amount_of(*each, name) <= free(resource);
    };
    if (free(resource) > 0 && std::ranges::any_of(requests, fits)) usable += free(resource);
  }
  return saturated(usable);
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

std::vector<FreeGpus> find_free_gpus(const Snapshot& snapshot) {
  if (usual_gpu(snapshot).empty()) return {};
  const Scene scene(snapshot, {});
  const schedule::Cluster& cluster = scene.cluster();
  const Measurer measurer(scene, {});
  const std::vector<std::int64_t> values = measurer.measure_now();
  std::vector<FreeGpus> all;
  for (std::size_t i = 0; i < measurer.resources().size(); ++i) {
    const schedule::ResourceId resource = measurer.resources()[i];
    FreeGpus own{std::string(cluster.facts().resource_name(resource))};
    if (!form_of_gpu(own.resource)) continue;
    Int128 allocatable = 0;
    for (schedule::NodeId node = 0; node < scene.node_count(); ++node) {
      allocatable += cluster.allocatable(node, resource);
      const std::int64_t free =
          saturated(cluster.allocatable(node, resource) - cluster.requested(node, resource));
      if (free <= 0 || scene.node(node).unschedulable) continue;
      own.free = saturating_add(own.free, free);
      own.most_on_node = std::max(own.most_on_node, free);
    }
    const std::int64_t thousandths = values[measurer.place(MeasureId::kStranded) + i];
    own.usable =
        std::max<std::int64_t>(0, own.free - saturated((allocatable * thousandths + 500) / 1000));
    const std::optional<std::int64_t> by_pending = usable_by_pending(scene, own.resource, resource);
    own.has_pending = by_pending.has_value();
    own.usable = std::min(own.free, by_pending.value_or(own.usable));
    if (own.free > 0) all.push_back(std::move(own));
  }
  return all;
}

}  // namespace tightfit
