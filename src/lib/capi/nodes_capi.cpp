// SPDX-License-Identifier: Apache-2.0
// Filters, scores and ranks many nodes at a time.
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "capi/named_handles.hpp"
#include "capi/policy_rows.hpp"
#include "choice/ranking.hpp"

namespace tightfit::capi {
namespace {

tightfit_status set_row(tightfit_nodes* nodes, size_t row, const tightfit_node* node,
                        std::optional<std::string_view> name, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
    if (!is_node(node)) return invalid_argument(error, "node is not a node handle");
    if (row > nodes->fit.row_count() || row >= kMaxRows) {
      return invalid_argument(error, "row must be at most the number of rows, and below 2^27");
    }
    // Everything that can fail comes before the first row is written.
    std::vector<std::int64_t> amounts;
    for (std::size_t number = 0; number < nodes->tables.size(); ++number) {
      NodeTable& table = nodes->tables[number];
      const NodeRow has(*nodes->profile, numbered_policy(*nodes->profile, number), node->node);
      for (const Row* each : {&has.allocatable, &has.requested}) {
        amounts.insert(amounts.end(), each->data(), each->data() + table.resource_count());
      }
      if (row == table.row_count()) table.resize(row + 1);
    }
    nodes->fit.set(row, node->node, name);
    const auto index = static_cast<std::uint32_t>(row);
    const std::int64_t* next = amounts.data();
    for (NodeTable& table : nodes->tables) {
      table.set(&index, 1, next, next + table.resource_count());
      next += 2 * table.resource_count();
    }
    return TIGHTFIT_OK;
  });
}

}  // namespace

// Within a namespace, GCC does not take the visibility from the header.
extern "C" {

TIGHTFIT_API tightfit_status tightfit_nodes_new(const tightfit_scorer* scorer,
                                                tightfit_nodes** out_nodes,
                                                tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_scorer(scorer)) return invalid_argument(error, "scorer is not a scorer handle");
    if (out_nodes == nullptr) return invalid_argument(error, "out_nodes is NULL");
    std::vector<NodeTable> tables;
    for (std::size_t number = 0; number <= scorer->profile->fit_rules.size(); ++number) {
      tables.emplace_back(numbered_policy(*scorer->profile, number).resources.size());
    }
    *out_nodes = new tightfit_nodes{.profile = scorer->profile, .tables = std::move(tables)};
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API void tightfit_nodes_free(tightfit_nodes* nodes) noexcept {
  if (is_nodes(nodes)) delete nodes;
}

TIGHTFIT_API size_t tightfit_nodes_count(const tightfit_nodes* nodes) noexcept {
  return is_nodes(nodes) ? nodes->fit.row_count() : 0;
}

TIGHTFIT_API tightfit_status tightfit_nodes_set(tightfit_nodes* nodes, size_t row,
                                                const tightfit_node* node,
                                                tightfit_error* error) noexcept {
  return set_row(nodes, row, node, std::nullopt, error);
}

TIGHTFIT_API tightfit_status tightfit_nodes_set_named(tightfit_nodes* nodes, size_t row,
                                                      const tightfit_node* node, const char* name,
                                                      size_t name_length,
                                                      tightfit_error* error) noexcept {
  if (!text_given(name, name_length)) return invalid_argument(error, "name is NULL");
  return set_row(nodes, row, node, std::string_view(name, name_length), error);
}

TIGHTFIT_API tightfit_status tightfit_nodes_remove(tightfit_nodes* nodes, size_t row,
                                                   tightfit_error* error) noexcept {
  if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
  if (row >= nodes->fit.row_count()) {
    return invalid_argument(error, "row is beyond the number of rows");
  }
  nodes->fit.remove(row);
  const std::size_t last = nodes->fit.row_count();
  const auto index = static_cast<std::uint32_t>(row);
  Row allocatable;
  Row requested;
  for (NodeTable& table : nodes->tables) {
    for (std::size_t i = 0; i < table.resource_count(); ++i) {
      allocatable[i] = table.allocatable(i)[last];
      requested[i] = table.allocated(i)[last];
    }
    table.set(&index, 1, allocatable.data(), requested.data());
  }
  return TIGHTFIT_OK;
}

TIGHTFIT_API tightfit_status tightfit_nodes_score(const tightfit_nodes* nodes,
                                                  const tightfit_pod* pod, uint8_t* out_scores,
                                                  size_t row_count,
                                                  tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
    if (!is_pod(pod)) return invalid_argument(error, "pod is not a pod handle");
    if (row_count != nodes->fit.row_count()) {
      return invalid_argument(error, "row_count must be the number of rows");
    }
    if (row_count == 0) return TIGHTFIT_OK;
    if (out_scores == nullptr) return invalid_argument(error, "out_scores is NULL");
    const PodRow wants(*nodes->profile, pod->pod);
    active_kernel().score({&wants.policy, &nodes->tables[wants.number], wants.request.data(),
                           nullptr, row_count, out_scores});
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_status tightfit_nodes_rank(const tightfit_nodes* nodes,
                                                 const tightfit_pod* pod,
                                                 tightfit_ranked_row* out_rows, size_t capacity,
                                                 size_t* out_count,
                                                 tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
    if (!is_pod(pod)) return invalid_argument(error, "pod is not a pod handle");
    if (const tightfit_status status = check_array(out_rows, capacity, out_count, error)) {
      return status;
    }
    const PodRow wants(*nodes->profile, pod->pod);
    const Ranking ranking(active_kernel(), nodes->fit, nodes->profile->fit, pod->pod,
                          {&wants.policy, &nodes->tables[wants.number], wants.request.data()});
    std::size_t count = 0;
    if (capacity > 1) {
      for (const auto [row, score] : ranking.first(capacity)) out_rows[count++] = {row, score};
    } else if (const auto best = ranking.best(); best && capacity == 1) {
      out_rows[count++] = {best->row, best->score};
    }
    *out_count = count;
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

}  // namespace tightfit::capi
