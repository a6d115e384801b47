// SPDX-License-Identifier: Apache-2.0
#include "choice/workload_rows.hpp"

#include <algorithm>

namespace tightfit {

WorkloadRows::Change WorkloadRows::prepare(std::uint32_t row,
                                           std::span<const WorkloadCount> counts) {
  if (row >= of_row_.size()) of_row_.resize(row + 1);
  Change change{row, {counts.begin(), counts.end()}};
  for (const WorkloadCount& count : counts) {
    if (std::ranges::binary_search(of_row_[row], count)) continue;
    change.added.emplace_hint(change.added.end(), std::pair(count.workload, row), count.pods);
  }
  return change;
}

void WorkloadRows::commit(Change change) noexcept {
  for (const WorkloadCount& count : of_row_[change.row]) {
    if (std::ranges::binary_search(change.counts, count)) continue;
    index_.erase({count.workload, change.row});
  }
  index_.merge(change.added);
  of_row_[change.row] = std::move(change.counts);
}

void WorkloadRows::remove(std::uint32_t row, std::uint32_t last) noexcept {
  commit({row, {}});
  of_row_[row].swap(of_row_[last]);
  for (const WorkloadCount& count : of_row_[row]) {
    auto entry = index_.extract({count.workload, last});
    entry.key().second = row;
    index_.insert(std::move(entry));
  }
}

bool WorkloadRows::has(const WorkloadId& workload) const noexcept {
  const auto first = index_.lower_bound({workload, 0});
  return first != index_.end() && first->first.first == workload;
}

std::vector<RowReplicas> WorkloadRows::rows_of(const WorkloadId& workload) const {
  std::vector<RowReplicas> rows;
  for (auto at = index_.lower_bound({workload, 0});
       at != index_.end() && at->first.first == workload; ++at) {
    rows.push_back({at->first.second, at->second});
  }
  return rows;
}

}  // namespace tightfit
