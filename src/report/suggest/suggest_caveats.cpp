// SPDX-License-Identifier: Apache-2.0
// The reasons why a suggestion may be wrong. One that decides keeps every option from being
// recommended, so each caveat here has an effect only if it could reverse the choice.
#include <fmt/format.h>

#include <algorithm>

#include "cluster/scheduler_names.hpp"
#include "explain/not_considered.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/job_words.hpp"
#include "report/forecast/recommendation_words.hpp"
#include "report/suggest/suggest_report.hpp"

namespace tightfit {
namespace {

// The caveats of the forecast over time, which the placement of all pods afresh does not have.
Caveats caveats_over_time(const SuggestView& view) {
  const Suggestion& suggestion = view.suggestion;
  Caveats caveats;
  const auto doubt = [&](CaveatKind kind, std::string sentence) {
    caveats.push_back({kind, std::move(sentence), kMayDiffer});
  };
  const NodeAutoscaling& autoscaling = view.options.autoscaling;
  if (view.period() && !autoscaling.is_assumed() && !view.options.has_karpenter()) {
    // Whoever names the autoscaler or its flags says that the others have their defaults.
    add_caveats(caveats, autoscaling.caveats,
                autoscaling.chosen && autoscaling.pod == nullptr ? 0 : kAnyEffect);
  }
  if (suggestion.baseline == Baseline::kAssumedAutoscaler) {
    doubt(CaveatKind::kNodeAutoscaler,
          view.options.trace
              ? "the input shows no node autoscaler, but this assumes that cluster-autoscaler adds "
                "and removes nodes; if it does, pass --autoscaler cluster-autoscaler"
              : "pods are Pending and the input shows no node autoscaler, but this assumes that "
                "cluster-autoscaler adds nodes for them");
  }
  // If that autoscaler is on, a part of every option's saving belongs to the baseline.
  if (view.period() && suggestion.baseline == Baseline::kTodaysNodes &&
      view.provider().hides_autoscaler && suggestion.with_todays_settings.mean >= kWorthwhile) {
    doubt(
        CaveatKind::kNodeAutoscaler,
        fmt::format("no object shows whether the autoscaler of {} is on, and this assumes that it "
                    "is off; if it is on, pass --autoscaler cluster-autoscaler",
                    view.provider().title));
  }
  if (!autoscaling.flags.scale_down_enabled && !view.options.has_karpenter()) {
    doubt(CaveatKind::kNodeAutoscaler,
          "cluster-autoscaler removes no node; --autoscaler-flag scale-down-enabled=true shows "
          "what it would save");
  }
  if (const std::int64_t unplaced = view.option(0).unplaced_jobs; unplaced > 0) {
    doubt(CaveatKind::kAssumption,
          fmt::format("the figures leave out {} of the history for which no node can be found; `{} "
                      "simulate` with this --trace gives the reasons",
                      counted(unplaced, "pod"), view.program));
  }
  const OptionRisks& risks = suggestion.chosen().risks;
  for (const Risk& risk : risks.troubles) {
    if (risk.kind != Risk::Kind::kShortOfPods || 2 * risk.runs <= risks.runs) continue;
    doubt(CaveatKind::kAssumption, "the figures count on the room of pods that stop running: " +
                                       listed_names(risk.workloads, 3));
  }
  return caveats;
}

}  // namespace

Caveats suggest_caveats(const SuggestView& view, bool trusts_input) {
  if (!view.has_options()) {
    return view.suggestion.needs_history
               ? snapshot_of_jobs_caveats(view.input.scene.snapshot(), /*with_remedy=*/false)
               : Caveats();
  }
  const Suggestion& suggestion = view.suggestion;
  const Forecaster& forecaster = *suggestion.forecaster;
  const Configuration& today = view.options.today.configuration;
  const std::vector<Configuration> both = {
      today, suggestion.tried[suggestion.lead].candidate.configuration};
  const Effects over_time =
      suggestion.chosen().verdict.reason == Recommendation::Reason::kPlacesMore ? 0 : kAnyEffect;
  Caveats caveats = view.options.today.caveats;
  add_caveats(caveats, forecast_caveats(forecaster, both), over_time);
  add_caveats(caveats, caveats_over_time(view), over_time);
  add_caveats(caveats, study_caveats(view.input.scene, forecaster.pods_to_place(), both));
  for (const SnapshotPod& pod : view.input.scene.snapshot().pods) {
    if (!today.takes_all || belongs_to_node(pod) || pod.scheduler_name == kDefaultScheduler ||
        !today.others.contains(pod.scheduler_name)) {
      continue;
    }
    add_caveats(caveats,
                {{CaveatKind::kAssumption,
                  fmt::format("{} may pack already; this assumes that it scores like {} (-c)",
                              pod.scheduler_name, today.name),
                  kMayDiffer}});
  }
  // With GKE's profile on there is no option, so there is no choice that a caveat could reverse.
  const bool has_no_choice = suggestion.options.size() == 1 &&
                             view.options.today.source == TodaysScheduler::Source::kPackingProfile;
  for (Caveat& each : caveats) {
    if (has_no_choice || (trusts_input && each.kind == CaveatKind::kNotInInput)) each.effect = 0;
  }
  return caveats;
}

}  // namespace tightfit
