// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/replica_nodes.hpp"

#include <string>

#include "cluster/placeholders.hpp"

namespace tightfit {

ReplicaNodes::ReplicaNodes(const Scene& scene) {
  const Workloads owners(scene.snapshot());
  std::map<WorkloadName, std::size_t> places;
  for (schedule::NodeId node = 0; node < scene.node_count(); ++node) {
    for (const schedule::PodId id : scene.cluster().node(node).pods) {
      const SnapshotPod& pod = scene.snapshot_cluster().pod(id);
      if (!is_reschedulable(pod) || ends_by_itself(pod) || is_placeholder(pod)) continue;
      const std::size_t place =
          places.try_emplace(owners.owner_of(pod), places.size()).first->second;
      workloads_.resize(places.size());
      ++workloads_[place].count;
      ++workloads_[place].by_node[node];
      workload_of_[&pod] = place;
    }
  }
  std::erase_if(workload_of_,
                [&](const auto& each) { return workloads_[each.second].by_node.size() < 2; });
}

// No pod moves to a node that pods leave, so the last arrival on a node tells its final count.
std::vector<LaterHarm> ReplicaNodes::find_gathered(const std::vector<ReplayedMove>& moves) const {
  struct Arrivals {
    schedule::NodeId node = schedule::kNoNode;  // of the workload's first move
    std::size_t replicas = 0;                   // on that node
  };
  std::vector<Arrivals> all(workloads_.size());
  std::vector<LaterHarm> harms;
  for (const ReplayedMove& move : moves) {
    const auto place = workload_of_.find(move.pod.pod->source);
    if (place == workload_of_.end()) continue;
    const Replicas& workload = workloads_[place->second];
    Arrivals& own = all[place->second];
    if (own.node == schedule::kNoNode) {
      const auto there = workload.by_node.find(move.to);
      own = {move.to, there != workload.by_node.end() ? there->second : 0};
    }
    if (own.node != move.to || ++own.replicas < workload.count) continue;
    harms.push_back({{place->first, HoldReason::kReplicasOnOneNode, std::to_string(workload.count)},
                     {move.from}});
  }
  return harms;
}

void ReplicaNodes::keep(const std::vector<ReplayedMove>& moves) {
  for (const ReplayedMove& move : moves) {
    const auto place = workload_of_.find(move.pod.pod->source);
    if (place == workload_of_.end()) continue;
    --workloads_[place->second].by_node[move.from];
    ++workloads_[place->second].by_node[move.to];
  }
}

}  // namespace tightfit
