// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "schedule/cycle/node_rules.hpp"
#include "schedule/cycle/related_pods.hpp"

namespace tightfit::schedule {

// Filters and scores nodes as PodTopologySpread and InterPodAffinity do. Unlike RelatedPods it
// remembers nothing about a pod: for each decision it adds up the few nodes that have related pods.
// One object serves all pods, to reuse its memory. Not thread safe.
class RelatedCounts {
 public:
  // Begins a decision. The arguments must live, and the cluster must not change, until it ends.
  void count(const Cycle& cycle, const Relations& relations, NodeRules& rules);

  // Moves the nodes that both filters accept to the front, and returns them.
  std::span<NodeId> keep_allowed(std::span<NodeId> nodes) const;

  // Whether the filters would count this pod if it were on a node.
  bool heeds(const PodState& other) const;

  // Adds the weighted scores of both plugins. `feasible` must have all feasible nodes.
  void add_scores(std::span<const NodeId> feasible, std::int64_t* totals);

 private:
  // Pods by the domains of a topology.
  struct Domains {
    const std::uint8_t* has_label = nullptr;  // by NodeId
    const std::uint32_t* of_node = nullptr;   // likewise
    std::vector<std::int32_t> pods;           // by domain; 0 for all that are not in `used`
    std::vector<std::uint32_t> used;
    std::int64_t most = 0;  // of a hard constraint: pods in a domain that still takes another one

    std::int32_t at(NodeId node) const { return pods[of_node[node]]; }
  };

  // Counts the pods on `nodes` (by NodeId, 0 or 1); without them, on all that have the label.
  void fill(Domains& domains, PodCounters::CounterId counter, TextId topology_key,
            const std::uint8_t* nodes) const;
  void add_spread(std::span<const NodeId> feasible, std::int64_t* totals);
  void add_constraint(const Relations::Spread& relation, NodeRules::Labelled& labelled);
  void add_affinity(std::span<const NodeId> feasible, std::int64_t* totals);

  const Cycle* cycle_ = nullptr;
  const Relations* relations_ = nullptr;
  NodeRules* rules_ = nullptr;
  std::vector<Domains> filtered_;  // the hard, wanted and unwanted relations, then spare ones
  bool may_be_first_ = false;

  Domains scored_;                     // of one relation after another
  std::vector<NodeId> nodes_;          // the feasible ones that get a spread score
  std::vector<std::int32_t> on_node_;  // by NodeId; all 0 between two constraints
  std::vector<std::uint8_t> seen_;     // by domain
  std::vector<double> sums_;
  std::vector<std::int64_t> raw_;
  std::vector<std::int64_t> normalized_;  // by raw score, from the lowest on
};

}  // namespace tightfit::schedule
