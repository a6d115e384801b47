// SPDX-License-Identifier: Apache-2.0
#include "kernels/avx512.hpp"
#include "kernels/score_plan.hpp"

namespace tightfit {
namespace {

struct Avx512Vbmi : Avx512 {
  // Two registers hold the whole shape, with 0 after its end: the -18 of an absent resource reads
  // entry 110.
  static Bytes lookup(Bytes percent, const std::uint8_t* shape) {
    const __m512i low = _mm512_loadu_si512(shape);
    const __m512i high = _mm512_maskz_loadu_epi8((std::uint64_t{1} << 37) - 1, shape + 64);
    return _mm512_permutex2var_epi8(low, percent, high);
  }
};

}  // namespace

void score_avx512_vbmi(const ScorePlan& plan, const std::uint32_t* rows, std::size_t count,
                       std::uint8_t* scores) noexcept {
  score_plan<Avx512Vbmi>(plan, rows, count, scores);
}

void choose_avx512_vbmi(const ChoicePlan& plan, std::size_t first, std::size_t count, RowKey* keys,
                        RowKey* leaders) noexcept {
  choose_plan<Avx512Vbmi>(plan, first, count, keys, leaders);
}

}  // namespace tightfit
