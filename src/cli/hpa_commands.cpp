// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <iterator>

#include "base/text.hpp"
#include "cli/command.hpp"
#include "cli/flag_values.hpp"
#include "cli/hpa_inputs.hpp"
#include "cli/log.hpp"
#include "hpa/input/status_metrics.hpp"
#include "hpa/input/sync_view.hpp"
#include "hpa/lint/autoscaler_lint.hpp"
#include "hpa/replay/sweep.hpp"
#include "report/hpa_report.hpp"
#include "report/render/table.hpp"

namespace tightfit::cli {
namespace {

class HpaExplainCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "hpa explain",
        .page = "docs/hpa.md",
        .group = CommandGroup::kAutoscaling,
        .leads_group = true,
        .summary = "Show what each HPA would do now, and why",
        .description =
            "Runs one sync of the HorizontalPodAutoscaler (HPA) controller on the live cluster,\n"
            "or on saved objects and metrics. For each HPA, it shows the desired number of\n"
            "replicas and the reason for it. Nothing changes in the cluster.\n"
            "\n"
            "Use \"{tightfit} hpa replay\" to see what an HPA does over time.",
        .examples =
            "{tightfit} hpa explain -n shop\n"
            "\n"
            "# From files.\n"
            "kubectl get hpa,deploy,pods -n shop -o json > shop.json\n"
            "kubectl get --raw /apis/metrics.k8s.io/v1beta1/namespaces/shop/pods \\\n"
            "  > usage.json\n"
            "{tightfit} hpa explain -f shop.json -f usage.json\n"
            "\n"
            "# What if the target were 70 %?\n"
            "{tightfit} hpa explain -f shop.json -f usage.json --target 70\n",
        .arguments = "[NAME...]",
        .common_flags = {"--namespace", "--filename", "--target", "--output"}};
  }

  void define(CLI::App& app) override {
    inputs_.define(app);
    record_.define(app);
    app.add_option("--target", targets_,
                   "Assume this target value for the HPA's first metric: a percentage or a "
                   "quantity. METRIC= in front chooses another metric. May be repeated.")
        ->type_name("[METRIC=]TARGET")
        ->allow_extra_args(false)
        ->group("What if");
    between(app.add_option("--replicas", replicas_,
                           "Assume that every scaled workload has N replicas. Default: the "
                           "workload's own number.")
                ->type_name("N")
                ->group("What if"),
            0, 2'147'483'647);
    app.add_flag("--just-started", just_started_,
                 "Assume that the controller has just started. It then keeps the current replicas "
                 "for its stabilization window.")
        ->group("What if");
    as_time(app.add_option("--now", now_,
                           "Run the sync at this time. Default: the time of the latest sample.")
                ->type_name("TIME")
                ->group("What if"));
    add_formats(app, {"text", "wide", "json", "yaml"});
  }

  Outcome run(Invocation& invocation) override {
    if (record_.given()) return record_.explain(invocation, inputs_, now_);
    ASSIGN_OR_RETURN(cluster, inputs_.read(invocation));
    for (const std::string& target : targets_) {
      const std::string problem = set_target(cluster, target, invocation.semantics);
      if (!problem.empty()) return Failure{ExitCode::kUsage, {"--target: " + problem}};
    }
    auto now = now_.empty() ? hpa::latest_sample(cluster) : parse_time(now_);
    if (!now) now = cluster.read_at;
    if (!now) now = hpa::failing_since(cluster);
    if (!now) now = hpa::time_of_statuses(cluster);
    if (!now) return no_metrics(cluster);
    const bool what_if = !targets_.empty() || replicas_ >= 0 || inputs_.basis();
    hpa::ExplainOptions options{.view = {.replicas = {}, .basis = inputs_.basis()},
                                .just_started = just_started_,
                                .what_if = what_if,
                                .threads = inputs_.threads()};
    if (replicas_ >= 0) options.view.replicas = static_cast<std::int32_t>(replicas_);
    auto explanations =
        hpa::explain_cluster(cluster, inputs_.config(invocation.semantics), options, *now);
    // If one autoscaler has no answer, the others still get theirs.
    Failure failure{ExitCode::kUnreadable, {}};
    for (const hpa::Explanation& each : explanations) {
      std::copy(each.problems.begin(), each.problems.end(), std::back_inserter(failure.messages));
    }
    std::erase_if(explanations, [](const auto& each) { return !each.problems.empty(); });
    if (explanations.empty()) return failure;
    for (const std::string& problem : failure.messages) log_warning(problem);
    for (const hpa::Explanation& each : explanations) {
      for (const std::string& note : each.notes) log_warning(each.autoscaler + ": " + note);
    }
    return hpa_explanation_report(explanations, *now, invocation.style);
  }

 private:
  static Failure no_metrics(const hpa::Cluster& cluster) {
    for (const hpa::AutoscalerObject& each : cluster.autoscalers) {
      if (each.failure) log_warning(hpa::full_name(each) + ": " + each.failure->text());
    }
    return {ExitCode::kUsage,
            {"the files hold no metrics, which also tell the time of the sync (--now "
             "sets one); to make a file: " +
             std::string(kUsageCommand)}};
  }

  // Sets the target of every autoscaler that has the metric. Returns an error or "".
  static std::string set_target(hpa::Cluster& cluster, std::string_view option,
                                Semantics semantics) {
    const std::size_t equals = option.rfind('=');
    const std::string_view name = equals == option.npos ? "" : option.substr(0, equals);
    const std::string_view target = equals == option.npos ? option : option.substr(equals + 1);
    bool found = false;
    for (hpa::AutoscalerObject& autoscaler : cluster.autoscalers) {
      for (hpa::MetricSpec& metric : autoscaler.loaded.spec.metrics) {
        if (!name.empty() && metric.name != name) continue;
        const auto value = hpa::parse_target(target, metric, semantics);
        if (!value.ok()) return hpa::full_name(autoscaler) + ": " + value.status().message;
        hpa::set_target(metric, value.value());
        found = true;
        break;
      }
    }
    return found ? "" : "no autoscaler has a metric " + quoted(name);
  }

  HpaInputs inputs_{/*all_metrics=*/true};
  HpaRecord record_;
  std::vector<std::string> targets_;
  std::string now_;
  std::int64_t replicas_ = -1;
  bool just_started_ = false;
};

const Registered<HpaExplainCommand> kHpaExplain;

class HpaLintCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "hpa lint",
        .page = "docs/lint.md",
        .group = CommandGroup::kAutoscaling,
        .summary = "Find HPAs that are valid but misconfigured",
        .description =
            "Checks each HorizontalPodAutoscaler (HPA) against its workload, its pods, their\n"
            "usage and the nodes, as far as the input has them.\n"
            "\n"
            "Findings do not change the exit status. With --strict, a warning makes it 1. Notes\n"
            "never count.",
        .examples =
            "{tightfit} hpa lint\n"
            "\n"
            "# From files.\n"
            "kubectl get hpa,deploy,pods,nodes -A -o json > cluster.json\n"
            "kubectl get --raw /apis/metrics.k8s.io/v1beta1/pods > usage.json\n"
            "{tightfit} hpa lint -f cluster.json -f usage.json\n",
        .arguments = "[NAME...]",
        .common_flags = {"--namespace", "--filename", "--strict", "--output"}};
  }

  void define(CLI::App& app) override {
    app_ = &app;
    inputs_.define(app);
    output_.define(app, {"name", "csv", "yaml", "table", "wide"});
    app.add_flag("--no-headers")
        ->description("Leave out the header of \"-o csv\".")
        ->group("Output");
  }

  Outcome run(Invocation& invocation) override {
    ASSIGN_OR_RETURN(cluster, inputs_.read(invocation));
    const auto findings = hpa::lint(cluster, inputs_.config(invocation.semantics), inputs_.basis());
    const auto files = linted_autoscalers(cluster, findings);
    const OutputStyle& style = invocation.style;
    const bool is_own = style.is_document() || style.format == OutputFormat::kName ||
                        style.format == OutputFormat::kCsv;
    Answer answer = is_own ? autoscaler_findings(files, findings, style)
                           : output_.answer(files, style, autoscaler_linter());
    answer.status = output_.exit_code(files);
    // The reader has named the fields that the API server would drop.
    const auto names_field = [](const Finding& each) { return !each.field.empty(); };
    if (answer.status == ExitCode::kFine && has_flag(*app_, "--strict") &&
        std::ranges::any_of(cluster.objects.warnings, names_field)) {
      answer.status = ExitCode::kFindings;
    }
    return answer;
  }

 private:
  const CLI::App* app_ = nullptr;
  HpaInputs inputs_;
  LintOutput output_;
};

const Registered<HpaLintCommand> kHpaLint;

}  // namespace
}  // namespace tightfit::cli
