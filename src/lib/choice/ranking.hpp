// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "choice/fit_columns.hpp"
#include "kernels/kernel.hpp"

namespace tightfit {

// Orders the rows where one pod fits: the highest score first, and equal rows by name. It only
// reads the columns, which must outlive it. Its methods throw only std::bad_alloc.
class Ranking {
 public:
  struct Ranked {
    std::uint32_t row;
    std::int32_t score;
  };

  // `filter` names the resources that always fit. Of `scored`, the rows and the scores are not
  // used.
  Ranking(const Kernel& kernel, const FitColumns& columns, const Policy& filter,
          const SinglePod& pod, const ScoreBatch& scored);

  // Allocates nothing.
  std::optional<Ranked> best() const noexcept;
  std::vector<Ranked> first(std::size_t count) const;

  // For a caller that changes scores: the key of each row, in whole blocks. It is 0 exactly where
  // the pod does not fit. The list may be empty if the pod fits nowhere.
  std::vector<RowKey> exact_keys() const;
  // Orders the rows by such keys.
  std::vector<Ranked> first(std::size_t count, std::vector<RowKey> keys) const;

 private:
  struct Need {
    const FitColumns::Column* column;
    std::int64_t amount;
    std::uint16_t rounded;
  };

  void run(std::size_t first, std::size_t count, RowKey* keys, RowKey* leaders) const noexcept;
  std::vector<Ranked> merge(std::size_t count, std::vector<RowKey>& keys,
                            const std::vector<RowKey>& leaders) const;
  bool fits(std::size_t row) const noexcept;
  RowKey exact_leader(std::size_t block, RowKey* keys, RowKey leader) const noexcept;
  Ranked ranked(std::size_t block, RowKey key) const noexcept {
    return {static_cast<std::uint32_t>(columns_.row_of(block, key)), key / kKeyPerPoint};
  }
  bool is_better(const Ranked& a, const Ranked& b) const noexcept {
    return a.score != b.score ? a.score > b.score : columns_.precedes(a.row, b.row);
  }

  const Kernel& kernel_;
  const FitColumns& columns_;
  ScoreBatch scored_;
  std::size_t blocks_;  // 0 if the pod needs something that no node has free
  std::vector<FitTerm> terms_;
  std::vector<Need> rounded_needs_;  // the requests that rounding has made smaller
  ScorePlan plan_;
  bool has_plan_;
};

}  // namespace tightfit
