// SPDX-License-Identifier: Apache-2.0
#include "cluster/control_plane.hpp"

#include <algorithm>
#include <set>
#include <string_view>

namespace tightfit {

ControlPlane::ControlPlane(const Scene& scene) {
  std::set<std::string_view> has_etcd_pod;
  for (const SnapshotPod& pod : scene.snapshot().pods) {
    if (is_static(pod) && is_etcd_name(pod.name)) has_etcd_pod.insert(pod.node_name);
  }
  for (schedule::NodeId id = 0; id < scene.node_count(); ++id) {
    const SnapshotNode& node = scene.node(id);
    const auto has_role = [&](std::string_view key) {
      return std::ranges::count(node.labels, key, &schedule::Label::key) > 0;
    };
    if (has_role("node-role.kubernetes.io/etcd") || has_etcd_pod.contains(node.name)) {
      etcd_.push_back({id, !node.not_ready});
    }
    // RKE and k3s have nodes that run only etcd.
    const bool serves = !has_role("node-role.kubernetes.io/etcd") ||
                        std::ranges::count_if(node.labels, is_control_plane_role) > 1;
    if (is_control_plane(node) && serves) servers_.push_back({id, !node.not_ready});
  }
}

std::optional<ControlPlaneFailure> ControlPlane::without(
    const std::vector<schedule::NodeId>& lost) const {
  using Cause = ControlPlaneFailure::Cause;
  const auto count = [&](Cause cause, const std::vector<Member>& members) {
    ControlPlaneFailure counted{cause, std::ssize(members)};
    bool is_hit = false;
    for (const Member& each : members) {
      const bool is_lost = std::ranges::count(lost, each.node) > 0;
      is_hit = is_hit || (is_lost && each.is_ready);
      counted.left += each.is_ready && !is_lost ? 1 : 0;
    }
    // The input was read from the API server, so it works with the nodes that are not Ready now.
    const bool fails =
        cause == Cause::kNoApiServer ? counted.left == 0 : 2 * counted.left <= counted.members;
    return is_hit && fails ? std::optional(counted) : std::nullopt;
  };
  if (const auto failure = count(Cause::kNoApiServer, servers_)) return failure;
  return etcd_.empty() ? count(Cause::kAssumedQuorum, servers_) : count(Cause::kQuorum, etcd_);
}

}  // namespace tightfit
