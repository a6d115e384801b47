// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <vector>

#include "disruption/drain/eviction.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit {

// The pods that satisfy a pod's required pod affinity. There are none if the pod has no such
// affinity, or an invalid one. Not thread-safe.
class RequiredPods {
 public:
  explicit RequiredPods(const schedule::Cycle& cycle)
      : cluster_(cycle.cluster),
        terms_(schedule::incoming_terms(cycle, cycle.pod.pod_affinity.required)
                   .value_or(std::vector<schedule::AffinityTerm>())),
        share_node_(std::ranges::count(cycle.pod.pod_affinity.required, schedule::kHostnameKey,
                                       &schedule::PodAffinityTerm::topology_key) > 0) {}

  // Whether one of them must be on the pod's own node.
  bool share_node() const { return share_node_; }

  bool includes(const schedule::Pod& pod) const {
    schedule::PodFacts& facts = cluster_.facts();
    return !terms_.empty() && matches(facts.labels(facts.labels_of(pod)));
  }

  // The nodes that run such a pod, in ascending order. A node may be repeated.
  NodeList nodes() const {
    NodeList nodes;
    if (terms_.empty()) return nodes;
    schedule::each_matching(cluster_, terms_.front(), [&](const auto& labels, const auto& pods) {
      if (!matches(labels)) return;
      pods.each(false, [&](schedule::NodeId node, int /*pods*/) { nodes.push_back(node); });
    });
    std::ranges::sort(nodes);
    return nodes;
  }

 private:
  bool matches(const schedule::PodLabels& labels) const {
    return std::ranges::all_of(terms_, [&](const schedule::AffinityTerm& term) {
      return term.matches(labels, {}, cluster_.facts().texts());
    });
  }

  schedule::Cluster& cluster_;
  std::vector<schedule::AffinityTerm> terms_;
  bool share_node_;
};

}  // namespace tightfit
