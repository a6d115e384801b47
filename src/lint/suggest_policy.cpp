// SPDX-License-Identifier: Apache-2.0
// Which ready-made policy fits the nodes of a cluster.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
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

// Returns null if the node lacks the label.
const std::string* label_of_node(const SnapshotNode& node, std::string_view key) {
  const auto found = std::ranges::find(node.labels, key, &schedule::Label::key);
  return found != node.labels.end() ? &found->value : nullptr;
}

// Spreading over zones keeps no replicas apart where all their nodes are in one zone.
bool spans_zones(const Snapshot& snapshot, const std::map<std::string, DeviceKind>& kinds) {
  std::map<std::string_view, std::set<std::string_view>> zones;  // by device; "": untainted nodes
  for (const SnapshotNode& node : snapshot.nodes) {
    const std::string* const zone = label_of_node(node, "topology.kubernetes.io/zone");
    if (zone == nullptr) return false;
    if (!keeps_pods_away(node)) zones[""].insert(*zone);
    for (const auto& [resource, kind] : kinds) {
      if (kind.by_node.contains(node.name)) zones[resource].insert(*zone);
    }
  }
  return !zones.empty() &&
         std::ranges::all_of(zones, [](const auto& each) { return each.second.size() > 1; });
}

// New nodes must match too. So a label about accelerators is best, and then one with few values.
std::optional<schedule::SelectorRequirement> select_nodes_without(const DeviceKind& kind,
                                                                  const Snapshot& snapshot) {
  struct LabelUse {
    std::size_t nodes = 0;                // with the device
    std::set<std::string> with, without;  // the values on nodes with the device, and on the others
  };
  std::map<std::string_view, LabelUse> uses;
  for (const SnapshotNode& node : snapshot.nodes) {
    const bool has_device = kind.by_node.contains(node.name);
    for (const auto& [key, value] : node.labels) {
      LabelUse& use = uses[key];
      use.nodes += has_device ? 1 : 0;
      (has_device ? use.with : use.without).insert(value);
    }
  }
  std::erase_if(uses, [&](const auto& entry) {
    const LabelUse& use = entry.second;
    const bool names_nodes =
        entry.first.ends_with("hostname") ||
        (use.without.size() > 1 && use.with.size() + use.without.size() == snapshot.nodes.size());
    return use.nodes < kind.by_node.size() || names_nodes || entry.first.ends_with("zone") ||
           std::ranges::any_of(use.with,
                               [&](const auto& value) { return use.without.contains(value); });
  });
  if (uses.empty()) return std::nullopt;
  const auto& [key, use] = *std::ranges::min_element(uses, {}, [](const auto& entry) {
    return std::tuple(!is_accelerator_name(entry.first), !entry.second.without.empty(),
                      entry.second.with.size());
  });
  using enum schedule::SelectorOperator;
  if (use.without.empty()) {
    return schedule::SelectorRequirement{std::string(key), kDoesNotExist, {}};
  }
  return schedule::SelectorRequirement{
      std::string(key), kNotIn, {use.with.begin(), use.with.end()}};
}

}  // namespace

std::map<std::string, std::string> find_device_only_zones(const Snapshot& snapshot) {
  std::map<std::string, std::size_t> open_nodes;  // by zone
  std::map<std::string_view, std::string> zones;  // by untainted node
  for (const SnapshotNode& node : snapshot.nodes) {
    if (keeps_pods_away(node)) continue;
    const std::string* const zone = label_of_node(node, "topology.kubernetes.io/zone");
    ++open_nodes[zones[node.name] = zone != nullptr ? *zone : ""];
  }
  std::map<std::string, std::string> found;
  for (const auto& [resource, kind] : device_kinds(snapshot)) {
    std::map<std::string, std::size_t> with_device;  // by zone
    for (const auto& [node, amount] : kind.by_node) {
      if (const auto zone = zones.find(node); zone != zones.end()) ++with_device[zone->second];
    }
    if (with_device == open_nodes) continue;
    for (const auto& [zone, count] : with_device) {
      if (count == open_nodes[zone]) found.emplace(resource, zone);
    }
  }
  return found;
}

PolicySuggestion suggest_policy(const Snapshot& snapshot) {
  PolicySuggestion suggestion;
  const std::map<std::string, DeviceKind> kinds = device_kinds(snapshot);
  suggestion.has_zones = spans_zones(snapshot, kinds);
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
  for (const SnapshotNode& node : snapshot.nodes) {
    if (!kind.by_node.contains(node.name)) continue;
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
  for (const auto& [resource, each] : kinds) {
    if (resource != device && !is_accelerator_name(resource)) continue;
    suggestion.devices.push_back({resource, each.device_class, each.only_claims});
  }
  if (is_mixed) suggestion.nodes_without_device = select_nodes_without(kind, snapshot);
  return suggestion;
}

}  // namespace tightfit
