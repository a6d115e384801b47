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

namespace tightfit::schedule {

// Decides like decide(), by looking at the nodes that kube-scheduler's search visits, many at a
// time. It needs nothing for each node and kind of pod, so it suits workloads with few pods, for
// which a NodeView would be out of date at each decision. One object serves all pods, to reuse its
// memory. Not thread safe.
class NodeScan {
 public:
  // What is known of the pod. `worth` is made without its claims, and its NodeAmounts and the rules
  // are up to date.
  struct Known {
    const NodeWorth& worth;
    const Relations& relations;
    NodeRules& rules;
  };

  // The cluster must have nodes. Returns nothing, and leaves `memory` as it is, if a plugin refuses
  // the pod before any node, limits the nodes, or fails.
  std::optional<Decision> decide(const Cycle& cycle, const Known& known, Memory& memory);

 private:
  bool prepare_claims();
  std::size_t search(std::size_t start, std::size_t wanted);
  std::span<NodeId> keep_feasible(std::span<NodeId> nodes);
  bool fits_beside_nominated(NodeId node);
  bool score();

  // All of this is valid during one decision.
  const Cycle* cycle_ = nullptr;
  const Known* known_ = nullptr;
  RelatedCounts related_;
  std::vector<std::unique_ptr<NodeFilter>> claim_filters_;
  std::unique_ptr<NodeFilters> all_filters_;  // made if a nominated pod needs them
  SpareRoom room_;
  std::vector<NodeId> feasible_;
  std::vector<std::int64_t> totals_;
  std::vector<std::int64_t> scores_;  // of one plugin
};

}  // namespace tightfit::schedule
