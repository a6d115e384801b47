// SPDX-License-Identifier: Apache-2.0
// Which ready-made policy fits the nodes of a cluster.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>

#include "base/names.hpp"
#include "base/text.hpp"
#include "kube/devices/device_counts.hpp"
#include "lint/lint.hpp"

namespace tightfit {
namespace {

// A kind of device, from a device plugin, a DeviceClass or both.
struct DeviceKind {
  std::map<std::string, std::int64_t> by_node;  // more than 0
  std::string device_class;
  std::int64_t in_use = 0;  // of the class
  bool only_claims = false;
  std::int64_t requesting_pods = 0;  // of the extended resource
};

// TightFitArgs count the devices of a class as an extended resource, so each class needs one.
std::string resource_for_claims(const std::string& device_class) {
  return device_class == "gpu.nvidia.com" ? "nvidia.com/gpu" : device_class + "/device";
}

bool is_accelerator_name(std::string_view resource) {
  const std::string name = lower_case(resource);
  return std::ranges::any_of(
      std::array{"gpu", "/tpu", "/npu", "/ipu", "/vpu", "fpga", "neuron", "gaudi", "ascend",
                 "directx", "accelerator", "nvidia.com/mig-"},
      [&](const char* word) { return name.find(word) != std::string::npos; });
}

// Templates and finished pods count: the next run of a job will request what the last one did.
void count_requests(const Snapshot& snapshot, std::map<std::string, DeviceKind>& kinds) {
  for (const SnapshotPod& pod : snapshot.pods) {
    for (const schedule::ScalarAmount& scalar : pod.filter_request.scalars) {
      const auto kind = kinds.find(scalar.name);
      if (kind != kinds.end() && scalar.amount > 0) ++kind->second.requesting_pods;
    }
  }
}

// By extended resource.
std::map<std::string, DeviceKind> device_kinds(const Snapshot& snapshot) {
  std::map<std::string, DeviceKind> kinds;
  for (const SnapshotNode& node : snapshot.nodes) {
    for (const schedule::ScalarAmount& scalar : node.allocatable.scalars) {
      if (scalar.amount <= 0 || !is_extended_resource_name(scalar.name)) continue;
      kinds[scalar.name].by_node[node.name] = scalar.amount;
    }
  }
  for (const NodeDeviceCount& count : count_devices(snapshot)) {
    const bool has_resource = is_extended_resource_name(count.resource);
    const std::string resource =
        has_resource ? count.resource : resource_for_claims(count.device_class);
    if (!is_dns_subdomain(count.device_class) || !is_extended_resource_name(resource)) continue;
    DeviceKind& kind = kinds[resource];
    if (kind.device_class.empty()) {
      kind.device_class = count.device_class;
      kind.only_claims = !has_resource && kind.by_node.empty();
    }
    if (kind.device_class != count.device_class) continue;
    kind.by_node.emplace(count.node, count.total);
    kind.in_use += count.in_use;
  }
  count_requests(snapshot, kinds);
  const bool has_claims = std::ranges::any_of(
      snapshot.pods, [](const SnapshotPod& pod) { return !pod.resource_claims.empty(); });
  std::erase_if(kinds, [&](const auto& entry) {
    const DeviceKind& kind = entry.second;
    const bool is_of_class = !kind.device_class.empty();
    const bool is_requested = kind.requesting_pods + kind.in_use > 0 || (is_of_class && has_claims);
    if (is_of_class || is_accelerator_name(entry.first)) {
      return !is_requested && !snapshot.pods.empty();
    }
    // Add-ons for networks and virtual machines advertise their resources on all nodes.
    return !is_requested || kind.by_node.size() == snapshot.nodes.size();
  });
  return kinds;
}

bool keeps_pods_away(const SnapshotNode& node) {
  return std::any_of(node.taints.begin(), node.taints.end(), [](const schedule::Taint& taint) {
    return taint.effect == schedule::TaintEffect::kNoSchedule ||
           taint.effect == schedule::TaintEffect::kNoExecute;
  });
}

}  // namespace

PolicySuggestion suggest_policy(const Snapshot& snapshot) {
  PolicySuggestion suggestion;
  std::int64_t cpu = 0;
  std::int64_t memory = 0;
  for (const SnapshotNode& node : snapshot.nodes) {
    cpu = std::max(cpu, node.allocatable.milli_cpu);
    memory = std::max(memory, node.allocatable.memory);
  }
  suggestion.largest_node = {{"cpu", cpu}, {"memory", memory}};
  const std::map<std::string, DeviceKind> kinds = device_kinds(snapshot);
  if (kinds.empty()) {
    suggestion.policy = "pack-nodes";
    suggestion.reason = snapshot.pods.empty() ? "no node has devices such as GPUs"
                                              : "no pod requests devices such as GPUs";
    return suggestion;
  }
  // A driver has several classes on the same nodes, such as one for GPUs and one for channels
  // between them.
  const auto rank = [](const auto& kind) {
    return std::tuple(!kind.second.device_class.empty() || is_accelerator_name(kind.first),
                      kind.second.requesting_pods + kind.second.in_use > 0,
                      kind.second.by_node.size(), !kind.second.only_claims, kind.second.in_use,
                      kind.first == "nvidia.com/gpu");
  };
  const auto& [device, kind] = *std::max_element(
      kinds.begin(), kinds.end(), [&](const auto& a, const auto& b) { return rank(a) < rank(b); });
  std::size_t with = 0;
  std::size_t open = 0;
  std::int64_t largest = 0;
  for (const SnapshotNode& node : snapshot.nodes) {
    const auto found = kind.by_node.find(node.name);
    if (found == kind.by_node.end()) continue;
    largest = std::max(largest, found->second);
    ++with;
    if (!keeps_pods_away(node)) ++open;
  }
  const bool on_all = with == snapshot.nodes.size();
  const bool is_mixed = !on_all && open > 0;
  suggestion.policy = is_mixed ? "pack-gpus-spread-cpu" : "pack-gpus";
  suggestion.reason =
      fmt::format("{} of {} nodes have {}{}", with, snapshot.nodes.size(),
                  kind.only_claims ? "devices of the class " + kind.device_class : device,
                  is_mixed ? ", and no taint keeps other pods off them"
                  : on_all ? ""
                           : ", and taints keep other pods off them");
  suggestion.device = device;
  suggestion.largest_node.emplace_back(device, largest);
  suggestion.device_class = kind.device_class;
  suggestion.only_claims = kind.only_claims;
  return suggestion;
}

}  // namespace tightfit
