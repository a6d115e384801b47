// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/pending_holds.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "base/names.hpp"
#include "cluster/predicates.hpp"
#include "disruption/drain/emptied_nodes.hpp"
#include "disruption/drain/node_matching.hpp"
#include "disruption/drain/required_pods.hpp"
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

// The labels by which the node of one replica can restrict the next replica. Each replica gets its
// own node anyway, so the hostname is left out.
std::set<std::string_view> separating_keys(const schedule::Pod& pod) {
  std::set<std::string_view> keys;
  for (const auto& term : pod.pod_anti_affinity.required) keys.insert(term.topology_key);
  for (const auto& constraint : pod.spread_constraints) {
    if (constraint.do_not_schedule) keys.insert(constraint.topology_key);
  }
  keys.erase(kHostnameLabel);
  return keys;
}

// The pod as it may be placed after other Pending pods, which change the skew and may satisfy its
// affinity.
SnapshotPod after_others(SnapshotPod pod, bool follows_pending) {
  for (auto& each : pod.spread_constraints)
    each.max_skew = std::numeric_limits<std::int32_t>::max();
  if (follows_pending) pod.pod_affinity.required.clear();
  return pod;
}

// Whether only Pending pods satisfy the pod's affinity, so that its topology domain is still open.
bool follows_pending(EmptiedNodes& emptied, const SnapshotPod& pod,
                     const std::vector<PendingReplicas>& groups) {
  if (pod.pod_affinity.required.empty()) return false;
  const RequiredPods required = emptied.required_pods(pod);
  return required.nodes().empty() && std::ranges::any_of(groups, [&](const PendingReplicas& group) {
           return required.includes(*group.front());
         });
}

// The nodes by the topology domains of the pod's affinity. A node without such a label is left out.
std::map<std::vector<std::string>, NodeList> by_affinity_domain(const Scene& scene,
                                                                const schedule::Pod& pod,
                                                                const NodeList& nodes) {
  std::map<std::vector<std::string>, NodeList> domains;
  for (const schedule::NodeId node : nodes) {
    std::vector<std::string> values;
    for (const auto& term : pod.pod_affinity.required) {
      for (const schedule::Label& label : scene.node(node).labels) {
        if (label.key == term.topology_key) values.push_back(label.value);
      }
    }
    if (values.size() == pod.pod_affinity.required.size()) domains[values].push_back(node);
  }
  return domains;
}

// A kept node is of no use if the drain moves all required pods out of its topology domain.
void hold_required_pods(const Scene& scene, EmptiedNodes& emptied, const SnapshotPod& pod,
                        const NodeList& kept, std::vector<std::vector<Hold>>& holds) {
  NodeList hosts = emptied.required_pods(pod).nodes();
  std::ranges::stable_partition(hosts, [&](schedule::NodeId node) { return !holds[node].empty(); });
  for (const auto& term : pod.pod_affinity.required) {
    const auto domain = [&](schedule::NodeId node) {
      return std::string(value_at(scene.node(node).labels, term.topology_key));
    };
    std::set<std::string> open;
    for (const schedule::NodeId node : kept) open.insert(domain(node));
    for (const schedule::NodeId host : hosts) {
      if (open.erase(domain(host)) > 0 &&
          std::ranges::count(holds[host], HoldReason::kPendingPod, &Hold::reason) == 0) {
        holds[host].push_back({&pod, HoldReason::kPendingPod, "pods (pod affinity)"});
      }
    }
  }
}

// Returns for each node the pod that gets it, or null. Nodes with a pod in `taken` are left out.
// Each group of `followers` gets its nodes in every domain, because any of them may be chosen.
std::vector<const SnapshotPod*> match_pending(const Scene& scene, schedule::Cluster& cluster,
                                              EmptiedNodes& emptied,
                                              std::vector<PendingReplicas> groups,
                                              const std::vector<PendingReplicas>& followers,
                                              const std::vector<const SnapshotPod*>& taken) {
  const schedule::Trial trial(cluster);
  NodeMatching matching(taken.size());
  std::vector<PendingReplicas> added;  // by the group of `matching`
  const auto choices_of = [&](const SnapshotPod& pod) {
    NodeList nodes = emptied.nodes_for(pod);
    std::erase_if(nodes, [&](schedule::NodeId node) { return taken[node] != nullptr; });
    std::ranges::stable_partition(nodes, [&](schedule::NodeId node) {
      return matching.owner(node) == NodeMatching::kNobody;
    });
    return nodes;
  };
  // The choice of a domain is final, so it comes after the choices that the matching can revise.
  std::ranges::stable_partition(
      groups, [](const PendingReplicas& group) { return separating_keys(*group.front()).empty(); });
  for (const PendingReplicas& group : groups) {
    const auto keys = separating_keys(*group.front());
    if (keys.empty()) {
      added.push_back(group);
      matching.add(group.size(), choices_of(*group.front()));
      continue;
    }
    // Each replica settles in one topology domain, where the filters of the next replica see it.
    for (const SnapshotPod* pod : group) {
      NodeList nodes = choices_of(*pod);
      if (nodes.empty()) break;
      const schedule::NodeId first = nodes.front();
      for (const std::string_view key : keys) {
        std::erase_if(nodes, [&](schedule::NodeId node) {
          return value_at(scene.node(node).labels, key) != value_at(scene.node(first).labels, key);
        });
      }
      added.push_back({pod});
      if (!matching.add(1, std::move(nodes))) break;
      cluster.add_pod(*pod, first);
    }
  }
  for (const PendingReplicas& group : followers) {
    const NodeList choices = choices_of(after_others(*group.front(), /*follows_pending=*/true));
    for (auto& [domain, nodes] : by_affinity_domain(scene, *group.front(), choices)) {
      added.push_back(group);
      matching.add(group.size(), std::move(nodes));
    }
  }
  std::vector<const SnapshotPod*> pods(taken.size());
  std::vector<std::size_t> served(added.size());
  for (schedule::NodeId node = 0; node < pods.size(); ++node) {
    const std::size_t group = matching.owner(node);
    if (group != NodeMatching::kNobody) pods[node] = added[group][served[group]++];
  }
  return pods;
}

}  // namespace

void hold_nodes_for_pending(const Scene& scene, const Configuration& configuration,
                            schedule::Cluster& cluster, const PodsByNode& leaving,
                            const std::vector<const SnapshotPod*>& pods,
                            std::vector<std::vector<Hold>>& holds) {
  const std::vector<PendingReplicas> groups = group_pending(pods);
  if (groups.empty()) return;
  EmptiedNodes emptied(configuration, cluster, leaving);
  std::vector<PendingReplicas> plain;
  std::vector<PendingReplicas> followers;
  std::vector<std::pair<const SnapshotPod*, NodeList>> kept;
  std::vector<const SnapshotPod*> taken(holds.size());  // the last pod with an extended resource
  for (const PendingReplicas& group : groups) {
    const SnapshotPod& pod = *group.front();
    const bool follows = follows_pending(emptied, pod, groups);
    const std::string resource = emptied.extended_resource(pod);
    if (resource.empty()) {
      // A pod that must share the node of another pod needs no further node.
      const bool shares_node = std::ranges::count(pod.pod_affinity.required, kHostnameLabel,
                                                  &schedule::PodAffinityTerm::topology_key) > 0;
      (follows && !shares_node ? followers : plain).push_back(group);
      continue;
    }
    kept.emplace_back(&pod, emptied.nodes_for(after_others(pod, follows)));
    for (const schedule::NodeId node : kept.back().second) {
      if (taken[node] != nullptr && workload_name(*taken[node]) == workload_name(pod)) continue;
      taken[node] = &pod;
      holds[node].push_back({&pod, HoldReason::kPendingPod, resource});
    }
  }
  const auto matched = match_pending(scene, cluster, emptied, std::move(plain), followers, taken);
  for (schedule::NodeId node = 0; node < holds.size(); ++node) {
    if (const SnapshotPod* const pod = matched[node]) {
      holds[node].push_back({pod, HoldReason::kPendingPod, emptied.need(*pod, node)});
      kept.emplace_back(pod, NodeList{node});
    }
  }
  for (const auto& [pod, nodes] : kept) hold_required_pods(scene, emptied, *pod, nodes, holds);
}

}  // namespace tightfit
