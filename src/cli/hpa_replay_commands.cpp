// SPDX-License-Identifier: Apache-2.0
#include "cli/command.hpp"
#include "cli/flag_values.hpp"
#include "cli/hpa_inputs.hpp"
#include "cli/log.hpp"
#include "hpa/replay/sweep_choice.hpp"
#include "report/hpa_report.hpp"

namespace tightfit::cli {
namespace {

class HpaPlotCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "hpa plot",
        .page = "docs/hpa.md",
        .group = CommandGroup::kAutoscaling,
        .summary = "Draw the replay of one HPA as a chart",
        .description =
            "Replays one HorizontalPodAutoscaler (HPA), as \"{tightfit} hpa replay\" does, and\n"
            "draws its replicas, metric, target and limits over time. The chart is for the\n"
            "terminal or in SVG. With \"-o csv\" you get its numbers.",
        .examples =
            "{tightfit} hpa plot -f web.yaml --series day.csv\n"
            "{tightfit} hpa plot -f web.yaml --series day.csv -o svg > day.svg\n",
        .arguments = "[NAME...]",
        .common_flags = {"--series", "--filename", "--namespace", "--target", "--output"}};
  }

  void define(CLI::App& app) override {
    options_.define(app);
    filled(app.add_option("--target", target_,
                          "Assume this target value for the HPA's metric: a percentage, or a "
                          "quantity such as 500m.")
               ->type_name("TARGET")
               ->group("What if"));
    between(
        app.add_option("--metric", metric_,
                       "Apply --target to the metric with this index in spec.metrics. Default: 0.")
            ->type_name("INDEX")
            ->needs("--target")
            ->group("What if"),
        0, 2'147'483'647);
    add_formats(app, {"terminal", "svg", "csv"});
  }

  Outcome run(Invocation& invocation) override {
    ASSIGN_OR_RETURN(read, options_.read(invocation));
    const ReplayScene& scene = *read;
    ASSIGN_OR_RETURN(chosen, only_autoscaler(scene, "drawn"));
    ASSIGN_OR_RETURN(spec, drawn_spec(*chosen, invocation.semantics));
    hpa::ReplayInput input = *chosen;
    input.rated = chosen->spec;  // as in a sweep
    input.spec = &spec;
    const auto result = [&] {
      ProgressLine line("replaying", false);
      if (Progress* const progress = line.counter()) {
        progress->total = hpa::expected_syncs(input, options_.model());
      }
      return hpa::replay(input, options_.model(), scene.config, true, line.counter());
    }();
    if (!result.ok()) {
      return Failure{ExitCode::kUnreadable, {input.name + ": " + result.status().message}};
    }
    warn_of_failures(input, result.value().totals);
    const auto& steps = result.value().steps;
    if (invocation.style.format == OutputFormat::kCsv)
      return Answer{.file = replay_steps_csv(steps)};
    return Answer::of(Figure{replay_charts(input.name, *input.spec,
                                           hpa::tolerances_of(*input.spec, scene.config), steps)});
  }

 private:
  Result<hpa::AutoscalerSpec, Failure> drawn_spec(const hpa::ReplayInput& input,
                                                  Semantics semantics) const {
    hpa::AutoscalerSpec spec = *input.spec;
    if (target_.empty()) return spec;
    const auto fail = [&](const Status& status) {
      return Failure{ExitCode::kUsage, {input.name + ": " + status.message}};
    };
    if (const Status status = hpa::check_metric_index(spec, metric_); !status.ok()) {
      return fail(status);
    }
    const auto target = hpa::parse_target(target_, spec.metrics[metric_], semantics);
    if (!target.ok()) return fail(target.status());
    hpa::set_target(spec.metrics[metric_], target.value());
    return spec;
  }

  HpaReplayOptions options_;
  std::string target_;
  std::size_t metric_ = 0;
};

const Registered<HpaPlotCommand> kHpaPlot;

class HpaReplayCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "hpa replay",
        .page = "docs/hpa.md",
        .group = CommandGroup::kAutoscaling,
        .summary = "List how HPAs would have scaled on recorded metrics",
        .description =
            "Runs each HorizontalPodAutoscaler (HPA) on a recording of its metrics, and lists\n"
            "when and why it would have scaled. Samples arrive late, and new pods take time to\n"
            "start. The recorded demand is divided among the pods that are Ready. The same\n"
            "input and seed always give the same answer.\n"
            "\n"
            "Use \"{tightfit} hpa plot\" to draw the replay. Use \"{tightfit} hpa sweep\" to find\n"
            "better settings.",
        .examples =
            "{tightfit} hpa replay -f web.yaml --series day.csv\n"
            "\n"
            "# Usage of all pods from Prometheus, as the resource metric cpu.\n"
            "{tightfit} hpa replay -f web.yaml --series cpu=range.json\n"
            "\n"
            "# The scalings in a record of tightfit-autoscaler, decided again.\n"
            "{tightfit} hpa replay --record decisions.jsonl\n",
        .arguments = "[NAME...]",
        .common_flags = {"--series", "--filename", "--namespace", "--output"}};
  }

  void define(CLI::App& app) override {
    options_.define(app);
    record_.define(app);
    app.get_option("--series")->required(false);
    add_output(app);
  }

  Outcome run(Invocation& invocation) override {
    if (record_.given()) return record_.replay(invocation, options_.inputs());
    if (!options_.has_series()) {
      return Failure{ExitCode::kUsage, {"--series is required, or --record"}};
    }
    ASSIGN_OR_RETURN(read, options_.read(invocation));
    const ReplayScene& scene = *read;
    auto results = [&] {
      ProgressLine line("replaying", false);
      return hpa::replay_all(scene.inputs.inputs, options_.model(), scene.config, false,
                             options_.threads(), line.counter());
    }();
    std::vector<NamedReplay> replays;
    Failure failure{ExitCode::kUnreadable, {}};
    for (std::size_t i = 0; i < results.size(); ++i) {
      const std::string& name = scene.inputs.inputs[i].name;
      if (results[i].ok()) {
        warn_of_failures(scene.inputs.inputs[i], results[i].value().totals);
        const hpa::ObjectReference& target = scene.inputs.inputs[i].spec->scale_target;
        replays.push_back({name, target.kind + "/" + target.name, std::move(results[i].value())});
      } else {
        failure.messages.push_back(name + ": " + results[i].status().message);
      }
    }
    if (!failure.messages.empty()) return failure;
    return replay_report(replays, invocation.style);
  }

 private:
  HpaReplayOptions options_;
  HpaRecord record_;
};

const Registered<HpaReplayCommand> kHpaReplay;

constexpr const char* kAxes = "Settings to try, in all combinations";

class HpaSweepCommand final : public Command {
 public:
  CommandText text() const override {
    return {.name = "hpa sweep",
            .page = "docs/hpa.md",
            .group = CommandGroup::kAutoscaling,
            .summary = "Find the best target and behavior for an HPA on recorded metrics",
            .description =
                "Replays one HorizontalPodAutoscaler (HPA) with its current settings, and with\n"
                "every combination of the settings that you list. If you list none, it tries the\n"
                "usual targets. It recommends one combination, by its replica hours and by the\n"
                "demand that it leaves unmet. A star marks the current settings.",
            .examples =
                "{tightfit} hpa sweep -f web.yaml --series day.csv --target 50,60,70 \\\n"
                "  --down-window 60,300 --up-policies Pods:2:60,Percent:100:15+Pods:4:15\n",
            .arguments = "[NAME...]",
            .common_flags = {"--series", "--filename", "--namespace", "--target", "--down-window",
                             "--output"}};
  }

  void define(CLI::App& app) override {
    options_.define(app);
    add_output(app);
    app.add_flag("--all")
        ->description("Print every combination. This is the default.")
        ->group("Output");
    app.add_option(
           "--target", targets_,
           "Try these target values for the HPA's metric: percentages, or quantities such as 500m.")
        ->type_name("TARGET,...")
        ->delimiter(',')
        ->group(kAxes);
    between(
        app.add_option("--metric", axes_.metric,
                       "Apply --target to the metric with this index in spec.metrics. Default: 0.")
            ->type_name("INDEX")
            ->group(kAxes),
        0, 2'147'483'647);
    within(app.add_option("--hpa-tolerance", axes_.tolerances,
                          "Try these tolerances in the HPA's own behavior, for both scaleUp and "
                          "scaleDown. The flag --tolerance sets the controller's default instead.")
               ->type_name("FRACTION,...")
               ->delimiter(',')
               ->group(kAxes),
           0, 1e9);
    window(app, "--up-window", axes_.up_windows,
           "Try these values of scaleUp.stabilizationWindowSeconds.");
    window(app, "--down-window", axes_.down_windows,
           "Try these values of scaleDown.stabilizationWindowSeconds.");
    policies(app, "--up-policies", axes_.up_policies,
             "Try these scaleUp policies. Write a policy as TYPE:VALUE:SECONDS, and join several "
             "with \"+\". \"Min/\" in front sets selectPolicy to Min.");
    policies(app, "--down-policies", axes_.down_policies,
             "Try these scaleDown policies. Write them as for --up-policies, or as \"Disabled\".");
  }

  Outcome run(Invocation& invocation) override {
    ASSIGN_OR_RETURN(read, options_.read(invocation));
    const ReplayScene& scene = *read;
    ASSIGN_OR_RETURN(chosen, only_autoscaler(scene, "swept"));
    const hpa::ReplayInput& input = *chosen;
    const auto fail = [&](const Status& status) {
      const bool no_data = status.code == StatusCode::kNotFound;
      return Failure{no_data ? ExitCode::kUnreadable : ExitCode::kUsage,
                     {input.name + ": " + status.message}};
    };
    const std::vector<hpa::MetricSpec>& metrics = input.spec->metrics;
    hpa::SweepAxes axes = axes_;
    if (axes.metric < metrics.size()) {  // otherwise sweep() reports it
      for (const std::string& text : targets_) {
        const auto target = hpa::parse_target(text, metrics[axes.metric], invocation.semantics);
        if (!target.ok()) return fail(target.status());
        axes.targets.push_back(target.value());
      }
      if (axes.is_empty()) axes.targets = hpa::usual_targets(metrics[axes.metric]);
    }
    const auto result = [&] {
      ProgressLine line("replaying", false);
      return hpa::sweep(input, options_.model(), scene.config, axes, options_.threads(),
                        line.counter());
    }();
    if (!result.ok()) return fail(result.status());
    // The demand is the same for all settings, and so are the problems with it.
    warn_of_failures(input, result.value().front().totals);
    OutputStyle& style = invocation.style;
    if (style.format == OutputFormat::kTable && style.width == 0) style.width = kPlainWidth;
    return sweep_report(input.name, metrics[axes.metric], result.value(), style);
  }

 private:
  // In seconds, as an autoscaler has it, or as 5m.
  static void window(CLI::App& app, const char* name, std::vector<std::int32_t>& target,
                     const char* description) {
    const auto to_seconds = [](std::string& text) {
      const std::optional<hpa::Millis> span = parse_span(text);
      if (span && *span % 1000 == 0) text = std::to_string(*span / 1000);
      return std::string();
    };
    between(
        app.add_option(name, target, description)->type_name("N,...")->delimiter(',')->group(kAxes),
        0, 3600)
        ->transform(CLI::Validator(to_seconds, ""));
  }

  static void policies(CLI::App& app, const char* name, std::vector<hpa::PolicyChoice>& target,
                       const char* description) {
    app.add_option_function<std::vector<std::string>>(
           name,
           [&target](const std::vector<std::string>& texts) {
             for (const std::string& text : texts) {
               target.push_back(hpa::parse_policies(text).value());
             }
           },
           description)
        ->type_name("POLICIES,...")
        ->delimiter(',')
        ->check(CLI::Validator(
            [](std::string& text) { return hpa::parse_policies(text).status().message; }, ""))
        ->group(kAxes);
  }

  HpaReplayOptions options_;
  std::vector<std::string> targets_;
  hpa::SweepAxes axes_;  // without the targets, whose unit depends on the metric
};

const Registered<HpaSweepCommand> kHpaSweep;

}  // namespace
}  // namespace tightfit::cli
