// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "explain/curve.hpp"
#include "report/explain_report.hpp"

namespace tightfit::cli {
namespace {

class PlotCommand final : public Command {
 public:
  CommandText text() const override {
    return {"plot",
            CommandGroup::kPlacement,
            "Draw the curve of each scored resource, with the nodes on it",
            "Draws how each resource is scored from empty to full. Nodes from standard input or\n"
            "-f are shown on the curve at their current use or, with a POD, at the use with the\n"
            "pod on each node where it fits.",
            "# The curves of a configuration.\n"
            "{tightfit} plot -c scheduler.yaml\n"
            "\n"
            "# With the nodes of a cluster, as an image.\n"
            "{tightfit} plot -c scheduler.yaml -f cluster.json -o svg > curves.svg\n",
            "[POD]"};
  }

  void define(CLI::App& app) override {
    add_pods(app, pods_, "Name of a pod, or KIND/NAME of a workload");
    input_.define(app);
    config_.define(app);
    only(app.add_option("-o,--output", format_, "Output format")
             ->type_name("FORMAT")
             ->group("Output"),
         {"terminal", "svg", "json", "yaml"});
  }

  Outcome run(Invocation& invocation) override {
    const std::vector<std::string> names = pod_names(pods_);
    if (names.size() > 1) return Failure{ExitCode::kUsage, {"only one pod can be plotted"}};
    const bool only_curves = names.empty() && !input_.given();
    ASSIGN_OR_RETURN(query, input_.query(config_.file == "-" && !only_curves));
    if (names.empty() && !(input_.namespace_name.empty() && input_.selector.empty())) {
      return Failure{ExitCode::kUsage, {"-n and -l need the name of a POD"}};
    }
    input_.ask_about(Scope::kPlacement, pods_);

    Snapshot snapshot;
    const SnapshotPod* pod = nullptr;
    if (!only_curves || (config_.file != "-" && input_comes())) {
      ASSIGN_OR_RETURN(input, input_.read(invocation));
      snapshot = std::move(input);
      if (!names.empty()) {
        ASSIGN_OR_RETURN(chosen, choose_pod(snapshot, query, names.front()));
        pod = chosen;
      }
    }
    ASSIGN_OR_RETURN(config, config_.load(invocation.semantics));
    ASSIGN_OR_RETURN(
        found, pod != nullptr ? config_.profile_of(config, *pod) : config_.only_profile(config));
    const schedule::Profile& profile = *found;

    SnapshotCluster cluster(snapshot, {});
    warn_of_lost_pods(cluster.lost_pods());
    invocation.out = drawn(curves_of(profile, cluster, pod), profile, invocation);
    return ExitCode::kFine;
  }

 private:
  static std::vector<Curve> curves_of(const schedule::Profile& profile, SnapshotCluster& cluster,
                                      const SnapshotPod* pod) {
    if (pod == nullptr) return resource_curves(profile, cluster);
    const PodAside aside(cluster, *pod);
    return resource_curves(cluster, place(cluster, *pod, waiting_pod(*pod), profile));
  }

  std::string drawn(const std::vector<Curve>& curves, const schedule::Profile& profile,
                    const Invocation& invocation) const {
    const bool scored = score_weight(profile, schedule::Plugin::kNodeResourcesFit).has_value();
    const std::string unused =
        "NodeResourcesFit does not score in this profile: the curves have no effect";
    if (!scored && format_ != "terminal") log_note(unused);
    if (format_ == "json") return curves_document(curves, scored, OutputFormat::kJson);
    if (format_ == "yaml") return curves_document(curves, scored, OutputFormat::kYaml);
    const std::vector<Chart> charts = curve_charts(curves);
    if (format_ == "svg") {
      const std::string& name = profile.scheduler_name;
      return svg_charts(charts,
                        scored ? "NodeResourcesFit" + (name.empty() ? "" : " of " + name) : unused);
    }
    return (scored ? "" : unused + ".\n\n") +
           terminal_charts(charts, OutputOptions().style(invocation));
  }

  std::vector<std::string> pods_;
  InputOptions input_;
  ConfigOptions config_;
  std::string format_ = "terminal";
};

const Registered<PlotCommand> kPlotCommand;

}  // namespace
}  // namespace tightfit::cli
