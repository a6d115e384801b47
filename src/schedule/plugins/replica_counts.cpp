// SPDX-License-Identifier: Apache-2.0
#include "schedule/plugins/replica_counts.hpp"

#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

std::optional<PodCounters::CounterId> replica_counter(const Cycle& cycle) {
  if (cycle.profile.replica_limits.empty() || !cycle.pod.spread_constraints.empty()) {
    return std::nullopt;
  }
  return default_spread_counter(cycle);
}

std::optional<PodCounters::CounterId> default_spread_counter(const Cycle& cycle) {
  const std::optional<Selector> selector = default_spread_selector(cycle);
  if (!selector || selector->is_empty()) return std::nullopt;
  CountedPods counted;
  counted.terms = {{0, *selector, {cycle.labels.namespace_name}, Selector::nothing()}};
  counted.terminating = false;
  return cycle.cluster.counter(counted);
}

void ReplicaCounts::count(Cluster& cluster, const Profile& profile, PodCounters::CounterId counter,
                          std::span<const NodeId> nodes) {
  PodCounters& counters = cluster.counters();
  const std::vector<PodsByNode::Entry>& entries = counters.pods(counter).entries();
  placed_ = 0;
  for (const auto& [node, pods] : entries) placed_ += pods;
  node_count_ = nodes.size();
  percents_.clear();
  counts_.resize(profile.replica_limits.size() * nodes.size());
  std::int32_t* next = counts_.data();
  const auto add_up = [&](std::size_t domains, auto domain_of) {
    by_domain_.assign(domains, 0);
    for (const auto& [node, pods] : entries) by_domain_[domain_of(node)] += pods;
    for (const NodeId node : nodes) *next++ = by_domain_[domain_of(node)];
  };
  for (const ReplicaLimit& limit : profile.replica_limits) {
    percents_.push_back(limit.max_percent);
    // A node fails alone, whatever its label says.
    if (limit.topology_key == kHostnameKey) {
      add_up(cluster.nodes().size(), [](NodeId node) { return node; });
      continue;
    }
    const TextId key = cluster.facts().texts().insert(limit.topology_key);
    const Topology& topology = counters.topology(counters.topology(key, cluster.nodes()));
    add_up(topology.size, [&](NodeId node) { return topology.domains[node]; });
  }
}

}  // namespace tightfit::schedule
