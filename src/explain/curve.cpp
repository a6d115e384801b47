// SPDX-License-Identifier: Apache-2.0
#include "explain/curve.hpp"

#include <map>
#include <utility>

#include "base/names.hpp"
#include "core/arithmetic.hpp"
#include "core/node_score.hpp"
#include "core/strategies.hpp"
#include "schedule/plugins/resource_columns.hpp"

namespace tightfit {
namespace {

// The allocatable and the used amounts, by the policy's resources.
struct Use {
  schedule::NodeId node = schedule::kNoNode;
  std::vector<std::int64_t> allocatable;
  std::vector<std::int64_t> requested;
};

// As if a pod with these requests were on each of the nodes.
std::vector<Use> uses(const schedule::Columns& columns, const SnapshotCluster& cluster,
                      const std::vector<schedule::NodeId>& nodes,
                      const std::vector<std::int64_t>& pod_request,
                      const schedule::DeviceColumns& devices) {
  std::vector<Use> all;
  for (const schedule::NodeId node : nodes) {
    Use& use = all.emplace_back();
    use.node = node;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      use.allocatable.push_back(
          schedule::allocatable_amount(cluster.scheduled(), node, columns[i], devices));
      use.requested.push_back(
          saturating_add(schedule::allocated_amount(cluster.scheduled(), node, columns[i],
                                                    /*non_zero=*/true, devices),
                         devices.request(cluster.scheduled(), node, columns[i], pod_request[i])));
    }
  }
  return all;
}

// Sets the scores for a node as large as the largest one.
void draw_line(ResourceSpec spec, Curve& curve) {
  if (spec.strategy == ScoringStrategyType::kBestFit) spec.largest_node = kMaxUtilization;
  for (std::int64_t percent = 0; percent <= kMaxUtilization; ++percent) {
    curve.scores[static_cast<std::size_t>(percent)] =
        spec.strategy == ScoringStrategyType::kPairing
            ? pairing(percent, 0)
            : score_resource(spec, {kMaxUtilization, percent, 0}).score;
  }
}

// Where a node with these amounts is on the curve.
std::pair<std::int64_t, std::int64_t> place_on(const ResourceSpec& spec,
                                               const ResourceAmounts& amounts,
                                               std::int64_t companions) {
  const std::int64_t score = score_resource(spec, amounts, companions).score;
  if (spec.strategy == ScoringStrategyType::kPairing) return {kMaxNodeScore - score, score};
  return {utilization_percent(amounts.allocated, amounts.allocatable), score};
}

// `in_units`: the policy for the amounts of `nodes`.
std::vector<Curve> draw(const Policy& policy, const Policy& in_units,
                        const SnapshotCluster& cluster, const std::vector<Use>& nodes,
                        const std::vector<bool>& left_out) {
  std::vector<Curve> curves;
  for (std::size_t i = 0; i < policy.resources.size(); ++i) {
    if (policy.resources[i].strategy == ScoringStrategyType::kCompanion) continue;
    if (in_units.resources[i].absent && cluster.scheduled().node_count() > 0) continue;
    Curve& curve = curves.emplace_back();
    curve.spec = &policy.resources[i];
    ResourceSpec spec = in_units.resources[i];
    spec.scalar = spec.absent = false;
    draw_line(spec, curve);
    if (left_out[i]) continue;
    std::map<std::pair<std::int64_t, std::int64_t>, std::vector<std::string>> places;
    for (const Use& use : nodes) {
      if (use.allocatable[i] == 0) {
        ++curve.absent;
        continue;
      }
      const auto amounts = [&use](std::size_t resource) {
        return ResourceAmounts{use.allocatable[resource], use.requested[resource], 0};
      };
      places[place_on(spec, amounts(i), free_companions(policy, amounts))].push_back(
          cluster.node(use.node).name);
    }
    for (auto& [place, names] : places) {
      curve.dots.push_back({place.first, place.second, std::move(names)});
    }
  }
  return curves;
}

}  // namespace

std::vector<Curve> resource_curves(const schedule::Profile& profile, SnapshotCluster& cluster) {
  std::vector<Curve> curves;
  const schedule::DeviceColumns devices(cluster.scheduled(), profile);
  const auto add = [&](const Policy& policy, const schedule::FitRule* rule) {
    const schedule::Columns columns = schedule::columns_of(policy, {}, cluster.scheduled().facts());
    const std::vector<std::int64_t> nothing(columns.size());
    for (Curve& curve :
         draw(policy,
              policy_in_cluster(cluster.scheduled(), profile, nullptr, policy, columns, devices),
              cluster, uses(columns, cluster, cluster.scheduled().order(), nothing, devices),
              std::vector<bool>(columns.size()))) {
      // Pods that request a scarce resource are not scored by it.
      const bool unused = curve.spec->strategy == ScoringStrategyType::kScarce && rule != nullptr &&
                          matches_name(curve.spec->name, rule->pods.requests);
      if (unused) continue;
      curve.rule = rule;
      curves.push_back(std::move(curve));
    }
  };
  for (const schedule::FitRule& rule : profile.fit_rules) add(rule.policy, &rule);
  add(profile.fit, nullptr);
  return curves;
}

std::vector<Curve> resource_curves(SnapshotCluster& cluster, const Placement& placement) {
  const Policy& policy = schedule::fit_policy(*placement.profile, placement.asked);
  schedule::PodFacts& facts = cluster.scheduled().facts();
  const schedule::DeviceColumns devices(cluster.scheduled(), *placement.profile, placement.asked);
  const schedule::Columns columns =
      schedule::columns_of(policy, placement.asked.score_request, facts);
  const std::vector<std::int64_t> request =
      schedule::requested_amounts(columns, placement.asked.score_request, facts);
  std::vector<bool> left_out;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    left_out.push_back(is_left_out(policy.resources[i], request[i]));
  }
  return draw(policy,
              policy_in_cluster(cluster.scheduled(), *placement.profile, &placement.asked, policy,
                                columns, devices),
              cluster, uses(columns, cluster, placement.account.feasible, request, devices),
              left_out);
}

}  // namespace tightfit
