// SPDX-License-Identifier: Apache-2.0
#include "schedule/cycle/node_rules.hpp"

#include <algorithm>
#include <utility>

namespace tightfit::schedule {

std::size_t first_from(Cluster& cluster, const std::vector<NodeId>& nodes, std::size_t place) {
  const std::vector<std::uint32_t>& places = cluster.places();
  const auto found = std::partition_point(nodes.begin(), nodes.end(),
                                          [&](NodeId node) { return places[node] < place; });
  return static_cast<std::size_t>(found - nodes.begin());
}

// What is not known to be irrelevant stays, so a new field cannot make pods share wrong rules.
PodRequirements NodeRules::key(const PodRequirements& pod) {
  PodRequirements key = pod;
  key.filter_request = key.score_request = key.node_request = {};
  key.devices = 0;
  key.unclaimed_parts.clear();
  key.non_zero_milli_cpu = key.non_zero_memory = 0;
  key.pod_affinity = key.pod_anti_affinity = {};
  key.spread_constraints.clear();
  key.default_selector.reset();
  key.host_ports.clear();
  key.images.clear();
  key.volume_images.clear();
  key.strategy.clear();
  return key;
}

void NodeRules::catch_up(Cluster& cluster, const NodeWorth& worth) {
  if (node_version_ == cluster.node_version()) {
    return;
  }
  const auto known = node_version_ ? cluster.changed_nodes().since(*node_version_) : std::nullopt;
  const auto changed = known.value_or(std::span<const NodeId>());
  node_version_ = cluster.node_version();
  const std::size_t nodes = cluster.nodes().size();
  group_.resize(nodes, kClosed);
  selected_.resize(nodes);
  if (known && changed.size() < nodes) {
    for (const NodeId node : changed) {
      if (node < nodes) read_node(cluster, worth, node);
    }
  } else {
    groups_ = {};
    for (NodeId node = 0; node < nodes; ++node) read_node(cluster, worth, node);
  }
  open_ = cluster.order();
  open_.resize(keep_nodes(open_, [&](NodeId node) { return allows(node); }).size());

  if (std::exchange(label_version_, cluster.label_version()) != cluster.label_version()) {
    labelled_.clear();
  }
  for (Labelled& each : labelled_) {
    std::erase_if(each.eligible, [](const Eligible& of) { return of.relation.honor_node_taints; });
  }
}

void NodeRules::read_node(const Cluster& cluster, const NodeWorth& worth, NodeId node) {
  std::array<std::int32_t, NodeWorth::kTraits> traits = {};
  const bool is_open = cluster.node(node).exists && worth.read_traits(node, traits.data());
  traits[NodeWorth::kImage] = 0;  // differs between the pods that share the rules
  selected_[node] = NodeMatch::kUnknown;
  group_[node] = is_open ? groups_.find_or_add(traits) : kClosed;
}

void NodeRules::add_scores(const NodeWorth& worth, std::span<const NodeId> feasible,
                           std::int64_t* totals) {
  if (groups_.size() < 2) {
    return;
  }
  group_scores_.assign(groups_.size(), 0);
  for (const NodeId node : feasible) {
    group_scores_[group_[node]] = 1;
  }
  std::array<std::int32_t, NodeWorth::kTraits> most = {};
  for (NodeGroups::GroupId group = 0; group < groups_.size(); ++group) {
    for (std::size_t i = 0; group_scores_[group] != 0 && i < most.size(); ++i) {
      most[i] = std::max(most[i], groups_.traits(group)[i]);
    }
  }
  for (NodeGroups::GroupId group = 0; group < groups_.size(); ++group) {
    if (group_scores_[group] != 0) {
      group_scores_[group] = worth.score(groups_.traits(group), most);
    }
  }
  for (const NodeId node : feasible) {
    *totals++ += group_scores_[group_[node]];
  }
}

NodeRules::Labelled& NodeRules::labelled(const Cycle& cycle,
                                         const std::vector<Relations::Spread>& relations) {
  for (Labelled& known : labelled_) {
    if (std::equal(known.keys.begin(), known.keys.end(), relations.begin(), relations.end(),
                   [](TextId key, const auto& relation) { return key == relation.topology_key; })) {
      return known;
    }
  }
  Labelled& made = labelled_.emplace_back();
  for (const Relations::Spread& relation : relations) {
    made.keys.push_back(relation.topology_key);
  }
  made.nodes = nodes_with_labels(cycle.cluster, relations);
  return made;
}

const NodeRules::Eligible& NodeRules::eligible(const Cycle& cycle,
                                               const Relations::Spread& relation,
                                               Labelled& labelled) {
  for (const Eligible& known : labelled.eligible) {
    if (known.relation.topology_key == relation.topology_key &&
        known.relation.honor_node_affinity == relation.honor_node_affinity &&
        known.relation.honor_node_taints == relation.honor_node_taints) {
      return known;
    }
  }
  Eligible& made = labelled.eligible.emplace_back();
  made.relation = relation;
  made.nodes = eligible_nodes(cycle, relation, labelled.nodes, &selected_);
  PodCounters& counters = cycle.cluster.counters();
  const Topology& topology =
      counters.topology(counters.topology(relation.topology_key, cycle.cluster.nodes()));
  std::vector<std::uint8_t> has_node(topology.size, 0);
  for (NodeId node = 0; node < made.nodes.size(); ++node) {
    has_node[topology.domains[node]] |= made.nodes[node];
  }
  made.domains = std::count(has_node.begin(), has_node.end(), 1);
  return made;
}

}  // namespace tightfit::schedule
