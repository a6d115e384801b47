// SPDX-License-Identifier: Apache-2.0
// Filters and scores pods and nodes that were given by name, one node at a time.
#include <algorithm>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "capi/guard.hpp"
#include "capi/left_out.hpp"
#include "capi/named_handles.hpp"
#include "choice/policy_rows.hpp"
#include "core/node_score.hpp"

namespace tightfit::capi {

namespace {

using schedule::Profile;

static_assert(kMostPolicyColumns == kMaxResources);

tightfit_status check_objects(const tightfit_pod* pod, const tightfit_node* node,
                              tightfit_error* error) {
  if (!is_pod(pod)) return invalid_argument(error, "pod is not a pod handle");
  if (!is_node(node)) return invalid_argument(error, "node is not a node handle");
  return TIGHTFIT_OK;
}

tightfit_status check_handles(const tightfit_scorer* scorer, const tightfit_pod* pod,
                              const tightfit_node* node, tightfit_error* error) {
  if (!is_scorer(scorer)) return invalid_argument(error, "scorer is not a scorer handle");
  return check_objects(pod, node, error);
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

tightfit_status explain_by(const Profile& profile, const tightfit_pod* pod,
                           const tightfit_node* node, tightfit_explanation* out_explanation,
                           tightfit_resource_score* out_resources, size_t capacity,
                           size_t* out_count, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (const tightfit_status status = check_objects(pod, node, error)) return status;
    if (const tightfit_status status = check_array(out_resources, capacity, out_count, error)) {
      return status;
    }
    if (out_explanation == nullptr) return invalid_argument(error, "out_explanation is NULL");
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
  if ((left_out_of_one_node(profile) & TIGHTFIT_LARGEST_NODES) != 0 && !knows_cluster) {
    warnings.emplace_back(
        "The score of a single node depends on the largest nodes of the cluster. Use a table, or "
        "pass the nodes to Scorer::for_cluster, tightfit_scorer_for_cluster or ForCluster.");
  }
  if (!profile.replica_limits.empty()) {
    warnings.emplace_back(
        "The scores leave out replicaLimits, unless you pass the replicas to NodeTable::best, "
        "NodeTable::rank or tightfit_nodes_rank_replica, or in Go to Table.RankReplica.");
  }
  if (has_replica_rule(profile)) {
    warnings.emplace_back(
        "The score of a single node leaves out protectReplicas and avoidNodes. The ranking of a "
        "table applies them.");
  }
  if (!profile.domain_key.empty()) {
    warnings.emplace_back(
        "The scores leave out packDomains, because a table knows no groups of pods. "
        "tightfit_pack_domains applies it to facts that you collect.");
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
  const tightfit_parts left_out = left_out_of_one_node(profile);
  return new tightfit_scorer{.profile = std::make_shared<const Profile>(std::move(profile)),
                             .warnings = std::move(warnings),
                             .warnings_of_source = std::move(of_source),
                             .left_out = left_out};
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
    if (policy->joined != nullptr) {
      profile.fit = policy->joined->fit;
      profile.fit_rules = policy->joined->fit_rules;
      profile.ignores_absent = policy->joined->ignores_absent;
    }
    std::vector<std::string> warnings;
    for (const ResourceSpec& resource : profile.fit.resources) {
      if (!resource.pattern) continue;
      warnings.push_back("The name " + quoted(resource.name) +
                         " stands for several resources, as in TightFitArgs. "
                         "NodeResourcesFit has no such names, so it gives other scores.");
    }
    *out_scorer = new_scorer(std::move(profile), std::move(warnings));
    (*out_scorer)->left_out = tightfit_policy_left_out(policy);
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
    const auto largest_of = [&](const Policy& policy, std::size_t i) {
      std::int64_t largest = 0;
      for (const tightfit_node* node : std::span(nodes, node_count)) {
        largest = std::max(largest, node->node.column(policy, i, as_read->semantics).allocatable);
      }
      return largest;
    };
    const auto profile = std::make_shared<const Profile>(profile_for_cluster(*as_read, largest_of));
    *out_scorer = new tightfit_scorer{
        .profile = profile,
        .warnings = warnings_of(*profile, scorer->warnings_of_source, /*knows_cluster=*/true),
        .warnings_of_source = scorer->warnings_of_source,
        .as_read = as_read,
        .left_out = scorer->left_out & ~TIGHTFIT_LARGEST_NODES};
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API int32_t tightfit_scorer_needs_cluster(const tightfit_scorer* scorer) noexcept {
  return (tightfit_scorer_left_out(scorer) & TIGHTFIT_LARGEST_NODES) != 0 ? 1 : 0;
}

TIGHTFIT_API const char* tightfit_scorer_replica_limit(const tightfit_scorer* scorer, size_t index,
                                                       int32_t* out_max_percent) noexcept {
  if (is_scorer(scorer) && scorer->profile->protects_replicas && index < 2) {
    if (out_max_percent != nullptr) *out_max_percent = 50;
    return index == 0 ? "kubernetes.io/hostname" : "topology.kubernetes.io/zone";
  }
  if (!is_scorer(scorer) || index >= scorer->profile->replica_limits.size()) return nullptr;
  const ReplicaLimit& limit = scorer->profile->replica_limits[index];
  if (out_max_percent != nullptr) *out_max_percent = limit.max_percent;
  return limit.topology_key.c_str();
}

TIGHTFIT_API tightfit_parts tightfit_scorer_left_out(const tightfit_scorer* scorer) noexcept {
  return is_scorer(scorer) ? scorer->left_out : 0;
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
  if (!is_scorer(scorer)) return invalid_argument(error, "scorer is not a scorer handle");
  return explain_by(*scorer->profile, pod, node, out_explanation, out_resources, capacity,
                    out_count, error);
}

TIGHTFIT_API tightfit_status tightfit_nodes_explain(
    const tightfit_nodes* nodes, const tightfit_pod* pod, const tightfit_node* node,
    tightfit_explanation* out_explanation, tightfit_resource_score* out_resources, size_t capacity,
    size_t* out_count, tightfit_error* error) noexcept {
  if (!is_nodes(nodes)) return invalid_argument(error, "nodes is not a handle of nodes");
  return explain_by(nodes->set.profile(), pod, node, out_explanation, out_resources, capacity,
                    out_count, error);
}

}  // extern "C"

}  // namespace tightfit::capi
