// SPDX-License-Identifier: Apache-2.0
// Makes room for a pod by moving a few others, where enough is free in all but on no single node.
#include <algorithm>
#include <map>
#include <vector>

#include "cluster/budgets.hpp"
#include "cluster/protection.hpp"
#include "cluster/replacement.hpp"
#include "explain/pod_answer.hpp"

namespace tightfit {
namespace {

bool is_easy_to_move(const SnapshotPod& pod, const Placement& asked) {
  return fate_of(pod) == PodFate::kRecreated && !ends_by_itself(pod) && pod.claims.empty() &&
         pod.devices == 0 && pod.unmodelled.empty() && pod.host_paths.empty() &&
         pod.scheduler_name == asked.asked.scheduler_name && protecting_annotation(pod).empty();
}

// The smallest pod that frees enough, else the largest one and so on. None if too many are needed.
std::vector<schedule::PodId> pods_to_move(const SnapshotCluster& cluster, const Placement& asked,
                                          const FreeRoom& room, const FreeRoom::OnNode& node) {
  constexpr std::size_t kMostMoved = 3;
  const Budgets budgets(cluster.snapshot());
  std::multimap<std::int64_t, schedule::PodId> by_amount;
  for (const schedule::PodId id : cluster.scheduled().node(node.id).pods) {
    const SnapshotPod& pod = cluster.pod(id);
    const std::int64_t amount = amount_of(pod.node_request, room.resource);
    if (amount > 0 && is_easy_to_move(pod, asked) &&
        can_evict(charged_budgets(pod, budgets.matching(pod)))) {
      by_amount.emplace(amount, id);
    }
  }
  std::vector<schedule::PodId> chosen;
  for (std::int64_t lacking = room.requested - node.free; lacking > 0;) {
    if (by_amount.empty() || chosen.size() == kMostMoved) return {};
    auto next = by_amount.lower_bound(lacking);
    if (next == by_amount.end()) --next;
    lacking -= next->first;
    chosen.push_back(next->second);
    by_amount.erase(next);
  }
  return chosen;
}

std::optional<Remedy> try_moves(SnapshotCluster& cluster, const Placement& asked,
                                schedule::NodeId node, const std::vector<schedule::PodId>& pods) {
  // A successor is scheduled while the old pod still terminates, and so before the waiting pod.
  const bool may_return = std::ranges::any_of(pods, [&](schedule::PodId id) {
    const SnapshotPod& pod = cluster.pod(id);
    return find_obstacles(cluster, place(cluster, pod, moved_pod(pod), *asked.profile), node)
        .empty();
  });
  schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::Trial trial(scheduled);
  for (const schedule::PodId id : pods) scheduled.remove_pod(id);
  const Placement then = place(cluster, *asked.pod, asked.asked, *asked.profile);
  if (!then.placed() || then.decision.node != node) return std::nullopt;
  scheduled.place_pod(asked.asked, node);
  Remedy remedy;
  remedy.kind = RemedyKind::kMove;
  remedy.node = node;
  remedy.needs_cordon = may_return;
  for (const schedule::PodId id : pods) {
    const SnapshotPod& pod = cluster.pod(id);
    const Placement moved = place(cluster, pod, moved_pod(pod), *asked.profile);
    if (!moved.placed() || moved.decision.node == node) return std::nullopt;
    scheduled.place_pod(moved.asked, moved.decision.node);
    remedy.moves.emplace_back(&pod, moved.decision.node);
  }
  return remedy;
}

}  // namespace

std::optional<Remedy> find_moves(SnapshotCluster& cluster, const Placement& placement,
                                 const FreeRoom& room) {
  constexpr std::size_t kMostTriedNodes = 10;
  std::optional<Remedy> fewest;
  std::size_t tried = 0;
  for (const FreeRoom::OnNode& node : room.nodes) {
    if (node.allocatable < room.requested) continue;
    if (++tried > kMostTriedNodes) break;
    const std::vector<schedule::PodId> pods = pods_to_move(cluster, placement, room, node);
    if (pods.empty() || (fewest && fewest->moves.size() <= pods.size())) continue;
    if (auto remedy = try_moves(cluster, placement, node.id, pods)) fewest = std::move(remedy);
  }
  return fewest;
}

}  // namespace tightfit
