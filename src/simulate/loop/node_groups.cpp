// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/node_groups.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "disruption/autoscaler/node_autoscaler.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit::loop {
namespace {

using schedule::NodeId;

// It tells the state of one node, not what its group is for.
bool is_transient(const schedule::Taint& taint) {
  return taint.key.starts_with("node.kubernetes.io/") ||
         taint.key.starts_with("node.cloudprovider.kubernetes.io/") ||
         taint.key.starts_with("startup-taint.cluster-autoscaler.kubernetes.io/") ||
         taint.key.starts_with("status-taint.cluster-autoscaler.kubernetes.io/") ||
         taint.key.ends_with("ClusterAutoscaler") || taint.key == "karpenter.sh/disrupted";
}

std::string labelled_group(const SnapshotNode& node) {
  const std::string_view group = node_group(node);
  return std::string(group.empty() ? value_at(node.labels, kNodePoolLabel) : group);
}

// The instance type, or "4cpu-16gi".
std::string type_name(const SnapshotNode& node) {
  const std::string_view type = value_at(node.labels, "node.kubernetes.io/instance-type");
  if (!type.empty()) return std::string(type);
  constexpr std::int64_t kGi = std::int64_t{1} << 30;
  return fmt::format("{}cpu-{}gi", (node.allocatable.milli_cpu - 1) / 1000 + 1,
                     (node.allocatable.memory - 1) / kGi + 1);
}

// The keys of the node labels that pods require, but for those of a node's place.
std::set<std::string_view> selected_keys(const Snapshot& snapshot) {
  std::set<std::string_view> keys;
  for (const SnapshotPod& pod : snapshot.pods) {
    for (const schedule::Label& label : pod.node_selector) keys.insert(label.key);
    if (!pod.node_affinity.required) continue;
    for (const schedule::NodeSelectorTerm& term : *pod.node_affinity.required) {
      for (const auto& each : term.match_expressions) keys.insert(each.key);
    }
  }
  std::erase_if(keys, [](std::string_view key) {
    return key == kHostnameLabel || key.ends_with("/zone") || key.ends_with("/region");
  });
  return keys;
}

// What sets a node apart from others of its type.
std::set<std::string> traits_of(const SnapshotNode& node, const std::set<std::string_view>& keys) {
  std::set<std::string> traits;
  const auto add = [&](const std::string& key, const std::string& value) {
    traits.insert(key.substr(key.rfind('/') + 1) + "=" + value);
  };
  for (const schedule::Taint& taint : node.taints) {
    if (!is_transient(taint)) add(taint.key, taint.value);
  }
  for (const schedule::Label& label : node.labels) {
    if (keys.contains(label.key)) add(label.key, label.value);
  }
  return traits;
}

// The largest kind of a type gets its name. The others add a trait that it lacks.
std::vector<std::string> name_groups(const Scene& scene) {
  using Traits = std::set<std::string>;
  const std::set<std::string_view> keys = selected_keys(scene.snapshot());
  std::vector<std::string> groups(scene.node_count());
  std::map<std::string, std::map<Traits, std::vector<NodeId>>> types;
  for (NodeId id = 0; id < groups.size(); ++id) {
    const SnapshotNode& node = scene.node(id);
    if (is_control_plane(node)) continue;
    groups[id] = labelled_group(node);
    if (groups[id].empty()) types[type_name(node)][traits_of(node, keys)].push_back(id);
  }
  std::set<std::string> taken(groups.begin(), groups.end());
  for (const auto& [type, kinds] : types) {
    const Traits& usual = std::ranges::max_element(kinds, {}, [](const auto& kind) {
                            return kind.second.size();
                          })->first;
    for (const auto& [traits, nodes] : kinds) {
      const auto own =
          std::ranges::find_if(traits, [&](const auto& each) { return !usual.contains(each); });
      std::string stem = type;
      if (own != traits.end()) {
        const std::string value = own->substr(own->find('=') + 1);
        stem += "-" + (value.empty() || value == "true" ? own->substr(0, own->find('=')) : value);
      } else if (traits != usual) {
        stem += "-other";
      }
      std::string name = stem;
      for (int number = 2; !taken.insert(name).second; ++number) {
        name = fmt::format("{}-{}", stem, number);
      }
      for (const NodeId node : nodes) groups[node] = name;
    }
  }
  return groups;
}

NodeShape shape_like(const SnapshotNode& node, const std::string& group, NodeId like,
                     const Prices& prices) {
  NodeShape shape{group, std::string(zone_name(node)), node, like, prices.of(node)};
  SnapshotNode& fresh = shape.node;
  std::erase_if(fresh.labels, [](const auto& label) { return label.key == kHostnameLabel; });
  std::erase_if(fresh.taints, is_transient);
  fresh.images.clear();
  fresh.annotations.clear();
  fresh.unschedulable = fresh.not_ready = fresh.terminating = false;
  return shape;
}

}  // namespace

NodeGroups::NodeGroups(const Scene& scene, const Prices& prices,
                       const std::deque<SnapshotNode>& manifests)
    : groups_(name_groups(scene)) {
  std::map<std::pair<std::string, std::string>, NodeShape> shapes;  // by group and zone
  std::set<std::string> defined;
  for (const SnapshotNode& node : manifests) {
    std::string group = labelled_group(node);
    if (group.empty()) group = node.name;
    defined.insert(group);
    shapes[{group, std::string(zone_name(node))}] =
        shape_like(node, group, schedule::kNoNode, prices);
  }
  std::map<std::pair<std::string, std::string>, std::int64_t> sizes;  // by group and type
  std::map<std::pair<std::string, std::string>, std::vector<NodeId>> members;
  for (NodeId id = 0; id < groups_.size(); ++id) {
    if (groups_[id].empty() || defined.contains(groups_[id])) continue;
    ++sizes[{groups_[id], type_name(scene.node(id))}];
    members[{groups_[id], std::string(zone_name(scene.node(id)))}].push_back(id);
  }
  for (const auto& [key, nodes] : members) {
    const NodeId model = *std::ranges::max_element(nodes, {}, [&](NodeId id) {
      const SnapshotNode& node = scene.node(id);
      return std::tuple(sizes[{groups_[id], type_name(node)}], !node.not_ready,
                        !node.unschedulable);
    });
    shapes[key] = shape_like(scene.node(model), key.first, model, prices);
  }
  for (auto& [key, shape] : shapes) shapes_.push_back(std::move(shape));
}

std::vector<const NodeShape*> NodeGroups::find(std::string_view name) const {
  std::vector<const NodeShape*> found;
  for (const NodeShape& shape : shapes_) {
    if (shape.group == name || shape_name(shape) == name) found.push_back(&shape);
  }
  return found;
}

std::vector<std::string> NodeGroups::names() const {
  std::vector<std::string> names;
  for (const NodeShape& shape : shapes_) {
    if (names.empty() || names.back() != shape.group) names.push_back(shape.group);
  }
  return names;
}

Footprint capacity_of(const SnapshotNode& node) {
  return {node.allowed_pods, std::max(node.capacity_milli_cpu, node.allocatable.milli_cpu),
          std::max(node.capacity_memory, node.allocatable.memory)};
}

std::string shape_name(const NodeShape& shape) {
  return shape.zone.empty() ? shape.group : shape.group + "/" + shape.zone;
}

}  // namespace tightfit::loop
