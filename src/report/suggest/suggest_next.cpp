// SPDX-License-Identifier: Apache-2.0
// The commands that apply an option. Each is one that the provider allows.
#include <fmt/format.h>

#include <algorithm>

#include "base/shell_word.hpp"
#include "cluster/workloads.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/forecast_report.hpp"
#include "report/suggest/chart_steps.hpp"
#include "report/suggest/suggest_words.hpp"

namespace tightfit {
namespace {

// Refers to its arguments.
class NextSteps : private ShellSteps {
 public:
  NextSteps(const SuggestView& view, SuggestWords& words)
      : ShellSteps(view, words.next), view_(view), words_(words) {}

  void write() {
    ask_for_input();
    try_provider_profile();
    if (!view_.has_options() || view_.suggestion.choice.chosen == 0) return;
    const Option& chosen = view_.suggestion.chosen();
    if (!words_.recommends()) comment("Take the steps below only if the doubt does not apply.");
    if (view_.folder.empty() && !view_.files.empty()) {
      comment("Run this without --no-files to get the files.");
    }
    change_autoscaler(chosen.changes);
    change_scheduler(chosen);
    if (chosen.changes.removes_nodes && (chosen.changes.candidate == 0 || !view_.period())) {
      comment(chosen.changes.candidate == 0 ? "See which nodes could go right now."
                                            : "See which nodes can go now.");
      add(fmt::format("{} drain{}", view_.program,
                      chosen.changes.candidate == 0 ? view_.flags : view_.live_flags));
    }
    offer_alternative();
  }

 private:
  // Returns null if the candidate's files were not made.
  const SuggestedFiles* files_of(std::size_t candidate) const {
    const auto found = std::ranges::find(view_.files, candidate, &CandidateFiles::candidate);
    return found != view_.files.end() ? &found->made : nullptr;
  }

  void ask_for_input();
  void try_provider_profile();
  void change_autoscaler(const OptionChanges& changes);
  void start_autoscaler();
  void patch_node_pools();
  void compare(const Option& option, const std::string& configuration);
  void change_file(const Candidate& candidate, const SuggestedFiles& made);
  void apply_configuration(const Option& option, const SuggestedFiles& made);
  void restart_and_check(const Candidate& candidate, const SuggestedFiles& made);
  void change_scheduler(const Option& option);
  void offer_alternative();

  const SuggestView& view_;
  SuggestWords& words_;
};

void NextSteps::ask_for_input() {
  if (std::ranges::any_of(view_.caveats, [](const Caveat& each) {
        return each.decides() &&
               (each.kind == CaveatKind::kIncompleteInput || each.kind == CaveatKind::kNotInInput);
      })) {
    comment(!view_.lacks_most_pods
                ? "Make a complete dump and ask again. If nothing is missing, pass "
                  "--assume-complete."
                : "Make a complete dump and ask again.");
    add_for_cluster(kDumpCommand);
  }
  if (std::ranges::count(view_.caveats, karpenter::kMissingPools, &Caveat::subject) > 0) {
    comment("Save Karpenter's objects, and ask again with -f karpenter.json as well.");
    add_for_cluster("kubectl get nodepools,nodeclaims -o json > karpenter.json");
  }
  if (view_.suggestion.needs_history) {
    comment("Record the pods for a day, and end with Ctrl-C.");
    add_for_cluster(kRecordCommand);
    comment("Then ask again.");
    add(fmt::format("{} suggest{}{}{} --trace day.json", view_.program, view_.flags,
                    view_.today.empty() ? "" : " -c ", view_.today));
  }
  const TodaysScheduler& today = view_.options.today;
  if (!view_.has_options() || today.source != TodaysScheduler::Source::kReleaseAssumed) return;
  comment("Save the configuration of the release, and ask again with -c today.yaml.");
  add_for_cluster(fmt::format("kubectl get configmap -n {} {} -o yaml > today.yaml",
                              shell_word(today.release->namespace_name),
                              shell_word(today.release->name + "-config")));
}

void NextSteps::try_provider_profile() {
  const Suggestion& suggestion = view_.suggestion;
  if (suggestion.profile_to_try == 0) return;
  const bool has_more = suggestion.choice.chosen != 0;
  comment(fmt::format(
      "Try the profile of GKE, which needs the autoscaler on each node pool.{}",
      has_more ? " If it saves too little, set it back to balanced, and go on below." : ""));
  add(std::string(view_.provider().packing_command));
  if (has_more) add("");
}

void NextSteps::start_autoscaler() {
  switch (view_.options.provider) {
    case Provider::kGke:
      comment("Turn on the autoscaler for each node pool that does not have it.");
      return add(
          "gcloud container clusters update CLUSTER --enable-autoscaling --node-pool POOL "
          "--min-nodes MIN --max-nodes MAX");
    case Provider::kAks:
      comment("Turn on the autoscaler for each node pool that does not have it.");
      return add(
          "az aks nodepool update -g GROUP --cluster-name CLUSTER -n POOL "
          "--enable-cluster-autoscaler --min-count MIN --max-count MAX");
    case Provider::kOpenShift:
      return comment(
          "Create the ClusterAutoscaler named default with scaleDown enabled, and a "
          "MachineAutoscaler for each machine set.");
    default:
      return comment("Start cluster-autoscaler.");
  }
}

void NextSteps::patch_node_pools() {
  comment(
      "Let Karpenter consolidate nodes that have pods. If a tool such as Helm or Argo CD "
      "manages a NodePool, make the change there.");
  for (const NodePool* pool : pools_to_tune(view_.input.scene.snapshot())) {
    const NodePool changed = *karpenter::consolidating(*pool);
    Json patch;
    Json& disruption = patch["spec"]["disruption"];
    if (changed.consolidation_policy != pool->consolidation_policy) {
      disruption["consolidationPolicy"] = changed.consolidation_policy;
    }
    if (changed.consolidate_after != pool->consolidate_after) {
      disruption["consolidateAfter"] = changed.consolidate_after;
    }
    add_for_cluster(fmt::format("kubectl patch nodepools.karpenter.sh {} --type merge -p '{}'",
                                shell_word(pool->name), patch.dump()));
  }
}

void NextSteps::change_autoscaler(const OptionChanges& changes) {
  if (!view_.period()) return;
  if (changes.tunes_autoscaler && view_.options.has_karpenter()) return patch_node_pools();
  const Provider provider = view_.options.provider;
  const bool is_managed = provider == Provider::kAks || provider == Provider::kOpenShift;
  if (changes.removes_nodes && (is_managed || !changes.tunes_autoscaler)) start_autoscaler();
  if (!changes.tunes_autoscaler) return;
  const std::string flag = fmt::format("scale-down-utilization-threshold={}", kHigherThreshold);
  const SnapshotPod* const pod = view_.options.autoscaling.pod;
  if (is_managed) {
    comment("Raise the autoscaler's threshold.");
    if (provider == Provider::kAks) {
      return add("az aks update -g GROUP -n CLUSTER --cluster-autoscaler-profile " + flag);
    }
    add_for_cluster(
        fmt::format("oc patch clusterautoscaler default --type merge -p "
                    R"('{{"spec":{{"scaleDown":{{"utilizationThreshold":"{}"}}}}}}')",
                    kHigherThreshold));
  } else if (pod != nullptr && workload_name(*pod).kind == "Deployment") {
    comment(fmt::format("Give cluster-autoscaler the flag --{}.", flag));
    add_for_cluster(
        fmt::format("kubectl edit -n {} {}", shell_word(pod->namespace_name),
                    shell_word(fmt::format("deployment/{}", workload_name(*pod).name))));
  } else {
    comment(fmt::format("Start cluster-autoscaler with --{}.", flag));
  }
}

void NextSteps::compare(const Option& option, const std::string& configuration) {
  using Source = TodaysScheduler::Source;
  const Source source = view_.options.today.source;
  // No argument of `compare` names the configuration of a release or of a provider.
  if (source == Source::kRelease || source == Source::kPackingProfile) return;
  // `compare` goes by the saving alone, and another option may be offered for its evictions.
  if (&option != &view_.suggestion.chosen() && !option.scheduler_pays) return;
  // `compare` would let the file place the pods of other schedulers too.
  if (view_.tried(option).candidate.configuration.takes_all !=
      view_.options.today.configuration.takes_all) {
    return;
  }
  // `compare` takes the NodePools as the input has them.
  if (option.changes.tunes_autoscaler && view_.options.has_karpenter()) return;
  std::string command =
      fmt::format("{} compare {} {}{}", view_.program,
                  view_.today.empty() ? "default" : view_.today, configuration, view_.flags);
  if (!view_.period()) {
    command +=
        fmt::format(" --rollouts {}", view_.suggestion.forecaster->scenario().restarts.rounds);
  } else {
    if (!view_.options.trace) command += " --duration " + period_text(view_.period()->duration);
    if (option.changes.tunes_autoscaler) {
      command +=
          fmt::format(" --autoscaler-flag scale-down-utilization-threshold={}", kHigherThreshold);
    }
  }
  comment("See the runs of both scheduler configurations side by side.");
  add(std::move(command));
}

void NextSteps::change_file(const Candidate& candidate, const SuggestedFiles& made) {
  const char* const reader = candidate.needs_plugin ? "tightfit-scheduler" : "kube-scheduler";
  if (candidate.lines_to_add.empty()) {
    comment(fmt::format(
        "The new file differs from today's only in the scoring. Check it, and give it to {} "
        "(docs/tasks/roll-out.md).",
        reader));
    add(fmt::format("{} validate {}", view_.program, path(made.files.front().name)));
  } else {
    comment(fmt::format(
        "Add the lines above to the scheduler's configuration{} (docs/tasks/roll-out.md). With -c "
        "and today's file, suggest makes the edit for you.",
        candidate.needs_plugin ? ", and run tightfit-scheduler with it" : ""));
  }
  if (made.chart) add_chart_steps(made, /*is_other_way=*/true, *this);
}

void NextSteps::apply_configuration(const Option& option, const SuggestedFiles& made) {
  const Candidate& candidate = view_.tried(option).candidate;
  if (candidate.route == Route::kPackingProfile) {
    comment(fmt::format("Let {} pack.", view_.provider().title));
    return add(std::string(view_.provider().packing_command));
  }
  const std::string first = path(made.files.front().name);
  compare(option, first);
  if (!candidate.lines_to_add.empty() && candidate.route != Route::kRelease) {
    const auto place = static_cast<std::size_t>(&option - view_.suggestion.options.data());
    words_.lines_to_add = candidate.lines_to_add;
    words_.lines_heading = fmt::format("Lines to add to the scheduler's configuration for \"{}\"",
                                       words_.rows[place].name);
  }
  switch (candidate.route) {
    case Route::kEksSetting:
      comment("Let EKS pack.");
      return add(fmt::format(
          "aws eks update-cluster-config --name CLUSTER --kube-scheduler-config \"$(cat {})\"",
          first));
    case Route::kAksObject:
      comment("Let AKS take a scheduler configuration.");
      add("az aks update -g GROUP -n CLUSTER --enable-upstream-kubescheduler-user-configuration");
      if (candidate.lines_to_add.empty()) return add_for_cluster("kubectl apply -f " + first);
      // Unlike apply, create never replaces a configuration that we have not seen.
      comment("If the object exists already, add the lines above to its rawConfig instead.");
      return add_for_cluster("kubectl create -f " + first);
    case Route::kSecondScheduler:
    case Route::kRelease:
      return add_chart_steps(made, /*is_other_way=*/false, *this);
    default:
      return change_file(candidate, made);
  }
}

void NextSteps::restart_and_check(const Candidate& candidate, const SuggestedFiles& made) {
  if (made.restarts > 0) {
    const int rounds =
        view_.period() ? 1
                       : static_cast<int>(view_.suggestion.forecaster->scenario().restarts.rounds);
    comment(
        fmt::format("Running pods do not move. When the new configuration is active, restart the "
                    "{} in {}, 4 at "
                    "a time. {}",
                    counted(static_cast<std::int64_t>(made.restarts), "workload"), kRestartList,
                    view_.period() ? "Or wait for their next rollouts, as the forecast does."
                                   : fmt::format("The forecast has {} such restarts.", rounds)));
    std::string command = "bash " + path(kRestartScript);
    if (rounds > 1) command += fmt::format(" --rounds {}", rounds);
    if (made.chart && !made.chart->is_upgrade) {
      command += fmt::format(" --scheduler {}", kChartProfile);
      // The user may have changed the cluster's own scheduler instead.
      if (candidate.route != Route::kSecondScheduler) {
        command +=
            fmt::format(" --if-deployed {}/{}", made.chart->namespace_name, made.chart->name);
      }
    }
    add_for_cluster(command);
  } else {
    comment("Running pods do not move, so the cluster packs as its pods are replaced.");
  }
  comment("Check that no pod stays Pending.");
  add_for_cluster("kubectl get pods -A --field-selector status.phase=Pending");
  if (!made.chart) return;
  comment("With the chart, ask again to see how many pods its scheduler has placed.");
  add(fmt::format("{} suggest{}{} --no-files", view_.program, view_.live_flags,
                  view_.question_flags));
  ShellSteps undo(view_, words_.undo);
  if (words_.undo.empty()) add_undo_steps(*made.chart, undo);
}

void NextSteps::change_scheduler(const Option& option) {
  if (option.changes.candidate == 0) return;
  const SuggestedFiles& made = *files_of(option.changes.candidate);
  apply_configuration(option, made);
  restart_and_check(view_.tried(option).candidate, made);
}

void NextSteps::offer_alternative() {
  const Suggestion& suggestion = view_.suggestion;
  const std::size_t place = suggestion.choice.alternative;
  if (place == 0 || place == suggestion.profile_to_try) return;
  const Option& other = view_.option(place);
  const OptionChanges& chosen = suggestion.chosen().changes;
  const std::size_t candidate = other.changes.candidate;
  const bool has_new_scheduler = candidate != 0 && candidate != chosen.candidate;
  // Its files may have the names of those of the chosen option.
  if (has_new_scheduler && files_of(candidate) == nullptr) return;
  const bool adds = other.changes.includes(chosen);
  add("");
  comment(fmt::format("For the option \"{}\", take these steps {}.", words_.rows[place].name,
                      adds ? "as well" : "instead"));
  if (!adds) {
    change_autoscaler(other.changes);
  } else if (other.changes.tunes_autoscaler && !chosen.tunes_autoscaler) {
    change_autoscaler({.tunes_autoscaler = true});
  }
  if (has_new_scheduler) change_scheduler(other);
}

}  // namespace

void add_next_steps(const SuggestView& view, SuggestWords& words) {
  NextSteps(view, words).write();
}

}  // namespace tightfit
