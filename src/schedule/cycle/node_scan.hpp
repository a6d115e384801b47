// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "schedule/cycle/decide.hpp"
#include "schedule/cycle/node_rules.hpp"
#include "schedule/cycle/related_counts.hpp"
#include "schedule/cycle/spare_room.hpp"
#include "schedule/plugins/domain_facts.hpp"
#include "schedule/plugins/replica_counts.hpp"
#include "schedule/plugins/replica_facts.hpp"

namespace tightfit::schedule {

// Decides like decide(), by looking at the nodes that kube-scheduler's search visits, many at a
// time. It needs nothing for each node and kind of pod, so it suits workloads with few pods, for
// which a NodeView would be out of date at each decision. One object serves all pods, to reuse its
// memory. Not thread safe.
class NodeScan {
 public:
  // When no node that the rules allow last had room for a kind of pod.
  struct Roomless {
    std::optional<std::uint64_t> changes;  // NodeChanges::count() then
    std::uint64_t node_version = 0;
  };

  // What is known of the pod. `worth` is made without its claims, and its NodeAmounts and the rules
  // are up to date.
  struct Known {
    const NodeWorth& worth;
    const Relations& relations;
    NodeRules& rules;
    Roomless* roomless = nullptr;  // of its kind, if it is kept up to date
  };

  // Whether a node's score depends on the other nodes where the pod fits, because of the pod's
  // replicas, of avoidNodes or of packDomains. A NodeView cannot follow that.
  bool ranks_nodes(const Cycle& cycle, const Known& known) {
    return facts_.read_pod(cycle) || known.relations.replicas || known.worth.may_avoid_nodes() ||
           domains_.find_domains(cycle);
  }

  // The cluster must have nodes. Returns nothing, and leaves `memory` as it is, if a plugin refuses
  // the pod before any node, limits the nodes, or fails.
  std::optional<Decision> decide(const Cycle& cycle, const Known& known, Memory& memory);

  // Begins questions about single nodes; false as above. They may be asked until the cluster
  // changes or this gets another pod, and the cycle must live as long.
  bool prepare(const Cycle& cycle, const Known& known);
  // Whether all filters accept the node.
  bool accepts(NodeId node) {
    return known_->rules.allows(node) && !keep_feasible({&node, 1}).empty();
  }
  // So many of the nodes that they accept, or all if there are fewer. Valid until the next call.
  std::span<const NodeId> first_accepted(std::size_t count);

 private:
  bool prepare_claims();
  std::size_t search(std::size_t start, std::size_t wanted);
  std::span<NodeId> keep_feasible(std::span<NodeId> nodes);
  bool is_still_roomless();
  bool fits_beside_nominated(NodeId node);
  void add_ranked_scores();
  bool score();

  // All of this is valid during one decision.
  const Cycle* cycle_ = nullptr;
  std::optional<Known> known_;
  ReplicaCounts replicas_;
  ReplicaFacts facts_;
  DomainFacts domains_;
  RelatedCounts related_;
  bool is_counted_ = false;  // related_; that waits until a node has room
  std::vector<std::unique_ptr<NodeFilter>> claim_filters_;
  std::unique_ptr<NodeFilters> all_filters_;  // made if a nominated pod needs them
  bool has_room_ = false;                     // on some node so far
  SpareRoom room_;
  std::vector<NodeId> feasible_;
  std::vector<std::int64_t> totals_;
  std::vector<std::int64_t> scores_;  // of one plugin
};

}  // namespace tightfit::schedule
