// SPDX-License-Identifier: Apache-2.0
#include "simulate/forecast/forecast.hpp"

#include <algorithm>
#include <numeric>
#include <set>
#include <tuple>
#include <utility>

#include "simulate/forecast/node_addition.hpp"
#include "simulate/forecast/scenario_run.hpp"
#include "simulate/loop/pod_specs.hpp"
#include "threads/for_each_index.hpp"

namespace tightfit {
namespace {

// Makes the runs of one configuration, and explains them.
class ConfigurationRuns {
 public:
  ConfigurationRuns(const Forecaster& forecaster, const Configuration& configuration,
                    const ComparisonOptions& options, ComparedConfiguration& compared,
                    ConfigurationForecast& result)
      : forecaster_(forecaster),
        configuration_(configuration),
        options_(options),
        runs_(compared.runs),
        result_(result) {}

  void plan() const {
    result_.additions = forecaster_.scenario().additions;
    if (!forecaster_.scenario().finds_additions) return;
    std::vector<std::uint64_t> seeds(options_.orders);
    std::iota(seeds.begin(), seeds.end(), options_.seed);
    result_.additions = find_additions(forecaster_, configuration_, seeds);
  }

  // Calls for different runs may be concurrent.
  void make(std::size_t number) const {
    ScenarioRun run = start(number);
    run.run();
    runs_[number] = run.values();
    if (number == 0 && options_.shard.count == 1) result_.details = run.details();
  }

  void explain() const {
    // A period takes long, and its first run is as telling as any.
    if (!forecaster_.scenario().period) {
      for (std::size_t number = 1; number < runs_.size(); ++number) {
        if (harm(number) > harm(result_.shown)) result_.shown = number;
      }
    }
    if (result_.shown != 0) result_.details = details_of(result_.shown);
    constexpr int kMostExplained = 10;
    int explained = 0;
    result_.settings.resize(forecaster_.updates().size());
    for (std::size_t update = 0; update < result_.settings.size(); ++update) {
      const std::size_t finished = forecaster_.place(update, UpdateValue::kFinished);
      const auto stalled =
          std::ranges::find_if(runs_, [&](const auto& run) { return run[finished] == 0; });
      if (stalled == runs_.end()) continue;
      Stall& stall = result_.details.stalls[update];
      if (stall.cause.empty()) {
        stall = details_of(static_cast<std::size_t>(stalled - runs_.begin())).stalls[update];
      }
      if (++explained <= kMostExplained) result_.settings[update] = find_settings(update);
    }
  }

 private:
  ScenarioRun start(std::size_t number) const {
    return {forecaster_, configuration_, result_.additions, options_.seed + number};
  }

  RunDetails details_of(std::size_t number) const {
    ScenarioRun run = start(number);
    run.run();
    return run.details();
  }

  std::vector<std::int64_t> harm(std::size_t number) const {
    std::vector<std::int64_t> values;
    for (const char* name : {"rolloutsStalled", "podsLost", "podsWaiting", "workloadsDown"}) {
      if (const auto place = forecaster_.find(name)) values.push_back(runs_[number][*place]);
    }
    return values;
  }

  std::string find_settings(std::size_t update) const {
    Change other = forecaster_.updates()[update];
    if (other.kind == ChangeKind::kReplicas) return "";
    const loop::WorkloadIndex index = other.manifest.workload;
    const loop::LiveWorkload& workload = forecaster_.cluster().state.workload(index);
    for (const auto& [settings, strategy] :
         other_strategies(workload.kind, *other.manifest.strategy,
                          workload.kind == loop::WorkloadKind::kDaemonSet
                              ? workload.replicas
                              : other.manifest.replicas.value_or(workload.replicas))) {
      other.manifest.strategy = &strategy;
      bool finishes = true;
      for (std::size_t number = 0; finishes && number < runs_.size(); ++number) {
        ScenarioRun run = start(number);
        run.apply_manifests(&other);
        finishes = !run.events().state().workload(index).rolling;
      }
      if (finishes) return settings;
    }
    return "";
  }

  const Forecaster& forecaster_;
  const Configuration& configuration_;
  const ComparisonOptions& options_;
  std::vector<std::vector<std::int64_t>>& runs_;
  ConfigurationForecast& result_;
};

}  // namespace

Forecaster::Forecaster(const Measurer& measurer, const loop::LoadedCluster& cluster,
                       const loop::NodeGroups& groups, Scenario scenario)
    : measurer_(measurer),
      cluster_(cluster),
      groups_(groups),
      scenario_(std::move(scenario)),
      measures_(measurer.measures()) {
  const std::optional<Period>& period = scenario_.period;
  changes_ = find_changes(cluster, period && period->trace ? &*period->trace : nullptr);
  for (std::size_t i = 0; scenario_.hidden_changes && i < changes_.size(); ++i) {
    ChangeKind& kind = changes_[i].kind;
    if (scenario_.hidden_changes->contains(i)) {
      kind = ChangeKind::kAssumed;
    } else if (kind == ChangeKind::kAssumed) {
      kind = ChangeKind::kNone;
    }
  }
  std::ranges::copy_if(changes_, std::back_inserter(updates_), &Change::is_update);

  std::set<std::string_view> zones;
  for (const SnapshotNode& node : measurer.scene().snapshot().nodes) {
    zones.insert(loop::zone_name(node));
  }
  zones.erase("");
  const bool has_prices = measurer.find("monthlyPrice").has_value();
  const bool moves_all = scenario_.restarts.rounds > 0 || period;
  const bool adds = scenario_.finds_additions || !scenario_.additions.empty();
  const auto add = [&](bool is_used, const char* name, MeasureUnit unit = MeasureUnit::kCount) {
    if (is_used) measures_.push_back({name, unit});
  };
  add(true, "nodes");
  add(true, "podsPreempted");
  add(true, "rolloutsStalled");
  add(scenario_.loss.kind != NodeLoss::Kind::kNone, "workloadsDown");
  add(moves_all, "downIfNodeFails");
  add(moves_all && zones.size() > 1, "downIfZoneFails");
  add(adds, "nodesAdded");
  add(adds && has_prices, "addedPrice", MeasureUnit::kMoney);
  add(period.has_value(), "nodeHours");
  add(period && has_prices, "totalPrice", MeasureUnit::kMoney);
  for (const char* name : {"evictions", "waitMinutes", "longestWaitSeconds"}) {
    add(period.has_value(), name);
  }
}

std::optional<std::size_t> Forecaster::find(std::string_view name) const {
  const auto found = std::ranges::find(measures_, name, &Measure::name);
  if (found == measures_.end()) return std::nullopt;
  return static_cast<std::size_t>(found - measures_.begin());
}

std::size_t Forecaster::default_runs() const {
  const Scene& scene = measurer_.scene();
  std::size_t pods = scene.snapshot().pods.size() + scene.asked_count() + 1;
  if (scenario_.loss.kind == NodeLoss::Kind::kWorstNode) {
    pods *= std::min(scene.node_count(), most_nodes_tried(pods));
  }
  if (scenario_.restarts.rounds > 0 || scenario_.period || scenario_.finds_additions) {
    return std::clamp<std::size_t>(30'000 / pods, 3, 11);
  }
  // A rare stall is still a stall, and these runs are short.
  return std::clamp<std::size_t>(300'000 / pods, 3, 101);
}

Forecast make_forecast(const Forecaster& forecaster,
                       const std::vector<Configuration>& configurations,
                       const ComparisonOptions& options) {
  Forecast forecast;
  forecast.comparison.now = values_now(forecaster, true);
  forecast.comparison.baseline = values_now(forecaster, false);
  forecast.comparison.configurations.resize(configurations.size());
  forecast.configurations.resize(configurations.size());
  std::vector<ConfigurationRuns> all;
  std::vector<std::pair<std::size_t, std::size_t>> jobs;
  for (std::size_t place = 0; place < configurations.size(); ++place) {
    ComparedConfiguration& compared = forecast.comparison.configurations[place];
    compared.name = configurations[place].name;
    if (!options.known.empty()) compared.runs = options.known[place];
    compared.runs.resize(options.orders);
    all.emplace_back(forecaster, configurations[place], options, compared,
                     forecast.configurations[place]);
    for (std::size_t number = 0; number < options.orders; ++number) {
      const bool is_own =
          (place * options.orders + number) % options.shard.count == options.shard.index;
      if (is_own && (number == 0 || compared.runs[number].empty())) {
        jobs.emplace_back(place, number);
      }
    }
  }
  if (options.progress != nullptr) options.progress->total = jobs.size();
  for_each_index(all.size(), 1, options.threads, [&](std::size_t i) { all[i].plan(); });
  for_each_index(jobs.size(), 1, options.threads, [&](std::size_t job) {
    all[jobs[job].first].make(jobs[job].second);
    if (options.progress != nullptr) ++options.progress->done;
  });
  if (options.shard.count > 1) return forecast;
  for_each_index(all.size(), 1, options.threads, [&](std::size_t i) { all[i].explain(); });
  return forecast;
}

}  // namespace tightfit
