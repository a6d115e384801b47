// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "cli/simulate_options.hpp"
#include "report/drain_report.hpp"

namespace tightfit::cli {
namespace {

class DrainCommand final : public Command {
 public:
  CommandText text() const override {
    return {"drain",
            CommandGroup::kPlacement,
            "Show which nodes could be drained, and what prevents it for others",
            "Simulates draining nodes one after another, the least used first. kube-scheduler\n"
            "places their pods on the remaining nodes. Shows where the pods go, and which pod or\n"
            "PodDisruptionBudget prevents it for the other nodes. Changes nothing in the cluster.\n"
            "The flags are those of kubectl drain. Pods of DaemonSets are removed with the node.",
            "# Which nodes does the cluster not need?\n"
            "{tightfit} drain -f cluster.json --delete-emptydir-data\n"
            "\n"
            "# Can these two go together? Exits with 1 if not.\n"
            "{tightfit} drain worker-3 worker-7 -f cluster.json\n"
            "\n"
            "# Drain them all.\n"
            "{tightfit} drain -f cluster.json -o name | xargs kubectl drain --ignore-daemonsets\n",
            "[NODE...]"};
  }

  void define(CLI::App& app) override {
    filled(app.add_option("node", nodes_, "Names of nodes. Default: all that have pods")
               ->type_name("NODE")
               ->group("Input"));
    input_.define_source(app, "what is piped in, else the live cluster through kubectl");
    constexpr const char* kRules = "As in kubectl drain";
    app.add_flag("--force", rules_.force,
                 "Also pods without a controller, which are not created again")
        ->group(kRules);
    app.add_flag("--delete-emptydir-data", rules_.delete_emptydir_data,
                 "Also pods with emptyDir volumes, whose data is lost")
        ->group(kRules);
    app.add_flag("--disable-eviction", rules_.disable_eviction, "Ignore PodDisruptionBudgets")
        ->group(kRules);
    config_.define(app);
    prices_.define(app);
    output_.define(app);
  }

  Outcome run(Invocation& invocation) override {
    ASSIGN_OR_RETURN(prices, prices_.load());
    SceneInputs inputs;
    inputs.preemption = false;
    inputs.input = input_;
    ASSIGN_OR_RETURN(read, inputs.read(invocation, config_.file == "-", false));
    const Scene& scene = *read;
    ASSIGN_OR_RETURN(configuration,
                     load_configuration(config_.file, config_.profile, invocation.semantics));
    std::vector<schedule::NodeId> nodes;
    for (const std::string& named : nodes_) {
      const std::string name = named.substr(named.rfind('/') + 1);  // "node/worker-3", too
      const auto node = scene.cluster().find_node(name);
      if (!node) return Failure{ExitCode::kUsage, {"there is no node " + name}};
      if (std::find(nodes.begin(), nodes.end(), *node) == nodes.end()) nodes.push_back(*node);
    }
    if (nodes_.empty()) nodes = drain_order(scene);
    adopt_pods(scene, configuration);

    DrainListing listing;
    listing.style = output_.style(invocation);
    listing.semantics = invocation.semantics;
    listing.prices = prices;
    warn_of_unpriced(scene, listing.prices, invocation);
    const std::vector<DrainedNode> drained = [&] {
      ProgressLine line("draining nodes", false);
      return drain_nodes(scene, configuration, nodes, rules_, line.counter());
    }();
    std::vector<const SnapshotPod*> moved;
    for (const DrainedNode& node : drained) {
      for (const MovedPod& pod : node.moved) moved.push_back(pod.pod);
    }
    listing.not_considered = not_considered(scene.snapshot_cluster(), moved, configuration);
    if (!scene.snapshot().present.disruption_budgets && !rules_.disable_eviction) {
      listing.not_considered.emplace_back("PodDisruptionBudgets, which are not in the input");
    }
    invocation.out = drain_report(scene, drained, listing);
    const bool all = std::all_of(drained.begin(), drained.end(),
                                 [](const DrainedNode& node) { return node.holds.empty(); });
    const bool incomplete = withhold_if_incomplete(listing.style.format, invocation);
    return (all && !incomplete) || nodes_.empty() ? ExitCode::kFine : ExitCode::kFindings;
  }

 private:
  std::vector<std::string> nodes_;
  InputOptions input_;
  DrainRules rules_;
  ConfigOptions config_;
  PriceOptions prices_;
  OutputOptions output_;
};

const Registered<DrainCommand> kDrainCommand;

}  // namespace
}  // namespace tightfit::cli
