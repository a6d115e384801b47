// SPDX-License-Identifier: Apache-2.0
#include "explain/compat/fit_ranking.hpp"

#include <algorithm>
#include <utility>

#include "api/pod_request.hpp"
#include "explain/request_explanation.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {

namespace {

// Of resources and of containers. Each trial of the search adds up all requests again.
constexpr std::size_t kMostSearched = 32;

// Why find_counterfactuals() cannot be used; "" if it can.
std::string search_limit(const FitTrials& trials, const schedule::Profile& profile) {
  const auto& specs = trials.unchanged().policy.resources;
  const auto is_own = [](const ResourceSpec& spec) {
    return spec.pattern || !is_upstreams(spec.strategy);
  };
  if (!profile.fit_rules.empty() || std::any_of(specs.begin(), specs.end(), is_own)) {
    return "the strategies, patterns and rules of TightFitArgs";
  }
  const schedule::Devices* const devices = trials.cluster().devices().objects();
  if (devices != nullptr && !devices->classes.empty()) return "clusters with DRA devices";
  if (!profile.scarce_node_labels.empty()) return "scarceNodeLabels";
  if (!profile.replica_limits.empty()) return "replicaLimits";
  if (has_replica_rule(profile)) return "protectReplicas or avoidNodes";
  if (!profile.domain_key.empty()) return "packDomains";
  const Pod& pod = trials.pod();
  if (std::max({specs.size(), trials.unchanged().filtered.size(),
                pod.containers.size() + pod.init_containers.size()}) > kMostSearched) {
    return "more than " + std::to_string(kMostSearched) + " resources or containers";
  }
  return "";
}

std::vector<std::string> fit_notes(schedule::Cluster& cluster, const SnapshotPod& pod,
                                   const schedule::Profile& profile) {
  std::vector<std::string> notes;
  if (!has_filter(profile, schedule::Plugin::kNodeResourcesFit)) {
    notes.emplace_back("NodeResourcesFit does not filter in this profile");
  }
  if (!score_weight(profile, schedule::Plugin::kNodeResourcesFit)) {
    notes.emplace_back("NodeResourcesFit does not score in this profile");
  }
  if (has_pod_level_resource(pod.pod.requests) && profile.semantics < Semantics::k138) {
    notes.emplace_back("spec.resources does not count for scores before Kubernetes 1.38");
  }
  const auto& specs = fit_policy(profile, pod).resources;
  const auto& nodes = cluster.order();
  for (const schedule::ScalarAmount& request : pod.filter_request.scalars) {
    if (request.amount == 0) continue;
    const schedule::ResourceId id = cluster.facts().resource_id(request.name);
    if (pod.devices == 0 && std::none_of(nodes.begin(), nodes.end(), [&](schedule::NodeId node) {
          return cluster.allocatable(node, id) > 0;
        })) {
      notes.push_back("no node has " + request.name + ", which the pod requests");
    }
    if (std::none_of(specs.begin(), specs.end(), [&](const ResourceSpec& spec) {
          return matches_name(spec.name, request.name);
        })) {
      notes.push_back("the pod requests " + request.name +
                      ", which the scoring strategy does not list");
    }
  }
  for (std::string& note : request_notes(pod.pod, profile.semantics)) {
    notes.push_back(std::move(note));
  }
  return notes;
}

void find_runner_up(const FitTrials& trials, FitRanking& ranking) {
  const auto& all = ranking.candidates;
  auto next = std::find_if(all.begin(), all.end(), [&](const auto& one) {
    return one.fit.node.score < all.front().fit.node.score;
  });
  ranking.winners = static_cast<std::size_t>(next - all.begin());
  if (next == all.end()) {
    next = std::find_if(all.begin(), all.end(), [&](const auto& one) {
      return !trials.are_alike(one.node, all.front().node, trials.unchanged());
    });
  }
  if (next != all.end()) ranking.runner_up = static_cast<std::size_t>(next - all.begin());
}

}  // namespace

FitRanking rank_by_fit(SnapshotCluster& cluster, const SnapshotPod& pod,
                       const schedule::Profile& profile) {
  const PodAside aside(cluster, pod);
  const FitTrials trials(cluster, pod, profile);
  std::vector<schedule::NodeId> nodes = cluster.scheduled().order();
  std::sort(nodes.begin(), nodes.end(), [&](schedule::NodeId a, schedule::NodeId b) {
    return cluster.node(a).name < cluster.node(b).name;
  });
  FitRanking ranking;
  std::vector<schedule::NodeId> feasible;
  for (const schedule::NodeId node : nodes) {
    if (auto shortages = trials.shortages(node, trials.unchanged()); !shortages.empty()) {
      ranking.filtered.push_back({node, std::move(shortages)});
    } else {
      feasible.push_back(node);
    }
  }
  auto& candidates = ranking.candidates;
  for (FitArithmetic& fit : fit_arithmetic(cluster.scheduled(), profile, pod, feasible)) {
    candidates.push_back({feasible[candidates.size()], std::move(fit)});
  }
  std::stable_sort(candidates.begin(), candidates.end(), [](const auto& a, const auto& b) {
    return a.fit.node.score > b.fit.node.score;
  });
  ranking.notes = fit_notes(cluster.scheduled(), pod, profile);
  ranking.winners = candidates.size();
  if (score_weight(profile, schedule::Plugin::kNodeResourcesFit)) find_runner_up(trials, ranking);
  if (!ranking.runner_up) return ranking;
  if (const std::string limit = search_limit(trials, profile); !limit.empty()) {
    ranking.notes.push_back("counterfactuals are not searched for " + limit);
  } else {
    ranking.counterfactuals =
        find_counterfactuals(trials, candidates.front().node, candidates[*ranking.runner_up].node);
  }
  return ranking;
}

}  // namespace tightfit
