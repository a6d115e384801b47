// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/group_limits.hpp"

#include <algorithm>

#include "simulate/loop/input_workloads.hpp"

namespace tightfit::loop {

GroupLimits limits_of(const ClusterState& state, const NodeGroups& groups,
                      const ClusterAutoscalerFlags& flags,
                      const std::vector<const NodeShape*>& coming) {
  GroupLimits limits(state.scene().snapshot(), flags);
  if (limits.empty()) return limits;
  for (schedule::NodeId id = 0; id < state.nodes().size(); ++id) {
    const LiveNode& node = state.nodes()[id];
    if (node.source != nullptr) limits.count(groups.group_of(id, node), *node.source);
  }
  for (const NodeShape* shape : coming) limits.count(shape->group, shape->node);
  return limits;
}

std::vector<ExceededLimit> limits_in_the_way(ClusterState& state, const NodeGroups& groups,
                                             const ClusterAutoscalerFlags& flags,
                                             std::vector<Demand> demand) {
  constexpr std::int64_t kMostEstimated = 5000;
  if (!has_limits(state.scene().snapshot(), flags)) return {};
  const GroupLimits limits = limits_of(state, groups, flags, {});
  std::vector<Expansion> open;
  std::vector<Expansion> full;
  for (const NodeShape& shape : groups.shapes()) {
    (limits.room_for(shape) > 0 ? open : full).push_back({&shape, kMostEstimated});
  }
  if (full.empty()) return {};
  estimate_expansions(state, demand, open);
  // The shapes of a group are alternatives: the one that takes most pods stands for it, and among
  // equals the one that needs fewest cores.
  std::vector<Expansion> needed = estimate_expansions(state, demand, full);
  std::ranges::stable_sort(needed, {}, [](const Expansion& each) {
    return std::tuple(std::string_view(each.shape->group), -each.placed.pods,
                      Int128{capacity_of(each.shape->node).milli_cpu} * each.nodes);
  });
  const auto repeats =
      std::ranges::unique(needed, {}, [](const Expansion& each) { return each.shape->group; });
  needed.erase(repeats.begin(), repeats.end());
  std::vector<const NodeShape*> coming;
  for (const Expansion& each : needed) coming.insert(coming.end(), each.nodes, each.shape);
  return limits_of(state, groups, flags, coming).exceeded(coming);
}

std::vector<ExceededLimit> limits_in_the_way(const Snapshot& snapshot,
                                             const ClusterAutoscalerFlags& flags,
                                             const schedule::Profile& profile,
                                             const SnapshotPod& pod) {
  if (!has_limits(snapshot, flags) || pod.state == PodState::kBound || belongs_to_node(pod) ||
      pod.gated || pod.devices != 0 || names_its_node(pod) || flags.ignores(pod)) {
    return {};
  }
  const Scene scene(snapshot, {});
  const Prices none;
  LoadedCluster cluster(scene, {}, none, snapshot.semantics);
  const schedule::Pod asked = waiting_pod(pod);
  return limits_in_the_way(cluster.state, NodeGroups(scene, none, {}), flags,
                           {{&asked, &profile, 1}});
}

}  // namespace tightfit::loop
