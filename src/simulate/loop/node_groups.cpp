// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/node_groups.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "cluster/taints.hpp"
#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "disruption/autoscaler/node_autoscaler.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit::loop {
namespace {

using schedule::NodeId;

std::string labelled_group(const SnapshotNode& node) {
  const std::string_view pool = value_at(node.labels, kNodePoolLabel);
  return std::string(pool.empty() ? node_group(node) : pool);
}

// What sets a node apart from others of its type.
std::set<std::string> traits_of(const SnapshotNode& node, const std::set<std::string_view>& keys) {
  std::set<std::string> traits;
  const auto add = [&](const std::string& key, const std::string& value) {
    traits.insert(key.substr(key.rfind('/') + 1) + "=" + value);
  };
  for (const schedule::Taint& taint : node.taints) {
    if (!is_transient_taint(taint.key)) add(taint.key, taint.value);
  }
  for (const schedule::Label& label : node.labels) {
    if (keys.contains(label.key)) add(label.key, label.value);
  }
  return traits;
}

// The largest kind of a type gets its name. The others add a trait that it lacks.
std::vector<std::string> name_groups(const Scene& scene) {
  using Traits = std::set<std::string>;
  const std::set<std::string_view> keys = selected_keys(scene.snapshot(), false);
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
  std::map<std::pair<std::string, std::string>, std::vector<NodeShape>> offered;
  for (NodeShape& shape : karpenter::known_shapes(scene.snapshot_cluster(), prices)) {
    if (!defined.contains(shape.group)) {
      offered[{shape.group, shape.zone}].push_back(std::move(shape));
    }
  }
  std::set<std::string_view> pools;
  for (auto& [key, types] : offered) {
    pools.insert(key.first);
    std::ranges::stable_sort(types, std::greater<>(), [&](const NodeShape& each) {
      return sizes[{each.group, type_name(each.node)}];
    });
    for (NodeShape& shape : types) {
      shape.is_usual = &shape == &types.front();
      shapes_.push_back(std::move(shape));
    }
  }
  for (auto& [key, shape] : shapes) {
    if (!pools.contains(key.first)) shapes_.push_back(std::move(shape));
  }
  std::ranges::stable_sort(shapes_, {}, &NodeShape::group);
}

std::vector<const NodeShape*> NodeGroups::find(std::string_view name) const {
  std::vector<const NodeShape*> found;
  for (const NodeShape& shape : shapes_) {
    if ((shape.is_usual && shape.group == name) || shape_name(shape) == name) {
      found.push_back(&shape);
    }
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

}  // namespace tightfit::loop
