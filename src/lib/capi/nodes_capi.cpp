// SPDX-License-Identifier: Apache-2.0
// Filters, scores and ranks many nodes at a time.
#include <algorithm>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "api/workload_kind.hpp"
#include "capi/guard.hpp"
#include "capi/named_handles.hpp"
#include "choice/preferences.hpp"

namespace tightfit::capi {
namespace {

tightfit_status set_row(tightfit_nodes* nodes, size_t row, const tightfit_node* node,
                        std::optional<std::string_view> name, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
    if (!is_node(node)) return invalid_argument(error, "node is not a node handle");
    if (row > nodes->set.size() || row >= kMaxRows) {
      return invalid_argument(error, "row must be at most the number of rows, and below 2^27");
    }
    nodes->set.set(row, node->node, name);
    return TIGHTFIT_OK;
  });
}

tightfit_status check_ranking(const tightfit_nodes* nodes, const tightfit_pod* pod,
                              const tightfit_ranked_row* out_rows, size_t capacity,
                              const size_t* out_count, tightfit_error* error) noexcept {
  if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
  if (!is_pod(pod)) return invalid_argument(error, "pod is not a pod handle");
  return check_array(out_rows, capacity, out_count, error);
}

// Returns the number of rows that it has written.
std::size_t rank_rows(const NodeSet& nodes, const SinglePod& pod, const PlacedReplicas& replicas,
                      std::span<tightfit_ranked_row> out) {
  if (out.empty()) return 0;
  const PodRow wants(nodes.profile(), pod);
  const Ranking plain(active_kernel(), nodes.fit(), nodes.profile().fit, pod,
                      {&wants.policy, &nodes.table(wants.number), wants.request.data()});
  const Preferences preferences(nodes, pod, wants, replicas);
  std::size_t count = 0;
  if (preferences.can_change_scores()) {
    for (const auto [row, score] : preferences.first(out.size(), plain)) {
      out[count++] = {row, score};
    }
  } else if (out.size() > 1) {
    for (const auto [row, score] : plain.first(out.size())) out[count++] = {row, score};
  } else if (const auto best = plain.best()) {
    out[count++] = {best->row, best->score};
  }
  return count;
}

// Both functions return why the list is refused, or nothing.
std::string_view read_counts(std::span<const tightfit_row_replicas> counts, std::size_t row_count,
                             std::vector<RowReplicas>& out) {
  std::vector<bool> is_listed(row_count);
  std::int64_t room = INT32_MAX;
  out.reserve(counts.size());
  for (const auto [row, pods] : counts) {
    if (row >= row_count || is_listed[row]) return "replicas has an unknown row, or a row twice";
    if (pods < 0 || pods > room) return "a number of replicas is out of range";
    is_listed[row] = true;
    room -= pods;
    out.push_back({static_cast<std::uint32_t>(row), static_cast<std::int32_t>(pods)});
  }
  return {};
}

std::string_view read_domains(std::span<const tightfit_row_label> labels, std::size_t row_count,
                              std::vector<DomainColumn>& out) {
  for (const auto& [row, key, value] : labels) {
    if (row >= row_count || key == nullptr || value == nullptr) {
      return "labels has an unknown row, or a text that is NULL";
    }
    const auto known = std::ranges::find(out, std::string_view(key), &DomainColumn::key);
    DomainColumn& column = known == out.end() ? out.emplace_back(key) : *known;
    column.assign(row, column.prepare(row_count - 1, value));
  }
  return {};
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
    *out_nodes = new tightfit_nodes{
        .set = NodeSet(scorer->profile, tightfit_scorer_needs_cluster(scorer) != 0),
        .left_out = scorer->left_out};
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API void tightfit_nodes_free(tightfit_nodes* nodes) noexcept {
  if (is_nodes(nodes)) delete nodes;
}

TIGHTFIT_API size_t tightfit_nodes_count(const tightfit_nodes* nodes) noexcept {
  return is_nodes(nodes) ? nodes->set.size() : 0;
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
  if (row >= nodes->set.size()) {
    return invalid_argument(error, "row is beyond the number of rows");
  }
  nodes->set.remove(row);
  return TIGHTFIT_OK;
}

TIGHTFIT_API tightfit_status tightfit_nodes_score(const tightfit_nodes* nodes,
                                                  const tightfit_pod* pod, uint8_t* out_scores,
                                                  size_t row_count,
                                                  tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
    if (!is_pod(pod)) return invalid_argument(error, "pod is not a pod handle");
    if (row_count != nodes->set.size()) {
      return invalid_argument(error, "row_count must be the number of rows");
    }
    if (row_count == 0) return TIGHTFIT_OK;
    if (out_scores == nullptr) return invalid_argument(error, "out_scores is NULL");
    const PodRow wants(nodes->set.profile(), pod->pod);
    active_kernel().score({&wants.policy, &nodes->set.table(wants.number), wants.request.data(),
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
    if (const auto status = check_ranking(nodes, pod, out_rows, capacity, out_count, error)) {
      return status;
    }
    PlacedReplicas placed;
    if (const auto& own = pod->pod.workload()) placed.rows = nodes->set.workloads().rows_of(*own);
    *out_count = rank_rows(nodes->set, pod->pod, placed, {out_rows, capacity});
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_status tightfit_nodes_rank_replica(
    const tightfit_nodes* nodes, const tightfit_pod* pod, const tightfit_row_replicas* replicas,
    size_t replica_count, const tightfit_row_label* labels, size_t label_count,
    tightfit_ranked_row* out_rows, size_t capacity, size_t* out_count,
    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (const auto status = check_ranking(nodes, pod, out_rows, capacity, out_count, error)) {
      return status;
    }
    if ((replicas == nullptr && replica_count > 0) || (labels == nullptr && label_count > 0)) {
      return invalid_argument(error, "replicas or labels is NULL");
    }
    PlacedReplicas placed;
    for (const std::string_view problem :
         {read_counts({replicas, replica_count}, nodes->set.size(), placed.rows),
          read_domains({labels, label_count}, nodes->set.size(), placed.domains)}) {
      if (!problem.empty()) return invalid_argument(error, problem);
    }
    *out_count = rank_rows(nodes->set, pod->pod, placed, {out_rows, capacity});
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_parts tightfit_nodes_left_out(const tightfit_nodes* nodes,
                                                    const tightfit_pod* pod) noexcept {
  if (!is_nodes(nodes) || !is_pod(pod)) return 0;
  const schedule::Profile& profile = nodes->set.profile();
  tightfit_parts applied = TIGHTFIT_LARGEST_NODES;
  if (!profile.avoided_resources.empty()) applied |= TIGHTFIT_AVOID_NODES;
  const schedule::Pod& asking = pod->pod.in(profile.semantics);
  const auto& workload = pod->pod.workload();
  // A scheduler may find the replicas by Services, which a table does not have.
  const bool finds_replicas =
      workload && (!may_count_by_services(asking) || nodes->set.workloads().has(*workload));
  if (profile.protects_replicas && (finds_replicas || !has_replicas(workload_kind_of(asking)))) {
    applied |= TIGHTFIT_REPLICAS;
  }
  return nodes->left_out & ~applied;
}

}  // extern "C"

}  // namespace tightfit::capi
