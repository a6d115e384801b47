// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "api/profile.hpp"
#include "api/single_node.hpp"
#include "choice/domain_column.hpp"
#include "choice/fit_columns.hpp"
#include "choice/workload_rows.hpp"
#include "table/node_table.hpp"

namespace tightfit {

inline constexpr std::string_view kNodeTopology = "kubernetes.io/hostname";
inline constexpr std::string_view kZoneTopology = "topology.kubernetes.io/zone";

// The state behind the tables of C, C++ and Go: nodes in rows, with all that one profile reads of
// them. Allows any number of readers or one writer.
class NodeSet {
 public:
  // With `is_cluster`, the policies follow the largest rows. Otherwise they stay as they are.
  NodeSet(std::shared_ptr<const schedule::Profile> as_read, bool is_cluster);

  // As the methods of FitColumns.
  void set(std::size_t row, const SingleNode& node, std::optional<std::string_view> name);
  void remove(std::size_t row) noexcept;

  std::size_t size() const noexcept { return fit_.row_count(); }
  const schedule::Profile& profile() const noexcept { return profile_; }
  // The columns of numbered_policy(). They can have further rows, which are not scored.
  const NodeTable& table(std::size_t policy) const noexcept { return tables_[policy]; }
  const FitColumns& fit() const noexcept { return fit_; }
  // It is empty without protectReplicas.
  const WorkloadRows& workloads() const noexcept { return workloads_; }
  // REQUIRES: the key is kZoneTopology, or that of a replica limit other than kNodeTopology.
  const DomainColumn& domains(std::string_view key) const noexcept {
    return *std::ranges::find(domains_, key, &DomainColumn::key);
  }

 private:
  // A column whose largest allocatable amount changes a policy.
  struct Followed {
    std::size_t policy;
    std::size_t column;
    std::int64_t largest = 0;
    std::size_t row = 0;  // a row that has this amount
  };

  void follow_largest(std::size_t changed_row) noexcept;

  std::shared_ptr<const schedule::Profile> as_read_;
  schedule::Profile profile_;
  std::vector<NodeTable> tables_;  // They never shrink, so that removing a row cannot fail.
  std::vector<Followed> followed_;
  FitColumns fit_;
  std::vector<DomainColumn> domains_;
  WorkloadRows workloads_;
};

}  // namespace tightfit
