// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <optional>
#include <utility>

#include "base/text.hpp"
#include "cli/command.hpp"
#include "cli/doubt_warning.hpp"
#include "cli/forecast_options.hpp"
#include "cli/log.hpp"
#include "cli/simulate_options.hpp"
#include "cli/text_file.hpp"
#include "kube/source/byte_source.hpp"
#include "report/cluster_report.hpp"
#include "simulate/comparison.hpp"
#include "simulate/shard.hpp"
#include "simulate/simulation.hpp"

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
            "# After three restarts of all workloads, and in a week with cluster-autoscaler.\n"
            "{tightfit} compare default pack-nodes -f cluster.json --rollouts 3\n"
            "{tightfit} compare default pack-nodes -f cluster.json --duration 7d\n"
            "\n"
            "# As a page to share.\n"
            "{tightfit} compare today.yaml packed.yaml -f cluster.json -o html > report.html\n",
            "CONFIG..."};
  }

  void define(CLI::App& app) override {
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
    scene_.define(app);
    scene_.define_trace(app);
    between(app.add_option("--orders", orders_,
                           "How many orders of arrival to try: the real one, then shuffled ones. "
                           "Default: 1; a forecast makes 3 to 101 runs, by the size of the cluster")
                ->type_name("N")
                ->group("Input"),
            1, 10'000);
    forecast_.define(app);
    filled(
        app.add_option("--shard", shard_,
                       "Make only a part of the runs, such as 3/64 of them, and write what --merge "
                       "takes")
            ->type_name("I/N")
            ->group("Many machines"));
    filled(app.add_option("--merge", shards_,
                          "Output of --shard, or a folder with it, whose runs are not made again; "
                          "may be repeated")
               ->type_name("FILE")
               ->allow_extra_args(false)
               ->group("Many machines"));
    prices_.define(app);
    output_.define(app, {"html"});
    fail_on_.define(app);
  }

  Outcome run(Invocation& invocation) override {
    if (files_.empty()) return Failure{ExitCode::kUsage, {"no configurations are given"}};
    if (!shard_.empty() && !fail_on_.texts.empty()) {
      return Failure{ExitCode::kUsage, {"--fail-on needs all runs: take it with --merge"}};
    }
    const auto piped = std::count(files_.begin(), files_.end(), "-");
    if (piped > 1) return Failure{ExitCode::kUsage, {"standard input can be read only once"}};
    ASSIGN_OR_RETURN(prices, prices_.load());
    scene_.over_time = forecast_.given();
    ASSIGN_OR_RETURN(read, scene_.read(invocation, piped > 0, true));
    const Scene& scene = *read;
    std::vector<Configuration> configurations;
    for (const std::string& file : files_) {
      ASSIGN_OR_RETURN(loaded, load_configuration(file, profile_, invocation.semantics));
      configurations.push_back(std::move(loaded));
      configurations.back().name = visible_text(short_name(file));
    }

    ComparisonListing listing;
    listing.style = output_.style(invocation);
    listing.semantics = invocation.semantics;
    warn_of_unpriced(scene, prices, invocation);
    const Measurer measurer(scene, prices);
    for (Configuration& configuration : configurations) adopt_pods(scene, configuration);
    if (scene_.over_time) {
      const auto merge = [&](const ScenarioKey& key, ComparisonOptions& options) {
        return add_shards(measurer, configurations, key, options);
      };
      return forecast_.answer({scene_, measurer, prices, configurations, output_, fail_on_, true,
                               false, orders_, 0, merge, !shard_.empty()},
                              invocation);
    }
    RETURN_IF_FAILED(forecast_.check_unused());
    std::vector<std::string> names;
    for (const Configuration& configuration : configurations) {
      names.push_back(configuration.name);
      for (std::string& reason : not_considered(scene, configuration)) {
        auto& all = listing.not_considered;
        if (std::find(all.begin(), all.end(), reason) == all.end()) all.push_back(reason);
      }
    }
    warn_of_doubts(listing.not_considered, output_.format);
    ASSIGN_OR_RETURN(conditions, fail_on_.parse(measurer.measures(), names));
    ComparisonOptions options;
    options.orders = static_cast<std::size_t>(std::max<std::int64_t>(1, orders_));
    RETURN_IF_FAILED(add_shards(measurer, configurations, {}, options));
    Comparison comparison = run_all(measurer, configurations, options);
    if (!shard_.empty()) {
      invocation.out = shard_text(measurer, configurations, comparison);
      return ExitCode::kFine;
    }
    if (scene_.manifests.empty()) check_drains(measurer, configurations.front(), comparison);
    if (listing.style.format == OutputFormat::kCsv) log_note(kNotAForecast);
    invocation.out = output_.format == "html" ? comparison_page(measurer, comparison, listing)
                                              : comparison_report(measurer, comparison, listing);
    return report_failed(conditions, measurer.measures(), comparison) ? ExitCode::kFindings
                                                                      : ExitCode::kFine;
  }

 private:
  // Reads which runs to make, and the runs of other shards.
  std::optional<Failure> add_shards(const Measurer& measurer,
                                    const std::vector<Configuration>& configurations,
                                    const ScenarioKey& key, ComparisonOptions& options) const {
    if (!shard_.empty()) {
      const std::optional<Shard> shard = parse_shard(shard_);
      if (!shard) {
        return Failure{ExitCode::kUsage,
                       {"--shard: must be one such as 0/8 to 7/8, got \"" + shard_ + "\""}};
      }
      options.shard = *shard;
    }
    for (const std::string& name : shards_) {
      const Result<std::vector<std::string>> files = input_files(name, false);
      if (!files.ok()) {
        return Failure{ExitCode::kUnreadable, {name + ": " + files.status().message}};
      }
      for (const std::string& file : files.value()) {
        const Result<std::string> text = read_text_file(file);
        if (!text.ok()) return Failure{ExitCode::kUnreadable, {text.status().message}};
        const Status status =
            add_shard(text.value(), measurer, configurations, options.orders, options.known, key);
        if (status.ok()) continue;
        return Failure{ExitCode::kUnreadable,
                       {file_place(file, {status.line, status.column}) + status.message}};
      }
    }
    return std::nullopt;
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
  SceneInputs scene_;
  ForecastOptions forecast_;
  std::int64_t orders_ = 0;  // 0: not given
  std::string shard_;
  std::vector<std::string> shards_;
  PriceOptions prices_;
  OutputOptions output_;
  FailOn fail_on_;
};

const Registered<CompareCommand> kCompareCommand;

}  // namespace
}  // namespace tightfit::cli
