// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/pending_holds.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <limits>
#include <map>
#include <optional>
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
  for (auto& each : pod.spread_constraints) {
    each.max_skew = std::numeric_limits<std::int32_t>::max();
  }
  if (follows_pending) pod.pod_affinity.required.clear();
  return pod;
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

// Replicas whose affinity only Pending pods satisfy, so that their topology domain is still open.
struct Followers {
  PendingReplicas pods;
  NodeList required_nodes{};        // where one of the required pods would fit
  std::vector<NodeList> domains{};  // where the replicas would fit near one of those nodes
};

std::optional<Followers> as_followers(const Scene& scene, EmptiedNodes& emptied,
                                      const PendingReplicas& group,
                                      const std::vector<PendingReplicas>& groups) {
  const SnapshotPod& pod = *group.front();
  if (pod.pod_affinity.required.empty()) return std::nullopt;
  const RequiredPods required = emptied.required_pods(pod);
  if (!required.nodes().empty()) return std::nullopt;
  Followers followers{group};
  const NodeList own = emptied.nodes_for(after_others(pod, /*follows_pending=*/true));
  const std::set<schedule::NodeId> fitting(own.begin(), own.end());
  // The first replica of a group that requires itself may go anywhere.
  const bool requires_itself = required.includes(pod);
  for (const PendingReplicas& other : groups) {
    if (requires_itself || !required.includes(*other.front())) continue;
    const auto is_usable = [&](schedule::NodeId node) {
      return !required.share_node() ||
             (fitting.contains(node) && emptied.has_room_beside(pod, *other.front(), node));
    };
    std::ranges::copy_if(emptied.nodes_for(after_others(*other.front(), /*follows_pending=*/true)),
                         std::back_inserter(followers.required_nodes), is_usable);
  }
  const auto reached = by_affinity_domain(scene, pod, followers.required_nodes);
  for (auto& [domain, nodes] : by_affinity_domain(scene, pod, own)) {
    if (requires_itself || reached.contains(domain)) followers.domains.push_back(std::move(nodes));
  }
  return followers;
}

const Hold* find_pending_hold(const std::vector<Hold>& holds) {
  const auto found = std::ranges::find(holds, HoldReason::kPendingPod, &Hold::reason);
  return found != holds.end() ? &*found : nullptr;
}

// The nodes that run a required pod, or else `for_pending`. The best node comes first.
NodeList find_hosts(const RequiredPods& required, NodeList for_pending,
                    const std::vector<std::vector<Hold>>& holds) {
  if (NodeList running = required.nodes(); !running.empty()) {
    std::ranges::stable_partition(running, [&](auto node) { return !holds[node].empty(); });
    return running;
  }
  // A node that stays for another purpose may have no room left, so it comes last.
  std::ranges::stable_sort(for_pending, {}, [&](schedule::NodeId node) {
    const Hold* const hold = find_pending_hold(holds[node]);
    if (hold == nullptr) return 1;
    return required.includes(*hold->pod) ? 0 : 2;
  });
  return for_pending;
}

// A kept node is of no use unless a required pod can be in its topology domain. `for_pending` has
// the nodes on which a required pod would fit, if all of them are Pending.
void hold_hosts(const Scene& scene, const PendingReplicas& group, const RequiredPods& required,
                NodeList kept, const NodeList& for_pending, std::vector<std::vector<Hold>>& holds) {
  const SnapshotPod& pod = *group.front();
  const NodeList hosts = find_hosts(required, for_pending, holds);
  if (required.share_node() && !for_pending.empty()) {
    // Each replica keeps a node that has room for both pods.
    std::set<schedule::NodeId> shared;
    for (const schedule::NodeId host : hosts) {
      if (shared.size() < group.size() && shared.insert(host).second) kept.push_back(host);
    }
  }
  for (const auto& term : pod.pod_affinity.required) {
    const auto domain = [&](schedule::NodeId node) {
      return value_at(scene.node(node).labels, term.topology_key);
    };
    std::set<std::string_view> open;
    for (const schedule::NodeId node : kept) open.insert(domain(node));
    for (const schedule::NodeId host : hosts) {
      if (open.erase(domain(host)) > 0 && find_pending_hold(holds[host]) == nullptr) {
        holds[host].push_back(
            {&pod, HoldReason::kPendingPod, "room for a pod that it must be near"});
      }
    }
  }
}

// Returns for each node the pod that gets it, or null. Nodes with a pod in `taken` are left out.
// Each group of `followers` gets its nodes in every domain, because any of them may be chosen.
std::vector<const SnapshotPod*> match_pending(const Scene& scene, schedule::Cluster& cluster,
                                              EmptiedNodes& emptied,
                                              std::vector<PendingReplicas> groups,
                                              const std::vector<Followers>& followers,
                                              const std::vector<const SnapshotPod*>& taken) {
  const schedule::Trial trial(cluster);
  NodeMatching matching(taken.size());
  std::vector<PendingReplicas> added;  // by the group of `matching`
  const auto choices_among = [&](NodeList nodes) {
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
      matching.add(group.size(), choices_among(emptied.nodes_for(*group.front())));
      continue;
    }
    // Each replica settles in one topology domain, where the filters of the next replica see it.
    for (const SnapshotPod* pod : group) {
      NodeList nodes = choices_among(emptied.nodes_for(*pod));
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
  for (const Followers& each : followers) {
    const SnapshotPod pod = after_others(*each.pods.front(), /*follows_pending=*/true);
    // With a spread constraint, the replicas may be unable to share a node.
    const bool spreads = std::ranges::any_of(pod.spread_constraints,
                                             &schedule::TopologySpreadConstraint::do_not_schedule);
    for (const NodeList& domain : each.domains) {
      const NodeList nodes = choices_among(domain);
      added.push_back(each.pods);
      matching.add(spreads ? each.pods.size() : emptied.count_needed(pod, each.pods.size(), nodes),
                   nodes);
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
  std::vector<Followers> followers;
  std::map<const SnapshotPod*, NodeList> kept;
  std::map<const SnapshotPod*, NodeList> required_nodes;  // by the first pod of a group
  std::vector<const SnapshotPod*> taken(holds.size());    // the last pod with an extended resource
  for (const PendingReplicas& group : groups) {
    const SnapshotPod& pod = *group.front();
    std::optional<Followers> follows = as_followers(scene, emptied, group, groups);
    if (follows) required_nodes[&pod] = follows->required_nodes;
    const std::string resource = emptied.extended_resource(pod);
    if (resource.empty()) {
      // A pod that must share the node of another Pending pod gets it from hold_hosts().
      if (follows && !emptied.required_pods(pod).share_node()) {
        followers.push_back(std::move(*follows));
      } else {
        plain.push_back(group);
      }
      continue;
    }
    NodeList& nodes = kept[&pod];
    if (follows) {
      for (const NodeList& each : follows->domains) {
        nodes.insert(nodes.end(), each.begin(), each.end());
      }
    } else {
      nodes = emptied.nodes_for(after_others(pod, /*follows_pending=*/false));
    }
    for (const schedule::NodeId node : nodes) {
      if (taken[node] != nullptr && workload_name(*taken[node]) == workload_name(pod)) continue;
      taken[node] = &pod;
      holds[node].push_back({&pod, HoldReason::kPendingPod, resource});
    }
  }
  const auto matched = match_pending(scene, cluster, emptied, std::move(plain), followers, taken);
  for (schedule::NodeId node = 0; node < holds.size(); ++node) {
    if (const SnapshotPod* const pod = matched[node]) {
      holds[node].push_back({pod, HoldReason::kPendingPod, emptied.need(*pod, node)});
      kept[pod].push_back(node);
    }
  }
  for (const PendingReplicas& group : groups) {
    const SnapshotPod& pod = *group.front();
    if (pod.pod_affinity.required.empty()) continue;
    NodeList nodes;
    for (const SnapshotPod* each : group) std::ranges::copy(kept[each], std::back_inserter(nodes));
    hold_hosts(scene, group, emptied.required_pods(pod), std::move(nodes), required_nodes[&pod],
               holds);
  }
}

}  // namespace tightfit
