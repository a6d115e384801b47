// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/growth_limits.hpp"

#include <algorithm>

#include "cluster/predicates.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {
namespace {

// What a node of the group uses of the limit. Karpenter counts the capacity.
std::int64_t use_of(const ExceededLimit& limit, const std::string& group,
                    const SnapshotNode& node) {
  if (limit.resource.empty()) return group == limit.group ? 1 : 0;
  if (value_at(node.labels, kNodePoolLabel) != limit.group) return 0;
  if (limit.resource == "nodes") return 1;
  if (limit.resource == kPods) return node.allowed_pods;
  if (limit.resource == kCpu) return capacity_of(node).milli_cpu;
  if (limit.resource == kMemory) return capacity_of(node).memory;
  return amount_of(node.allocatable, limit.resource);
}

}  // namespace

bool has_limits(const Snapshot& snapshot, const ClusterAutoscalerFlags& flags) {
  return !flags.max_sizes.empty() ||
         std::ranges::any_of(snapshot.node_pools,
                             [](const NodePool& pool) { return !pool.limits.empty(); });
}

GroupLimits::GroupLimits(const Snapshot& snapshot, const ClusterAutoscalerFlags& flags) {
  limits_.reserve(flags.max_sizes.size());
  for (const auto& [group, most] : flags.max_sizes) limits_.push_back({group, "", most, 0});
  for (const NodePool& pool : snapshot.node_pools) {
    for (const auto& [resource, most] : pool.limits) {
      limits_.push_back({pool.name, resource, counted_amount(resource, most), 0});
    }
  }
}

void GroupLimits::count(const std::string& group, const SnapshotNode& node, int sign) {
  for (ExceededLimit& limit : limits_) {
    limit.needed = saturated(limit.needed + Int128{use_of(limit, group, node)} * sign);
  }
}

std::int64_t GroupLimits::room_for(const NodeShape& shape) const {
  std::int64_t room = INT64_MAX;
  for (const ExceededLimit& limit : limits_) {
    const std::int64_t each = use_of(limit, shape.group, shape.node);
    if (each <= 0) continue;
    room = std::min(room, limit.limit > limit.needed ? (limit.limit - limit.needed) / each : 0);
  }
  return room;
}

std::vector<ExceededLimit> GroupLimits::exceeded(
    const std::vector<const NodeShape*>& shapes) const {
  std::vector<ExceededLimit> found;
  for (const ExceededLimit& limit : limits_) {
    const auto counts = [&](const NodeShape* shape) {
      return use_of(limit, shape->group, shape->node) > 0;
    };
    if (limit.needed > limit.limit && std::ranges::any_of(shapes, counts)) found.push_back(limit);
  }
  return found;
}

}  // namespace tightfit
