// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "base/time.hpp"
#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/doubt_warning.hpp"
#include "cli/forecast_options.hpp"
#include "cli/log.hpp"
#include "cli/simulate_options.hpp"
#include "report/cluster_report.hpp"
#include "simulate/simulation.hpp"

namespace tightfit::cli {

namespace {

class SimulateCommand final : public Command {
 public:
  CommandText text() const override {
    return {"simulate",
            CommandGroup::kPlacement,
            "Show where all waiting pods would go, or all pods if they were placed again",
            "Places the waiting pods one after another, as kube-scheduler would, with the pods\n"
            "of manifests if there are any. Each pod sees the ones that were placed before.\n"
            "Shows where they go, which of them keep waiting, and why. It changes nothing in the\n"
            "cluster.\n"
            "\n"
            "With a manifest of a running workload, or a flag of the group Forecast, it lets the\n"
            "controllers act: updates roll out, nodes are lost or added, and time passes.",
            "# Where would the waiting pods go?\n"
            "{tightfit} simulate -f cluster.json\n"
            "\n"
            "# Would 20 replicas of a new workload fit?\n"
            "{tightfit} simulate -f cluster.json --pods web.yaml --replicas 20\n"
            "\n"
            "# Will this update finish?\n"
            "{tightfit} simulate -f cluster.json --pods web.yaml\n"
            "\n"
            "# What if a zone fails, and which nodes would make up for it?\n"
            "{tightfit} simulate -f cluster.json --remove-nodes worst-zone --add-nodes auto\n"
            "\n"
            "# All pods again, with another configuration.\n"
            "{tightfit} simulate -f cluster.json -c packed.yaml --from-empty\n"
            "\n"
            "# The cluster during a day, with the replicas that an autoscaler would have set.\n"
            "{tightfit} hpa replay -f web.yaml --series day.csv -o json > replay.json\n"
            "{tightfit} simulate -f cluster.json --trace replay.json\n",
            ""};
  }

  void define(CLI::App& app) override {
    scene_.define(app);
    app.add_flag("--from-empty", from_empty_,
                 "Also place running pods again, as if the cluster were new")
        ->group("Input");
    scene_.define_trace(app);
    between(app.add_option("--seed", seed_,
                           "Shuffle the pods first; a number always gives the same order. Default: "
                           "the order in which they came")
                ->type_name("N")
                ->group("Input"),
            1, 1'000'000'000);
    forecast_.define(app);
    between(app.add_option("--orders", orders_,
                           "How many runs to make, which differ in ties and timing. Default: 3 to "
                           "101, by the size of the cluster")
                ->type_name("N")
                ->group("Forecast"),
            1, 10'000);
    config_.define(app);
    prices_.define(app);
    output_.define(app, {"html", "svg"});
    fail_on_.define(app);
    app.add_flag("--all", all_, "Print all rows. Default: 10 in tables")->group("Output");
  }

  Outcome run(Invocation& invocation) override {
    ASSIGN_OR_RETURN(prices, prices_.load());
    if (from_empty_ && forecast_.given()) {
      return Failure{ExitCode::kUsage,
                     {"--from-empty: a forecast begins with the cluster as it is"}};
    }
    scene_.over_time = forecast_.given();
    ASSIGN_OR_RETURN(read, scene_.read(invocation, config_.file == "-", from_empty_));
    const Scene& scene = *read;
    ASSIGN_OR_RETURN(configuration,
                     load_configuration(config_.file, config_.profile, invocation.semantics));
    if (forecast_.given() || (scene_.over_time && !scene_.trace)) {
      adopt_pods(scene, configuration);
      warn_of_unpriced(scene, prices, invocation);
      return forecast_.answer({scene_,
                               Measurer(scene, prices),
                               prices,
                               {configuration},
                               output_,
                               fail_on_,
                               false,
                               all_,
                               orders_,
                               static_cast<std::uint64_t>(seed_)},
                              invocation);
    }
    RETURN_IF_FAILED(forecast_.check_unused());
    if (orders_ > 0) {
      return Failure{ExitCode::kUsage, {"--orders: needs a forecast; --seed tries another order"}};
    }
    if (output_.format == "svg" && !scene_.trace) {
      return Failure{ExitCode::kUsage, {"-o svg draws what changes over time: it needs --trace"}};
    }
    if (output_.format == "html" && scene_.trace) {
      return Failure{ExitCode::kUsage, {"-o html shows one moment: with --trace take -o svg"}};
    }
    if (seed_ > 0 && scene_.trace) {
      return Failure{ExitCode::kUsage, {"--seed: with --trace, pods come when the trace says so"}};
    }
    if (scene.asked_count() == 0 && !scene_.trace) return nothing_to_place(scene.snapshot());
    adopt_pods(scene, configuration);

    SimulationListing listing;
    listing.style = output_.style(invocation);
    listing.semantics = invocation.semantics;
    listing.configuration = configuration.name;
    std::optional<ClusterTrace> trace;
    const loop::LoadedCluster* cluster = nullptr;
    if (scene_.trace) {
      cluster = &load_cluster(scene_, scene, prices, invocation.semantics);
      ASSIGN_OR_RETURN(matched, trace_of(scene_, *cluster));
      trace = std::move(matched);
    }
    listing.not_considered = trace ? not_considered(scene.snapshot_cluster(),
                                                    traced_pods(*cluster, *trace), configuration)
                                   : not_considered(scene, configuration);
    warn_of_doubts(listing.not_considered, output_.format);
    listing.top = all_ || listing.style.format != OutputFormat::kTable ? 0 : 10;
    warn_of_unpriced(scene, prices, invocation);
    const Measurer measurer(scene, prices);
    ASSIGN_OR_RETURN(conditions, fail_on_.parse(measurer.measures(), {}));
    if (scene_.trace) {
      const Timeline timeline = [&] {
        ProgressLine line("scaling workloads", false);
        return run_timeline(measurer, *cluster, configuration, *trace, from_empty_, line.counter());
      }();
      invocation.out = output_.format == "svg" ? svg_charts(timeline_charts(measurer, timeline))
                                               : timeline_report(measurer, timeline, listing);
      return fails_at_any_time(conditions, measurer, timeline) ? ExitCode::kFindings
                                                               : ExitCode::kFine;
    }
    ComparisonOptions options;
    options.seed = static_cast<std::uint64_t>(seed_);
    const Comparison comparison = run_all(measurer, {configuration}, options);
    invocation.out = output_.format == "html" ? simulation_page(measurer, comparison, listing)
                                              : simulation_report(measurer, comparison, listing);
    return report_failed(conditions, measurer.measures(), comparison) ? ExitCode::kFindings
                                                                      : ExitCode::kFine;
  }

 private:
  Failure nothing_to_place(const Snapshot& snapshot) const {
    const bool has_manifest =
        std::any_of(snapshot.pods.begin(), snapshot.pods.end(), [](const SnapshotPod& pod) {
          return pod.state == PodState::kTemplate && !pod.has_workload;
        });
    std::string problem = "no pod waits for a node; --from-empty places all pods again";
    if (has_manifest) problem = "no pod waits for a node; --pods takes manifests of workloads";
    if (from_empty_) problem = "the input has no pod that could be placed again";
    return {ExitCode::kUsage, {std::move(problem)}};
  }

  // Reports the first step at which a condition is met.
  static bool fails_at_any_time(const std::vector<Condition>& conditions, const Measurer& measurer,
                                const Timeline& timeline) {
    for (const TimelineStep& step : timeline.steps) {
      Comparison comparison;
      comparison.baseline = timeline.steps.front().values;
      comparison.configurations.push_back({time_text(step.time), {step.values}, {}});
      if (report_failed(conditions, measurer.measures(), comparison)) return true;
    }
    return false;
  }

  SceneInputs scene_;
  ConfigOptions config_;
  PriceOptions prices_;
  OutputOptions output_;
  FailOn fail_on_;
  ForecastOptions forecast_;
  std::int64_t orders_ = 0;  // 0: by the size of the cluster
  std::int64_t seed_ = 0;    // 0: not shuffled
  bool from_empty_ = false;
  bool all_ = false;
};

const Registered<SimulateCommand> kSimulateCommand;

}  // namespace

}  // namespace tightfit::cli
