// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "core/policy.hpp"
#include "kernels/choice_plan.hpp"
#include "kernels/score_plan.hpp"
#include "table/node_table.hpp"

namespace tightfit {

// One pod against rows of a table. Row i of the batch is rows[i], or i where rows is null.
struct ScoreBatch {
  const Policy* policy = nullptr;
  const NodeTable* table = nullptr;           // of policy->resources.size() columns
  const std::int64_t* pod_request = nullptr;  // one amount per resource
  const std::uint32_t* rows = nullptr;        // each below table->row_count()
  std::size_t row_count = 0;                  // up to the table's where rows is null
  std::uint8_t* scores = nullptr;             // out, one byte per row, 0..100
};

// One implementation of scoring. All kernels give the same bytes as the scalar kernel.
struct Kernel {
  const char* name;
  bool (*supported)() noexcept;  // by this CPU and operating system
  ScoreVectors* vectors;         // null for the scalar kernel
  // If a batch has at least this percentage of the table's rows, scoring all rows and picking those
  // listed is faster than gathering them. Measured with bench/ at 5,000 rows.
  std::size_t pick_percent;
  ChooseVectors* choose = choose_portable;

  // Scores with `vectors`, and in integers the rows that doubles cannot score exactly.
  void score(const ScoreBatch& batch) const noexcept;
};

// All kernels of this build, the best first; the last one runs everywhere.
std::span<const Kernel> all_kernels() noexcept;

// Null if there is no such kernel. Ask its supported() whether this machine can run it.
const Kernel* kernel_by_name(std::string_view name) noexcept;

// The kernel that this process scores with: the best that the machine can run, unless forced.
const Kernel& active_kernel() noexcept;

// `kernel` is one of all_kernels() and must be supported. Batches that are already running keep
// their kernel.
void force_kernel(const Kernel& kernel) noexcept;

bool runs_everywhere() noexcept;  // true: it needs no special instructions

// Integer arithmetic, node by node: the reference for all other kernels, on every machine.
inline constexpr Kernel kScalarKernel = {"scalar", runs_everywhere, nullptr, 0};

// Fills `plan` and returns true. Returns false if the pod or the policy has amounts that doubles
// cannot score exactly: then the batch must be scored in integers. A plan without terms scores
// every row 0.
bool make_plan(const ScoreBatch& batch, ScorePlan& plan) noexcept;

// The score of one row of the batch's table.
std::uint8_t score_row(const ScoreBatch& batch, std::size_t row) noexcept;

}  // namespace tightfit
