// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/node_shape.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "cluster/node_names.hpp"
#include "cluster/predicates.hpp"
#include "cluster/taints.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {

using schedule::NodeId;

NodeShape shape_like(const SnapshotNode& node, const std::string& group, NodeId like,
                     const Prices& prices) {
  NodeShape shape{group, std::string(zone_name(node)), node, like, prices.of(node)};
  SnapshotNode& fresh = shape.node;
  std::erase_if(fresh.labels, [](const auto& label) { return label.key == kHostnameLabel; });
  std::erase_if(fresh.taints, [](const auto& each) { return is_transient_taint(each.key); });
  if (!value_at(node.labels, kNodePoolLabel).empty() &&
      value_at(node.labels, kInitializedLabel).empty()) {
    fresh.labels.push_back({std::string(kInitializedLabel), "true"});
    std::ranges::sort(fresh.labels, {}, &schedule::Label::key);
  }
  fresh.images.clear();
  std::erase_if(fresh.annotations, [](const schedule::Label& each) {
    return each.key != kMachineOwnerKind && each.key != kMachineOwnerName;
  });
  fresh.unschedulable = fresh.not_ready = fresh.terminating = false;
  return shape;
}

std::string shape_name(const NodeShape& shape) {
  const std::string name = shape.zone.empty() ? shape.group : shape.group + "/" + shape.zone;
  return shape.is_usual ? name : name + "/" + type_name(shape.node);
}

schedule::Node node_like(const NodeShape& shape, const std::string& name) {
  schedule::Node node = static_cast<const schedule::Node&>(shape.node);
  node.name = name;
  for (schedule::Label& label : node.labels) {
    if (is_key_of_node_name(label.key)) label.value = name;
  }
  node.labels.push_back({std::string(kHostnameLabel), name});
  return node;
}

NodeId add_node_like(schedule::Cluster& cluster, const NodeShape& shape, const std::string& name) {
  cluster.volumes().copy_csi_node(shape.node.name, name);
  return cluster.set_node(node_like(shape, name));
}

Footprint capacity_of(const SnapshotNode& node) {
  return {node.allowed_pods, std::max(node.capacity_milli_cpu, node.allocatable.milli_cpu),
          std::max(node.capacity_memory, node.allocatable.memory)};
}

std::string type_name(const SnapshotNode& node) {
  const std::string_view type = value_at(node.labels, kInstanceTypeLabel);
  if (!type.empty()) return std::string(type);
  constexpr std::int64_t kGi = std::int64_t{1} << 30;
  return fmt::format("{}cpu-{}gi", (node.allocatable.milli_cpu - 1) / 1000 + 1,
                     (node.allocatable.memory - 1) / kGi + 1);
}

std::set<std::string_view> selected_keys(const Snapshot& snapshot, bool with_preferred) {
  std::set<std::string_view> keys;
  const auto add = [&](const schedule::NodeSelectorTerm& term) {
    for (const auto& each : term.match_expressions) keys.insert(each.key);
  };
  for (const SnapshotPod& pod : snapshot.pods) {
    for (const schedule::Label& label : pod.node_selector) keys.insert(label.key);
    if (pod.node_affinity.required) std::ranges::for_each(*pod.node_affinity.required, add);
    if (!with_preferred) continue;
    for (const schedule::PreferredNodeTerm& each : pod.node_affinity.preferred) add(each.term);
  }
  std::erase_if(keys, [](std::string_view key) {
    return key == kHostnameLabel || key.ends_with("/zone") || key.ends_with("/region");
  });
  return keys;
}

}  // namespace tightfit
