// SPDX-License-Identifier: Apache-2.0
#include "simulate/loop/deletion_costs.hpp"

#include <algorithm>

#include "cluster/predicates.hpp"
#include "cluster/snapshot_cluster.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "simulate/loop/cluster_state.hpp"

namespace tightfit::loop {
namespace {

// All costs of the plugin are in this range. plugins/deletioncost/cost.go has the reasons.
constexpr std::int64_t kHighestCost = -1'000'000;
constexpr std::int64_t kLowestCost = -2'000'000'000;
constexpr std::int64_t kCostEpoch = 1'577'836'800;  // 2020
constexpr std::int64_t kMostCostMinutes = 100'000'000;
constexpr std::uint32_t kCostsAMinute = 16;

bool has_replica_set(const LiveWorkload& workload, const SnapshotPod& pod) {
  return workload.kind == WorkloadKind::kDeployment || workload.kind == WorkloadKind::kReplicaSet ||
         (is_owned_by(pod, "ReplicaSet") && is_built_in(*pod.controller));
}

// The copy of a running pod is taken to have its cost from the template, unless the plugin may have
// set that.
bool brings_cost(const LivePod& pod) {
  const SnapshotPod& source = *pod.source;
  if (!source.has_deletion_cost) return false;
  return pod.in_input || source.state != PodState::kBound || source.deletion_cost > kHighestCost ||
         source.deletion_cost < kLowestCost;
}

}  // namespace

std::int32_t node_deletion_cost(std::string_view name, std::int64_t created) {
  std::uint32_t hash = 2'166'136'261;  // FNV-1a
  for (const char letter : name) hash = (hash ^ static_cast<unsigned char>(letter)) * 16'777'619U;
  const std::int64_t minutes = (std::max(created, kCostEpoch) - kCostEpoch) / 60;
  return static_cast<std::int32_t>(
      kHighestCost - std::min(minutes, kMostCostMinutes) * kCostsAMinute - hash % kCostsAMinute);
}

std::int32_t guarded_deletion_cost(const CostedPod& pod, std::span<const CostedPod> siblings) {
  bool shares_node = false;
  bool shares_zone = false;
  std::int64_t on_other_node = kLowestCost;
  std::optional<std::int64_t> in_other_zone;
  for (const CostedPod& other : siblings) {
    if (other.node == pod.node) {
      shares_node = true;
    } else {
      on_other_node = std::max<std::int64_t>(on_other_node, other.cost);
    }
    if (other.zone == pod.zone) {
      shares_zone = true;
    } else {
      in_other_zone = std::max<std::int64_t>(in_other_zone.value_or(kLowestCost), other.cost);
    }
  }
  std::int64_t cost = pod.cost;
  if (shares_node) cost = std::min(cost, on_other_node - 1);
  if (shares_zone && in_other_zone) cost = std::min(cost, *in_other_zone - 1);
  return static_cast<std::int32_t>(std::max(cost, kLowestCost));
}

std::int32_t deletion_cost(const LivePod& pod) {
  const bool has_own = pod.in_input || pod.source->state == PodState::kTemplate;
  return pod.binding_cost.value_or(has_own ? pod.source->deletion_cost : 0);
}

DeletionCosts::DeletionCosts(const Snapshot& snapshot)
    : begin_(std::max(kCostEpoch, latest_time(snapshot))) {}

void DeletionCosts::add_node(const ClusterState& state, schedule::NodeId node) {
  const LiveNode& live = state.nodes()[node];
  if (node >= nodes_.size()) nodes_.resize(node + 1);
  // A new node is younger than all of the input.
  const bool is_new = live.shape != nullptr;
  const std::int64_t created =
      is_new ? begin_ + 60 + state.now() / kSecond : live.source->creation_time;
  if (!is_new) begin_ = std::max(begin_, created);
  nodes_[node] = {zone_name(*live.source),
                  node_deletion_cost(state.cluster().node_name(node), created)};
  has_karpenter_ = has_karpenter_ || !state.scene().snapshot().node_pools.empty() ||
                   !value_at(live.source->labels, kNodePoolLabel).empty();
}

std::optional<std::int32_t> DeletionCosts::of(const ClusterState& state, PodIndex index,
                                              schedule::NodeId node) const {
  const LivePod& pod = state.pod(index);
  const LiveWorkload& workload = state.workload(pod.workload);
  if (has_karpenter_ || !has_replica_set(workload, *pod.source) || brings_cost(pod)) {
    return std::nullopt;
  }
  const auto on = [&](schedule::NodeId id, std::int32_t cost) {
    return CostedPod{state.cluster().node_name(id), nodes_[id].zone, cost};
  };
  std::vector<CostedPod> siblings;
  siblings.reserve(workload.pods.size());
  for (const PodIndex each : workload.pods) {
    const LivePod& other = state.pod(each);
    if (!other.is_running() || other.revision != pod.revision) continue;
    siblings.push_back(on(other.node, deletion_cost(other)));
  }
  return guarded_deletion_cost(on(node, nodes_[node].cost), siblings);
}

}  // namespace tightfit::loop
