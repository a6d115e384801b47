// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/pending_holds.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <string>
#include <utility>

#include "cluster/predicates.hpp"
#include "cluster/snapshot_cluster.hpp"
#include "kube/objects/workload_name.hpp"

namespace tightfit {
namespace {

// Pending pods of one workload that fit on the same nodes.
using PendingReplicas = std::vector<const SnapshotPod*>;

std::vector<PendingReplicas> group_pending(const std::vector<const SnapshotPod*>& pods) {
  std::map<WorkloadName, std::vector<PendingReplicas>> workloads;
  for (const SnapshotPod* pod : pods) {
    if (belongs_to_node(*pod)) continue;
    std::vector<PendingReplicas>& groups = workloads[workload_name(*pod)];
    // Revisions have their own requests, and the volumes of a StatefulSet have their own zones.
    const auto found = std::ranges::find_if(groups, [&](const PendingReplicas& group) {
      return group.front()->claims == pod->claims &&
             static_cast<const schedule::PodRequirements&>(*group.front()) == *pod;
    });
    (found != groups.end() ? *found : groups.emplace_back()).push_back(pod);
  }
  std::vector<PendingReplicas> all;
  for (auto& [name, groups] : workloads) std::ranges::move(groups, std::back_inserter(all));
  return all;
}

// The nodes on which the pod would fit if they were empty, each with the resource that it lacks.
std::vector<std::pair<schedule::NodeId, std::string>> large_enough(const Scene& scene,
                                                                   const SnapshotPod& pod,
                                                                   FreeRoom room) {
  auto nodes = std::move(room.lacking);
  for (const FreeRoom::OnNode& each : room.nodes) {
    if (room.requested <= each.allocatable) nodes.emplace_back(each.id, room.resource);
  }
  const schedule::Resources& asked = pod.filter_request;
  std::erase_if(nodes, [&](const auto& node) {
    const schedule::Resources& has = scene.node(node.first).allocatable;
    return asked.milli_cpu > has.milli_cpu || asked.memory > has.memory ||
           asked.ephemeral_storage > has.ephemeral_storage ||
           std::ranges::any_of(asked.scalars, [&](const auto& scalar) {
             return scalar.amount > amount_of(has, scalar.name);
           });
  });
  if (!room.stranded.empty()) {
    for (auto& node : nodes) node.second = room.stranded;
  }
  return nodes;
}

// A maximum matching of pods and nodes. A group gives up a node if it can have another one.
class NodeMatching {
 public:
  NodeMatching(std::size_t groups, std::size_t nodes)
      : choices_(groups), visited_(groups), owners_(nodes, kNobody) {}

  // `choices` has the preferred node first.
  void add(std::size_t group, std::size_t pods, NodeList choices) {
    choices_[group] = std::move(choices);
    while (pods > 0 && give_node(group)) --pods;
  }
  bool has(std::size_t group, schedule::NodeId node) const { return owners_[node] == group; }
  bool has_any(std::size_t group) const { return std::ranges::count(owners_, group) > 0; }

 private:
  static constexpr auto kNobody = static_cast<std::size_t>(-1);
  // The group would give `node` to the group of the step `taker`.
  struct Step {
    std::size_t group = 0;
    schedule::NodeId node = schedule::kNoNode;
    std::size_t taker = 0;
  };

  bool give_node(std::size_t group) {
    std::vector<Step> steps{{group}};
    visited_[group] = true;
    for (std::size_t i = 0; i < steps.size(); ++i) {
      for (const schedule::NodeId node : choices_[steps[i].group]) {
        const std::size_t owner = owners_[node];
        if (owner == kNobody) {
          pass_on(steps, i, node);
          return true;
        }
        if (!visited_[owner]) steps.push_back({owner, node, i});
        visited_[owner] = true;
      }
    }
    // These groups can never reach a free node, so they stay visited.
    for (const Step& step : steps) choices_[step.group] = NodeList();
    return false;
  }

  void pass_on(const std::vector<Step>& steps, std::size_t last, schedule::NodeId free) {
    owners_[free] = steps[last].group;
    for (std::size_t i = last; i != 0; i = steps[i].taker) {
      owners_[steps[i].node] = steps[steps[i].taker].group;
    }
    for (const Step& step : steps) visited_[step.group] = false;
  }

  std::vector<NodeList> choices_;    // by group
  std::vector<bool> visited_;        // by group
  std::vector<std::size_t> owners_;  // by node
};

}  // namespace

void hold_nodes_for_pending(const Scene& scene, const Configuration& configuration,
                            schedule::Cluster& cluster, const std::vector<const SnapshotPod*>& pods,
                            std::vector<std::vector<Hold>>& holds) {
  const auto nodes_for = [&](const SnapshotPod& pod) {
    const schedule::Profile& profile = configuration.profiles[*profile_of(configuration, pod)];
    return large_enough(scene, pod, find_free_room(cluster, profile, waiting_pod(pod)));
  };
  std::vector<PendingReplicas> plain;
  std::vector<const SnapshotPod*> holder(holds.size());  // the last pod with extended resources
  for (PendingReplicas& group : group_pending(pods)) {
    const SnapshotPod& pod = *group.front();
    if (pod.filter_request.scalars.empty()) {
      plain.push_back(std::move(group));
      continue;
    }
    for (auto& [node, resource] : nodes_for(pod)) {
      if (holder[node] != nullptr && workload_name(*holder[node]) == workload_name(pod)) continue;
      holder[node] = &pod;
      holds[node].push_back({&pod, HoldReason::kPendingPod, std::move(resource)});
    }
  }

  NodeMatching matching(plain.size(), holds.size());
  for (std::size_t group = 0; group < plain.size(); ++group) {
    NodeList choices;
    for (const auto& [node, resource] : nodes_for(*plain[group].front())) {
      if (holder[node] == nullptr) choices.push_back(node);
    }
    matching.add(group, plain[group].size(), std::move(choices));
  }
  // Filtering again spares the memory of a resource name for each group and node.
  for (std::size_t group = 0; group < plain.size(); ++group) {
    if (!matching.has_any(group)) continue;
    const SnapshotPod& pod = *plain[group].front();
    for (auto& [node, resource] : nodes_for(pod)) {
      if (!matching.has(group, node)) continue;
      holds[node].push_back({&pod, HoldReason::kPendingPod, std::move(resource)});
    }
  }
}

}  // namespace tightfit
