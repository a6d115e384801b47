// SPDX-License-Identifier: Apache-2.0
// ChooseVectors for the vector operations V, as in block_score.hpp. Here a V::Half always holds
// adjacent rows in their order, and no lane exceeds 32767.
#pragma once

#include "kernels/block_score.hpp"
#include "kernels/choice_plan.hpp"

namespace tightfit {

// V has internal linkage, so each instruction set gets a copy of its own.
template <class V>
struct BlockChoice {
  using Half = typename V::Half;  // NOLINT(readability-redundant-typename): for older compilers
  static constexpr std::size_t kLanes = V::kRows / 2;
  static constexpr std::size_t kParts = kChoiceBlock / kLanes;

  // Gives the rows that pass their precedence as a key, and returns whether there is any.
  static bool filter(const ChoicePlan& plan, std::size_t row, RowKey* keys) {
    Half passed[kParts];
    for (std::size_t i = 0; i < kParts; ++i) {
      passed[i] = V::load_half(plan.precedence + row + i * kLanes);
    }
    for (std::size_t t = 0; t < plan.term_count; ++t) {
      const Half too_little = V::splat(static_cast<std::uint16_t>(plan.terms[t].request - 1));
      for (std::size_t i = 0; i < kParts; ++i) {
        const Half free = V::load_half(plan.terms[t].free + row + i * kLanes);
        passed[i] = V::keep(V::above(free, too_little), passed[i]);
      }
    }
    Half any = V::zero();
    for (std::size_t i = 0; i < kParts; ++i) {
      V::store_half(keys + i * kLanes, passed[i]);
      any = V::greater(any, passed[i]);
    }
    return !V::is_zero(any);
  }

  // Returns the greatest key.
  static RowKey add_scores(const std::uint8_t* scores, RowKey* keys) {
    Half leader = V::zero();
    for (std::size_t lane = 0; lane < kChoiceBlock; lane += kLanes) {
      const Half passed = V::load_half(keys + lane);
      const Half points = V::multiply(V::load_bytes(scores + lane), V::splat(kKeyPerPoint));
      const Half key = V::keep(V::above_zero(passed), V::add(points, passed));
      V::store_half(keys + lane, key);
      leader = V::greater(leader, key);
    }
    return V::greatest(leader);
  }
};

// Each step takes several adjacent blocks, so that the processor does not wait for one block's
// scores. A block in which no row passes is not scored.
template <class V>
void choose_plan(const ChoicePlan& plan, std::size_t first, std::size_t count, RowKey* keys,
                 RowKey* leaders) {
  const auto score = plan.score == nullptr ? nullptr : block_scorer<V, Adjacent>(*plan.score);
  alignas(kChoiceBlock) std::uint8_t scores[kChoiceRun * kChoiceBlock] = {};
  for (std::size_t next = 0; next < count;) {
    const std::size_t begin = next;
    std::size_t run = 0;
    for (; next < count && run < kChoiceRun; ++run) {
      const std::size_t block = next++;
      leaders[block] = 0;
      if (!BlockChoice<V>::filter(plan, (first + block) * kChoiceBlock,
                                  keys + block * kChoiceBlock)) {
        break;
      }
    }
    if (score != nullptr && run > 0) {
      score(*plan.score, Adjacent{(first + begin) * kChoiceBlock}, run * kChoiceBlock, scores);
    }
    for (std::size_t i = 0; i < run; ++i) {
      leaders[begin + i] =
          BlockChoice<V>::add_scores(scores + i * kChoiceBlock, keys + (begin + i) * kChoiceBlock);
    }
  }
}

}  // namespace tightfit
