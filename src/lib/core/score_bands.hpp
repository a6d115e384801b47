// SPDX-License-Identifier: Apache-2.0
// Lets an order of nodes count before their scores, within the one score that a plugin has.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "core/policy.hpp"

namespace tightfit {

// Ranks are below this number.
inline constexpr std::size_t kRanks = 1024;
// A band needs two points. The worst ranks beyond this number share the last band.
inline constexpr std::size_t kMostBands = kMaxNodeScore / 2;

// The nodes of one rank.
struct ScoreBand {
  // By a node's former score: at first whether any node has that score, and then its new score.
  std::array<std::uint8_t, kMaxNodeScore + 1> scores{};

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

// Changes the scores, 0..100, so that a node beats every node with a greater rank_of(index). Among
// the nodes of one rank, the same nodes stay best. No score changes if all ranks are equal. It does
// not allocate, and is thread-safe.
template <typename RankOf>
void put_in_bands(std::span<std::uint8_t> scores, RankOf rank_of) noexcept {
  // At first whether any node has the rank, and then the rank's band.
  std::array<std::uint8_t, kRanks> band_of{};
  std::size_t worst = 0;
  for (std::size_t node = 0; node < scores.size(); ++node) {
    const std::size_t rank = rank_of(node);
    band_of[rank] = 1;
    worst = std::max(worst, rank);
  }
  std::size_t used = 0;
  for (std::uint8_t& band : std::span(band_of).first(worst + 1)) {
    if (band == 0) continue;
    used = std::min(used + 1, kMostBands);
    band = static_cast<std::uint8_t>(used - 1);
  }
  if (used < 2) return;
  std::array<ScoreBand, kMostBands> bands{};
  for (std::size_t node = 0; node < scores.size(); ++node) {
    bands[band_of[rank_of(node)]].scores[scores[node]] = 1;
  }
  // The lower half of each band stays empty, so that a plugin with a small weight, such as
  // ImageLocality, cannot lift a node into the band above it.
  const auto height = static_cast<int>(kMaxNodeScore / used);
  int top = kMaxNodeScore;
  for (ScoreBand& band : std::span(bands).first(used)) {
    band.move_below(top, height / 2);
    top -= height;
  }
  for (std::size_t node = 0; node < scores.size(); ++node) {
    scores[node] = bands[band_of[rank_of(node)]].scores[scores[node]];
  }
}

}  // namespace tightfit
