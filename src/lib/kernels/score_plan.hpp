// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>

namespace tightfit {

// What a vector kernel needs to know about a batch. It is plain data: files that are compiled for
// one instruction set must not include standard containers, because the linker could use a template
// compiled there for the whole program.

// What the kernel does with the percentage of a term.
enum class TermKind : std::uint8_t {
  kUpstreams,  // it is the score, or the index into the shape
  kBestFit,
  kPairing,
  kScarce,
};

// One resource that the pod's score counts.
struct ScoreTerm {
  const double* value;        // column: free if `least`, else used
  const double* reciprocal;   // column; for BestFit one number, of the largest node
  double request;             // added to value; negative if `least`
  const std::uint8_t* shape;  // the 101 scores of RequestedToCapacityRatio, else null
  std::uint16_t weight;       // 1..100
  bool least;                 // the free share counts
  bool ends_run;              // the 16-bit sums hold no more terms; add them up here
  TermKind kind;
};

struct ScorePlan {
  // If a pod requests more resources, it is scored in integers.
  static constexpr std::size_t kMaxTerms = 64;
  // The sums of a run must hold 100 times this number.
  static constexpr std::int64_t kMaxRunWeight = 655;

  ScoreTerm terms[kMaxTerms];
  std::size_t term_count;
  bool own_weights;  // rows may leave out resources and their weights
  bool wide;         // more than one run
  // A term is not kUpstreams. Then the two fields above are ignored, and mean() uses the weights of
  // each row.
  bool own_kinds;
  bool pairs;
  ScoreTerm companions[2];        // free cpu and memory, for Pairing
  double per_largest[kMaxTerms];  // of BestFit
  // The mean of a row whose sums are n and w: floor((n + half_weight * w) / w), half_weight being 0
  // or 1/2. Where all rows have one w, `half` is half_weight * w and `per_weight` the smallest
  // float that is not below 1 / w.
  float half_weight;
  float half;
  float per_weight;
};

// Writes `count` scores: of the listed rows in their order, or of the table's first rows if `rows`
// is null. The plan must have a term.
using ScoreVectors = void(const ScorePlan& plan, const std::uint32_t* rows, std::size_t count,
                          std::uint8_t* scores) noexcept;

// One function for the file of each instruction set. kernel.cpp knows which of them the machine can
// run.

ScoreVectors score_portable;
#if defined(__x86_64__)
ScoreVectors score_avx2;         // AVX2
ScoreVectors score_avx512;       // AVX-512 F and BW
ScoreVectors score_avx512_vbmi;  // and VBMI
#elif defined(__aarch64__)
ScoreVectors score_neon;  // Advanced SIMD, which every such machine has
#endif

}  // namespace tightfit
