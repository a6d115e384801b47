// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include "cli/forecast_options.hpp"
#include "cli/input_policy.hpp"
#include "cli/manual.hpp"
#include "cli/simulate_options.hpp"
#include "cli/suggest_options.hpp"
#include "cli/suggestion_folder.hpp"
#include "cli/text_file.hpp"
#include "hpa/input/usage_reader.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/autoscaler_words.hpp"
#include "report/forecast/forecast_report.hpp"
#include "report/forecast/job_words.hpp"

namespace tightfit::cli {
namespace {

// The verdict depends on all caveats, also on those of the forecast.
Caveats caveats_of(const Suggestion& suggestion, bool trusts_input) {
  Caveats caveats;
  if (!suggestion.options.empty()) {
    caveats = forecast_caveats(*suggestion.forecaster, leading_configurations(suggestion));
  } else if (suggestion.withheld == Withheld::kNeedsHistory) {
    caveats = snapshot_of_jobs_caveats(*suggestion.situation->snapshot, /*with_remedy=*/false);
  }
  return suggestion_caveats(suggestion, caveats, trusts_input);
}

void describe_period(SuggestView& view) {
  if (!view.has_options() || !view.period()) return;
  const std::optional<Period>& period = view.suggestion.forecaster->scenario().period;
  view.job_assumptions = job_assumptions(*view.cluster().snapshot, *period);
  view.history = history_json(period);
  if (period->has_fixed_nodes) return;
  view.autoscaler_assumptions = autoscaler_assumptions(*period);
}

class SuggestCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "suggest",
        .page = "docs/save.md",
        .group = CommandGroup::kSaving,
        .leads_group = true,
        .summary = "Find what the cluster can save, and write the files that do it",
        .description =
            "Finds what the cluster can save, and writes the files to apply. It forecasts each\n"
            "option that your provider allows: other settings of the node autoscaler, a scheduler\n"
            "configuration that packs pods, and a taint on nodes with GPUs. It recommends the\n"
            "option with the least effort whose lasting gain is not clearly below the best one.\n"
            "If the input has PodMetrics, it also shows requests that pods do not use.\n"
            "\n"
            "The files go into the folder tightfit-suggestion. Its steps.md says how to apply\n"
            "them and how to undo that. Nothing changes in the cluster.\n"
            "\n"
            "Start with this command. Use \"{tightfit} compare\" if you have configurations of\n"
            "your own to judge.",
        .examples =
            "# What can this cluster save?\n"
            "{tightfit} suggest\n"
            "\n"
            "# From saved objects, in money, and from today's scheduler configuration.\n"
            "{tightfit} suggest -f cluster.json --prices prices.csv -c scheduler.yaml\n"
            "\n"
            "# For a cluster that runs jobs, from a recorded day.\n"
            "{tightfit} suggest --trace day.json\n"
            "\n"
            "# As a page to share.\n"
            "{tightfit} suggest -f cluster.json -o html > saving.html\n",
        .arguments = "",
        .common_flags = {"--filename", "--config", "--prices", "--output-dir", "--output"}};
  }

  void define(CLI::App& app) override {
    app_ = &app;
    cluster_.define_source(app, "piped input, or else the live cluster through kubectl");
    between(app.add_option("--runs,--orders", search_.orders,
                           "Make at most N runs of each forecast. Default: 3 to 11, by the size of "
                           "the cluster, and up to 101 if a harm may be chance.")
                ->type_name("N")
                ->group("Forecast"),
            1, 10'000);
    filled(app.add_option("--rollout-interval", rollout_interval_,
                          "Assume that each workload rolls out this often. 0 means never. Default: "
                          "by the ages of the ReplicaSets, or else 2d.")
               ->type_name("DURATION")
               ->group("Forecast"));
    filled(app.add_option("--pod-stop", pod_stop_, kPodStopHelp)
               ->type_name("DURATION")
               ->group("Forecast"));
    app.add_flag("--delete-emptydir-data", search_.loses_empty_dirs,
                 "Also restart workloads whose pods have emptyDir volumes. Their data is lost.")
        ->group("Forecast");
    filled(app.add_option("-c,--config", search_.today,
                          "Start from this scheduler configuration, which the cluster uses today. "
                          "Default: that of tightfit's Helm chart if it is installed, or else "
                          "kube-scheduler's defaults.")
               ->type_name("FILE")
               ->group("Configuration"));
    std::vector<std::string> targets = target_names();
    for (const std::string& name : provider_names()) {
      if (std::ranges::count(targets, name) == 0) targets.push_back(name);
    }
    only(app.add_option("--target", search_.target,
                        "Offer only what this provider or this version of kube-scheduler allows. "
                        "Default: the provider that the nodes show.")
             ->type_name("PLATFORM")
             ->group("Configuration"),
         targets, [](std::string_view name) { return parse_target(name).has_value(); });
    search_.trace.define(app);
    search_.autoscaler.define(app);
    app.add_flag("--fixed-nodes", search_.has_fixed_nodes,
                 "Assume that no node autoscaler can run. The gain is then Pending pods that "
                 "start, usable GPUs and free nodes.")
        ->excludes("--autoscaler")
        ->excludes("--autoscaler-flag")
        ->group("Node autoscaler");
    app.add_flag("--keep-threshold", search_.keeps_threshold,
                 "Do not suggest a higher scale-down utilization threshold.")
        ->group("Node autoscaler");
    prices_.define(app);
    add_formats(app, {"table", "wide", "json", "yaml", "html", "svg"});
    filled(
        app.add_option("--output-dir", folder_,
                       "Write the files into this folder. Replaced files are kept in its .earlier. "
                       "Default: tightfit-suggestion.")
            ->type_name("FOLDER")
            ->group("Output"));
    app.add_flag("--no-files", writes_none_, "Write no files.")
        ->excludes("--output-dir")
        ->group("Output");
    filled(app.add_option("--cluster-name", name_,
                          "Show this name of the cluster on the HTML page. Default: a name from "
                          "--context, from a node label, or from -f.")
               ->type_name("NAME")
               ->group("Output"));
  }

  Outcome run(Invocation& invocation) override {
    RETURN_IF_FAILED(cluster_.check(search_.today == "-"));
    if (!rollout_interval_.empty()) {
      if (search_.has_fixed_nodes && app_->count("--trace") == 0) {
        return Failure{ExitCode::kUsage,
                       {"--rollout-interval excludes --fixed-nodes, unless there is a --trace"}};
      }
      RETURN_IF_FAILED(
          read_rollout_interval(rollout_interval_, search_.rollout_interval.emplace()));
    }
    RETURN_IF_FAILED(read_pod_stop(pod_stop_, search_.pod_stop));
    ASSIGN_OR_RETURN(prices, prices_.load());
    search_.choose_release(invocation);

    hpa::Cluster& cluster = keep_until_exit(hpa::Cluster());
    const auto read = [&](const SnapshotInputs& inputs, Semantics semantics, Progress* progress) {
      cluster = hpa::read_with_usage(inputs, semantics, progress);
      return std::move(cluster.objects);
    };
    ASSIGN_OR_RETURN(snapshot, cluster_.read(invocation, read));
    cluster.objects = std::move(snapshot);
    if (cluster.objects.nodes.empty()) return no_nodes(cluster_.inputs);
    ASSIGN_OR_RETURN(found, search_.search(cluster.objects, prices, invocation));
    const Suggestion& suggestion = found->suggestion;
    if (found->input->placement.measurer().scene().asked_count() == 0 && !found->trace) {
      return Failure{ExitCode::kUnreadable,
                     {with_dump_command("the input has no pods that could move")}};
    }

    const IdleRequests idle = find_idle_requests(cluster);
    const Caveats caveats = caveats_of(suggestion, invocation.assume_complete);
    const Advice advice = make_advice(
        suggestion, idle, qualify_outcome(Answer{.caveats = caveats}, invocation).value().caveats);
    SuggestView view{.suggestion = suggestion,
                     .advice = advice,
                     .idle = idle,
                     .prices = found->input->measurer.prices(),
                     .provider_evidence = found->provider_evidence,
                     .own_caveats = caveats,
                     .cluster_name = cluster_name(cluster.objects),
                     .question = {invocation.program, given_flags()},
                     .locate_page = locate_manual_page};
    describe_period(view);
    if (!writes_none_) RETURN_IF_FAILED(write_suggestion(folder_, view));
    return suggest_report(view, invocation.style);
  }

 private:
  std::string cluster_name(const Snapshot& snapshot) const {
    if (!name_.empty()) return name_;
    if (!cluster_.inputs.context.empty()) return cluster_.inputs.context;
    for (const std::string_view key :
         {"alpha.eksctl.io/cluster-name", "kubernetes.azure.com/cluster"}) {
      const std::string_view name = value_at(snapshot.nodes.front().labels, key);
      if (!name.empty()) return std::string(name);
    }
    const std::vector<std::string>& files = cluster_.inputs.files;
    return files.empty() || is_open_file(files.front()) ? "This cluster" : files.front();
  }

  // A new flag is repeated in the steps without a line here, unless it is one of the output.
  std::vector<AskedQuestion::Flag> given_flags() const {
    std::vector<AskedQuestion::Flag> flags;
    for (const CLI::App* app = app_; app != nullptr; app = app->get_parent()) {
      for (const CLI::Option* option : app->get_options()) {
        if (option->count() == 0 || option->get_lnames().empty()) continue;
        const std::string name = option->get_snames().empty() ? "--" + option->get_lnames().front()
                                                              : "-" + option->get_snames().front();
        if (option->get_group() == "Output" || name == "-v" || name == "--color") continue;
        if (option->get_expected_min() == 0) {
          if (has_flag(*app, name)) flags.push_back({name, std::nullopt});
          continue;
        }
        for (const std::string& value : option->results()) flags.push_back({name, value});
      }
    }
    return flags;
  }

  const CLI::App* app_ = nullptr;
  InputOptions cluster_;
  PriceOptions prices_;
  SuggestOptions search_;
  std::string folder_;
  std::string name_;
  std::string rollout_interval_;
  std::string pod_stop_;
  bool writes_none_ = false;
};

const Registered<SuggestCommand> kSuggestCommand;

}  // namespace
}  // namespace tightfit::cli
