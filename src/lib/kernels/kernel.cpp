// SPDX-License-Identifier: Apache-2.0
#include "kernels/kernel.hpp"

#include <algorithm>
#include <atomic>
#include <bit>
#include <cmath>

#include "core/node_score.hpp"
#include "core/policy.hpp"
#include "kernels/score_plan.hpp"
#include "table/node_table.hpp"

namespace tightfit {

bool runs_everywhere() noexcept { return true; }

std::uint8_t score_row(const ScoreBatch& batch, std::size_t row) noexcept {
  return score_node_by(*batch.policy, [&](std::size_t r) {
    return ResourceAmounts{batch.table->allocatable(r)[row], batch.table->allocated(r)[row],
                           batch.pod_request[r]};
  });
}

namespace {

void score_scalar(const ScoreBatch& batch) noexcept {
  for (std::size_t i = 0; i < batch.row_count; ++i) {
    batch.scores[i] = score_row(batch, batch.rows != nullptr ? batch.rows[i] : i);
  }
}

float reciprocal_not_below(float weight) noexcept {
  const float nearest = 1.0F / weight;
  // The product of two floats is exact as a double.
  if (static_cast<double>(nearest) * static_cast<double>(weight) >= 1) return nearest;
  return std::nextafter(nearest, 1.0F);
}

TermKind kind_of(ScoringStrategyType strategy) noexcept {
  switch (strategy) {
    case ScoringStrategyType::kBestFit:
      return TermKind::kBestFit;
    case ScoringStrategyType::kPairing:
      return TermKind::kPairing;
    case ScoringStrategyType::kScarce:
      return TermKind::kScarce;
    default:
      return TermKind::kUpstreams;
  }
}

ScoreTerm make_term(const NodeTable& table, std::size_t resource, const ResourceSpec& spec,
                    std::int64_t request) noexcept {
  const bool least = spec.strategy != ScoringStrategyType::kMostAllocated &&
                     spec.strategy != ScoringStrategyType::kRequestedToCapacityRatio &&
                     spec.strategy != ScoringStrategyType::kScarce;
  const bool shaped = spec.strategy == ScoringStrategyType::kRequestedToCapacityRatio;
  return {.value = least ? table.free(resource) : table.used(resource),
          .reciprocal = table.reciprocal(resource),
          .request = static_cast<double>(least ? -request : request),
          .shape = shaped ? spec.shape_table.data() : nullptr,
          .weight = static_cast<std::uint16_t>(spec.weight),
          .least = least,
          .ends_run = false,
          .kind = kind_of(spec.strategy)};
}

}  // namespace

bool make_plan(const ScoreBatch& batch, ScorePlan& plan) noexcept {
  const auto& resources = batch.policy->resources;
  plan.term_count = 0;
  plan.own_weights = false;
  plan.wide = false;
  plan.own_kinds = false;
  plan.pairs = batch.policy->pairs;
  std::size_t companions = 0;
  std::int64_t weight_sum = 0;
  std::int64_t run_weight = 0;
  for (std::size_t r = 0; r < resources.size(); ++r) {
    const ResourceSpec& spec = resources[r];
    const std::int64_t request = batch.pod_request[r];
    if (is_left_out(spec, request)) continue;
    if (request < 0 || request > kMaxFastAmount) return false;
    if (spec.strategy == ScoringStrategyType::kCompanion) {
      plan.companions[companions++] = make_term(*batch.table, r, spec, request);
      continue;
    }
    if (spec.weight < 1 || spec.weight > kMaxResourceWeight ||
        plan.term_count == ScorePlan::kMaxTerms || spec.largest_node > kMaxFastAllocatable) {
      return false;
    }
    run_weight += spec.weight;
    if (run_weight > ScorePlan::kMaxRunWeight) {
      plan.terms[plan.term_count - 1].ends_run = true;
      plan.wide = true;
      run_weight = spec.weight;
    }
    weight_sum += spec.weight;
    ScoreTerm& term = plan.terms[plan.term_count] = make_term(*batch.table, r, spec, request);
    if (term.kind == TermKind::kBestFit) {
      if (spec.largest_node == 0) return false;
      plan.per_largest[plan.term_count] = fast_cell(spec.largest_node, 0).reciprocal;
      term.reciprocal = &plan.per_largest[plan.term_count];
    }
    plan.own_kinds = plan.own_kinds || term.kind != TermKind::kUpstreams;
    ++plan.term_count;
    plan.own_weights =
        plan.own_weights || term.shape != nullptr || batch.table->absent_count(r) > 0;
  }
  if (plan.term_count == 0) return true;
  plan.terms[plan.term_count - 1].ends_run = true;
  const auto weight = static_cast<float>(weight_sum);
  plan.half_weight = batch.policy->rounding == Rounding::kHalfAwayFromZero ? 0.5F : 0.0F;
  plan.half = plan.half_weight * weight;
  plan.per_weight = reciprocal_not_below(weight);
  return true;
}

namespace {

// From longer tables rows are gathered, because the scores of all rows must fit on the stack.
constexpr std::size_t kMaxPickedTable = 32768;

// Scores the first `count` rows of the table.
void score_rows(const Kernel& kernel, const ScorePlan& plan, const ScoreBatch& batch,
                std::size_t count, std::uint8_t* scores) noexcept {
  kernel.vectors(plan, nullptr, count, scores);
  if (batch.table->slow_count() == 0) return;
  for (std::size_t first = 0; first < count; first += kRowBlock) {
    for (std::uint64_t slow = batch.table->slow_rows(first / kRowBlock); slow != 0;
         slow &= slow - 1) {
      const std::size_t row = first + static_cast<std::size_t>(std::countr_zero(slow));
      if (row < count) scores[row] = score_row(batch, row);
    }
  }
}

void pick_rows(const Kernel& kernel, const ScorePlan& plan, const ScoreBatch& batch) noexcept {
  alignas(kRowBlock) std::uint8_t scores[kMaxPickedTable];
  score_rows(kernel, plan, batch, batch.table->row_count(), scores);
  for (std::size_t i = 0; i < batch.row_count; ++i) batch.scores[i] = scores[batch.rows[i]];
}

void gather_rows(const Kernel& kernel, const ScorePlan& plan, const ScoreBatch& batch) noexcept {
  kernel.vectors(plan, batch.rows, batch.row_count, batch.scores);
  if (batch.table->slow_count() == 0) return;
  for (std::size_t i = 0; i < batch.row_count; ++i) {
    if (batch.table->slow(batch.rows[i])) batch.scores[i] = score_row(batch, batch.rows[i]);
  }
}

#if defined(__x86_64__)
// These also check that the operating system saves the registers.
bool has_avx2() noexcept { return __builtin_cpu_supports("avx2") != 0; }
bool has_avx512() noexcept {
  return __builtin_cpu_supports("avx512f") != 0 && __builtin_cpu_supports("avx512bw") != 0;
}
bool has_avx512_vbmi() noexcept {
  return has_avx512() && __builtin_cpu_supports("avx512vbmi") != 0;
}
#endif

constexpr Kernel kKernels[] = {
#if defined(__x86_64__)
    {"avx512vbmi", has_avx512_vbmi, score_avx512_vbmi, 20, choose_avx512_vbmi},
    {"avx512", has_avx512, score_avx512, 20, choose_avx512},
    {"avx2", has_avx2, score_avx2, 20, choose_avx2},
#elif defined(__aarch64__)
    {"neon", runs_everywhere, score_neon, 20, choose_neon},
#endif
#ifdef __clang__  // its blocks are longer: see portable.cpp
    {"portable", runs_everywhere, score_portable, 70, choose_portable},
#else
    {"portable", runs_everywhere, score_portable, 100, choose_portable},
#endif
    kScalarKernel,
};

std::atomic<const Kernel*> active{nullptr};

}  // namespace

void Kernel::score(const ScoreBatch& batch) const noexcept {
  ScorePlan plan;
  if (vectors == nullptr || !make_plan(batch, plan)) {
    score_scalar(batch);
  } else if (plan.term_count == 0) {
    std::fill_n(batch.scores, batch.row_count, std::uint8_t{0});
  } else if (batch.rows == nullptr) {
    score_rows(*this, plan, batch, batch.row_count, batch.scores);
  } else if (batch.table->row_count() <= kMaxPickedTable &&
             batch.row_count * 100 >= batch.table->row_count() * pick_percent) {
    pick_rows(*this, plan, batch);
  } else {
    gather_rows(*this, plan, batch);
  }
}

std::span<const Kernel> all_kernels() noexcept { return kKernels; }

const Kernel* kernel_by_name(std::string_view name) noexcept {
  const auto* found = std::find_if(std::begin(kKernels), std::end(kKernels),
                                   [&](const Kernel& kernel) { return kernel.name == name; });
  return found != std::end(kKernels) ? found : nullptr;
}

const Kernel& active_kernel() noexcept {
  if (const Kernel* kernel = active.load(std::memory_order_acquire)) return *kernel;
  const Kernel* best = std::find_if(std::begin(kKernels), std::end(kKernels),
                                    [](const Kernel& kernel) { return kernel.supported(); });
  const Kernel* none = nullptr;
  // If another thread has forced a kernel meanwhile, that one stays.
  return active.compare_exchange_strong(none, best, std::memory_order_acq_rel) ? *best : *none;
}

void force_kernel(const Kernel& kernel) noexcept {
  active.store(&kernel, std::memory_order_release);
}

}  // namespace tightfit
