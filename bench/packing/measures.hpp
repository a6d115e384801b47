// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <string_view>

#include "checked_cluster.hpp"

namespace tightfit::packing {

// What workloads lose if the node, or the zone, with most of their replicas fails.
struct Losses {
  Mean all;       // in percent of the workloads with at least two replicas
  Mean majority;  // in percent of the workloads with at least three
  Mean quorum;    // in percent of the StatefulSets with at least three

  void add(const Workload& workload, std::int64_t replicas, int running, int lost) {
    all.add_percent(lost == running);
    if (replicas < 3) {
      return;
    }
    majority.add_percent(lost > replicas / 2);
    if (workload.is_stateful_set()) {
      quorum.add_percent(running - lost <= replicas / 2);
    }
  }
};

// The means of all probes.
struct Measures {
  Mean nodes;  // with a pod that is not of a DaemonSet; under an autoscaler, all that exist
  Mean large_pods_pending;
  Losses with_node;
  Losses with_zone;

  void add_nodes(const CheckedCluster& cluster, const PodIdentity& large_pod,
                 std::int64_t large_pods) {
    std::int64_t used = 0;
    std::int64_t with_room = 0;
    for (NodeId id = 0; id < cluster.nodes().size(); ++id) {
      const CheckedCluster::Node& node = cluster.nodes()[id];
      used += node.workload_pods > 0 ? 1 : 0;
      with_room += cluster.fits(large_pod, id, node.free) ? 1 : 0;
    }
    nodes.add(cluster.script().has_autoscaler ? cluster.present_nodes() : used);
    large_pods_pending.add(std::max<std::int64_t>(0, large_pods - with_room));
  }

  void add_losses(const CheckedCluster& cluster, const Workload& workload, const Pods& replicas) {
    if (replicas.size() < 2 || workload.is_daemon_set()) {
      return;
    }
    std::map<NodeId, int> on_node;
    std::map<std::string_view, int> in_zone;
    int running = 0;
    int most_on_node = 0;
    int most_in_zone = 0;
    for (const PodNumber number : replicas) {
      if (const NodeId node = cluster.pod(number).node; node != kNoNode) {
        ++running;
        most_on_node = std::max(most_on_node, ++on_node[node]);
        most_in_zone = std::max(most_in_zone, ++in_zone[cluster.script().machines[node].zone]);
      }
    }
    with_node.add(workload, std::ssize(replicas), running, most_on_node);
    with_zone.add(workload, std::ssize(replicas), running, most_in_zone);
  }
};

}  // namespace tightfit::packing
