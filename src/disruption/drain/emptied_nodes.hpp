// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <string>
#include <utility>
#include <vector>

#include "api/fit_filter.hpp"
#include "base/names.hpp"
#include "disruption/drain/leaving_pod.hpp"
#include "disruption/drain/required_pods.hpp"
#include "explain/pod_answer.hpp"
#include "kube/objects/workload_name.hpp"
#include "schedule/cycle/decide.hpp"

namespace tightfit {

// Says where a Pending pod would fit without the pods that a drain moves. Not thread-safe.
// REQUIRES: each pod that it is asked about has a profile.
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
    const RequiredPods required(cycle);
    std::vector<std::pair<double, schedule::NodeId>> ranked;
    for (const schedule::NodeId node : filters.only().value_or(cluster_.order())) {
      if (later.shortages(emptied_, node).empty() &&
          has_room_beside_required(pod, required, node) && accepts(filters, required, pod, node)) {
        ranked.emplace_back(lacking_share(today.shortages(cluster_, node)), node);
      }
    }
    std::ranges::sort(ranked);
    NodeList nodes;
    nodes.reserve(ranked.size());
    for (const auto& [share, node] : ranked) nodes.push_back(node);
    return nodes;
  }

  // How many of these nodes, from the first on, so many replicas need. A node counts for as many
  // replicas as fit on it today, and for at least one.
  std::size_t count_needed(const SnapshotPod& pod, std::size_t replicas, const NodeList& nodes) {
    const schedule::Trial trial(cluster_);
    const schedule::Cycle cycle = schedule::make_cycle(cluster_, profile(pod), pod);
    std::size_t needed = 0;
    for (; needed < nodes.size() && replicas > 0; ++needed) {
      do {
        cluster_.add_pod(pod, nodes[needed]);
      } while (--replicas > 0 && !schedule::NodeFilters(cycle).refuse(nodes[needed]));
    }
    return needed;
  }

  // Whether the emptied node has room for the pod beside another one.
  bool has_room_beside(const SnapshotPod& pod, const SnapshotPod& other, schedule::NodeId node) {
    const schedule::Trial trial(emptied_);
    emptied_.add_pod(other, node);
    const schedule::FitRequest request(schedule::make_cycle(emptied_, profile(pod), pod));
    return request.shortages(emptied_, node).empty();
  }

  RequiredPods required_pods(const SnapshotPod& pod) {
    return RequiredPods(schedule::make_cycle(cluster_, profile(pod), pod));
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

  // A required pod that must be on the same node keeps its room.
  bool has_room_beside_required(const SnapshotPod& pod, const RequiredPods& required,
                                schedule::NodeId node) {
    if (!required.share_node()) return true;
    bool has_required = false;
    for (const PodOnNode& each : leaving_[node]) {
      if (!required.includes(*each.pod->source)) continue;
      if (has_room_beside(pod, *each.pod->source, node)) return true;
      has_required = true;
    }
    return !has_required;
  }

  bool accepts(schedule::NodeFilters& filters, const RequiredPods& required, const SnapshotPod& pod,
               schedule::NodeId node) {
    if (filters.accepts_but_for_room(node)) return true;
    std::vector<schedule::PodId> hidden;
    for (const auto& [other, id] : leaving_[node]) {
      // A workload gains nothing if one replica takes the place of another.
      if (!filters.heeds(cluster_.pods()[id]) || required.includes(*other->source) ||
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

}  // namespace tightfit
