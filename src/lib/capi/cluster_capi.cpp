// SPDX-License-Identifier: Apache-2.0
// The parts of a score that depend on other nodes than the scored one.
#include <algorithm>
#include <span>
#include <vector>

#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "capi/joined_rules.hpp"
#include "core/domain_rule.hpp"
#include "core/policy.hpp"
#include "core/replica_limits.hpp"
#include "core/replica_rule.hpp"

namespace tightfit::capi {

// Within a namespace, GCC does not take the visibility from the header.
extern "C" {

TIGHTFIT_API tightfit_status tightfit_policy_for_cluster(
    const tightfit_policy* policy, const int64_t* largest, size_t resource_count,
    int32_t ignore_absent, tightfit_policy** out_policy, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_policy(policy)) return invalid_argument(error, "policy is not a policy handle");
    if (largest == nullptr || resource_count != policy->policy.resources.size()) {
      return invalid_argument(error, "largest must have an amount for each resource of the policy");
    }
    if (out_policy == nullptr) return invalid_argument(error, "out_policy is NULL");
    std::shared_ptr<const schedule::Profile> joined;
    if (policy->joined != nullptr) {
      schedule::Profile as_read = *policy->joined;
      as_read.ignores_absent = ignore_absent != 0;
      joined = std::make_shared<const schedule::Profile>(
          profile_for_cluster(as_read, [&](const Policy& own, std::size_t i) {
            return largest[column_named(policy->policy, own.resources[i].name)];
          }));
    }
    *out_policy = new tightfit_policy{
        .policy = for_cluster(policy->policy, {largest, resource_count}, ignore_absent != 0),
        .pods = policy->pods,
        .semantics = policy->semantics,
        .left_out = policy->left_out,
        .joined = joined,
        .live = {}};
    return TIGHTFIT_OK;
  });
}

TIGHTFIT_API tightfit_status tightfit_limit_replicas(const int32_t* max_percents,
                                                     size_t limit_count, int32_t placed,
                                                     const int32_t* counts, size_t count_count,
                                                     uint8_t* scores, size_t node_count,
                                                     tightfit_error* error) noexcept {
  const auto are_within = [](const auto* values, size_t count, int64_t least, int64_t most) {
    return count == 0 ||
           (values != nullptr && std::all_of(values, values + count, [=](int64_t value) {
              return value >= least && value <= most;
            }));
  };
  if (limit_count > kMostReplicaLimits || !are_within(max_percents, limit_count, 1, 100)) {
    return invalid_argument(error, "max_percents must have at most 4 numbers from 1 to 100");
  }
  if (node_count > kMaxRows || !are_within(scores, node_count, 0, kMaxNodeScore)) {
    return invalid_argument(error, "scores must have at most 2^27 numbers from 0 to 100");
  }
  if (placed < 0 || count_count != limit_count * node_count ||
      !are_within(counts, count_count, 0, placed)) {
    return invalid_argument(error,
                            "counts must have a number from 0 to placed for each limit and node");
  }
  limit_replicas({max_percents, limit_count}, placed, {counts, count_count}, {scores, node_count});
  return TIGHTFIT_OK;
}

TIGHTFIT_API tightfit_status tightfit_protect_replicas(const tightfit_replica* pod,
                                                       const tightfit_replica_node* nodes,
                                                       size_t node_count, uint8_t* scores,
                                                       uint8_t* out_second,
                                                       tightfit_error* error) noexcept {
  return tightfit_pack_domains(pod, nodes, nullptr, node_count, nullptr, 0, 0, 0, scores,
                               out_second, error);
}

TIGHTFIT_API tightfit_status tightfit_pack_domains(
    const tightfit_replica* pod, const tightfit_replica_node* nodes,
    const tightfit_packed_node* places, size_t node_count, const tightfit_packed_domain* domains,
    size_t domain_count, int32_t group_size, int32_t group_placed, uint8_t* scores,
    uint8_t* out_second, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (pod == nullptr || pod->lone_nodes < 0 || pod->lone_nodes > pod->placed) {
      return invalid_argument(error, "pod must have 0 <= lone_nodes <= placed");
    }
    if (node_count > kMaxRows || (nodes == nullptr && node_count > 0)) {
      return invalid_argument(error, "nodes must have at most 2^27 nodes");
    }
    std::vector<ReplicaNode> facts(node_count);
    for (size_t i = 0; i < node_count; ++i) {
      const tightfit_replica_node& node = nodes[i];
      if (node.on_node < 0 || node.on_node > node.in_zone || node.in_zone > pod->placed) {
        return invalid_argument(error, "each node must have 0 <= on_node <= in_zone <= placed");
      }
      if (scores != nullptr && scores[i] > kMaxNodeScore) {
        return invalid_argument(error, "scores must be from 0 to 100");
      }
      facts[i] = {node.on_node, node.in_zone, node.is_avoided != 0, node.has_soft_taint != 0,
                  node.is_empty != 0};
    }
    const Replica replica{pod->placed, pod->lone_nodes, pod->is_stateful != 0,
                          pod->only_spreads_itself != 0, pod->spreads_over_zones != 0};
    const size_t place_count = domain_count > 0 ? node_count : 0;
    if (places == nullptr && place_count > 0) return invalid_argument(error, "places is NULL");
    if (domain_count > kMaxRows || (domains == nullptr && domain_count > 0)) {
      return invalid_argument(error, "domains must have at most 2^27 domains");
    }
    if (group_size < 0 || group_placed < 0) {
      return invalid_argument(error, "group_size and group_placed must not be negative");
    }
    DomainQuestion question{group_size, group_placed, {}, {}};
    for (const auto& [peers, owed] : std::span(domains, domain_count)) {
      if (peers < 0 || owed < 0) return invalid_argument(error, "a domain has a negative count");
      question.domains.push_back({peers, owed});
    }
    for (const auto& [domain, slots] : std::span(places, place_count)) {
      if (domain < kOutsideDomains || domain >= std::ssize(question.domains)) {
        return invalid_argument(error, "each place must have -1 <= domain < domain_count");
      }
      question.nodes.push_back({domain, slots});
    }
    std::vector<uint8_t> second(out_second == nullptr ? 0 : node_count);
    if (out_second != nullptr) spread_with_domains(question, replica, facts, second);
    std::vector<uint8_t> ranked(scores, scores + (scores == nullptr ? 0 : node_count));
    if (scores != nullptr) rank_with_domains(question, replica, facts, ranked);
    std::ranges::copy(ranked, scores);
    std::ranges::copy(second, out_second);
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

}  // namespace tightfit::capi
