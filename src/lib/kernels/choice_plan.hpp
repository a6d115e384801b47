// SPDX-License-Identifier: Apache-2.0
// What a kernel needs to filter, score and choose in one pass. It is plain data, for the reason
// that score_plan.hpp gives. docs/design.md explains the method.
#pragma once

#include <cstddef>
#include <cstdint>

#include "kernels/score_plan.hpp"

namespace tightfit {

inline constexpr std::size_t kChoiceBlock = 64;
// The keys and scores of so many blocks stay in the first-level cache.
inline constexpr std::size_t kChoiceRun = 16;

// A row's score times kKeyPerPoint, plus its precedence. It is 0 where the pod does not fit.
using RowKey = std::uint16_t;
inline constexpr RowKey kKeyPerPoint = 128;

// A request and the free amounts of its resource, all rounded down to 15 bits in the same way.
struct FitTerm {
  const std::uint16_t* free;  // column
  std::uint16_t request;      // at least 1
};

struct ChoicePlan {
  const FitTerm* terms;
  std::size_t term_count;
  // A column. Within each block, the row that wins a tie has 64, the next one 63, and so on.
  const std::uint16_t* precedence;
  const ScorePlan* score;  // null: all rows score 0
};

// Writes the keys of the rows of `count` blocks from the block `first` on, and each block's
// greatest key to `leaders`. Rounding can
// let a row pass that the pod does not fit, but it never rejects a row that the pod fits.
using ChooseVectors = void(const ChoicePlan& plan, std::size_t first, std::size_t count,
                           RowKey* keys, RowKey* leaders) noexcept;

ChooseVectors choose_portable;
#if defined(__x86_64__)
ChooseVectors choose_avx2;
ChooseVectors choose_avx512;
ChooseVectors choose_avx512_vbmi;
#elif defined(__aarch64__)
ChooseVectors choose_neon;
#endif

}  // namespace tightfit
