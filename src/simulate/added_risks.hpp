// SPDX-License-Identifier: Apache-2.0
// Decides whether a change adds to the risks of simulate/exposure.hpp. Thread-safe.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "simulate/comparison.hpp"
#include "simulate/paired_runs.hpp"

namespace tightfit {

struct QuorumHarm {
  MeasureId measure = MeasureId::kQuorumsOnOneNode;
  Excess excess{};  // all zeros if there is no such harm
};

// The worst node's memory limits, in tenths of a percent. Both are medians of the runs.
struct Overcommitment {
  std::int64_t before = 0;
  std::int64_t after = 0;
};

struct AddedRisks {
  QuorumHarm quorums{};
  std::optional<Overcommitment> memory{};
  bool is_unknown = false;  // some runs are from stored parts that lack the measures
};

// Returns what is worse in `after` by more than chance. Both have runs of these measures.
AddedRisks find_added_risks(const std::vector<Measure>& measures,
                            const ComparedConfiguration& before,
                            const ComparedConfiguration& after);

}  // namespace tightfit
