// SPDX-License-Identifier: Apache-2.0
// Vectors of AVX-512 F and BW: 64 rows at once. Only avx512*.cpp may include this, see
// block_score.hpp.
#pragma once

#include <immintrin.h>

#include "kernels/block_choice.hpp"
#include "kernels/block_score.hpp"

namespace tightfit {
namespace {

struct Avx512 {
  static constexpr std::size_t kRows = 64;
  using Bytes = __m512i;
  using Half = __m512i;
  using Quarter = __m512i;
  using Mask = __mmask32;

  static __m512d load(const double* column, Adjacent, int i) {
    return _mm512_loadu_pd(column + 8 * i);
  }
  static __m512d load(const double* column, Named at, int i) {
    const __m256i rows = _mm256_loadu_si256(reinterpret_cast<const __m256i*>(at.rows + 8 * i));
    return _mm512_i32gather_pd(rows, column, sizeof(double));
  }

  // One term's columns in a block.
  template <class At>
  struct Cells {
    const double* value;
    const double* reciprocal;
    __m512d request;
    At at;
  };

  // Adding 1.5 * 2^52 with rounding down leaves the floor in the low half of each lane.
  template <Share kShare, class At>
  static __m512 percent_of_8(const Cells<At>& cells, int i) {
    const __m512d base = _mm512_set1_pd(0x1.8p52);
    if constexpr (kShare == Share::kFreeOfLargest) {
      const __m512d free = load(cells.value, cells.at, i);
      const __mmask8 present = _mm512_cmp_pd_mask(free, _mm512_set1_pd(kBeyondAmounts), _CMP_LT_OQ);
      const __m512d rest = _mm512_maskz_add_pd(present, free, cells.request);
      const __m512d share = _mm512_fmadd_round_pd(rest, _mm512_set1_pd(*cells.reciprocal), base,
                                                  _MM_FROUND_TO_NEG_INF | _MM_FROUND_NO_EXC);
      return _mm512_castpd_ps(
          _mm512_min_pd(_mm512_max_pd(share, base), _mm512_set1_pd(0x1.8p52 + 100)));
    }
    const __m512d amount = _mm512_add_pd(load(cells.value, cells.at, i), cells.request);
    const __m512d percent = _mm512_fmadd_round_pd(amount, load(cells.reciprocal, cells.at, i), base,
                                                  _MM_FROUND_TO_NEG_INF | _MM_FROUND_NO_EXC);
    return _mm512_castpd_ps(kShare == Share::kFree
                                ? _mm512_max_pd(percent, base)
                                : _mm512_min_pd(percent, _mm512_set1_pd(0x1.8p52 + 100)));
  }

  template <Share kShare, class At>
  static __m512i percent_of_16(const Cells<At>& cells, int i) {
    return _mm512_castps_si512(_mm512_shuffle_ps(percent_of_8<kShare>(cells, 2 * i),
                                                 percent_of_8<kShare>(cells, 2 * i + 1), 0x88));
  }

  template <Share kShare, class At>
  static __m512i percent_of_64(const Cells<At>& cells) {
    return _mm512_packs_epi16(
        _mm512_packs_epi32(percent_of_16<kShare>(cells, 0), percent_of_16<kShare>(cells, 1)),
        _mm512_packs_epi32(percent_of_16<kShare>(cells, 2), percent_of_16<kShare>(cells, 3)));
  }

  template <class At>
  static Bytes percent(const ScoreTerm& term, At at) {
    const Cells<At> cells = {locate(term.value, at), locate(term.reciprocal, at),
                             _mm512_set1_pd(term.request), at};
    fetch_next<kRows>(cells.value, at);
    fetch_next<kRows>(cells.reciprocal, at);
    return term.least ? percent_of_64<Share::kFree>(cells) : percent_of_64<Share::kUsed>(cells);
  }

  template <class At>
  static Bytes share_of_largest(const ScoreTerm& term, At at) {
    const Cells<At> cells = {locate(term.value, at), term.reciprocal, _mm512_set1_pd(term.request),
                             at};
    fetch_next<kRows>(cells.value, at);
    return percent_of_64<Share::kFreeOfLargest>(cells);
  }

  static Bytes splat_byte(std::uint8_t value) { return _mm512_set1_epi8(static_cast<char>(value)); }
  static Bytes least_byte(Bytes a, Bytes b) { return _mm512_min_epu8(a, b); }
  static Bytes subtract(Bytes a, Bytes b) { return _mm512_subs_epu8(a, b); }
  static Bytes up_to_hundred_byte(Bytes a) {
    return _mm512_maskz_mov_epi8(_mm512_cmple_epu8_mask(a, splat_byte(100)), a);
  }

  static Half zero() { return _mm512_setzero_si512(); }
  static Half splat(std::uint16_t value) { return _mm512_set1_epi16(static_cast<short>(value)); }
  static void widen(Bytes bytes, Half halves[2]) {
    halves[0] = _mm512_unpacklo_epi8(bytes, zero());
    halves[1] = _mm512_unpackhi_epi8(bytes, zero());
  }
  static Mask above_zero(Half score) { return _mm512_test_epi16_mask(score, score); }
  static Mask up_to_hundred(Half score) { return _mm512_cmple_epu16_mask(score, splat(100)); }
  static Half keep(Mask mask, Half value) { return _mm512_maskz_mov_epi16(mask, value); }
  static Half multiply(Half a, Half b) { return _mm512_mullo_epi16(a, b); }
  static Half add(Half a, Half b) { return _mm512_add_epi16(a, b); }

  static Half load_half(const std::uint16_t* from) { return _mm512_loadu_si512(from); }
  static Half load_bytes(const std::uint8_t* from) {
    return _mm512_cvtepu8_epi16(_mm256_loadu_si256(reinterpret_cast<const __m256i*>(from)));
  }
  static void store_half(std::uint16_t* to, Half a) { _mm512_storeu_si512(to, a); }
  static Mask above(Half a, Half b) { return _mm512_cmpgt_epi16_mask(a, b); }
  static Half greater(Half a, Half b) { return _mm512_max_epu16(a, b); }
  static bool is_zero(Half a) { return above_zero(a) == 0; }
  // The processor finds only the least lane, so the bits are inverted.
  static std::uint16_t greatest(Half a) {
    const __m256i half =
        _mm256_max_epu16(_mm512_castsi512_si256(a), _mm512_extracti64x4_epi64(a, 1));
    const __m128i eight =
        _mm_max_epu16(_mm256_castsi256_si128(half), _mm256_extracti128_si256(half, 1));
    return static_cast<std::uint16_t>(~_mm_cvtsi128_si32(_mm_minpos_epu16(~eight)));
  }

  static void widen32(Half half, Quarter quarters[2]) {
    quarters[0] = _mm512_unpacklo_epi16(half, zero());
    quarters[1] = _mm512_unpackhi_epi16(half, zero());
  }
  static Quarter add32(Quarter a, Quarter b) { return _mm512_add_epi32(a, b); }
  static Quarter mean(Quarter points, const ScorePlan& plan) {
    const __m512 sum = _mm512_add_ps(_mm512_cvtepi32_ps(points), _mm512_set1_ps(plan.half));
    return _mm512_cvttps_epi32(_mm512_mul_ps(sum, _mm512_set1_ps(plan.per_weight)));
  }
  static Quarter mean(Quarter points, Quarter weights, const ScorePlan& plan) {
    const __m512 weight = _mm512_max_ps(_mm512_cvtepi32_ps(weights), _mm512_set1_ps(1));
    // If all weights are 0, so are the points, and half a point rounds down to 0.
    const __m512 sum =
        _mm512_fmadd_ps(weight, _mm512_set1_ps(plan.half_weight), _mm512_cvtepi32_ps(points));
    return _mm512_cvttps_epi32(_mm512_div_ps(sum, weight));
  }
  static Bytes narrow(const Quarter quarters[4]) {
    return _mm512_packus_epi16(_mm512_packs_epi32(quarters[0], quarters[1]),
                               _mm512_packs_epi32(quarters[2], quarters[3]));
  }

  // percent_of_64 puts rows 8j + 2l and 8j + 2l + 1 at pair 8l + j.
  static void store(std::uint8_t* scores, Bytes bytes) {
    const __m512i pairs =
        _mm512_set_epi16(31, 23, 15, 7, 30, 22, 14, 6, 29, 21, 13, 5, 28, 20, 12, 4, 27, 19, 11, 3,
                         26, 18, 10, 2, 25, 17, 9, 1, 24, 16, 8, 0);
    _mm512_storeu_si512(scores, _mm512_permutexvar_epi16(pairs, bytes));
  }
};

}  // namespace
}  // namespace tightfit
