// SPDX-License-Identifier: Apache-2.0
#include <cstddef>

#include "base/text.hpp"
#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "cli/named_node.hpp"
#include "cli/node_autoscaler_options.hpp"
#include "cli/scheduler_choice.hpp"
#include "cli/simulate_options.hpp"
#include "explain/compat/fit_ranking.hpp"
#include "explain/pod_answer.hpp"
#include "explain/scheduler_caveats.hpp"
#include "explain/status_message.hpp"
#include "kube/source/input_gaps.hpp"
#include "report/explain_report.hpp"
#include "report/explain_words.hpp"
#include "report/pending_report.hpp"
#include "report/scale_down_report.hpp"
#include "simulate/loop/group_limits.hpp"

namespace tightfit::cli {
namespace {

// The NAME of "node/NAME" and "node NAME", also with kubectl's other words for the kind; or "".
std::string named_node(const std::vector<std::string>& words) {
  if (words.empty() || words.size() > 2) return "";
  const std::string text = words.size() == 2 ? words[0] + "/" + words[1] : words[0];
  const std::size_t slash = text.find('/');
  const std::string kind = lower_case(text.substr(0, slash));
  const bool is_node = kind == "node" || kind == "nodes" || kind == "no";
  return is_node && slash != std::string::npos ? text.substr(slash + 1) : "";
}

// kubectl shows these as Pending too, although they have a node.
std::vector<const SnapshotPod*> pods_with_held_volumes(const Snapshot& snapshot,
                                                       const PodQuery& query) {
  std::vector<const SnapshotPod*> pods = find_pods(snapshot, query);
  std::erase_if(pods, [](const SnapshotPod* pod) {
    return pod->state != PodState::kBound || pod->claims.empty() ||
           pod->pod.status.phase != PodPhase::kPending;
  });
  if (pods.empty()) return pods;
  const SnapshotCluster cluster(snapshot, {});
  std::erase_if(pods, [&](const SnapshotPod* pod) { return !find_held_volume(cluster, *pod); });
  return pods;
}

class ExplainCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "explain",
        .page = "docs/diagnose.md",
        .group = CommandGroup::kPlacement,
        .leads_group = true,
        .summary = "Explain why a pod is Pending, where it would go, or why a node stays",
        .description =
            "Explains what kube-scheduler would do with a pod now, by all its filters and\n"
            "scores. The answer names the chosen node, or says why the pod stays Pending. It\n"
            "compares that node with the next best one, and lists the nodes where the pod does\n"
            "not fit and the pods that fill them. If a small change would help, it names that\n"
            "change.\n"
            "\n"
            "For a running pod, it shows where the pod would go if it were scheduled again. For\n"
            "node/NAME, it shows what keeps cluster-autoscaler or Karpenter from removing the\n"
            "node.\n"
            "\n"
            "Use \"{tightfit} score\" for a table of scores without the explanation.",
        .examples =
            "# All Pending pods, grouped by cause.\n"
            "{tightfit} explain -f cluster.json\n"
            "\n"
            "# A pod, from a file that kubectl wrote.\n"
            "{tightfit} explain web-7f -f cluster.json\n"
            "\n"
            "# Why not that node?\n"
            "{tightfit} explain web-7f --node worker-3 -f cluster.json\n"
            "\n"
            "# Why does the autoscaler not remove that node?\n"
            "{tightfit} explain node/worker-2 -f cluster.json\n"
            "\n"
            "# The pod of a Deployment, with another configuration.\n"
            "{tightfit} explain deployment/web -f cluster.json -f web.yaml -c scheduler.yaml\n",
        .arguments = "[POD | node/NAME]",
        .common_flags = {"--namespace", "--node", "--filename", "--config", "--output"}};
  }

  void define(CLI::App& app) override {
    add_pods(app, pods_,
             "Name the pod, or a workload as KIND/NAME, as the argument does. Default: the only "
             "Pending pod, or all Pending pods grouped by cause.");
    input_.define(app);
    config_.define(app);
    autoscaler_.define(app);
    prices_.define(app);
    filled(app.add_option("--node", node_, "Explain why the pod does not go to this node.")
               ->type_name("NAME")
               ->group("Output"));
    add_output(app);
    between(
        app.add_option(
               "--top", top_,
               "Show how NodeResourcesFit computes the score for the N best groups of equal nodes.")
            ->type_name("N")
            ->group("Output"),
        1, 1'000'000);
    app.add_flag("--all", all_,
                 "Show how NodeResourcesFit computes the score for all nodes that are compared.")
        ->group("Output");
  }

  Outcome run(Invocation& invocation) override {
    std::vector<std::string> names = pod_names(pods_);
    const std::string node = named_node(pods_);
    if (node.empty()) {
      if (names.size() > 1) return Failure{ExitCode::kUsage, {"only one pod can be explained"}};
      input_.ask_about(Scope::kPlacement, pods_);
    }
    input_.inputs.scalers = !node.empty();
    ASSIGN_OR_RETURN(query, input_.query(config_.file == "-"));
    ASSIGN_OR_RETURN(snapshot, keep_until_exit(input_.read(invocation)));
    if (snapshot.nodes.empty() && has_gap(snapshot.record, GapReason::kForbidden)) {
      ASSIGN_OR_RETURN(own, choose_pod(snapshot, query, names.empty() ? "" : names.front()));
      return explain_without_nodes(*own, invocation);
    }
    ASSIGN_OR_RETURN(input, cluster_input(input_, config_, snapshot, invocation.semantics));
    // A namespace may be called "node", too.
    if (!node.empty() &&
        (names.size() > 1 || (find_pods(snapshot, query, names.front()).empty() &&
                              find_controlled_pods(snapshot, query, names.front()).empty()))) {
      return explain_removal(input, node, invocation);
    }
    // Programs expect the answer for one pod, so the other formats still ask for its name.
    if (names.empty() && node_.empty() && invocation.style.is_text()) {
      std::vector<const SnapshotPod*> unplaced = find_unplaced_pods(snapshot, query);
      for (const SnapshotPod* each : pods_with_held_volumes(snapshot, query)) {
        unplaced.push_back(each);
        names = {pod_title(*each)};
      }
      if (unplaced.size() > 1) return list_causes(input, unplaced, invocation);
    }
    ASSIGN_OR_RETURN(pod,
                     choose_pod(*input.snapshot, input.query, names.empty() ? "" : names.front()));
    const SnapshotPod& chosen = *pod;
    ASSIGN_OR_RETURN(autoscaling, autoscaler_.find(snapshot, invocation.semantics));
    ASSIGN_OR_RETURN(configuration, pod_configuration(config_, *input.config, snapshot));
    const std::optional<std::size_t> own = profile_of(*configuration, chosen);
    const schedule::Profile* const profile = &configuration->profiles[own.value_or(0)];

    warn_of_requests({&chosen}, invocation.semantics);
    SnapshotCluster& cluster = keep_cluster(*input.snapshot, {&chosen});
    std::optional<schedule::NodeId> rival;
    if (!node_.empty()) {
      ASSIGN_OR_RETURN(named, choose_node(cluster, node_, "--node"));
      rival = named;
    }
    const PodAnswer answer = explain_pod(cluster, chosen, *configuration, rival);
    const OutputStyle& style = invocation.style;

    const bool is_bare = style.format == OutputFormat::kCsv || style.format == OutputFormat::kName;
    if (is_bare && (answer.creation || answer.unserved || !answer.rejection.empty())) {
      log_warning(headline(cluster, answer).text());
    }
    FitRanking by_fit;
    if (style.is_document()) by_fit = rank_by_fit(cluster, chosen, *profile);
    Answer out = explain_report(cluster, answer, style, {all_ ? answer.fit.size() : top_, &by_fit});
    if (own && !answer.placement.kubelet && !is_static(chosen)) {
      add_caveats(out.caveats, scheduler_caveats(snapshot, {&chosen}, *configuration),
                  answer.placement.placed() ? kAnyEffect : 0);
      add_caveats(out.caveats, unloaded_config(snapshot, {&chosen}, *configuration));
    }
    if (own && !answer.placement.placed() && !answer.creation && !answer.victims) {
      add_limits(loop::limits_in_the_way(snapshot, autoscaling.flags, *profile, chosen), style,
                 out);
      for (std::string& trouble : autoscaler_troubles(snapshot, autoscaling)) {
        out.caveats.push_back({CaveatKind::kNodeAutoscaler, std::move(trouble)});
      }
    }
    return out;
  }

 private:
  Outcome list_causes(const ClusterInput& input, const std::vector<const SnapshotPod*>& pods,
                      const Invocation& invocation) const {
    ASSIGN_OR_RETURN(configuration, pod_configuration(config_, *input.config, *input.snapshot));
    warn_of_requests(pods, invocation.semantics);
    return pending_report(keep_cluster(*input.snapshot, pods), pods, *configuration);
  }

  Outcome explain_removal(const ClusterInput& input, const std::string& name,
                          Invocation& invocation) const {
    if (!node_.empty()) return Failure{ExitCode::kUsage, {"--node cannot be used with node/NAME"}};
    ASSIGN_OR_RETURN(autoscaling, autoscaler_.find(*input.snapshot, invocation.semantics));
    ASSIGN_OR_RETURN(profile, config_.only_profile(*input.config));
    const SnapshotCluster& cluster = keep_cluster(*input.snapshot, {});
    ASSIGN_OR_RETURN(node, choose_node(cluster, name));
    ASSIGN_OR_RETURN(prices, prices_.load());
    const NodeAnswer answer = explain_node_removal(cluster, *profile, autoscaling, prices, node);
    add_caveats(invocation.caveats, answer.caveats);
    return node_answer_report(answer, autoscaling, prices, invocation.style);
  }

  // What somebody can be told who may read their namespace, but no node.
  Outcome explain_without_nodes(const SnapshotPod& pod, Invocation& invocation) const {
    std::string state = pod_title(pod) +
                        (pod.node_name.empty() ? " has no node." : " is on " + pod.node_name + ".");
    if (const std::string_view message = schedule_message(pod); !message.empty()) {
      state.append(" Its status says: ").append(message);
    }
    const OutputStyle& style = invocation.style;
    if (!style.is_text()) {
      return Failure{
          ExitCode::kUnreadable,
          {"-o " + std::string(format_name(style.format)) + " needs the nodes. " + state}};
    }
    note_state(pod);
    warn_of_requests({&pod}, invocation.semantics);
    Answer answer =
        requests_detail(explain_requests(pod, invocation.semantics), invocation.semantics, style);
    answer.blocks.insert(answer.blocks.begin(), {Paragraph{state}, Lines{"\n"}});
    return answer;
  }

  std::vector<std::string> pods_;
  InputOptions input_;
  ConfigOptions config_;
  NodeAutoscalerOptions autoscaler_;
  PriceOptions prices_;
  std::string node_;
  std::size_t top_ = 0;
  bool all_ = false;
};

const Registered<ExplainCommand> kExplainCommand;

}  // namespace
}  // namespace tightfit::cli
