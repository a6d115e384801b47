// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "cli/log.hpp"
#include "cli/manifest_policy.hpp"
#include "cli/named_config.hpp"
#include "cli/scheduler_choice.hpp"
#include "cli/study_options.hpp"
#include "lint/lint.hpp"
#include "simulate/suggest/candidates.hpp"

namespace tightfit::cli {
namespace {

// Without packDomains, the label of the GPU policies tells the domains.
std::string domain_key_of(const std::vector<Configuration>& configurations) {
  for (const Configuration& configuration : configurations) {
    for (const schedule::Profile& profile : configuration.profiles) {
      if (!profile.domain_key.empty()) return profile.domain_key;
    }
  }
  return "nvidia.com/gpu.clique";
}

class CompareCommand final : public Command {
 public:
  CommandText text() const override {
    return {
        .name = "compare",
        .page = "docs/advice.md",
        .group = CommandGroup::kSaving,
        .summary = "Compare scheduler configurations that you name, side by side",
        .description =
            "Compares the scheduler configurations that you name. It places all pods again on\n"
            "the same nodes, once with each configuration. It then shows the nodes in use, the\n"
            "empty nodes, the Pending pods and the cost side by side. This is a placement at\n"
            "one moment, not a forecast. Nothing changes in the cluster.\n"
            "\n"
            "With --rollouts, --remove-nodes, --add-nodes, --duration or --trace, it makes a\n"
            "forecast instead. A forecast starts from the cluster as it is, and lets the\n"
            "controllers and the node autoscaler act.\n"
            "\n"
            "Use \"{tightfit} suggest\" to have a configuration chosen for you. Use \"{tightfit}\n"
            "simulate\" to see the details of one configuration.",
        .examples =
            "# What would packing save?\n"
            "{tightfit} compare default pack-nodes -f cluster.json\n"
            "\n"
            "# In money, with the prices of instance types.\n"
            "{tightfit} compare today.yaml packed.yaml -f cluster.json --prices prices.csv\n"
            "\n"
            "# After three restarts of everything, and in a week with cluster-autoscaler.\n"
            "{tightfit} compare default pack-nodes -f cluster.json --rollouts 3\n"
            "{tightfit} compare default pack-nodes -f cluster.json --duration 7d\n"
            "\n"
            "# As a page to share.\n"
            "{tightfit} compare today.yaml packed.yaml -f cluster.json -o html > report.html\n",
        .arguments = "CONFIG...",
        .common_flags = {"--filename", "--rollouts", "--duration", "--runs", "--prices",
                         "--fail-on", "--output"}};
  }

  void define(CLI::App& app) override {
    study_.compares = true;
    filled(app.add_option("config,-c,--config", files_,
                          "Name a configuration, as an argument does. It is a file with a "
                          "KubeSchedulerConfiguration or NodeResourcesFitArgs, \"default\", a "
                          "scoring strategy, or a ready-made policy such as pack-nodes. The others "
                          "are compared with the first.")
               ->type_name("FILE")
               ->group("Configuration"));
    filled(app.add_option("--profile", profile_,
                          "Place all pods with the profile that has this scheduler name. Default: "
                          "each pod's schedulerName.")
               ->type_name("NAME")
               ->group("Configuration"));
    study_.scene.define(app);
    study_.scene.trace_options.define(app);
    between(app.add_option("--runs,--orders", study_.orders,
                           "Make N runs with each configuration. Without a forecast, the first run "
                           "places the pods in their real order, and the others shuffle them. "
                           "Default: 1, or 3 to 101 in a forecast, by the size of the cluster.")
                ->type_name("N")
                ->group("Forecast"),
            1, 10'000);
    study_.forecast.define(app);
    filled(app.add_option("--shard", study_.shard,
                          "Make only part I of N of the runs, such as 3/64, and print the results "
                          "for --merge.")
               ->type_name("I/N")
               ->group("Splitting the runs over several machines"));
    filled(app.add_option("--merge", study_.merged,
                          "Take finished runs from the output of --shard, or from a folder of such "
                          "files. May be repeated.")
               ->type_name("FILE")
               ->allow_extra_args(false)
               ->group("Splitting the runs over several machines"));
    study_.define_output(app, {"html"});
  }

  Outcome run(Invocation& invocation) override {
    if (files_.empty()) return Failure{ExitCode::kUsage, {"no configurations are given"}};
    if (!study_.shard.empty() && !study_.fail_on.empty()) {
      return Failure{ExitCode::kUsage, {"--fail-on needs all runs: take it with --merge"}};
    }
    const auto piped = std::count(files_.begin(), files_.end(), "-");
    if (piped > 1) return Failure{ExitCode::kUsage, {"standard input can be read only once"}};
    ASSIGN_OR_RETURN(prices, study_.prices.load());
    study_.scene.input.needs_digest = !study_.shard.empty() || !study_.merged.empty();
    study_.scene.over_time = study_.forecast.given();
    ASSIGN_OR_RETURN(scene, study_.scene.read(invocation, piped > 0, true));
    check_requests(*scene, study_.scene.manifests, invocation);
    const auto answer = [&]() -> Outcome {
      std::vector<Configuration> configurations;
      for (const std::string& file : files_) {
        ASSIGN_OR_RETURN(loaded, load(file, scene->snapshot(), invocation.semantics));
        configurations.push_back(std::move(loaded));
        configurations.back().name = visible_text(short_name(file));
      }
      adopt_all_pods(scene->snapshot(), configurations);
      if (!study_.is_forecast()) RETURN_IF_FAILED(study_.forecast.check_unused());
      const Measurer measurer(*scene, prices, /*with_risks=*/true, domain_key_of(configurations));
      return study_.answer(measurer, std::move(configurations), invocation);
    };
    Outcome current = answer();
    if (current.ok() || study_.merged.empty()) return current;
    const std::vector<std::string> given = files_;
    for (const std::string_view suffix : kFormerPolicySuffixes) {
      files_ = given;
      if (!name_former_policies(suffix)) continue;
      Outcome former = answer();
      if (!former.ok()) continue;
      log_note("the parts were made with the policies of tightfit " +
               std::string(suffix.substr(1)) + ", whose names now end in " + std::string(suffix));
      return former;
    }
    return current;
  }

 private:
  // Some configurations of `suggest` depend on the cluster, so they are not built in.
  Result<Configuration, Failure> load(const std::string& name, const Snapshot& snapshot,
                                      Semantics semantics) const {
    if (is_unknown_name(name)) {
      if (auto made = find_candidate(snapshot, name, semantics)) return made->configuration;
    }
    return load_configuration(name, profile_, semantics);
  }

  // Stored parts may be from the release in which a policy's name meant another file. Returns
  // whether there is such a name.
  bool name_former_policies(std::string_view suffix) {
    bool has_any = false;
    for (std::string& file : files_) {
      const std::string former = file + std::string(suffix);
      if (!is_built_in_config(file) || !is_built_in_config(former)) continue;
      file = former;
      has_any = true;
    }
    return has_any;
  }

  // The name for columns: without folders if that is unambiguous.
  std::string short_name(const std::string& file) const {
    const auto base = [](const std::string& path) { return path.substr(path.rfind('/') + 1); };
    const auto same = std::count_if(files_.begin(), files_.end(), [&](const std::string& other) {
      return base(other) == base(file);
    });
    return same == 1 ? base(file) : file;
  }

  std::vector<std::string> files_;
  std::string profile_;
  StudyOptions study_;
};

const Registered<CompareCommand> kCompareCommand;

}  // namespace
}  // namespace tightfit::cli
