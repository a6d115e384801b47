// SPDX-License-Identifier: Apache-2.0
#include "disruption/drain/later_harm.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace tightfit {

NodeList rank_suspects(NodeList drained, const std::vector<ReplayedMove>& moves,
                       const std::vector<NodeNeed>& uses) {
  std::vector<bool> takes_room(uses.size());
  for (const ReplayedMove& move : moves) {
    if (uses[move.to] != NodeNeed::kNone) takes_room[move.from] = true;
  }
  // Lists begin with the empty nodes, which are the safest to drain.
  std::ranges::reverse(drained);
  std::ranges::stable_sort(drained, std::greater(), [&](schedule::NodeId node) {
    return std::pair(uses[node], uses[node] == NodeNeed::kNone && takes_room[node]);
  });
  return drained;
}

}  // namespace tightfit
