// SPDX-License-Identifier: Apache-2.0
#include "core/replica_limits.hpp"

#include <algorithm>
#include <array>

#include "core/policy.hpp"

namespace tightfit {
namespace {

// The nodes that exceed the same limits.
struct ScoreBand {
  // By a node's former score: at first whether any node has that score, and then its new score.
  std::array<std::uint8_t, kMaxNodeScore + 1> scores{};
  bool has_nodes = false;

  // Rounding the distance up keeps the best nodes ahead of all others. No distance grows, so that
  // packing gains nothing on the pod's own preferences.
  void move_below(int top, int width) noexcept {
    int best = kMaxNodeScore;
    while (scores[best] == 0) --best;
    int worst = 0;
    while (scores[worst] == 0) ++worst;
    const int range = std::max(best - worst, width);
    for (int score = worst; score <= best; ++score) {
      scores[score] = static_cast<std::uint8_t>(top - ((best - score) * width + range - 1) / range);
    }
  }
};

}  // namespace

void limit_replicas(std::span<const std::int32_t> max_percents, std::int32_t placed,
                    std::span<const std::int32_t> counts, std::span<std::uint8_t> scores) noexcept {
  std::array<std::int64_t, kMostReplicaLimits> most{};
  for (std::size_t limit = 0; limit < max_percents.size(); ++limit) {
    most[limit] = most_replicas(placed, max_percents[limit]);
  }
  std::array<ScoreBand, std::size_t{1} << kMostReplicaLimits> bands{};
  const auto band_of = [&](std::size_t node) -> ScoreBand& {
    std::size_t exceeded = 0;
    for (std::size_t limit = 0; limit < max_percents.size(); ++limit) {
      exceeded = 2 * exceeded + (counts[limit * scores.size() + node] >= most[limit] ? 1 : 0);
    }
    return bands[exceeded];
  };
  for (std::size_t node = 0; node < scores.size(); ++node) {
    ScoreBand& band = band_of(node);
    band.has_nodes = true;
    band.scores[scores[node]] = 1;
  }
  const auto used = std::ranges::count(bands, true, &ScoreBand::has_nodes);
  if (used < 2) return;
  // The lower half of each band stays empty, so that a plugin with a small weight, such as
  // ImageLocality, cannot lift a node into the band above it.
  const auto height = static_cast<int>(kMaxNodeScore / used);
  int top = kMaxNodeScore;
  for (ScoreBand& band : bands) {
    if (!band.has_nodes) continue;
    band.move_below(top, height / 2);
    top -= height;
  }
  for (std::size_t node = 0; node < scores.size(); ++node) {
    scores[node] = band_of(node).scores[scores[node]];
  }
}

}  // namespace tightfit
