// SPDX-License-Identifier: Apache-2.0
#include "kernels/block_choice.hpp"
#include "kernels/block_score.hpp"
#include "kernels/score_plan.hpp"

namespace tightfit {
namespace {

template <typename T, std::size_t kCount>
struct Lanes {
  T lane[kCount];
};

// Plain loops of constant length, which the compiler turns into the vector instructions that it may
// use.
// With GCC 12, blocks of 8 rows are scored 1.2 to 1.7 times as fast as blocks of 64 and compile in
// half the time. With clang 16 they take up to three times as long, because it unrolls short loops
// before it looks for vector instructions.
struct Portable {
#ifdef __clang__
  static constexpr std::size_t kRows = 64;
#else
  static constexpr std::size_t kRows = 8;
#endif
  static constexpr std::size_t kHalf = kRows / 2;
  static constexpr std::size_t kQuarter = kRows / 4;
  using Bytes = Lanes<std::uint8_t, kRows>;
  using Half = Lanes<std::uint16_t, kHalf>;
  using Quarter = Lanes<std::int32_t, kQuarter>;
  using Mask = Half;

  static double load(const double* column, Adjacent, std::size_t i) { return column[i]; }
  static double load(const double* column, Named at, std::size_t i) { return column[at.rows[i]]; }

  template <class At>
  static Bytes percent(const ScoreTerm& term, At at) {
    const double* value = locate(term.value, at);
    const double* reciprocal = locate(term.reciprocal, at);
    // These limits let the percentage of an absent resource pass: 110.5 from below, -17.5 from
    // above.
    const double low = term.least ? 0 : -100;
    const double high = term.least ? 120 : 100;
    const double request = term.request;
    Bytes bytes;
    std::int32_t percent[kRows];
    for (std::size_t i = 0; i < kRows; ++i) {
      double x = (load(value, at, i) + request) * load(reciprocal, at, i);
      x = x > low ? x : low;
      x = x < high ? x : high;
      percent[i] = static_cast<std::int32_t>(x);
    }
    for (std::size_t i = 0; i < kRows; ++i) bytes.lane[i] = static_cast<std::uint8_t>(percent[i]);
    return bytes;
  }

  template <class At>
  static Bytes share_of_largest(const ScoreTerm& term, At at) {
    const double* value = locate(term.value, at);
    const double request = term.request;
    const double reciprocal = *term.reciprocal;
    Bytes bytes;
    std::int32_t percent[kRows];
    for (std::size_t i = 0; i < kRows; ++i) {
      const double free = load(value, at, i);
      double x = (free + request) * reciprocal;
      x = free < kBeyondAmounts ? x : 0;
      x = x > 0 ? x : 0;
      x = x < 100 ? x : 100;
      percent[i] = static_cast<std::int32_t>(x);
    }
    for (std::size_t i = 0; i < kRows; ++i) bytes.lane[i] = static_cast<std::uint8_t>(percent[i]);
    return bytes;
  }

  template <typename Function>
  static Bytes each_byte(const Bytes& a, Function function) {
    Bytes result;
    for (std::size_t i = 0; i < kRows; ++i) {
      result.lane[i] = static_cast<std::uint8_t>(function(a.lane[i], i));
    }
    return result;
  }
  static Bytes splat_byte(std::uint8_t value) {
    return each_byte({}, [value](int, std::size_t) { return value; });
  }
  static Bytes least_byte(const Bytes& a, const Bytes& b) {
    return each_byte(a, [&b](int x, std::size_t i) { return x < b.lane[i] ? x : b.lane[i]; });
  }
  static Bytes subtract(const Bytes& a, const Bytes& b) {
    return each_byte(a, [&b](int x, std::size_t i) { return x > b.lane[i] ? x - b.lane[i] : 0; });
  }
  static Bytes up_to_hundred_byte(const Bytes& a) {
    return each_byte(a, [](int x, std::size_t) { return x <= 100 ? x : 0; });
  }

  static Bytes lookup(const Bytes& percent, const std::uint8_t* shape) {
    Bytes score;
    for (std::size_t i = 0; i < kRows; ++i) {
      score.lane[i] = percent.lane[i] <= 100 ? shape[percent.lane[i]] : 0;
    }
    return score;
  }

  static Half zero() { return {}; }
  static Half splat(std::uint16_t value) {
    Half half;
    for (std::uint16_t& lane : half.lane) lane = value;
    return half;
  }
  static void widen(const Bytes& bytes, Half halves[2]) {
    for (std::size_t i = 0; i < kRows; ++i) halves[i / kHalf].lane[i % kHalf] = bytes.lane[i];
  }
  template <typename Function>
  static Half each(const Half& a, const Half& b, Function function) {
    Half result;
    for (std::size_t i = 0; i < kHalf; ++i) {
      result.lane[i] = static_cast<std::uint16_t>(function(a.lane[i], b.lane[i]));
    }
    return result;
  }
  static Mask above_zero(const Half& score) {
    return each(score, score, [](int a, int) { return a > 0 ? -1 : 0; });
  }
  static Mask up_to_hundred(const Half& score) {
    return each(score, score, [](int a, int) { return a <= 100 ? -1 : 0; });
  }
  static Half keep(const Mask& mask, const Half& value) {
    return each(mask, value, [](unsigned a, unsigned b) { return a & b; });
  }
  static Half multiply(const Half& a, const Half& b) {
    return each(a, b, [](unsigned x, unsigned y) { return x * y; });
  }
  static Half add(const Half& a, const Half& b) {
    return each(a, b, [](unsigned x, unsigned y) { return x + y; });
  }

  template <typename T>
  static Half load_half(const T* from) {
    Half half;
    for (std::size_t i = 0; i < kHalf; ++i) half.lane[i] = from[i];
    return half;
  }
  static Half load_bytes(const std::uint8_t* from) { return load_half(from); }
  static void store_half(std::uint16_t* to, const Half& a) {
    for (std::size_t i = 0; i < kHalf; ++i) to[i] = a.lane[i];
  }
  static Mask above(const Half& a, const Half& b) {
    return each(a, b, [](int x, int y) { return x > y ? -1 : 0; });
  }
  static Half greater(const Half& a, const Half& b) {
    return each(a, b, [](int x, int y) { return x > y ? x : y; });
  }
  static bool is_zero(const Half& a) { return greatest(a) == 0; }
  static std::uint16_t greatest(const Half& a) {
    std::uint16_t most = 0;
    for (const std::uint16_t lane : a.lane) most = lane > most ? lane : most;
    return most;
  }

  static void widen32(const Half& half, Quarter quarters[2]) {
    for (std::size_t i = 0; i < kHalf; ++i)
      quarters[i / kQuarter].lane[i % kQuarter] = half.lane[i];
  }
  static Quarter add32(const Quarter& a, const Quarter& b) {
    Quarter sum;
    for (std::size_t i = 0; i < kQuarter; ++i) sum.lane[i] = a.lane[i] + b.lane[i];
    return sum;
  }
  static Quarter mean(const Quarter& points, const ScorePlan& plan) {
    Quarter score;
    for (std::size_t i = 0; i < kQuarter; ++i) {
      score.lane[i] = static_cast<std::int32_t>((static_cast<float>(points.lane[i]) + plan.half) *
                                                plan.per_weight);
    }
    return score;
  }
  static Quarter mean(const Quarter& points, const Quarter& weights, const ScorePlan& plan) {
    Quarter score;
    for (std::size_t i = 0; i < kQuarter; ++i) {
      const float weight = weights.lane[i] > 0 ? static_cast<float>(weights.lane[i]) : 1.0F;
      // If all weights are 0, so are the points, and half a point rounds down to 0.
      const float sum = static_cast<float>(points.lane[i]) + weight * plan.half_weight;
      score.lane[i] = static_cast<std::int32_t>(sum / weight);
    }
    return score;
  }
  static Bytes narrow(const Quarter quarters[4]) {
    Bytes bytes;
    for (std::size_t i = 0; i < kRows; ++i) {
      bytes.lane[i] = static_cast<std::uint8_t>(quarters[i / kQuarter].lane[i % kQuarter]);
    }
    return bytes;
  }
  static void store(std::uint8_t* scores, const Bytes& bytes) {
    for (std::size_t i = 0; i < kRows; ++i) scores[i] = bytes.lane[i];
  }
};

}  // namespace

void score_portable(const ScorePlan& plan, const std::uint32_t* rows, std::size_t count,
                    std::uint8_t* scores) noexcept {
  score_plan<Portable>(plan, rows, count, scores);
}

void choose_portable(const ChoicePlan& plan, std::size_t first, std::size_t count, RowKey* keys,
                     RowKey* leaders) noexcept {
  choose_plan<Portable>(plan, first, count, keys, leaders);
}

}  // namespace tightfit
