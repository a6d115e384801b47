// SPDX-License-Identifier: Apache-2.0
#include <utility>

#include "api/pod_request.hpp"
#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "cli/scheduler_choice.hpp"
#include "cli/simulate_options.hpp"
#include "explain/causes.hpp"
#include "explain/scheduler_caveats.hpp"
#include "report/cluster_report.hpp"
#include "report/explain_words.hpp"

namespace tightfit::cli {

namespace {

// They are why a node can be more than full.
void note_resizes(const Snapshot& snapshot) {
  std::vector<std::string> pods;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (pending_resize(pod) == nullptr || resize_is_infeasible(pod.pod)) continue;
    pods.push_back(pod_title(pod) + " on " + pod.node_name);
  }
  if (!pods.empty()) log_note("deferred resizes count as requested: " + listed_names(pods));
}

class NodesCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "nodes",
        .page = "docs/diagnose.md",
        .group = CommandGroup::kCapacity,
        .summary = "Show how full each node or node pool is",
        .description =
            "Shows for each node what its pods request, what is still free, and what is wrong\n"
            "with the node. The last row is the sum. With --by, nodes that have the same value\n"
            "of a label share one row.",
        .examples =
            "# All nodes, the fullest first.\n"
            "{tightfit} nodes -f cluster.json --sort-by cpu\n"
            "\n"
            "# Pools, by whatever label the nodes have.\n"
            "{tightfit} nodes -f cluster.json --by node.kubernetes.io/instance-type\n",
        .arguments = "",
        .common_flags = {"--filename", "--selector", "--by", "--sort-by", "--output"}};
  }

  void define(CLI::App& app) override {
    input_.define_source(app, "piped input, or else the live cluster through kubectl");
    app.add_option("-l,--selector", selector_, "Select nodes by a label selector, as in kubectl.")
        ->type_name("QUERY")
        ->group("Input");
    add_output(app);
    filled(app.add_option("--by", label_, "Print one row for each value of this node label.")
               ->type_name("LABEL")
               ->group("Output"));
    filled(app.add_option("--sort-by", sort_by_,
                          "Sort by \"name\", \"pods\" or a resource. The fullest node comes first.")
               ->type_name("COLUMN")
               ->group("Output"));
  }

  Outcome run(Invocation& invocation) override {
    const Result<LabelQuery> nodes = LabelQuery::parse(selector_);
    if (!nodes.ok()) return Failure{ExitCode::kUsage, {"--selector: " + nodes.status().message}};
    RETURN_IF_FAILED(input_.check());
    ASSIGN_OR_RETURN(snapshot, keep_until_exit(input_.read(invocation)));
    if (snapshot.nodes.empty()) return no_nodes(input_.inputs);
    std::vector<NodeUse> uses =
        label_.empty() ? node_uses(snapshot, nodes.value(), invocation.semantics)
                       : pool_uses(snapshot, nodes.value(), label_, invocation.semantics);
    if (uses.empty()) log_note("no nodes found matching the selector " + selector_);
    note_resizes(snapshot);
    doubt_device_counts(snapshot, invocation);
    const ResourceColumnChoice resources = resources_of(uses);
    if (sort_by_ != "name" && sort_by_ != "pods" && !resources.has(sort_by_)) {
      return Failure{
          ExitCode::kUsage,
          {"--sort-by: must be name, pods or a resource of the nodes, got \"" + sort_by_ + "\""}};
    }
    const OutputFormat format = invocation.style.format;
    const std::string left_out = resources.left_out_text(format);
    if (format == OutputFormat::kCsv && !left_out.empty()) log_note(left_out);
    NodeListing listing{invocation.style, invocation.semantics, label_, sort_by_};
    if (listing.style.is_text() && listing.style.headers && selector_.empty()) {
      ASSIGN_OR_RETURN(stock, load_configuration(ConfigOptions(), invocation.semantics));
      listing.gpus = find_free_gpus(snapshot, stock.profiles.front());
    }
    return node_report(snapshot, std::move(uses), listing);
  }

 private:
  InputOptions input_;
  std::string selector_;
  std::string label_;
  std::string sort_by_ = "name";
};

const Registered<NodesCommand> kNodesCommand;

class CapacityCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "capacity",
        .page = "docs/diagnose.md",
        .group = CommandGroup::kCapacity,
        .summary = "Count how many more copies of a pod fit, and what runs out first",
        .description =
            "Counts how many more copies of a pod fit in the cluster, by all filters of the\n"
            "scheduler. It shows where the copies go, and what runs out first. If you name\n"
            "several pods, it places one copy of each in turn, until one of them fits nowhere.\n"
            "\n"
            "Use \"{tightfit} simulate\" to check a given number of replicas, or a rollout.",
        .examples =
            "# More replicas of a Deployment, by pool of nodes.\n"
            "{tightfit} capacity deployment/web -f cluster.json -f web.yaml \\\n"
            "  --by node.kubernetes.io/instance-type\n"
            "\n"
            "# Pods of 2 CPUs and 4 GiB.\n"
            "{tightfit} capacity --cpu 2 --memory 4Gi -f cluster.json\n",
        .arguments = "[POD...]",
        .common_flags = {"--cpu", "--memory", "--gpu", "--namespace", "--filename", "--by",
                         "--output"}};
  }

  void define(CLI::App& app) override {
    add_pods(app, pods_,
             "Name a pod, or a workload as KIND/NAME, as an argument does. May be repeated.");
    for (auto& [name, amount] : requests_) {
      filled(app.add_option("--" + name, amount,
                            "Count copies of a pod that requests this much " + name + ".")
                 ->type_name("QUANTITY")
                 ->group("Input"));
    }
    between(app.add_option("--gpu", gpus_,
                           "Count copies of a pod that requests so many of the cluster's GPUs. It "
                           "tolerates a taint that has the name of their resource.")
                ->type_name("N")
                ->group("Input"),
            1, 1'000'000);
    input_.define(app);
    config_.define(app);
    add_output(app);
    filled(app.add_option("--by", label_, "Print one row for each value of this node label.")
               ->type_name("LABEL")
               ->group("Output"));
    app.add_flag("--all", all_, "Print all rows. A table has at most 10 otherwise.")
        ->group("Output");
  }

  Outcome run(Invocation& invocation) override {
    input_.ask_about(Scope::kNewPods);
    ASSIGN_OR_RETURN(input, read_cluster(input_, config_, invocation));
    std::vector<const SnapshotPod*> pods;
    for (const std::string& name : pod_names(pods_)) {
      ASSIGN_OR_RETURN(pod, choose_pod(*input.snapshot, input.query, name));
      pods.push_back(pod);
    }
    warn_of_requests(pods, invocation.semantics);
    SnapshotPod asked;
    RETURN_IF_FAILED(read_requests(*input.snapshot, invocation.semantics, asked));
    if (gpus_ > 0 && usual_gpu(*input.snapshot).empty() && input.snapshot->surroundings.devices) {
      return Failure{ExitCode::kUsage,
                     {"--gpu: no node lists GPUs as allocatable; for devices with DRA, name a pod "
                      "that claims them"}};
    }
    if (!asked.name.empty()) pods.push_back(&asked);
    if (pods.empty()) {
      return Failure{ExitCode::kUsage, {"no pod is given; name one, or use --cpu and --memory"}};
    }

    ASSIGN_OR_RETURN(configuration, pod_configuration(config_, *input.config, *input.snapshot));
    const schedule::Profile* profile = nullptr;
    CapacityListing listing;
    add_caveats(listing.caveats, scheduler_caveats(*input.snapshot, pods, *configuration),
                kMayFitOtherwise | kMayNotStart);
    for (const SnapshotPod* pod : pods) {
      ASSIGN_OR_RETURN(own, placing_profile(*configuration, *pod));
      if (profile != nullptr && profile != own) {
        return Failure{ExitCode::kUsage, {"the pods have different profiles; choose --profile"}};
      }
      profile = own;
      listing.shapes.push_back(pod == &asked ? asked.name : pod_title(*pod));
    }
    SnapshotCluster& cluster = keep_cluster(*input.snapshot, pods);
    listing.style = invocation.style;
    listing.semantics = invocation.semantics;
    listing.pool_label = label_;
    listing.top = listing.style.is_text() && !all_ ? 10 : 0;
    for (const SnapshotPod* pod : pods) {
      for (const Doubt& doubt : find_doubts(cluster, place(cluster, *pod, *profile))) {
        if (doubt.refuses || doubt.admits) add_caveats(listing.caveats, {doubt.caveat()});
      }
    }
    Answer answer = capacity_report(cluster, find_capacity(cluster, *profile, pods), listing);
    add_caveats(answer.caveats, listing.caveats);
    return answer;
  }

 private:
  // The pod that --cpu, --memory and --gpu describe. It has no name if none is given.
  std::optional<Failure> read_requests(const Snapshot& snapshot, Semantics semantics,
                                       SnapshotPod& pod) const {
    Container container;
    for (const auto& [name, text] : requests_) {
      if (text.empty()) continue;
      auto parsed = parse_quantity(text, semantics);
      if (const auto* error = std::get_if<QuantityError>(&parsed)) {
        return Failure{ExitCode::kUsage,
                       {"--" + name + ": must be " + std::string(describe(*error)) + ", got \"" +
                        text + "\""}};
      }
      const auto& quantity = std::get<Quantity>(parsed);
      if (quantity.sign() < 0) return Failure{ExitCode::kUsage, {"--" + name + ": is below 0"}};
      if (name == kMemory && text.ends_with('m')) {
        log_warning("--memory: m is a thousandth of a byte; did you mean " +
                    text.substr(0, text.size() - 1) + "Mi?");
      }
      pod.name += (pod.name.empty() ? "a pod with " : " and ") + name + " " + text;
      container.requests.set(name, quantity);
    }
    if (gpus_ > 0) {
      std::string resource = usual_gpu(snapshot);
      if (resource.empty()) resource = "nvidia.com/gpu";
      pod.name += (pod.name.empty() ? "a pod with " : " and ") + spelled_amount(resource, gpus_);
      container.requests.set(resource, Quantity::of(gpus_, 0));
      // The admission plugin ExtendedResourceToleration does the same.
      pod.tolerations.push_back({resource, schedule::TolerationOperator::kExists, "",
                                 schedule::TaintEffect::kNoSchedule});
    }
    pod.scheduler_name = "default-scheduler";
    pod.namespace_name = input_.namespace_name;  // without -n no quota applies
    container.name = "main";
    pod.pod.containers.push_back(std::move(container));
    set_requests(pod.pod, semantics, pod);
    return std::nullopt;
  }

  std::vector<std::string> pods_;
  std::vector<std::pair<std::string, std::string>> requests_ = {{"cpu", ""}, {"memory", ""}};
  std::int64_t gpus_ = 0;
  InputOptions input_;
  ConfigOptions config_;
  std::string label_;
  bool all_ = false;
};

const Registered<CapacityCommand> kCapacityCommand;

}  // namespace

}  // namespace tightfit::cli
