// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/pending_holds.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>

#include "api/fit_filter.hpp"
#include "base/names.hpp"
#include "cluster/predicates.hpp"
#include "disruption/drain/node_matching.hpp"
#include "explain/pod_answer.hpp"
#include "kube/objects/workload_name.hpp"
#include "schedule/cycle/decide.hpp"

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

// Says where a Pending pod would fit without the pods that a drain moves.
class EmptiedNodes {
 public:
  EmptiedNodes(const Configuration& configuration, schedule::Cluster& cluster,
               const PodsByNode& leaving)
      : configuration_(configuration), cluster_(cluster), emptied_(cluster), leaving_(leaving) {
    for (const auto& pods : leaving) {
      for (const PodOnNode& each : pods) emptied_.remove_pod(each.id);
    }
  }

  // The node that lacks the least comes first.
  NodeList nodes_for(const SnapshotPod& pod) {
    const schedule::Trial trial(cluster_);  // hiding a pod changes the order of its node's pods
    const schedule::Cycle cycle = schedule::make_cycle(cluster_, profile(pod), pod);
    schedule::NodeFilters filters(cycle);
    if (filters.refused_pod()) return {};
    const schedule::FitRequest today(cycle);
    const schedule::FitRequest later(schedule::make_cycle(emptied_, profile(pod), pod));
    std::vector<std::pair<double, schedule::NodeId>> ranked;
    for (const schedule::NodeId node : filters.only().value_or(cluster_.order())) {
      if (later.shortages(emptied_, node).empty() && accepts(filters, pod, node)) {
        ranked.emplace_back(lacking_share(today.shortages(cluster_, node)), node);
      }
    }
    std::ranges::sort(ranked);
    NodeList nodes;
    nodes.reserve(ranked.size());
    for (const auto& [share, node] : ranked) nodes.push_back(node);
    return nodes;
  }

  // The first extended resource that the pod needs, or "".
  std::string extended_resource(const SnapshotPod& pod) const {
    for (const auto& [name, amount] : pod.filter_request.scalars) {
      if (is_extended_resource_name(name) && schedule::is_checked(profile(pod).fit, name, amount)) {
        return name;
      }
    }
    return "";
  }

  // What the pod waits for on one of its nodes.
  std::string need(const SnapshotPod& pod, schedule::NodeId node) {
    const schedule::Cycle cycle = schedule::make_cycle(cluster_, profile(pod), pod);
    const auto shortages = schedule::FitRequest(cycle).shortages(cluster_, node);
    if (!shortages.empty()) return shortages.front().name;
    const auto refusal = schedule::NodeFilters(cycle).refuse(node);
    if (refusal && refusal->plugin == schedule::Plugin::kNodePorts) return "host port";
    return refusal && is_about_volumes(refusal->plugin) ? "volumes" : "topology domain";
  }

 private:
  static bool is_about_volumes(schedule::Plugin plugin) {
    return plugin == schedule::Plugin::kVolumeRestrictions ||
           plugin == schedule::Plugin::kNodeVolumeLimits;
  }

  const schedule::Profile& profile(const SnapshotPod& pod) const {
    return configuration_.profiles[*profile_of(configuration_, pod)];
  }

  bool accepts(schedule::NodeFilters& filters, const SnapshotPod& pod, schedule::NodeId node) {
    if (filters.accepts_but_for_room(node)) return true;
    std::vector<schedule::PodId> hidden;
    for (const auto& [other, id] : leaving_[node]) {
      // A workload gains nothing if one replica takes the place of another.
      if (!filters.heeds(cluster_.pods()[id]) ||
          workload_name(*other->source) == workload_name(pod)) {
        continue;
      }
      filters.count_pod(id, -1);
      cluster_.hide_pod(id);
      hidden.push_back(id);
    }
    const bool accepted = !hidden.empty() && filters.accepts_but_for_room(node);
    for (const schedule::PodId id : hidden) {
      cluster_.show_pod(id, node);
      filters.count_pod(id, 1);
    }
    return accepted;
  }

  const Configuration& configuration_;
  schedule::Cluster& cluster_;
  schedule::Cluster emptied_;
  const PodsByNode& leaving_;
};

// Returns for each node the pod that gets it, or null. Nodes with a pod in `taken` are left out.
std::vector<const SnapshotPod*> match_pending(const Scene& scene, schedule::Cluster& cluster,
                                              EmptiedNodes& emptied,
                                              const std::vector<PendingReplicas>& groups,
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
  std::vector<PendingReplicas> groups = group_pending(pods);
  if (groups.empty()) return;
  EmptiedNodes emptied(configuration, cluster, leaving);
  std::vector<PendingReplicas> plain;
  std::vector<const SnapshotPod*> taken(holds.size());  // the last pod with an extended resource
  for (PendingReplicas& group : groups) {
    const SnapshotPod& pod = *group.front();
    const std::string resource = emptied.extended_resource(pod);
    if (resource.empty()) {
      plain.push_back(std::move(group));
      continue;
    }
    for (const schedule::NodeId node : emptied.nodes_for(pod)) {
      if (taken[node] != nullptr && workload_name(*taken[node]) == workload_name(pod)) continue;
      taken[node] = &pod;
      holds[node].push_back({&pod, HoldReason::kPendingPod, resource});
    }
  }
  const auto matched = match_pending(scene, cluster, emptied, plain, taken);
  for (schedule::NodeId node = 0; node < holds.size(); ++node) {
    if (const SnapshotPod* const pod = matched[node]) {
      holds[node].push_back({pod, HoldReason::kPendingPod, emptied.need(*pod, node)});
    }
  }
}

}  // namespace tightfit
