// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/node_groups.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "disruption/autoscaler/karpenter_shapes.hpp"
#include "disruption/autoscaler/node_autoscaler.hpp"

namespace tightfit::loop {
namespace {

using schedule::NodeId;

std::vector<std::string> groups_of(const Scene& scene) {
  std::vector<const SnapshotNode*> nodes(scene.node_count());
  for (NodeId id = 0; id < nodes.size(); ++id) nodes[id] = &scene.node(id);
  return name_groups(scene.snapshot(), nodes);
}

}  // namespace

NodeGroups::NodeGroups(const Scene& scene, const Prices& prices,
                       const std::deque<SnapshotNode>& manifests)
    : groups_(groups_of(scene)) {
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
