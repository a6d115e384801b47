// SPDX-License-Identifier: Apache-2.0
// What goes wrong after a drain in which every pod has found a node.
#pragma once

#include <cstdint>
#include <vector>

#include "disruption/drain/leaving_pod.hpp"

namespace tightfit {

struct LaterHarm {
  Hold hold;
  NodeList suspects;  // drained nodes, first those that are likeliest to be missed; not empty
};

// How much a pod that finds no node has counted on some node.
enum class NodeNeed : std::uint8_t { kNone, kPossible, kLikely };

// Orders the drained nodes. One is missed if the pod has a use for it, or if its own pods have
// taken the room on such a node. `uses` is by node.
NodeList rank_suspects(NodeList drained, const std::vector<ReplayedMove>& moves,
                       const std::vector<NodeNeed>& uses);

}  // namespace tightfit
