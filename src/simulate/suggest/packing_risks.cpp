// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/packing_risks.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <unordered_set>
#include <utility>

#include "cluster/predicates.hpp"
#include "cluster/workloads.hpp"

namespace tightfit {
namespace {

// What is left of one node in one placement.
struct NodeLeftover {
  Int128 milli_cpu = 0;
  Int128 memory = 0;
  std::int64_t pods = 0;
  std::vector<const SnapshotPod*> tenants{};  // the pods that could run on another node

  bool holds(const schedule::Resources& request) const {
    return pods > 0 && request.milli_cpu <= milli_cpu && request.memory <= memory;
  }
};
using Leftovers = std::vector<NodeLeftover>;  // by NodeId

void take_room(NodeLeftover& node, const SnapshotPod& pod) {
  node.milli_cpu -= pod.filter_request.milli_cpu;
  node.memory -= pod.filter_request.memory;
  --node.pods;
}

// The node of a running pod that belongs to its node; otherwise nothing.
std::optional<schedule::NodeId> own_node(const Scene& scene, const SnapshotPod& pod) {
  if (!belongs_to_node(pod) || pod.state != PodState::kBound || pod.terminating) {
    return std::nullopt;
  }
  return scene.cluster().find_node(pod.node_name);
}

std::vector<Leftovers> leftovers_of(const Scene& scene, const Placements& placements) {
  Leftovers empty;
  empty.reserve(scene.node_count());
  for (schedule::NodeId id = 0; id < scene.node_count(); ++id) {
    const SnapshotNode& node = scene.node(id);
    empty.push_back({node.allocatable.milli_cpu, node.allocatable.memory, node.allowed_pods});
  }
  // The scene has such a pod only if another pod could preempt it.
  for (const SnapshotPod& pod : scene.snapshot().pods) {
    if (const auto node = own_node(scene, pod)) take_room(empty[*node], pod);
  }
  std::vector<Leftovers> all;
  all.reserve(placements.runs.size());
  for (const SimulationRun& run : placements.runs) {
    Leftovers& nodes = all.emplace_back(empty);
    for (std::size_t i = 0; i < scene.pods().size(); ++i) {
      const SnapshotPod& pod = *scene.pods()[i].source;
      if (run.nodes[i] == schedule::kNoNode || belongs_to_node(pod)) continue;
      take_room(nodes[run.nodes[i]], pod);
      nodes[run.nodes[i]].tenants.push_back(&pod);
    }
  }
  return all;
}

template <typename Count>
std::int64_t median_count(const std::vector<Leftovers>& runs, Count count) {
  std::vector<std::int64_t> counts;
  counts.reserve(runs.size());
  for (const Leftovers& run : runs) counts.push_back(count(run));
  std::ranges::sort(counts);
  return counts.empty() ? 0 : counts[(counts.size() - 1) / 2];
}

std::optional<CrowdedGroup> find_crowded_group(const RequiredNodes& set,
                                               const std::vector<Leftovers>& today,
                                               const std::vector<Leftovers>& packed) {
  const std::unordered_set<const SnapshotPod*> own(set.pods.begin(), set.pods.end());
  // A pod preempts those with a lower priority, so they take no room from it.
  const auto rivals = [&](const Leftovers& run, std::int32_t least_priority) {
    std::int64_t count = 0;
    for (const schedule::NodeId node : set.nodes) {
      count += std::ranges::count_if(run[node].tenants, [&](const SnapshotPod* pod) {
        return !own.contains(pod) && pod->priority >= least_priority;
      });
    }
    return count;
  };
  CrowdedGroup group{&set, {}, 0};
  std::set<WorkloadName> seen;
  for (const SnapshotPod* pod : set.pods) {
    if (!seen.insert(workload_name(*pod)).second) continue;
    const auto rivals_without_room = [&](const Leftovers& run) {
      // A node that stays empty is removed, and its room with it.
      std::int64_t used = 0;
      std::int64_t full = 0;
      for (const schedule::NodeId node : set.nodes) {
        if (run[node].tenants.empty()) continue;
        ++used;
        full += run[node].holds(pod->filter_request) ? 0 : 1;
      }
      return 2 * full >= used ? rivals(run, pod->priority) : 0;
    };
    const std::int64_t then = median_count(packed, rivals_without_room);
    if (then == 0 || then <= median_count(today, rivals_without_room)) continue;
    group.workloads.push_back(workload_title(workload_name(*pod)));
    group.other_pods = std::max(group.other_pods, then);
  }
  return group.workloads.empty() ? std::nullopt : std::optional(std::move(group));
}

}  // namespace

std::vector<CrowdedGroup> find_crowded_groups(const PlacementCheck& check, const Placements& today,
                                              const Placements& packed) {
  const Scene& scene = check.measurer().scene();
  const std::vector<Leftovers> before = leftovers_of(scene, today);
  const std::vector<Leftovers> after = leftovers_of(scene, packed);
  std::vector<CrowdedGroup> crowded;
  for (const RequiredNodes& set : check.sets()) {
    if (auto group = find_crowded_group(set, before, after)) {
      crowded.push_back(std::move(*group));
    }
  }
  return crowded;
}

}  // namespace tightfit
