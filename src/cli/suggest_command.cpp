// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <filesystem>
#include <system_error>

#include "base/shell_word.hpp"
#include "cli/log.hpp"
#include "cli/simulate_options.hpp"
#include "cli/suggest_options.hpp"
#include "cli/text_file.hpp"
#include "hpa/input/usage_reader.hpp"

namespace tightfit::cli {
namespace {

constexpr std::string_view kSuggestionFolder = "tightfit-suggestion";

// Returns the first numbered folder in which no other file has one of these names. Somebody may
// have edited the files of an earlier run.
std::string unused_folder(const std::vector<SuggestedFile>& files) {
  for (int number = 1;; ++number) {
    std::string folder(kSuggestionFolder);
    if (number > 1) folder += fmt::format("-{}", number);
    const auto is_free = [&](const SuggestedFile& file) {
      const std::string path = fmt::format("{}/{}", folder, file.name);
      std::error_code unused;
      if (!std::filesystem::exists(std::filesystem::symlink_status(path, unused))) return true;
      if (!std::filesystem::is_regular_file(path, unused)) return false;
      const Result<std::string> text = read_text_file(path);
      return text.ok() && text.value() == file.text;
    };
    if (std::ranges::all_of(files, is_free)) return folder;
  }
}

// Returns why it failed, or "".
std::string write_files(const std::string& folder, const std::vector<SuggestedFile>& files) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return fmt::format("cannot create {}: {}", folder, error.message());
  for (const SuggestedFile& file : files) {
    std::string problem = write_file(fmt::format("{}/{}", folder, file.name), file.text);
    if (!problem.empty()) return problem;
  }
  return "";
}

class SuggestCommand final : public Command {
 public:
  CommandText text() const override {
    return {"suggest",
            CommandGroup::kPlacement,
            "Show what the cluster can save, and write the configuration that does it",
            "Forecasts a week with the node autoscaler, with scheduler configurations that pack,\n"
            "and with a higher threshold, and suggests the changes that are worth making. With\n"
            "PodMetrics it also shows idle requests. It changes nothing in the cluster.\n"
            "\n"
            "The files to apply go into the folder tightfit-suggestion.",
            "# What can this cluster save?\n"
            "{tightfit} suggest\n"
            "\n"
            "# From saved objects, in money, and as EKS's own setting.\n"
            "{tightfit} suggest -f cluster.json --prices prices.csv --target eks\n"
            "\n"
            "# As a page to share.\n"
            "{tightfit} suggest -f cluster.json -o html > saving.html\n",
            ""};
  }

  void define(CLI::App& app) override {
    app_ = &app;
    cluster_.define_source(app, "what is piped in, else the live cluster through kubectl");
    between(app.add_option("--orders", search_.orders,
                           "How many runs a forecast makes at most. Default: 3 to 11, by the size "
                           "of the cluster")
                ->type_name("N")
                ->group("Input"),
            1, 10'000);
    filled(app.add_option("-c,--config", search_.today,
                          "The scheduler's configuration today. Default: kube-scheduler's defaults")
               ->type_name("FILE")
               ->group("Configuration"));
    std::vector<std::string> targets = target_names();
    targets.emplace_back("gke");
    only(app.add_option("--target", target_,
                        "Suggest only what this scheduler accepts. Default: tightfit-scheduler")
             ->type_name("TARGET")
             ->group("Configuration"),
         targets, [](std::string_view name) { return parse_target(name).has_value(); });
    search_.autoscaler.define(app);
    app.add_flag("--fixed-nodes", search_.has_fixed_nodes,
                 "No node autoscaler can run: count the nodes that restarts leave empty")
        ->excludes("--autoscaler")
        ->excludes("--autoscaler-flag")
        ->group("Node autoscaler");
    app.add_flag("--keep-threshold", search_.keeps_threshold, "Do not suggest a higher threshold")
        ->group("Node autoscaler");
    prices_.define(app);
    add_formats(app, {"table", "wide", "json", "yaml", "html", "svg"});
    filled(app.add_option("--output-dir", folder_,
                          "Where to write the files, in place of those that are there")
               ->type_name("FOLDER")
               ->group("Output"));
    app.add_flag("--no-files", writes_none_, "Write no files")
        ->excludes("--output-dir")
        ->group("Output");
    filled(app.add_option("--cluster-name", name_,
                          "For the page. Default: from --context, a label of the nodes, or -f")
               ->type_name("NAME")
               ->group("Output"));
  }

  Outcome run(Invocation& invocation) override {
    RETURN_IF_FAILED(cluster_.check(search_.today == "-"));
    ASSIGN_OR_RETURN(prices, prices_.load());
    // GKE's profile is nearest to EKS's setting, and its threshold cannot be set.
    const bool is_gke = target_ == "gke";
    search_.target = is_gke ? "eks" : target_;
    search_.keeps_threshold = search_.keeps_threshold || is_gke;
    // A provider's name does not tell the release.
    if (search_.target != "eks" && search_.target != "aks") search_.choose_release(invocation);

    hpa::Cluster& cluster = keep_until_exit(hpa::Cluster());
    const auto read = [&](const SnapshotInputs& inputs, Semantics semantics, Progress* progress) {
      cluster = hpa::read_with_usage(inputs, semantics, progress);
      return std::move(cluster.objects);
    };
    ASSIGN_OR_RETURN(snapshot, cluster_.read(invocation, read));
    cluster.objects = std::move(snapshot);
    if (cluster.objects.nodes.empty()) return no_nodes(cluster_.inputs);
    ASSIGN_OR_RETURN(found, search_.search(cluster.objects, prices, invocation));
    const Suggestion& suggestion = found->suggestion;
    if (suggestion.steps.empty()) {
      return Failure{ExitCode::kUnreadable,
                     {with_dump_command("the input has no pods that could move")}};
    }

    SuggestView view{.input = *found->input,
                     .options = found->options,
                     .suggestion = suggestion,
                     .blocked = find_blocked_nodes(*found->input, found->options, suggestion),
                     .idle = find_idle_requests(cluster),
                     .cluster_name = cluster_name(cluster.objects),
                     .is_gke = is_gke,
                     .program = invocation.program,
                     .today = search_.today.empty() ? "default" : shell_word(search_.today),
                     .flags = shared_flags()};
    if (suggestion.to_write() != 0 && !is_gke) RETURN_IF_FAILED(write(view));
    return suggest_report(view, invocation.style);
  }

 private:
  std::optional<Failure> write(SuggestView& view) const {
    view.files = suggested_files(view.suggestion.tried[view.suggestion.to_write()].candidate,
                                 view.options.target, view.input.scene.snapshot());
    if (writes_none_) return std::nullopt;
    view.folder = folder_.empty() ? unused_folder(view.files) : folder_;
    for (const SuggestedFile& file : view.files) {
      std::error_code missing;
      if (std::filesystem::equivalent(search_.today, view.folder + "/" + file.name, missing)) {
        return Failure{ExitCode::kUsage,
                       {"--output-dir: would overwrite today's configuration " + search_.today}};
      }
    }
    const std::string problem = write_files(view.folder, view.files);
    if (problem.empty()) return std::nullopt;
    if (!folder_.empty()) return Failure{ExitCode::kUnreadable, {problem}};
    // Nobody has asked for this folder, so the answer does not depend on it.
    log_warning(problem + "; --output-dir names another folder");
    view.folder.clear();
    return std::nullopt;
  }

  std::string cluster_name(const Snapshot& snapshot) const {
    if (!name_.empty()) return name_;
    if (!cluster_.inputs.context.empty()) return cluster_.inputs.context;
    for (const std::string_view key :
         {"alpha.eksctl.io/cluster-name", "kubernetes.azure.com/cluster"}) {
      const std::string_view name = value_at(snapshot.nodes.front().labels, key);
      if (!name.empty()) return std::string(name);
    }
    const std::vector<std::string>& files = cluster_.inputs.files;
    return files.empty() || is_open_file(files.front()) ? "This cluster" : files.front();
  }

  // The flags that `compare` and `drain` need to see the same cluster, each after a space.
  std::string shared_flags() const {
    std::string words;
    for (const std::string flag :
         {"-f", "--context", "--kubeconfig", "--autoscaler-flag", "--price", "--prices",
          "--price-column", "--price-period", "--price-filter", "--price-label", "--currency"}) {
      for (const std::string& value : app_->get_option(flag)->results()) {
        words += fmt::format(" {} {}", flag, shell_word(value));
      }
    }
    for (const std::string flag : {"-R", "--assume-complete"}) {
      if (has_flag(*app_, flag)) words += fmt::format(" {}", flag);
    }
    return words;
  }

  const CLI::App* app_ = nullptr;
  InputOptions cluster_;
  PriceOptions prices_;
  SuggestOptions search_;
  std::string target_;
  std::string folder_;
  std::string name_;
  bool writes_none_ = false;
};

const Registered<SuggestCommand> kSuggestCommand;

}  // namespace
}  // namespace tightfit::cli
