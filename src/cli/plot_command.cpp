// SPDX-License-Identifier: Apache-2.0
#include <filesystem>
#include <utility>

#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "cli/named_config.hpp"
#include "cli/scheduler_choice.hpp"
#include "explain/curve.hpp"
#include "explain/scheduler_caveats.hpp"
#include "report/explain_report.hpp"

namespace tightfit::cli {
namespace {

class PlotCommand final : public Command {
 public:
  CommandText text() const override {
    return {.name = "plot",
            .page = "docs/scoring.md",
            .group = CommandGroup::kConfiguration,
            .summary = "Draw how a configuration scores each resource, from empty to full",
            .description =
                "Draws the score that a scheduler configuration gives to each resource, from an\n"
                "empty node to a full one.\n"
                "\n"
                "Nodes from -f or standard input are marked on the curves at their current\n"
                "utilization. If you name a pod, the nodes where it fits are marked at the\n"
                "utilization that they would have with the pod. The live cluster is read only if\n"
                "you name a pod, a context or a kubeconfig.",
            .examples =
                "# The curves of a configuration.\n"
                "{tightfit} plot scheduler.yaml\n"
                "\n"
                "# With the nodes of a cluster, as an image.\n"
                "{tightfit} plot -c scheduler.yaml -f cluster.json -o svg > curves.svg\n",
            .arguments = "[POD | CONFIG]",
            .common_flags = {"--config", "--filename", "--output"}};
  }

  void define(CLI::App& app) override {
    add_pods(app, pods_, "Name a pod, or a workload as KIND/NAME, as an argument does.");
    input_.define(app);
    config_.define(app);
    add_formats(app, {"terminal", "svg", "json", "yaml"});
  }

  Outcome run(Invocation& invocation) override {
    if (config_.file.empty() && pods_.size() == 1 && is_configuration(pods_.front())) {
      config_.file = std::exchange(pods_, {}).front();
    }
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
    ASSIGN_OR_RETURN(found, pod != nullptr ? plotted_profile(config, snapshot, *pod, invocation)
                                           : config_.only_profile(config));
    const schedule::Profile& profile = *found;

    SnapshotCluster cluster(snapshot, {});
    warn_of_lost_pods(cluster.lost_pods());
    if (!score_weight(profile, schedule::Plugin::kNodeResourcesFit) &&
        !invocation.style.is_text()) {
      log_note(kCurvesUnused);
    }
    return curves_report(curves_of(profile, cluster, pod), profile, invocation.style);
  }

 private:
  // A pod may have the name of a file or of a policy, but hardly that of a YAML file.
  bool is_configuration(const std::string& word) const {
    std::error_code ignored;
    return word.ends_with(".yaml") || word.ends_with(".yml") || word.ends_with(".json") ||
           (!input_.given() &&
            (is_built_in_config(word) || std::filesystem::is_regular_file(word, ignored)));
  }

  Result<const schedule::Profile*, Failure> plotted_profile(const SchedulerConfig& config,
                                                            const Snapshot& snapshot,
                                                            const SnapshotPod& pod,
                                                            Invocation& invocation) const {
    ASSIGN_OR_RETURN(configuration, pod_configuration(config_, config, snapshot));
    add_caveats(invocation.caveats, scheduler_caveats(snapshot, {&pod}, *configuration));
    return placing_profile(*configuration, pod);
  }

  static std::vector<Curve> curves_of(const schedule::Profile& profile, SnapshotCluster& cluster,
                                      const SnapshotPod* pod) {
    if (pod == nullptr) return resource_curves(profile, cluster);
    const PodAside aside(cluster, *pod);
    return resource_curves(cluster, place(cluster, *pod, waiting_pod(*pod), profile));
  }

  std::vector<std::string> pods_;
  InputOptions input_;
  ConfigOptions config_;
};

const Registered<PlotCommand> kPlotCommand;

}  // namespace
}  // namespace tightfit::cli
