// SPDX-License-Identifier: Apache-2.0
#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "cli/log.hpp"
#include "report/explain_report.hpp"

namespace tightfit::cli {
namespace {

class RequestsCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "requests",
        .page = "docs/modelled.md",
        .group = CommandGroup::kPlacement,
        .summary = "Show what pods request, as kube-scheduler counts it",
        .description =
            "Shows what pods request, as kube-scheduler counts it. If you name no pod, it\n"
            "prints one row for each pod.\n"
            "\n"
            "For one pod, it lists each container, the pod-level resources and the overhead. It\n"
            "shows which requests come from defaults or from limits, and which of the sums\n"
            "counts for scheduling.",
        .examples =
            "# One pod in detail.\n"
            "{tightfit} requests web-7f -f cluster.json\n"
            "\n"
            "# A manifest that is not applied yet.\n"
            "{tightfit} requests deployment/web -f web.yaml\n"
            "\n"
            "# The pods of a namespace, the largest first.\n"
            "{tightfit} requests -n shop -f cluster.json --sort-by memory\n",
        .arguments = "[POD]",
        .common_flags = {"--namespace", "--filename", "--sort-by", "--output"}};
  }

  void define(CLI::App& app) override {
    add_pods(app, pods_, "Name a pod, or a workload as KIND/NAME, as an argument does.");
    input_.define(app);
    add_output(app);
    filled(app.add_option("--sort-by", sort_by_,
                          "Sort by \"name\" or by a resource. The largest request comes first.")
               ->type_name("COLUMN")
               ->group("Output"));
  }

  Outcome run(Invocation& invocation) override {
    const std::vector<std::string> names = pod_names(pods_);
    if (names.size() > 1) return Failure{ExitCode::kUsage, {"only one pod can be shown in detail"}};
    if (!names.empty() && !sort_by_.empty()) {
      return Failure{ExitCode::kUsage, {"--sort-by sorts the list of pods, not a single one"}};
    }
    input_.ask_about(Scope::kObjects, pods_);
    ASSIGN_OR_RETURN(query, input_.query());
    ASSIGN_OR_RETURN(snapshot, keep_until_exit(input_.read(invocation)));
    const OutputStyle& style = invocation.style;
    if (!names.empty()) {
      ASSIGN_OR_RETURN(pod, choose_pod(snapshot, query, names.front()));
      note_state(*pod);
      warn_of_requests({pod}, invocation.semantics);
      return requests_detail(explain_requests(*pod, invocation.semantics), invocation.semantics,
                             style);
    }
    warn_of_requests(find_pods(snapshot, query), invocation.semantics);
    std::vector<PodRequests> pods;
    for (const SnapshotPod* pod : find_pods(snapshot, query)) {
      if (pod->state != PodState::kTerminal) {
        pods.push_back(explain_requests(*pod, invocation.semantics));
      }
    }
    const ResourceColumnChoice resources = resources_of(pods);
    if (snapshot.pods.empty()) {
      log_note(with_dump_command("the input has no pods"));
    } else if (pods.empty()) {
      log_note("no pods found" + query_text(query));
    }
    const std::string sort_by = sort_by_.empty() ? "name" : sort_by_;
    if (sort_by != "name" && !resources.has(sort_by)) {
      return Failure{
          ExitCode::kUsage,
          {"--sort-by: must be name or a resource that a pod requests, got \"" + sort_by + "\""}};
    }
    const std::string left_out = resources.left_out_text(style.format);
    if (style.format == OutputFormat::kCsv && !left_out.empty()) log_note(left_out);
    return requests_list(std::move(pods), invocation.semantics, sort_by, style);
  }

 private:
  std::vector<std::string> pods_;
  InputOptions input_;
  std::string sort_by_;
};

const Registered<RequestsCommand> kRequestsCommand;

}  // namespace
}  // namespace tightfit::cli
