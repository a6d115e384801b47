// SPDX-License-Identifier: Apache-2.0
#include "report/replica_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <string_view>

#include "schedule/plugins/plugins.hpp"

namespace tightfit {
namespace {

std::string replica_share_text(const ReplicaShare& share, std::string_view node) {
  const std::string& key = share.limit->topology_key;
  return fmt::format("{}{} would have {} of the workload's {} replicas, and the limit is {}.",
                     key == schedule::kHostnameKey ? "" : "The " + key + " of ", node,
                     share.in_domain, share.replicas, share.most);
}

}  // namespace

std::string replica_limit_text(const SnapshotCluster& cluster, const PodAnswer& answer) {
  const Placement& placement = answer.placement;
  if (!placement.placed() || answer.fit.empty()) return "";
  const auto fit = [&](std::size_t rank) -> const FitArithmetic& {
    return answer.fit[placement.ranking[rank]];
  };
  const auto name = [&](std::size_t rank) { return cluster.node(placement.node(rank)).name; };
  const std::vector<ReplicaShare>& own = fit(0).shares;
  for (const ReplicaShare& share : own) {
    // In a cluster with one zone, all nodes exceed the limit for zones, which is no news.
    if (!share.is_exceeded() || share.limit->topology_key != schedule::kHostnameKey) continue;
    return "The pod exceeds replicaLimits, which are only a preference. " +
           replica_share_text(share, name(0));
  }
  std::size_t best = 0;
  for (std::size_t rank = 1; rank < answer.fit.size(); ++rank) {
    if (fit(rank).score_by_resources > fit(best).score_by_resources) best = rank;
  }
  if (fit(best).node.score >= fit(0).node.score) return "";
  for (std::size_t i = 0; i < own.size(); ++i) {
    const ReplicaShare& share = fit(best).shares[i];
    if (!share.is_exceeded() || own[i].is_exceeded()) continue;
    return fmt::format("By its resources {} is the best node, but it exceeds replicaLimits. {}",
                       name(best), replica_share_text(share, name(best)));
  }
  return "";
}

void add_replica_arithmetic(const FitArithmetic& fit, Answer& out) {
  for (const ReplicaShare& share : fit.shares) {
    const bool is_node = share.limit->topology_key == schedule::kHostnameKey;
    out.say(replica_share_text(share, is_node ? "This node" : "this node"));
  }
  if (fit.node.score == fit.score_by_resources) return;
  out.say(fmt::format(
      "replicaLimits put nodes within a limit first, which changes the score from {} to {}.",
      fit.score_by_resources, fit.node.score));
}

void add_replica_members(const FitArithmetic& fit, Json& node) {
  for (const ReplicaShare& share : fit.shares) {
    node["replicaLimits"].push_back({{"topologyKey", share.limit->topology_key},
                                     {"replicas", share.replicas},
                                     {"replicasInDomain", share.in_domain},
                                     {"maxReplicasInDomain", share.most}});
  }
}

}  // namespace tightfit
