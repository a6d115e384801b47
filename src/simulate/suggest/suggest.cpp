// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/suggest.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "cluster/job_share.hpp"
#include "disruption/drain/drain.hpp"
#include "simulate/suggest/device_taint.hpp"
#include "simulate/suggest/horizons.hpp"
#include "simulate/suggest/search.hpp"

namespace tightfit {
namespace {

// Only clouds set these labels on every node.
bool could_have_autoscaler(const Snapshot& snapshot) {
  return std::ranges::any_of(snapshot.nodes, [](const SnapshotNode& node) {
    return !zone_name(node).empty() || !node_group(node).empty() ||
           !value_at(node.labels, "node.kubernetes.io/instance-type").empty();
  });
}

Scenario scenario_for(const SuggestionInput& input, const SuggestionOptions& options,
                      bool needs_history) {
  Scenario scenario;
  scenario.pod_stop = options.pod_stop;
  const NodeAutoscaling& autoscaling = options.situation.autoscaling;
  const bool has_no_autoscaler =
      options.has_fixed_nodes ||
      (!autoscaling.flags.scale_down_enabled && !autoscaling.consolidates()) ||
      (autoscaling.is_assumed() && !could_have_autoscaler(input.scene.snapshot()));
  if (needs_history || (has_no_autoscaler && !options.trace)) {
    // No workload restarts until a change says so.
    scenario.restarts.rounds = kRestartRounds;
    const auto all =
        restartable_workloads(input.cluster.state, options.situation.today.configuration);
    scenario.spared.insert(all.begin(), all.end());
    return scenario;
  }
  Period& period = scenario.period.emplace();
  period.duration = (is_large(input, options) ? 4 : 7) * loop::Millis{24} * loop::kHour;
  period.trace = options.trace;
  if (period.trace) {
    period.duration =
        std::max(loop::kMinute, period.trace->trace->end - period.trace->trace->begin);
  }
  // A rare rollout does the same harm as a frequent one, so the search must see one of each
  // workload.
  const auto observed = observed_rollout_interval(input.scene.snapshot());
  period.rollout_interval = options.rollout_interval.value_or(
      std::min(period.rollout_interval, observed.value_or(period.rollout_interval)));
  period.autoscaling = autoscaling;
  period.has_fixed_nodes = options.has_fixed_nodes;
  return scenario;
}

ForecastSpan span_of(const Period& period, const SuggestionInput& input,
                     const SuggestionOptions& options) {
  const auto observed = observed_rollout_interval(input.scene.snapshot());
  ForecastSpan span{.duration = period.duration,
                    .rollout_interval = options.rollout_interval.value_or(
                        observed.value_or(period.rollout_interval)),
                    .boot = period.boot,
                    .is_interval_given = options.rollout_interval.has_value(),
                    .has_trace = period.trace.has_value(),
                    .has_history = period.history() != nullptr,
                    .has_fixed_nodes = period.has_fixed_nodes,
                    .is_interval_observed = observed && !options.rollout_interval,
                    .searched_interval = period.rollout_interval};
  // Nodes go when rollouts happen to thin them out, which takes many rollouts of each workload.
  constexpr loop::Millis kLongest = loop::kHour * 24 * 90;
  constexpr std::int64_t kPodsOfAllRollouts = 15'000;
  const std::int64_t rollouts = std::clamp<std::int64_t>(
      kPodsOfAllRollouts / (1 + std::ssize(input.scene.snapshot().pods)), 7, 30);
  if (!period.trace) {
    span.long_duration =
        std::clamp(rollouts * span.rollout_interval, 2 * period.duration, kLongest);
  }
  return span;
}

std::vector<std::string> drainable_nodes(const SuggestionInput& input,
                                         const SuggestionOptions& options) {
  const DrainRules rules{.delete_emptydir_data = options.loses_empty_dirs,
                         .autoscaling = &options.situation.autoscaling};
  const DrainPlan plan = plan_drain(input.scene, options.situation.today.configuration,
                                    input.measurer.prices(), rules);
  std::vector<std::string> names;
  for (const DrainedNode& each : plan.nodes) {
    if (each.holds.empty()) names.push_back(input.scene.node(each.node).name);
  }
  return names;
}

// Adds the candidates of all routes to Suggestion::tried, and returns their places by route. A
// policy that an easier route offers is not tried again.
std::vector<Policies> add_candidates(const SuggestionInput& input, const SuggestionOptions& options,
                                     Suggestion& made) {
  std::vector<Policies> routes;
  for (const Route route : options.routes) {
    auto candidates = make_candidates(input.scene.snapshot(), made.by_nodes, input.placement.sets(),
                                      options.situation.today, route, options.situation.semantics);
    if (!candidates.ok()) {
      made.scheduler_problem = candidates.status();
      continue;
    }
    const auto earlier = static_cast<std::ptrdiff_t>(made.tried.size());
    Policies policies;
    for (std::vector<Candidate>& variants : candidates.value()) {
      const auto is_same = [&](const TriedCandidate& each) {
        return each.candidate.policy == variants.front().policy;
      };
      if (std::any_of(made.tried.begin() + 1, made.tried.begin() + earlier, is_same)) continue;
      policies.emplace_back();
      for (Candidate& candidate : variants) {
        policies.back().push_back(made.tried.size());
        made.tried.push_back({std::move(candidate)});
      }
    }
    if (!policies.empty()) routes.push_back(std::move(policies));
  }
  return routes;
}

std::map<std::string, std::int64_t> groups_at_minimum(const SuggestionInput& input,
                                                      const ClusterAutoscalerFlags& flags) {
  const loop::ClusterState& state = input.cluster.state;
  std::map<std::string, std::int64_t> sizes;
  for (schedule::NodeId id = 0; id < state.nodes().size(); ++id) {
    ++sizes[input.groups.group_of(id, state.nodes()[id])];
  }
  std::map<std::string, std::int64_t> groups;
  for (const auto& [group, least] : flags.min_sizes) {
    if (least > 1 && sizes[group] > 0 && sizes[group] <= least) groups[group] = least;
  }
  return groups;
}

}  // namespace

SuggestionInput::SuggestionInput(const Snapshot& snapshot, const Prices& prices,
                                 Semantics semantics)
    : scene(snapshot, {}),
      measurer(scene, prices),
      cluster(scene, {}, prices, semantics),
      groups(scene, prices, {}),
      placement(snapshot) {}

Result<Suggestion, std::string> make_suggestion(const SuggestionInput& input,
                                                const SuggestionOptions& options) {
  const Snapshot& snapshot = input.scene.snapshot();
  const loop::ClusterState& state = input.cluster.state;
  Suggestion made{.situation = &options.situation,
                  .nodes = state.nodes().size(),
                  .pods = state.pods().size(),
                  .pending = state.counts().waiting,
                  .taken = input.cluster.taken,
                  .by_nodes = suggest_policy(snapshot)};
  made.fill = input.measurer.fill(nodes_now(input.scene));
  const bool lacks_pods = options.situation.lacks_most_pods;
  if (!options.wants_one_file &&
      (lacks_pods || provider_rules(options.situation.provider).bills_requests)) {
    made.withheld = lacks_pods ? Withheld::kLacksPods : Withheld::kBillsRequests;
    return made;
  }
  made.tried.push_back({unchanged_candidate(
      options.situation.today,
      options.routes.empty() ? Route::kSchedulerFile : options.routes.front())});
  std::vector<Policies> routes = add_candidates(input, options, made);
  if (input.placement.measurer().scene().asked_count() == 0 && !options.trace) {
    if (!routes.empty()) made.tried.erase(made.tried.begin());
    made.tried.erase(made.tried.begin() + 1, made.tried.end());
    return made;
  }

  if (options.trace && options.trace->trace->end - options.trace->trace->begin > kLongestPeriod) {
    return std::string("--trace: it must not span more than 92 days");
  }
  made.needs_history = !options.trace && has_many_ending_pods(snapshot);
  made.forecaster = std::make_shared<Forecaster>(input.measurer, input.cluster, input.groups,
                                                 scenario_for(input, options, made.needs_history));
  if (const Status status = check_scenario(*made.forecaster); !status.ok()) return status.message;
  made.usual_runs = options.runs > 0 ? options.runs : made.forecaster->default_runs();
  if (const std::optional<Period>& period = made.forecaster->scenario().period) {
    made.period = span_of(*period, input, options);
    made.at_minimum = groups_at_minimum(input, period->autoscaling.flags);
  }
  if (auto taint = options.wants_one_file ? std::nullopt : taint_candidate(input.scene, made)) {
    routes.push_back({{made.tried.size()}});
    made.tried.push_back({std::move(*taint)});
  }
  search_options(input, options, routes, made);
  if (options.wants_one_file) return made;
  if (made.choice.chosen == 0 || !made.period) made.drainable = drainable_nodes(input, options);
  // That more pods get a node can be told without a history.
  if (made.needs_history && made.choice.chosen == 0) {
    made.withheld = Withheld::kNeedsHistory;
    made.options.clear();
    made.choice = {};
  }
  return made;
}

}  // namespace tightfit
