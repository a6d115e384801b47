// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstdio>

#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "capi/joined_rules.hpp"
#include "capi/json_text.hpp"
#include "core/node_score.hpp"
#include "kernels/kernel.hpp"

using tightfit::capi::ChosenRule;
using tightfit::capi::guarded;
using tightfit::capi::invalid_argument;
using tightfit::capi::is_policy;
using tightfit::capi::is_table;

extern "C" {

tightfit_status tightfit_table_new(size_t resource_count, tightfit_table** out_table,
                                   tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (out_table == nullptr) return invalid_argument(error, "out_table is NULL");
    if (resource_count == 0 || resource_count > tightfit::capi::kMaxResources) {
      return invalid_argument(error, "resource_count must be 1 to 1024");
    }
    *out_table = new tightfit_table{.table = tightfit::NodeTable(resource_count), .live = {}};
    return TIGHTFIT_OK;
  });
}

void tightfit_table_free(tightfit_table* table) noexcept {
  if (is_table(table)) delete table;
}

tightfit_status tightfit_table_resize(tightfit_table* table, size_t row_count,
                                      tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_table(table)) return invalid_argument(error, "table is not a table handle");
    if (row_count > tightfit::capi::kMaxRows) {
      return invalid_argument(error, "row_count must be at most 2^27");
    }
    table->table.resize(row_count);
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_table_set(tightfit_table* table, const uint32_t* rows, size_t row_count,
                                   const int64_t* allocatable, const int64_t* allocated,
                                   size_t value_count, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_table(table)) return invalid_argument(error, "table is not a table handle");
    if (row_count == 0) {
      return value_count == 0 ? TIGHTFIT_OK
                              : invalid_argument(error, "value_count must be 0 for no rows");
    }
    if (rows == nullptr || allocatable == nullptr || allocated == nullptr) {
      return invalid_argument(error, "rows, allocatable or allocated is NULL");
    }
    // The bound comes first, so that the product cannot wrap.
    if (row_count > tightfit::capi::kMaxRows ||
        value_count != row_count * table->table.resource_count()) {
      return invalid_argument(error, "value_count must be row_count times the table's resources");
    }
    if (*std::max_element(rows, rows + row_count) >= table->table.row_count()) {
      return invalid_argument(error, "a row is beyond the table's row count");
    }
    table->table.set(rows, row_count, allocatable, allocated);
    return TIGHTFIT_OK;
  });
}

size_t tightfit_table_row_count(const tightfit_table* table) noexcept {
  return is_table(table) ? table->table.row_count() : 0;
}

size_t tightfit_table_bytes(const tightfit_table* table) noexcept {
  return is_table(table) ? table->table.bytes() : 0;
}

}  // extern "C"

namespace {

// Does not allocate.
tightfit_status wrong_count(size_t given, const char* owner, size_t wanted, tightfit_error* error) {
  char text[128];
  std::snprintf(text, sizeof text, "resource_count: %zu amounts given, the %s has %zu resources",
                given, owner, wanted);
  return invalid_argument(error, text);
}

// Checks the arguments that scoring and explaining one node share.
tightfit_status check_node(const tightfit_policy* policy, const int64_t* allocatable,
                           const int64_t* allocated, const int64_t* pod_request,
                           size_t resource_count, tightfit_error* error) {
  if (!is_policy(policy)) return invalid_argument(error, "policy is not a policy handle");
  if (allocatable == nullptr || allocated == nullptr || pod_request == nullptr) {
    return invalid_argument(error, "allocatable, allocated or pod_request is NULL");
  }
  if (resource_count != policy->policy.resources.size()) {
    return wrong_count(resource_count, "policy", policy->policy.resources.size(), error);
  }
  return TIGHTFIT_OK;
}

// Calls `use` with the pod's policy, and the three arrays in the order of that policy.
template <typename Use>
auto by_own_policy(const tightfit_policy& handle, const int64_t* allocatable,
                   const int64_t* allocated, const int64_t* pod_request, const Use& use) {
  if (handle.joined == nullptr) return use(handle.policy, allocatable, allocated, pod_request);
  const ChosenRule rule(handle, pod_request);
  return use(rule.policy(), rule.own(allocatable).data(), rule.own(allocated).data(),
             rule.own(pod_request).data());
}

}  // namespace

extern "C" {

tightfit_status tightfit_score_rows(const tightfit_policy* policy, const tightfit_table* table,
                                    const int64_t* pod_request, size_t resource_count,
                                    const uint32_t* rows, size_t row_count, uint8_t* out_scores,
                                    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_policy(policy)) return invalid_argument(error, "policy is not a policy handle");
    if (!is_table(table)) return invalid_argument(error, "table is not a table handle");
    if (pod_request == nullptr) return invalid_argument(error, "pod_request is NULL");
    if (resource_count != policy->policy.resources.size()) {
      return wrong_count(resource_count, "policy", policy->policy.resources.size(), error);
    }
    if (resource_count != table->table.resource_count()) {
      return wrong_count(resource_count, "table", table->table.resource_count(), error);
    }
    // In many languages an empty list has a null pointer.
    if (row_count == 0) return TIGHTFIT_OK;
    if (row_count > tightfit::capi::kMaxRows) {
      return invalid_argument(error, "row_count must be at most 2^27");
    }
    if (rows == nullptr && row_count != table->table.row_count()) {
      return invalid_argument(error, "row_count must be the table's where rows is NULL");
    }
    if (out_scores == nullptr) return invalid_argument(error, "out_scores is NULL");
    if (rows != nullptr && *std::max_element(rows, rows + row_count) >= table->table.row_count()) {
      return invalid_argument(error, "a row is beyond the table's row count");
    }
    if (policy->joined != nullptr) {
      ChosenRule(*policy, pod_request).score(table->table, rows, row_count, out_scores);
      return TIGHTFIT_OK;
    }
    tightfit::active_kernel().score(
        {&policy->policy, &table->table, pod_request, rows, row_count, out_scores});
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_score_node(const tightfit_policy* policy, const int64_t* allocatable,
                                    const int64_t* allocated, const int64_t* pod_request,
                                    size_t resource_count, uint8_t* out_score,
                                    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    const tightfit_status status =
        check_node(policy, allocatable, allocated, pod_request, resource_count, error);
    if (status != TIGHTFIT_OK) return status;
    if (out_score == nullptr) return invalid_argument(error, "out_score is NULL");
    *out_score = by_own_policy(*policy, allocatable, allocated, pod_request,
                               [](const auto&... all) { return tightfit::score_node(all...); });
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_explain_node(const tightfit_policy* policy, const int64_t* allocatable,
                                      const int64_t* allocated, const int64_t* pod_request,
                                      size_t resource_count, char* out, size_t capacity,
                                      size_t* out_length, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    const tightfit_status status =
        check_node(policy, allocatable, allocated, pod_request, resource_count, error);
    if (status != TIGHTFIT_OK) return status;
    const auto explain = [&](const tightfit::Policy& own, auto... amounts) {
      return tightfit::explain_node_json(own, policy->semantics, amounts...);
    };
    return tightfit::capi::write_text(
        by_own_policy(*policy, allocatable, allocated, pod_request, explain), out, capacity,
        out_length, error);
  });
}

}  // extern "C"
