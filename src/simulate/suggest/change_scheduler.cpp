// SPDX-License-Identifier: Apache-2.0
// Gives the scheduler another configuration, and restarts the workloads.
#include <fmt/format.h>

#include "explain/phrases.hpp"
#include "simulate/forecast/forecast.hpp"
#include "simulate/suggest/device_taint.hpp"
#include "simulate/suggest/scheduler_steps.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {
namespace {

// A scheduler that the user has to run takes more effort than a setting of the one that runs, and
// most if its image has to be built. All of them take more than two tunings together.
int effort_of(const Candidate& candidate) {
  constexpr int kSetting = 3;
  constexpr int kTaintAndTolerations = 5;
  constexpr int kSecondScheduler = 6;
  constexpr int kOwnImage = 9;
  if (candidate.route == Route::kTaint) return kTaintAndTolerations;
  if (candidate.needs_plugin) return kOwnImage;
  return candidate.route == Route::kSecondScheduler ? kSecondScheduler : kSetting;
}

// The action, and what the user changes for it.
std::pair<std::string, std::string> scheduler_action(const Situation& cluster,
                                                     const Candidate& candidate) {
  const std::string policy = candidate.short_name();
  const std::string_view provider = provider_rules(cluster.provider).title;
  const std::string setting = fmt::format("{} setting", provider);
  switch (candidate.route) {
    case Route::kEksSetting:
      return {"set the scoring strategy of EKS to " + policy, setting};
    case Route::kAksObject:
      return {"let AKS schedule with " + policy, setting};
    case Route::kPackingProfile:
      return {fmt::format("turn on the profile {} of {}", policy, provider), setting};
    case Route::kSecondScheduler:
      return {"run a second scheduler with " + policy, "new scheduler"};
    case Route::kRelease:
      return {fmt::format("upgrade the Helm release {} to {}", cluster.today.release->name, policy),
              "chart values"};
    case Route::kTaint:
      return {
          fmt::format("taint the {} with {}", counted(std::ssize(candidate.taint.nodes), "node"),
                      candidate.taint.taint.key),
          "tolerations"};
    default:
      return {"schedule with " + policy, "scheduler"};
  }
}

// `compare` is offered only if its flags can ask for the same forecast.
void add_comparison(const StepContext& context, Procedure& out) {
  const Suggestion& suggestion = context.suggestion;
  const Option& option = context.option;
  const TodaysScheduler& today = suggestion.situation->today;
  const TriedCandidate& tried = suggestion.tried_of(option);
  // No argument names the configuration of a release or of a provider.
  if (context.files.files.empty() || today.source == TodaysScheduler::Source::kRelease ||
      today.source == TodaysScheduler::Source::kPackingProfile) {
    return;
  }
  // `compare` goes by the saving alone, and another option may be offered for its evictions.
  if ((&option != &suggestion.chosen() || option.room.exists()) && !option.scheduler_pays) return;
  if (suggestion.period && suggestion.period->has_fixed_nodes) return;
  // `compare` would let the file place the pods of other schedulers too.
  if (tried.candidate.configuration.takes_all != today.configuration.takes_all) return;
  ToolCall call{.tool = Tool::kCompare,
                .arguments = {{ToolArgument::Kind::kTodaysFile, "default"},
                              path_argument(context.files.files.front().name)}};
  const auto add = [&](const char* flag, const std::string& value) {
    call.arguments.insert(call.arguments.end(), {flag, value});
  };
  if (!suggestion.period) {
    if (!spared_workloads(tried.restarts).empty()) return;
    add("--rollouts", std::to_string(kRestartRounds));
  } else if (!suggestion.period->has_trace) {
    // Rare rollouts hardly show a scheduler in the first days.
    const ForecastSpan& span = *suggestion.period;
    add("--duration", period_text(2 * span.rollout_interval > span.duration ? span.long_duration
                                                                            : span.duration));
  }
  if (suggestion.period && suggestion.period->is_interval_observed &&
      suggestion.period->rollout_interval != Period().rollout_interval) {
    add("--rollout-interval", period_text(suggestion.period->rollout_interval));
  }
  for (const PlannedChange* each : option.changes.list) {
    if (each->traits.role != ChangeRole::kTuning) continue;
    if (each->traits.autoscaler_flag.empty()) return;
    add("--autoscaler-flag", each->traits.autoscaler_flag);
  }
  if (option.costs.size() > suggestion.usual_runs) {
    add("--runs", std::to_string(option.costs.size()));
  }
  out.steps.push_back({"See the runs of both scheduler configurations side by side.", {call}});
}

// With a node autoscaler the workloads roll out by themselves, and a new pod may wait for its node.
UserStep restarts(const StepContext& context, std::string text, std::vector<ToolArgument> flags) {
  const std::optional<ForecastSpan>& period = context.suggestion.period;
  if (period) {
    flags.insert(flags.end(), {"--pending", std::to_string(2 * period->boot / loop::kSecond)});
  }
  return {.text = std::move(text),
          .calls = {{Tool::kRestarter, std::move(flags)}},
          .is_optional = period.has_value()};
}

UserStep restart_step(const StepContext& context, std::int64_t workloads) {
  std::vector<ToolArgument> flags;
  if (!context.suggestion.period) flags = {"--rounds", std::to_string(kRestartRounds)};
  if (context.uses_chart && !context.files.chart->is_upgrade) {
    flags.insert(flags.end(), {"--scheduler", kChartProfile});
  }
  const std::string listed =
      fmt::format("the {} in {}", counted(workloads, "workload"), kRestartList);
  if (context.suggestion.period) {
    return restarts(
        context,
        fmt::format("Wait for your next rollouts, as the forecast does, because running pods do "
                    "not move. Only if you need the saving sooner, restart {}.",
                    listed),
        flags);
  }
  return restarts(context,
                  fmt::format("Running pods do not move. {} {}. The forecast has {} such restarts, "
                              "in which pods stop after about {} (--pod-stop).",
                              context.suggestion.changes_scheduler(context.option)
                                  ? "When the new configuration is active, restart"
                                  : "Restart",
                              listed, kRestartRounds,
                              period_text(context.suggestion.forecaster->scenario().pod_stop)),
                  flags);
}

class ChangeScheduler final : public PlannedChange {
 public:
  ChangeScheduler(ChangeTraits own, const RestartList& restarts)
      : PlannedChange(std::move(own)), spared_(spared_workloads(restarts)) {}

  // In a period the workloads roll out by themselves.
  void alter(Scenario& scenario) const override {
    if (!scenario.period) scenario.spared = spared_;
  }

  void add_steps(const StepContext& context, Procedure& out) const override {
    const auto workloads = std::ranges::count_if(
        context.suggestion.tried_of(context.option).restarts, &ListedWorkload::is_restarted);
    if (traits.candidate != 0) {
      add_comparison(context, out);
      // Only the former configuration spreads the pods, so this comes after its return.
      if (workloads > 0 && context.suggestion.changes_scheduler(context.option)) {
        out.undo.insert(
            out.undo.begin(),
            restarts(context,
                     "Running pods stay where they are until their next rollouts. To place them as "
                     "before now, restart the workloads when the former configuration is active.",
                     {}));
      }
      add_configuration_steps(context, out);
    }
    out.steps.push_back(
        workloads > 0
            ? restart_step(context, workloads)
            : UserStep{"Running pods do not move, so the cluster packs as its pods are replaced."});
    out.steps.push_back(
        {"Check that no pod stays Pending.",
         {{Tool::kKubectl, {"get", "pods", "-A", "--field-selector", "status.phase=Pending"}}}});
    if (!context.uses_chart) return;
    ToolCall again = question_afterwards(Tool::kSuggest, context);
    again.arguments.emplace_back("--no-files");
    out.steps.push_back(
        {"Ask the live cluster how many pods the chart's scheduler has placed.", {again}});
  }

 private:
  std::set<loop::WorkloadIndex> spared_;
};

}  // namespace

OwnedChange change_scheduler(const Suggestion& suggestion, std::size_t candidate) {
  const TriedCandidate& tried = suggestion.tried[candidate];
  ChangeTraits traits{.role = ChangeRole::kPlacement,
                      .effort = 1,
                      .name = "restart",
                      .action = "restart the workloads",
                      .object = "restarts",
                      .candidate = candidate};
  if (candidate != 0) {
    traits.effort = effort_of(tried.candidate);
    traits.needs_image = tried.candidate.needs_plugin;
    if (tried.candidate.route == Route::kTaint) traits.risk = taint_risk(tried.candidate.taint);
    traits.name = tried.candidate.short_name();
    std::tie(traits.action, traits.object) =
        scheduler_action(*suggestion.situation, tried.candidate);
  }
  return std::make_unique<ChangeScheduler>(std::move(traits), tried.restarts);
}

}  // namespace tightfit
