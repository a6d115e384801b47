// SPDX-License-Identifier: Apache-2.0
// Filters and scores pods and nodes that were given by name, one node at a time.
#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "api/workload_kind.hpp"
#include "base/text.hpp"
#include "capi/guard.hpp"
#include "capi/named_handles.hpp"
#include "capi/policy_rows.hpp"
#include "core/node_score.hpp"

namespace tightfit::capi {

namespace {

tightfit_status check_handles(const tightfit_scorer* scorer, const tightfit_pod* pod,
                              const tightfit_node* node, tightfit_error* error) {
  if (!is_scorer(scorer)) return invalid_argument(error, "scorer is not a scorer handle");
  if (!is_pod(pod)) return invalid_argument(error, "pod is not a pod handle");
  if (!is_node(node)) return invalid_argument(error, "node is not a node handle");
  return TIGHTFIT_OK;
}

void write_resource_score(const ResourceExplanation& from, tightfit_resource_score& to) {
  to.allocatable = from.allocatable;
  to.node_requested = from.allocated;
  to.pod_request = from.pod_request;
  to.utilization = static_cast<int32_t>(from.utilization);
  to.score = static_cast<int32_t>(from.result.score);
  to.weight = static_cast<int32_t>(from.spec->weight);
  to.counted = from.counted() ? 1 : 0;
  write_field(from.spec->name, to.name);
  write_field(strategy_name(from.spec->strategy), to.strategy);
  write_field(left_out_text(from.result.left_out), to.left_out);
}

// Whether any policy of the profile depends on the largest nodes.
bool needs_cluster(const Profile& profile) noexcept {
  for (std::size_t number = 0; number <= profile.fit_rules.size(); ++number) {
    if (depends_on_cluster(numbered_policy(profile, number), profile.ignores_absent)) return true;
  }
  return false;
}

std::vector<std::string> warnings_of(const Profile& profile, std::vector<std::string> warnings,
                                     bool knows_cluster) {
  std::set<std::string> impossible;
  for (std::size_t number = 0; number <= profile.fit_rules.size(); ++number) {
    for (const ResourceSpec& resource : numbered_policy(profile, number).resources) {
      if (resource.pattern || can_be_requested(resource.name)) continue;
      impossible.insert(resource.name);
    }
  }
  for (const std::string& name : impossible) {
    warnings.push_back("The configuration scores " + quoted(name) +
                       ", but no pod can request a resource of that name.");
  }
  if (!profile.scarce_node_labels.empty()) {
    warnings.emplace_back(
        "The scores leave out scarceNodeLabels, which needs the labels and the pods of the whole "
        "cluster. In a scheduler it can lower a node's score by up to half.");
  }
  if (needs_cluster(profile) && !knows_cluster) {
    warnings.emplace_back(
        "The scores depend on the largest nodes of the cluster, so they can differ from a "
        "scheduler's. Pass the nodes to Scorer::for_cluster or tightfit_scorer_for_cluster, "
        "or in Go to ForCluster or NewTable.");
  }
  if (!profile.replica_limits.empty()) {
    warnings.emplace_back(
        "The scores leave out replicaLimits, unless you pass the replicas to NodeTable::best, "
        "NodeTable::rank or tightfit_limit_replicas, or in Go to Table.RankReplica.");
  }
  if (has_replica_rule(profile)) {
    warnings.emplace_back(
        "The scores leave out protectReplicas and avoidNodes, unless you pass the replicas to "
        "NodeTable::best, NodeTable::rank or tightfit_scorer_rank_replica, or in Go to "
        "Table.RankReplica.");
  }
  if (profile.ignores_unusable) {
    warnings.emplace_back(
        "The scores leave out ignoreUnusableNodes, because the library sees no taints and no node "
        "affinity. Give it only the nodes that the pod can use.");
  }
  if (!has_filter(profile, schedule::Plugin::kNodeResourcesFit)) {
    warnings.emplace_back(
        "The profile disables the filter of NodeResourcesFit. The library still checks whether a "
        "pod fits, but a scheduler with this profile does not.");
  }
  return warnings;
}

}  // namespace

tightfit_scorer* new_scorer(Profile profile, std::vector<std::string> of_source) {
  std::vector<std::string> warnings = warnings_of(profile, of_source, /*knows_cluster=*/false);
  return new tightfit_scorer{.profile = std::make_shared<const Profile>(std::move(profile)),
                             .warnings = std::move(warnings),
                             .warnings_of_source = std::move(of_source)};
}

// Within a namespace, GCC does not take the visibility from the header.
extern "C" {

TIGHTFIT_API tightfit_status tightfit_scorer_new_from(const tightfit_policy* policy,
                                                      tightfit_scorer** out_scorer,
                                                      tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_policy(policy)) {
      return invalid_argument(error, "policy is not a policy handle");
    }
    if (out_scorer == nullptr) return invalid_argument(error, "out_scorer is NULL");
    // The companions of Pairing can take a policy from values beyond the bound.
    if (policy->policy.resources.size() > kMaxResources) {
      return invalid_argument(error, "the policy has more than 1024 resources");
    }
    Profile profile;
    profile.semantics = policy->semantics;
    profile.filter = {schedule::Plugin::kNodeResourcesFit};
    profile.fit = policy->policy;
    std::vector<std::string> warnings;
    for (const ResourceSpec& resource : profile.fit.resources) {
      if (!resource.pattern) continue;
      warnings.push_back("The name " + quoted(resource.name) +
                         " stands for several resources, as in TightFitArgs. "
                         "NodeResourcesFit has no such names, so it gives other scores.");
    }
    *out_scorer = new_scorer(std::move(profile), std::move(warnings));
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_status tightfit_scorer_for_cluster(const tightfit_scorer* scorer,
                                                         const tightfit_node* const* nodes,
                                                         size_t node_count,
                                                         tightfit_scorer** out_scorer,
                                                         tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_scorer(scorer)) return invalid_argument(error, "scorer is not a scorer handle");
    if (nodes == nullptr || node_count == 0 || !std::all_of(nodes, nodes + node_count, is_node)) {
      return invalid_argument(error, "nodes must have at least one node, and only node handles");
    }
    if (out_scorer == nullptr) return invalid_argument(error, "out_scorer is NULL");
    const auto& as_read = scorer->as_read != nullptr ? scorer->as_read : scorer->profile;
    const auto profile = std::make_shared<Profile>(*as_read);
    const auto adapt = [&](Policy& policy) {
      std::vector<std::int64_t> largest(policy.resources.size());
      for (const tightfit_node* node : std::span(nodes, node_count)) {
        for (std::size_t i = 0; i < largest.size(); ++i) {
          largest[i] =
              std::max(largest[i], node->node.column(policy, i, profile->semantics).allocatable);
        }
      }
      policy = for_cluster(policy, largest, profile->ignores_absent);
    };
    adapt(profile->fit);
    for (schedule::FitRule& rule : profile->fit_rules) adapt(rule.policy);
    *out_scorer = new tightfit_scorer{
        .profile = profile,
        .warnings = warnings_of(*profile, scorer->warnings_of_source, /*knows_cluster=*/true),
        .warnings_of_source = scorer->warnings_of_source,
        .as_read = as_read};
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API int32_t tightfit_scorer_needs_cluster(const tightfit_scorer* scorer) noexcept {
  return is_scorer(scorer) && scorer->as_read == nullptr && needs_cluster(*scorer->profile) ? 1 : 0;
}

TIGHTFIT_API const char* tightfit_scorer_replica_limit(const tightfit_scorer* scorer, size_t index,
                                                       int32_t* out_max_percent) noexcept {
  if (tightfit_scorer_protects_replicas(scorer) != 0 && index < 2) {
    if (out_max_percent != nullptr) *out_max_percent = 50;
    return index == 0 ? "kubernetes.io/hostname" : "topology.kubernetes.io/zone";
  }
  if (!is_scorer(scorer) || index >= scorer->profile->replica_limits.size()) return nullptr;
  const ReplicaLimit& limit = scorer->profile->replica_limits[index];
  if (out_max_percent != nullptr) *out_max_percent = limit.max_percent;
  return limit.topology_key.c_str();
}

TIGHTFIT_API int32_t tightfit_scorer_protects_replicas(const tightfit_scorer* scorer) noexcept {
  return is_scorer(scorer) && scorer->profile->protects_replicas ? 1 : 0;
}

TIGHTFIT_API tightfit_status tightfit_scorer_rank_replica(
    const tightfit_scorer* scorer, const tightfit_pod* pod, const tightfit_replica* replicas,
    const tightfit_node* const* nodes, const tightfit_replica_node* counts, size_t node_count,
    uint8_t* scores, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_scorer(scorer)) return invalid_argument(error, "scorer is not a scorer handle");
    if (!is_pod(pod)) return invalid_argument(error, "pod is not a pod handle");
    if (node_count == 0) return TIGHTFIT_OK;
    if (replicas == nullptr || counts == nullptr || scores == nullptr) {
      return invalid_argument(error, "replicas, counts or scores is NULL");
    }
    if (nodes == nullptr || node_count > kMaxRows ||
        !std::all_of(nodes, nodes + node_count, is_node)) {
      return invalid_argument(error, "nodes must have only node handles, and at most 2^27");
    }
    const Profile& profile = *scorer->profile;
    const schedule::Pod& asking = pod->pod.in(profile.semantics);
    const WorkloadKind kind = workload_kind_of(asking);
    tightfit_replica replica{};
    std::vector<tightfit_replica_node> facts(node_count);
    if (profile.protects_replicas && has_replicas(kind)) {
      replica = *replicas;
      replica.is_stateful = kind == WorkloadKind::kStateful ? 1 : 0;
      for (size_t n = 0; n < node_count; ++n) {
        facts[n] = {counts[n].on_node, counts[n].in_zone, 0, 0, 0};
      }
    }
    const Policy& policy = fit_policy(profile, asking);
    for (size_t i = 0; i < policy.resources.size(); ++i) {
      const std::int64_t request = pod->pod.column(policy, i, profile.semantics);
      if (!avoids_nodes_with(profile, policy.resources[i], request)) continue;
      for (size_t n = 0; n < node_count; ++n) {
        if (nodes[n]->node.column(policy, i, profile.semantics).allocatable > 0) {
          facts[n].is_avoided = 1;
        }
      }
    }
    return tightfit_protect_replicas(&replica, facts.data(), node_count, scores, nullptr, error);
  });
}

TIGHTFIT_API void tightfit_scorer_free(tightfit_scorer* scorer) noexcept {
  if (is_scorer(scorer)) delete scorer;
}

TIGHTFIT_API const char* tightfit_scorer_warning(const tightfit_scorer* scorer,
                                                 size_t index) noexcept {
  if (!is_scorer(scorer) || index >= scorer->warnings.size()) return nullptr;
  return scorer->warnings[index].c_str();
}

TIGHTFIT_API tightfit_status tightfit_scorer_filter(const tightfit_scorer* scorer,
                                                    const tightfit_pod* pod,
                                                    const tightfit_node* node,
                                                    tightfit_insufficient_resource* out_resources,
                                                    size_t capacity, size_t* out_count,
                                                    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (const tightfit_status status = check_handles(scorer, pod, node, error)) return status;
    if (const tightfit_status status = check_array(out_resources, capacity, out_count, error)) {
      return status;
    }
    const auto shortages = node->node.shortages(scorer->profile->fit, pod->pod);
    *out_count = shortages.size();
    if (shortages.size() > capacity) return TIGHTFIT_OK;
    for (const schedule::Shortage& shortage : shortages) {
      tightfit_insufficient_resource& out = *out_resources++;
      out.allocatable = shortage.allocatable;
      out.node_requested = shortage.used;
      out.pod_request = shortage.requested;
      write_field(shortage.name, out.name);
    }
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_status tightfit_scorer_score(const tightfit_scorer* scorer,
                                                   const tightfit_pod* pod,
                                                   const tightfit_node* node, uint8_t* out_score,
                                                   tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (const tightfit_status status = check_handles(scorer, pod, node, error)) return status;
    if (out_score == nullptr) return invalid_argument(error, "out_score is NULL");
    const PodRow wants(*scorer->profile, pod->pod);
    const NodeRow has(*scorer->profile, wants.policy, node->node);
    *out_score = score_node(wants.policy, has.allocatable.data(), has.requested.data(),
                            wants.request.data());
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_status tightfit_scorer_explain(
    const tightfit_scorer* scorer, const tightfit_pod* pod, const tightfit_node* node,
    tightfit_explanation* out_explanation, tightfit_resource_score* out_resources, size_t capacity,
    size_t* out_count, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (const tightfit_status status = check_handles(scorer, pod, node, error)) return status;
    if (const tightfit_status status = check_array(out_resources, capacity, out_count, error)) {
      return status;
    }
    if (out_explanation == nullptr) return invalid_argument(error, "out_explanation is NULL");
    const Profile& profile = *scorer->profile;
    const PodRow wants(profile, pod->pod);
    const NodeRow has(profile, wants.policy, node->node);
    const NodeExplanation explained = explain_node(wants.policy, has.allocatable.data(),
                                                   has.requested.data(), wants.request.data());
    *out_explanation = {
        .weighted_sum = explained.mean.weighted_sum,
        .weight_sum = explained.mean.weight_sum,
        .score = static_cast<int32_t>(explained.score),
        .rule = wants.number < profile.fit_rules.size() ? static_cast<int32_t>(wants.number) : -1};
    *out_count = explained.resources.size();
    if (explained.resources.size() > capacity) return TIGHTFIT_OK;
    for (const auto& resource : explained.resources) {
      write_resource_score(resource, *out_resources++);
    }
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

}  // namespace tightfit::capi
