// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <utility>
#include <vector>

#include "api/workload_id.hpp"

namespace tightfit {

struct RowReplicas {
  std::uint32_t row;
  std::int32_t pods;
};

// Finds the rows that have replicas of a workload, without looking at the other rows. Allows any
// number of readers or one writer. Its methods throw only std::bad_alloc, and then change no count.
class WorkloadRows {
  using Index = std::map<std::pair<WorkloadId, std::uint32_t>, std::int32_t>;

 public:
  // All that a change allocates.
  struct Change {
    std::uint32_t row;
    std::vector<WorkloadCount> counts;
    Index added{};
  };

  // `counts` must be sorted. No other change may come between the two calls.
  Change prepare(std::uint32_t row, std::span<const WorkloadCount> counts);
  void commit(Change change) noexcept;
  // The last row moves into the gap.
  void remove(std::uint32_t row, std::uint32_t last) noexcept;

  bool has(const WorkloadId& workload) const noexcept;
  std::vector<RowReplicas> rows_of(const WorkloadId& workload) const;

 private:
  Index index_;
  std::vector<std::vector<WorkloadCount>> of_row_;
};

}  // namespace tightfit
