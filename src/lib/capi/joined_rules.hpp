// SPDX-License-Identifier: Apache-2.0
// Lets a profile with rules pass for one policy, for programs that call tightfit_policy_new. Its
// columns are the resources of all rules, each once, and a pod's requests choose the rule. All
// functions are thread-safe, and throw only std::bad_alloc.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "capi/handles.hpp"

namespace tightfit::capi {

// Returns a policy that has only the names of the columns. Returns nothing if these columns are not
// enough to choose the rule and to score by it.
std::optional<Policy> joined_columns(const schedule::Profile& profile);

// Returns the number of columns if none has this name.
std::size_t column_named(const Policy& columns, std::string_view name) noexcept;

// The policy for one pod. REQUIRES: the handle is joined.
class ChosenRule {
 public:
  ChosenRule(const tightfit_policy& handle, const std::int64_t* pod_request);

  const Policy& policy() const noexcept { return *policy_; }
  // Takes amounts by the joined columns, and returns them by those of policy().
  std::vector<std::int64_t> own(const std::int64_t* amounts) const;
  // As tightfit_score_rows. If the handle needs a cluster, that is the whole table.
  void score(const NodeTable& table, const std::uint32_t* rows, std::size_t count,
             std::uint8_t* scores) const;

 private:
  const tightfit_policy& handle_;
  const std::int64_t* pod_request_;
  const Policy* policy_;
  std::vector<std::size_t> columns_;
};

}  // namespace tightfit::capi
