// SPDX-License-Identifier: Apache-2.0
// The reasons why a suggestion may be wrong. One that decides keeps every option from being
// recommended, so each caveat here has an effect only if it could reverse the choice.
#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "base/require.hpp"
#include "cluster/scheduler_names.hpp"
#include "explain/not_considered.hpp"
#include "explain/phrases.hpp"
#include "simulate/forecast/forecast.hpp"
#include "simulate/suggest/advice.hpp"
#include "simulate/suggest/search.hpp"

namespace tightfit {
namespace {

// The caveats of the forecast over time, which the placement of all pods afresh does not have.
Caveats caveats_over_time(const Suggestion& suggestion) {
  const Situation& cluster = *suggestion.situation;
  const ProviderRules& provider = provider_rules(cluster.provider);
  Caveats caveats;
  const auto doubt = [&](CaveatKind kind, std::string sentence) {
    caveats.push_back({kind, std::move(sentence), kMayDiffer});
  };
  const NodeAutoscaling& autoscaling = cluster.autoscaling;
  if (suggestion.autoscales() && !autoscaling.is_assumed() && autoscaling.has_threshold()) {
    // Whoever names the autoscaler or its flags says that the others have their defaults.
    add_caveats(caveats, autoscaling.caveats,
                autoscaling.chosen != nullptr && autoscaling.pod == nullptr ? 0 : kAnyEffect);
  }
  if (suggestion.baseline == Baseline::kAssumedAutoscaler) {
    doubt(CaveatKind::kNodeAutoscaler,
          suggestion.period->has_trace
              ? "the input shows no node autoscaler, but this assumes that cluster-autoscaler adds "
                "and removes nodes; pass --autoscaler cluster-autoscaler if it does, and otherwise "
                "--fixed-nodes"
              : "pods are Pending and the input shows no node autoscaler, but this assumes that "
                "cluster-autoscaler adds nodes for them; if nothing does, pass --fixed-nodes");
  }
  // If that autoscaler is on, a part of every option's saving belongs to the baseline.
  if (suggestion.autoscales() && suggestion.baseline == Baseline::kTodaysNodes &&
      provider.hides_autoscaler && suggestion.with_todays_settings.mean >= kWorthwhile) {
    doubt(
        CaveatKind::kNodeAutoscaler,
        fmt::format("no object shows whether the autoscaler of {} is on, and this assumes that it "
                    "is off; if it is on, pass --autoscaler cluster-autoscaler",
                    provider.title));
  }
  if (!autoscaling.flags.scale_down_enabled && autoscaling.running.front()->has_threshold) {
    doubt(CaveatKind::kNodeAutoscaler,
          "cluster-autoscaler removes no node; --autoscaler-flag scale-down-enabled=true shows "
          "what it would save");
  }
  if (const std::int64_t unplaced = suggestion.options.front().unplaced_jobs; unplaced > 0) {
    doubt(CaveatKind::kAssumption,
          fmt::format(
              "the figures leave out {} of the history for which no node can be found; `tightfit "
              "simulate` with this --trace gives the reasons",
              counted(unplaced, "pod")));
  }
  if (const auto& stopping = suggestion.chosen().risks.stopping; !stopping.empty()) {
    doubt(CaveatKind::kAssumption,
          "the figures count on the room of pods that stop running: " + listed_names(stopping, 3));
  }
  if (!suggestion.period) return caveats;
  if (suggestion.without_left_out && suggestion.without_left_out->mean < kWorthwhile &&
      !suggestion.period->is_interval_given) {
    doubt(CaveatKind::kAssumption,
          "the saving needs rollouts of workloads that cannot be restarted safely; if they roll "
          "out anyway, say how often with --rollout-interval");
  }
  if (suggestion.best != 0 &&
      suggestion.tried[suggestion.best].candidate.route == Route::kSecondScheduler &&
      find_unrouted_pods(*cluster.snapshot).are_many_of(suggestion.pods)) {
    doubt(CaveatKind::kAssumption,
          "the forecast packs pods that the chart cannot route, because a webhook gives other pods "
          "of their namespaces to another scheduler");
  }
  return caveats;
}

// Whether the chosen option is still worth a change if each of these pods keeps a whole node.
bool pays_despite(const Suggestion& suggestion, const std::vector<const SnapshotPod*>& pods) {
  const Recommendation& verdict = suggestion.chosen().verdict;
  // A history can bring any number of such pods.
  if (verdict.reason != Recommendation::Reason::kSaves ||
      (suggestion.period && suggestion.period->has_trace)) {
    return false;
  }
  std::map<std::string_view, Money> costs;
  for (const SnapshotNode& node : suggestion.situation->snapshot->nodes) {
    costs[node.name] = monthly_cost(suggestion.forecaster->measurer().prices(), node);
  }
  double margin = (verdict.saving.share.low - kWorthwhile) * suggestion.baseline_monthly;
  for (const SnapshotPod* pod : pods) {
    const auto cost = costs.find(pod->node_name);
    if (cost == costs.end()) return false;
    margin -= static_cast<double>(cost->second);
  }
  return margin > 0;
}

Caveats caveats_of_other_schedulers(const Suggestion& suggestion) {
  const Configuration& today = suggestion.situation->today.configuration;
  std::vector<const SnapshotPod*> pods;
  for (const SnapshotPod& pod : suggestion.situation->snapshot->pods) {
    if (today.takes_all && !belongs_to_node(pod) && pod.scheduler_name != kDefaultScheduler &&
        today.others.contains(pod.scheduler_name)) {
      pods.push_back(&pod);
    }
  }
  Caveats caveats;
  if (pods.empty()) return caveats;
  const Effects effects = pays_despite(suggestion, pods) ? 0 : kAnyEffect;
  for (const SnapshotPod* pod : pods) {
    add_caveats(caveats,
                {{CaveatKind::kAssumption,
                  fmt::format("{} may pack already; this assumes that it scores like {} (-c)",
                              pod->scheduler_name, today.name),
                  kMayDiffer}},
                effects);
  }
  return caveats;
}

}  // namespace

std::vector<Configuration> leading_configurations(const Suggestion& suggestion) {
  TIGHTFIT_REQUIRE(!suggestion.options.empty());
  return {suggestion.situation->today.configuration,
          suggestion.tried[suggestion.lead].candidate.configuration};
}

Caveats suggestion_caveats(const Suggestion& suggestion, const Caveats& of_forecast,
                           bool trusts_input) {
  if (suggestion.options.empty()) return of_forecast;
  const Situation& cluster = *suggestion.situation;
  const Forecaster& forecaster = *suggestion.forecaster;
  const Effects over_time = suggestion.chosen().gives_room() ? 0 : kAnyEffect;
  Caveats caveats = cluster.today.caveats;
  if (suggestion.usual_runs == 1) {
    caveats.push_back({CaveatKind::kSampling,
                       "one run cannot tell a saving or a harm from chance (--runs)", kMayDiffer});
  }
  add_caveats(caveats, of_forecast, over_time);
  add_caveats(caveats, caveats_over_time(suggestion), over_time);
  add_caveats(caveats, study_caveats(forecaster.measurer().scene(), forecaster.pods_to_place(),
                                     leading_configurations(suggestion)));
  add_caveats(caveats, caveats_of_other_schedulers(suggestion));
  // With GKE's profile on there is no option, so there is no choice that a caveat could reverse.
  const bool has_no_choice = suggestion.options.size() == 1 &&
                             cluster.today.source == TodaysScheduler::Source::kPackingProfile;
  for (Caveat& each : caveats) {
    if (has_no_choice || (trusts_input && each.kind == CaveatKind::kNotInInput)) each.effect = 0;
  }
  return caveats;
}

}  // namespace tightfit
