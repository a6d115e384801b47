// SPDX-License-Identifier: Apache-2.0
#include <immintrin.h>

#include "kernels/block_choice.hpp"
#include "kernels/block_score.hpp"
#include "kernels/score_plan.hpp"

namespace tightfit {
namespace {

// 32 rows at once.
struct Avx2 {
  static constexpr std::size_t kRows = 32;
  using Bytes = __m256i;
  using Half = __m256i;
  using Quarter = __m256i;
  using Mask = __m256i;

  static __m128i load128(const void* from) {
    return _mm_loadu_si128(static_cast<const __m128i*>(from));
  }
  static __m256d load(const double* column, Adjacent, int i) {
    return _mm256_loadu_pd(column + 4 * i);
  }
  static __m256d load(const double* column, Named at, int i) {
    return _mm256_i32gather_pd(column, load128(at.rows + 4 * i), sizeof(double));
  }

  // One term's columns in a block.
  template <class At>
  struct Cells {
    const double* value;
    const double* reciprocal;
    __m256d request;
    At at;
  };

  // For a double out of range the conversion gives the smallest integer. That is right where
  // LeastAllocated is far below 0; values above 100 are cut off before. Truncation equals floor
  // where it matters.
  template <Share kShare, class At>
  static __m128i percent_of_4(const Cells<At>& cells, int i) {
    if constexpr (kShare == Share::kFreeOfLargest) {
      const __m256d free = load(cells.value, cells.at, i);
      const __m256d present = _mm256_cmp_pd(free, _mm256_set1_pd(kBeyondAmounts), _CMP_LT_OQ);
      const __m256d rest = _mm256_and_pd(present, _mm256_add_pd(free, cells.request));
      const __m256d share = _mm256_mul_pd(rest, _mm256_set1_pd(*cells.reciprocal));
      return _mm256_cvttpd_epi32(_mm256_min_pd(share, _mm256_set1_pd(100)));
    }
    const __m256d amount = _mm256_add_pd(load(cells.value, cells.at, i), cells.request);
    const __m256d percent = _mm256_mul_pd(amount, load(cells.reciprocal, cells.at, i));
    return _mm256_cvttpd_epi32(
        kShare == Share::kFree ? percent : _mm256_min_pd(percent, _mm256_set1_pd(100)));
  }
  template <Share kShare, class At>
  static __m256i percent_of_8(const Cells<At>& cells, int i) {
    return _mm256_inserti128_si256(_mm256_castsi128_si256(percent_of_4<kShare>(cells, 2 * i)),
                                   percent_of_4<kShare>(cells, 2 * i + 1), 1);
  }
  template <Share kShare, class At>
  static __m256i percent_of_32(const Cells<At>& cells) {
    return _mm256_packs_epi16(
        _mm256_packs_epi32(percent_of_8<kShare>(cells, 0), percent_of_8<kShare>(cells, 1)),
        _mm256_packs_epi32(percent_of_8<kShare>(cells, 2), percent_of_8<kShare>(cells, 3)));
  }
  // The free share is the score of LeastAllocated. The used share is that of MostAllocated, and the
  // index into the shape of RequestedToCapacityRatio.
  template <class At>
  static Bytes percent(const ScoreTerm& term, At at) {
    const Cells<At> cells = {locate(term.value, at), locate(term.reciprocal, at),
                             _mm256_set1_pd(term.request), at};
    fetch_next<kRows>(cells.value, at);
    fetch_next<kRows>(cells.reciprocal, at);
    return term.least ? _mm256_max_epi8(percent_of_32<Share::kFree>(cells), zero())
                      : percent_of_32<Share::kUsed>(cells);
  }

  template <class At>
  static Bytes share_of_largest(const ScoreTerm& term, At at) {
    const Cells<At> cells = {locate(term.value, at), term.reciprocal, _mm256_set1_pd(term.request),
                             at};
    fetch_next<kRows>(cells.value, at);
    return _mm256_max_epi8(percent_of_32<Share::kFreeOfLargest>(cells), zero());
  }

  static Bytes splat_byte(std::uint8_t value) { return _mm256_set1_epi8(static_cast<char>(value)); }
  static Bytes least_byte(Bytes a, Bytes b) { return _mm256_min_epu8(a, b); }
  static Bytes subtract(Bytes a, Bytes b) { return _mm256_subs_epu8(a, b); }
  static Bytes up_to_hundred_byte(Bytes a) {
    return _mm256_and_si256(a, _mm256_cmpeq_epi8(a, _mm256_min_epu8(a, splat_byte(100))));
  }

  // Looks up sixteen scores of the shape per step. Adding 0x70 with saturation leaves the top bit
  // clear only for the percentages of this step; where it is set, the shuffle gives 0.
  static __m256i sixteen(Bytes percent, int first, __m128i scores) {
    const __m256i offset = _mm256_sub_epi8(percent, _mm256_set1_epi8(static_cast<char>(first)));
    return _mm256_shuffle_epi8(_mm256_broadcastsi128_si256(scores),
                               _mm256_adds_epu8(offset, _mm256_set1_epi8(0x70)));
  }
  static Bytes lookup(Bytes percent, const std::uint8_t* shape) {
    // 96 to 100, without reading beyond the shape.
    Bytes score = sixteen(percent, 96, _mm_srli_si128(load128(shape + 85), 11));
    for (int first = 0; first < 96; first += 16) {
      score = _mm256_or_si256(score, sixteen(percent, first, load128(shape + first)));
    }
    return score;
  }

  static Half zero() { return _mm256_setzero_si256(); }
  static Half splat(std::uint16_t value) { return _mm256_set1_epi16(static_cast<short>(value)); }
  static void widen(Bytes bytes, Half halves[2]) {
    halves[0] = _mm256_unpacklo_epi8(bytes, zero());
    halves[1] = _mm256_unpackhi_epi8(bytes, zero());
  }
  static Mask above_zero(Half score) { return _mm256_cmpgt_epi16(score, zero()); }
  static Mask up_to_hundred(Half score) { return _mm256_cmpgt_epi16(splat(101), score); }
  static Half keep(Mask mask, Half value) { return _mm256_and_si256(mask, value); }
  static Half multiply(Half a, Half b) { return _mm256_mullo_epi16(a, b); }
  static Half add(Half a, Half b) { return _mm256_add_epi16(a, b); }

  static Half load_half(const std::uint16_t* from) {
    return _mm256_loadu_si256(reinterpret_cast<const __m256i*>(from));
  }
  static Half load_bytes(const std::uint8_t* from) { return _mm256_cvtepu8_epi16(load128(from)); }
  static void store_half(std::uint16_t* to, Half a) {
    _mm256_storeu_si256(reinterpret_cast<__m256i*>(to), a);
  }
  static Mask above(Half a, Half b) { return _mm256_cmpgt_epi16(a, b); }
  static Half greater(Half a, Half b) { return _mm256_max_epu16(a, b); }
  static bool is_zero(Half a) { return _mm256_testz_si256(a, a) != 0; }
  // The processor finds only the least lane, so the bits are inverted.
  static std::uint16_t greatest(Half a) {
    const __m128i eight = _mm_max_epu16(_mm256_castsi256_si128(a), _mm256_extracti128_si256(a, 1));
    return static_cast<std::uint16_t>(~_mm_cvtsi128_si32(_mm_minpos_epu16(~eight)));
  }

  static void widen32(Half half, Quarter quarters[2]) {
    quarters[0] = _mm256_unpacklo_epi16(half, zero());
    quarters[1] = _mm256_unpackhi_epi16(half, zero());
  }
  static Quarter add32(Quarter a, Quarter b) { return _mm256_add_epi32(a, b); }
  static Quarter mean(Quarter points, const ScorePlan& plan) {
    const __m256 sum = _mm256_add_ps(_mm256_cvtepi32_ps(points), _mm256_set1_ps(plan.half));
    return _mm256_cvttps_epi32(_mm256_mul_ps(sum, _mm256_set1_ps(plan.per_weight)));
  }
  static Quarter mean(Quarter points, Quarter weights, const ScorePlan& plan) {
    const __m256 weight = _mm256_max_ps(_mm256_cvtepi32_ps(weights), _mm256_set1_ps(1));
    // If all weights are 0, so are the points, and half a point rounds down to 0.
    const __m256 sum = _mm256_add_ps(_mm256_cvtepi32_ps(points),
                                     _mm256_mul_ps(weight, _mm256_set1_ps(plan.half_weight)));
    return _mm256_cvttps_epi32(_mm256_div_ps(sum, weight));
  }
  static Bytes narrow(const Quarter quarters[4]) {
    return _mm256_packus_epi16(_mm256_packs_epi32(quarters[0], quarters[1]),
                               _mm256_packs_epi32(quarters[2], quarters[3]));
  }

  // percent_of_32 puts rows 4j to 4j + 3 into the 32-bit lane j / 2 of half j % 2.
  static void store(std::uint8_t* scores, Bytes bytes) {
    const __m256i quads = _mm256_setr_epi32(0, 4, 1, 5, 2, 6, 3, 7);
    _mm256_storeu_si256(reinterpret_cast<__m256i*>(scores),
                        _mm256_permutevar8x32_epi32(bytes, quads));
  }
};

}  // namespace

void score_avx2(const ScorePlan& plan, const std::uint32_t* rows, std::size_t count,
                std::uint8_t* scores) noexcept {
  score_plan<Avx2>(plan, rows, count, scores);
}

void choose_avx2(const ChoicePlan& plan, std::size_t first, std::size_t count, RowKey* keys,
                 RowKey* leaders) noexcept {
  choose_plan<Avx2>(plan, first, count, keys, leaders);
}

}  // namespace tightfit
