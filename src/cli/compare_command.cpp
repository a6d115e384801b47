// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <utility>

#include "base/text.hpp"
#include "cli/manifest_policy.hpp"
#include "cli/scheduler_choice.hpp"
#include "cli/study_options.hpp"

namespace tightfit::cli {
namespace {

class CompareCommand final : public Command {
 public:
  CommandText text() const override {
    return {"compare",
            CommandGroup::kPlacement,
            "Show what the cluster would look like with other scheduler configurations",
            "Places all pods again on the same nodes, once with each configuration, and shows the\n"
            "results side by side: nodes in use, empty nodes, pods that would have no node, and\n"
            "the cost. That is one moment, not a forecast. It changes nothing in the cluster.\n"
            "\n"
            "With --trace or a flag of the group Forecast it begins with the cluster as it is,\n"
            "and shows what rollouts, lost nodes and cluster-autoscaler would make of it.",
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
            "CONFIG..."};
  }

  void define(CLI::App& app) override {
    study_.compares = true;
    filled(app.add_option("config,-c,--config", files_,
                          "KubeSchedulerConfiguration or NodeResourcesFitArgs, or a name: default, "
                          "a strategy, or a ready-made policy such as pack-nodes; the others are "
                          "compared with the first")
               ->type_name("FILE")
               ->group("Configuration"));
    filled(app.add_option("--profile", profile_,
                          "Scheduler name of the profile that places all pods. Default: the one "
                          "of each pod's schedulerName")
               ->type_name("NAME")
               ->group("Configuration"));
    study_.scene.define(app);
    study_.scene.trace_options.define(app);
    between(app.add_option("--orders", study_.orders,
                           "How many orders of arrival to try: the real one, then shuffled ones. "
                           "Default: 1; a forecast makes 3 to 101 runs, by the size of the cluster")
                ->type_name("N")
                ->group("Input"),
            1, 10'000);
    study_.forecast.define(app);
    filled(
        app.add_option("--shard", study_.shard,
                       "Make only a part of the runs, such as 3/64 of them, and write what --merge "
                       "takes")
            ->type_name("I/N")
            ->group("Many machines"));
    filled(app.add_option("--merge", study_.merged,
                          "Output of --shard, or a folder with it, whose runs are not made again; "
                          "may be repeated")
               ->type_name("FILE")
               ->allow_extra_args(false)
               ->group("Many machines"));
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
    std::vector<Configuration> configurations;
    for (const std::string& file : files_) {
      ASSIGN_OR_RETURN(loaded, load_configuration(file, profile_, invocation.semantics));
      configurations.push_back(std::move(loaded));
      configurations.back().name = visible_text(short_name(file));
    }
    adopt_all_pods(scene->snapshot(), configurations);
    if (!study_.is_forecast()) RETURN_IF_FAILED(study_.forecast.check_unused());
    return study_.answer(Measurer(*scene, prices), std::move(configurations), invocation);
  }

 private:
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
