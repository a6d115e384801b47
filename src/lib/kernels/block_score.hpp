// SPDX-License-Identifier: Apache-2.0
// The algorithm of all vector kernels. V has the vector operations of one instruction set.
// Everything here has internal linkage: each file that includes it compiles its own copy with its
// own flags.
//
// V::kRows rows are scored at once. V::Bytes holds one byte per row, in an order that V chooses;
// V::Half holds half of the rows as 16 bits, V::Quarter a quarter as 32 bits. V::store puts the
// rows in order.
#pragma once

#include "kernels/score_plan.hpp"

#ifdef __FAST_MATH__
#error "scores are exact only without -ffast-math"
#endif
static_assert(__FLT_EVAL_METHOD__ == 0, "the proofs need doubles that are rounded to doubles");

namespace tightfit {
namespace {

// What a percentage refers to.
enum class Share { kFree, kUsed, kFreeOfLargest };

// Above all real amounts. Only the free amount of a resource that the node lacks is larger (see
// kAbsentCell).
constexpr double kBeyondAmounts = 0x1p60;

// Where the rows of a block are: next to each other, or listed one by one.
struct Adjacent {
  std::size_t first;
};
struct Named {
  const std::uint32_t* rows;
};

// The column as V's loads expect it: from the first row of the block on, or as a whole.
inline const double* locate(const double* column, Adjacent at) { return column + at.first; }
inline const double* locate(const double* column, Named) { return column; }

// The block that begins `rows` rows further.
inline Adjacent further(Adjacent at, std::size_t rows) { return {at.first + rows}; }
inline Named further(Named at, std::size_t rows) { return {at.rows + rows}; }

// Prefetches the next block of a column while this one is scored. Reading one block of each column
// in turn makes more streams than the hardware prefetches by itself. A table in the third-level
// cache is scored up to twice as fast with this, one in the first-level cache 4 % slower.
template <std::size_t kRows>
inline void fetch_next(const double* column, Adjacent) {
  constexpr std::size_t kPerLine = 64 / sizeof(double);
  for (std::size_t i = kRows; i < 2 * kRows; i += kPerLine) __builtin_prefetch(column + i);
}
template <std::size_t kRows>
inline void fetch_next(const double*, Named) {}

// Sums of one row's scores and of the weights they count with.
template <class V, bool kOwnWeights>
struct RunSums {
  typename V::Half points[2] = {V::zero(), V::zero()};
  typename V::Half weights[2] = {V::zero(), V::zero()};

  void add(const ScoreTerm& term, typename V::Bytes percent) {
    typename V::Half score[2];
    // Where the shape scores 0, the resource is left out, so the sum of weights differs from row to
    // row.
    const bool shaped = kOwnWeights && term.shape != nullptr;
    V::widen(shaped ? V::lookup(percent, term.shape) : percent, score);
    const typename V::Half weight = V::splat(term.weight);
    for (int h = 0; h < 2; ++h) {
      if constexpr (kOwnWeights) {
        // An absent resource has a percentage above 100, where every shape is 0.
        const typename V::Mask counted =
            shaped ? V::above_zero(score[h]) : V::up_to_hundred(score[h]);
        score[h] = V::keep(counted, score[h]);
        weights[h] = V::add(weights[h], V::keep(counted, weight));
      }
      points[h] = V::add(points[h], V::multiply(score[h], weight));
    }
  }
};

template <class V>
struct Totals {
  typename V::Quarter quarters[4];

  explicit Totals(const typename V::Half halves[2]) {
    V::widen32(halves[0], quarters);
    V::widen32(halves[1], quarters + 2);
  }
  void add(const Totals& other) {
    for (int i = 0; i < 4; ++i) quarters[i] = V::add32(quarters[i], other.quarters[i]);
  }
};

// 100 minus each byte. No byte may be above 100.
template <class V>
inline typename V::Bytes rest_of_hundred(typename V::Bytes share) {
  return V::subtract(V::splat_byte(100), share);
}

// The scores of terms that upstream does not have, or their percentages where it does. An absent
// resource has a percentage above 100: nothing is free on such a node, and it has no scarce devices
// to keep free.
template <class V>
struct OwnKinds {
  typename V::Bytes companions = V::splat_byte(0);

  template <class At>
  OwnKinds(const ScorePlan& plan, At at) {
    if (!plan.pairs) return;
    companions = V::least_byte(V::up_to_hundred_byte(V::percent(plan.companions[0], at)),
                               V::up_to_hundred_byte(V::percent(plan.companions[1], at)));
  }

  template <class At>
  typename V::Bytes percent(const ScoreTerm& term, At at) const {
    if (term.kind == TermKind::kBestFit) {
      return rest_of_hundred<V>(V::share_of_largest(term, at));
    }
    const typename V::Bytes percent = V::percent(term, at);
    if (term.kind == TermKind::kPairing) {
      return rest_of_hundred<V>(V::subtract(V::up_to_hundred_byte(percent), companions));
    }
    return term.kind == TermKind::kScarce ? V::least_byte(percent, V::splat_byte(100)) : percent;
  }
};

template <class V>
struct UpstreamKinds {
  template <class At>
  UpstreamKinds(const ScorePlan&, At) {}
  template <class At>
  static typename V::Bytes percent(const ScoreTerm& term, At at) {
    return V::percent(term, at);
  }
};

template <class V, class Kinds, bool kOwnWeights, bool kWide, class At>
[[gnu::always_inline]] inline void score_block(const ScorePlan& plan, At at, std::uint8_t* scores) {
  const Kinds kinds(plan, at);
  RunSums<V, kOwnWeights> run;
  const ScoreTerm* term = plan.terms;
  const ScoreTerm* const end = term + plan.term_count;
  do {
    run.add(*term, kinds.percent(*term, at));
  } while (!term++->ends_run);
  Totals<V> points(run.points);
  Totals<V> weights(run.weights);
  if constexpr (kWide) {
    while (term != end) {
      run = {};
      do {
        run.add(*term, kinds.percent(*term, at));
      } while (!term++->ends_run);
      points.add(Totals<V>(run.points));
      weights.add(Totals<V>(run.weights));
    }
  }
  for (int i = 0; i < 4; ++i) {
    points.quarters[i] = kOwnWeights ? V::mean(points.quarters[i], weights.quarters[i], plan)
                                     : V::mean(points.quarters[i], plan);
  }
  V::store(scores, V::narrow(points.quarters));
}

// Scores `count` rows from `at` on; `count` is a multiple of V::kRows. The rest of a batch goes
// through this same function, so that score_block is compiled once for each kind of plan.
template <class V, class Kinds, bool kOwnWeights, bool kWide, class At>
void score_blocks(const ScorePlan& plan, At at, std::size_t count, std::uint8_t* scores) {
  for (std::size_t i = 0; i < count; i += V::kRows) {
    score_block<V, Kinds, kOwnWeights, kWide>(plan, further(at, i), scores + i);
  }
}

template <class At>
using BlockScorer = void (*)(const ScorePlan& plan, At at, std::size_t count, std::uint8_t* scores);

template <class V, class At>
BlockScorer<At> block_scorer(const ScorePlan& plan) {
  if (plan.own_kinds) return score_blocks<V, OwnKinds<V>, true, true, At>;
  if (plan.own_weights) {
    return plan.wide ? score_blocks<V, UpstreamKinds<V>, true, true, At>
                     : score_blocks<V, UpstreamKinds<V>, true, false, At>;
  }
  return plan.wide ? score_blocks<V, UpstreamKinds<V>, false, true, At>
                   : score_blocks<V, UpstreamKinds<V>, false, false, At>;
}

template <class V>
void score_first_rows(const ScorePlan& plan, std::size_t count, std::uint8_t* scores) {
  const auto score = block_scorer<V, Adjacent>(plan);
  const std::size_t rest = count % V::kRows;
  const std::size_t whole = count - rest;
  score(plan, Adjacent{0}, whole, scores);
  if (rest == 0) return;
  std::uint8_t block[V::kRows];
  score(plan, Adjacent{whole}, V::kRows, block);
  for (std::size_t i = 0; i < rest; ++i) scores[whole + i] = block[i];
}

template <class V>
void score_listed_rows(const ScorePlan& plan, const std::uint32_t* rows, std::size_t count,
                       std::uint8_t* scores) {
  const auto score = block_scorer<V, Named>(plan);
  if (count >= V::kRows) {
    const std::size_t rest = count % V::kRows;
    score(plan, Named{rows}, count - rest, scores);
    // The last block overlaps the one before it, so nothing has to be copied.
    const std::size_t last = count - V::kRows;
    if (rest != 0) score(plan, Named{rows + last}, V::kRows, scores + last);
  } else if (count > 0) {
    std::uint32_t named[V::kRows] = {};  // row 0 exists where any row is named
    for (std::size_t i = 0; i < count; ++i) named[i] = rows[i];
    std::uint8_t block[V::kRows];
    score(plan, Named{named}, V::kRows, block);
    for (std::size_t i = 0; i < count; ++i) scores[i] = block[i];
  }
}

// See ScoreVectors.
template <class V>
void score_plan(const ScorePlan& plan, const std::uint32_t* rows, std::size_t count,
                std::uint8_t* scores) {
  if (rows == nullptr) {
    score_first_rows<V>(plan, count, scores);
  } else {
    score_listed_rows<V>(plan, rows, count, scores);
  }
}

}  // namespace
}  // namespace tightfit
