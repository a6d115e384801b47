// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <map>
#include <utility>

#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "cli/scheduler_choice.hpp"
#include "explain/pod_answer.hpp"
#include "explain/scheduler_caveats.hpp"
#include "report/cause_words.hpp"
#include "report/explain_report.hpp"
#include "report/explain_words.hpp"

namespace tightfit::cli {
namespace {

class ScoreCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "score",
        .page = "docs/scoring.md",
        .group = CommandGroup::kPlacement,
        .summary = "Rank the nodes for a pod, with the score from each plugin",
        .description =
            "Lists the nodes where a pod fits, the best first, with the weighted score from\n"
            "each of the scheduler's plugins. If you name no pod, it ranks the nodes for all\n"
            "Pending pods and for the pod templates of workloads.\n"
            "\n"
            "In tables, nodes with the same scores share a row, as in \"node-1 (+3)\". So do the\n"
            "replicas of one template. A rank with \"=\" is a tie.\n"
            "\n"
            "Use \"{tightfit} explain\" for the reasons behind the scores.",
        .examples =
            "# All nodes for one pod.\n"
            "{tightfit} score web-7f -f cluster.json -c scheduler.yaml\n"
            "\n"
            "# The best node for each Pending pod of a namespace.\n"
            "{tightfit} score -n shop -f cluster.json --top 1\n"
            "\n"
            "# The node that kube-scheduler would choose, for a script.\n"
            "{tightfit} score web-7f -f cluster.json --top 1 -o name\n",
        .arguments = "[POD...]",
        .common_flags = {"--namespace", "--filename", "--config", "--top", "--output"}};
  }

  void define(CLI::App& app) override {
    add_pods(app, pods_,
             "Name a pod, or a workload as KIND/NAME, as an argument does. May be repeated.");
    input_.define(app);
    config_.define(app);
    add_output(app);
    between(
        app.add_option(
               "--top", top_,
               "Print the N best rows for each pod. Default: 10 in a table, or 3 for several pods.")
            ->type_name("N")
            ->group("Output"),
        1, 1'000'000);
    app.add_flag("--all", all_,
                 "Print every node in a row of its own, and say why the pod does not fit on some.")
        ->group("Output");
    app.add_option("--sort-by", sort_by_,
                   "Sort by \"score\", \"name\", a plugin or a scored resource. For a resource, "
                   "the fullest node comes first.")
        ->type_name("COLUMN")
        ->group("Output");
  }

  Outcome run(Invocation& invocation) override {
    input_.ask_about(Scope::kPlacement, pods_);
    ASSIGN_OR_RETURN(input, read_cluster(input_, config_, invocation));
    ASSIGN_OR_RETURN(pods, chosen_pods(input));
    ASSIGN_OR_RETURN(configuration, pod_configuration(config_, *input.config, *input.snapshot));
    ASSIGN_OR_RETURN(scored, profiles_of(*configuration, pods));
    const OutputStyle& style = invocation.style;
    const bool table = style.is_text();
    if (table && !all_ && pods_.empty()) scored = without_replicas(scored);

    std::vector<schedule::Plugin> plugins;
    Pods asked;
    for (const Scored& one : scored) {
      asked.push_back(one.pod);
      for (const schedule::ScorePlugin& plugin : one.profile->score) {
        if (std::find(plugins.begin(), plugins.end(), plugin.plugin) == plugins.end()) {
          plugins.push_back(plugin.plugin);
        }
      }
    }
    if (const std::string problem = sort_problem(plugins, scored); !problem.empty()) {
      return Failure{ExitCode::kUsage, {problem}};
    }
    warn_of_requests(asked, invocation.semantics);

    ScoreListing listing;
    listing.style = style;
    listing.semantics = invocation.semantics;
    listing.all = all_;
    listing.several_pods = scored.size() > 1;
    listing.top = top_ > 0 ? top_ : table && !all_ ? (listing.several_pods ? 3 : 10) : 0;
    listing.sort_by = sort_by_;
    Answer answer = report(keep_cluster(*input.snapshot, asked), scored, plugins, listing);
    add_caveats(answer.caveats, scheduler_caveats(*input.snapshot, asked, *configuration));
    add_caveats(answer.caveats, unloaded_config(*input.snapshot, asked, *configuration));
    return answer;
  }

 private:
  using Pods = std::vector<const SnapshotPod*>;
  struct Scored {
    const SnapshotPod* pod = nullptr;
    const schedule::Profile* profile = nullptr;
    std::size_t replicas = 1;
  };

  Result<Pods, Failure> chosen_pods(const ClusterInput& input) const {
    Pods pods;
    for (const std::string& name : pod_names(pods_)) {
      ASSIGN_OR_RETURN(pod, choose_pod(*input.snapshot, input.query, name));
      pods.push_back(pod);
    }
    if (pods_.empty()) pods = find_unplaced_pods(*input.snapshot, input.query);
    if (pods.empty()) return no_unplaced_pods(*input.snapshot, input.query);
    return pods;
  }

  Result<std::vector<Scored>, Failure> profiles_of(const Configuration& configuration,
                                                   const Pods& pods) const {
    std::vector<Scored> scored;
    for (const SnapshotPod* pod : pods) {
      const auto profile = placing_profile(configuration, *pod);
      if (!profile.ok()) {
        // The user did not name this pod, and no scheduler takes it.
        if (!pods_.empty() || pods.size() == 1) return profile.status();
        log_warning("left out: " + profile.status().messages.front());
        continue;
      }
      scored.push_back({pod, profile.value()});
    }
    if (scored.empty()) {
      return Failure{ExitCode::kUsage, {"no pod that waits for a node has a profile"}};
    }
    return scored;
  }

  // Keeps only the first replica of each template.
  static std::vector<Scored> without_replicas(const std::vector<Scored>& all) {
    std::vector<Scored> kept;
    std::map<WorkloadName, std::vector<std::size_t>> owned;
    for (const Scored& one : all) {
      std::vector<std::size_t>& siblings = owned[controller_name(*one.pod)];
      const auto twin = std::find_if(siblings.begin(), siblings.end(), [&](std::size_t place) {
        return are_replicas(*kept[place].pod, *one.pod);
      });
      if (twin != siblings.end()) {
        ++kept[*twin].replicas;
        continue;
      }
      siblings.push_back(kept.size());
      kept.push_back(one);
    }
    return kept;
  }

  std::string sort_problem(const std::vector<schedule::Plugin>& plugins,
                           const std::vector<Scored>& scored) const {
    if (sort_by_ == "score" || sort_by_ == "name") return "";
    const auto plugin = schedule::parse_plugin(sort_by_);
    if (plugin && std::find(plugins.begin(), plugins.end(), *plugin) != plugins.end()) return "";
    for (const Scored& one : scored) {
      for (const ResourceSpec& spec : schedule::fit_policy(*one.profile, *one.pod).resources) {
        if (spec.name == sort_by_ && spec.strategy != ScoringStrategyType::kCompanion) return "";
      }
    }
    return "--sort-by: must be score, name, a plugin that scores or a scored resource, got \"" +
           sort_by_ + "\"";
  }

  Placement placement_of(SnapshotCluster& cluster, const Scored& one) const {
    Placement placement = place(cluster, *one.pod, *one.profile);
    if (all_ && placement.placed()) {
      const PodAside aside(cluster, *one.pod);
      look_at_rest(cluster, placement);
    }
    return placement;
  }

  Answer report(SnapshotCluster& cluster, const std::vector<Scored>& scored,
                const std::vector<schedule::Plugin>& plugins, const ScoreListing& listing) const {
    const OutputFormat format = listing.style.format;
    ScoreReport report(listing, plugins);
    Caveats caveats;
    std::size_t gated = 0;
    const ProgressLine line("scoring", false);
    for (const Scored& one : scored) {
      if (!pods_.empty() || scored.size() == 1) {
        note_state(*one.pod);
      } else if (one.pod->gated && one.pod->state == PodState::kPending) {
        gated += one.replicas;
      }
      const Placement placement = placement_of(cluster, one);
      if (!listing.style.is_document()) report.add(cluster, placement, one.replicas);
      add_caveats(caveats, pod_caveats(cluster, placement, find_doubts(cluster, placement)));
      if (!placement.placed() && format == OutputFormat::kName) {
        log_note(pod_title(*one.pod) +
                 " fits nowhere: " + short_failure_message(cluster, placement));
      }
    }
    if (gated > 0) {
      log_note(counted(static_cast<std::int64_t>(gated), "pod") +
               " with scheduling gates: the scheduler waits until they are removed");
    }
    Answer answer = report.answer();
    answer.caveats = std::move(caveats);
    if (!listing.style.is_document()) return answer;
    // The caveats stand before the items, so each pod is placed a second time.
    answer.next_item = [this, &cluster, scored, report, next = std::size_t{0}]() mutable {
      if (next == scored.size()) return Json();
      return report.item(cluster, placement_of(cluster, scored[next++]));
    };
    return answer;
  }

  std::vector<std::string> pods_;
  InputOptions input_;
  ConfigOptions config_;
  std::size_t top_ = 0;
  bool all_ = false;
  std::string sort_by_ = "score";
};

const Registered<ScoreCommand> kScoreCommand;

}  // namespace
}  // namespace tightfit::cli
