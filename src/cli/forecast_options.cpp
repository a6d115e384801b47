// SPDX-License-Identifier: Apache-2.0
#include "cli/forecast_options.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <set>

#include "base/names.hpp"
#include "base/text.hpp"
#include "cli/doubt_warning.hpp"
#include "cli/forecast_gate.hpp"
#include "cli/log.hpp"
#include "document/scalar_parsers.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/forecast_report.hpp"
#include "simulate/forecast/node_addition.hpp"
#include "simulate/loop/pod_specs.hpp"

namespace tightfit::cli {
namespace {

constexpr loop::Millis kDayMillis = 24 * loop::kHour;
constexpr loop::Millis kLongestPeriod = 92 * kDayMillis;
constexpr std::int64_t kMostAddedNodes = 5000;

Failure bad_flag(std::string_view flag, const std::string& problem) {
  return {ExitCode::kUsage, {fmt::format("{}: {}", flag, problem)}};
}

// Go's durations, with days and weeks in front: "7d", "1d12h". Leaves `value` if `text` is "".
std::optional<Failure> read_span(std::string_view flag, const std::string& text, loop::Millis least,
                                 loop::Millis most, std::string_view bounds, loop::Millis& value) {
  if (text.empty()) return std::nullopt;
  std::string_view rest = text;
  std::uint16_t count = 0;
  loop::Millis read = 0;
  const auto [end, error] = std::from_chars(rest.data(), rest.data() + rest.size(), count);
  if (error == std::errc() && (*end == 'd' || *end == 'w')) {
    read = count * kDayMillis * (*end == 'w' ? 7 : 1);
    rest.remove_prefix(static_cast<std::size_t>(end - rest.data()) + 1);
  }
  const std::optional<std::int64_t> nanos = rest.empty() ? 0 : parse_duration(rest);
  read += nanos.value_or(0) / 1'000'000;
  if (!nanos || *nanos < 0 || read < least || read > most) {
    return bad_flag(flag, fmt::format("must be a duration {}, got {}", bounds, quoted(text)));
  }
  value = read;
  return std::nullopt;
}

std::string did_you_mean(std::string_view name, const std::vector<std::string>& names) {
  const std::string_view near = nearest_name(name, {names.begin(), names.end()});
  return near.empty() ? "" : fmt::format("; did you mean {}?", near);
}

Result<NodeLoss, Failure> read_loss(const std::vector<std::string>& words, const Scene& scene) {
  constexpr std::string_view kFlag = "--remove-nodes";
  const auto& nodes = scene.snapshot().nodes;
  NodeLoss loss;
  for (const std::string& word : words) {
    loss.kind = NodeLoss::Kind::kChosen;
    const std::string name = word.starts_with("node/") ? word.substr(word.find('/') + 1) : word;
    if (scene.cluster().find_node(name)) {
      loss.names.insert(name);
      continue;
    }
    if (word == "worst-node" || word == "worst-zone") {
      if (words.size() > 1) return bad_flag(kFlag, word + " cannot be combined with other nodes");
      loss.kind = word == "worst-node" ? NodeLoss::Kind::kWorstNode : NodeLoss::Kind::kWorstZone;
      const auto has_zone = [](const SnapshotNode& node) { return !loop::zone_name(node).empty(); };
      if (word == "worst-node" || std::ranges::any_of(nodes, has_zone)) continue;
      return bad_flag(kFlag, "no node has the label topology.kubernetes.io/zone");
    }
    const Result<LabelQuery> query = LabelQuery::parse(word);
    const auto matches = [&](const SnapshotNode& node) {
      return query.value().matches(node.labels);
    };
    if (query.ok() && std::ranges::any_of(nodes, matches)) {
      loss.selectors.push_back(query.value());
    } else if (word.find_first_of("=!(<>") != word.npos) {
      return bad_flag(kFlag, query.ok() ? "no node matches the selector " + quoted(word)
                                        : query.status().message);
    } else {
      std::vector<std::string> names = {"worst-node", "worst-zone"};
      for (const SnapshotNode& node : nodes) names.push_back(node.name);
      return bad_flag(kFlag, "there is no node " + quoted(name) + did_you_mean(name, names));
    }
  }
  return loss;
}

std::optional<Failure> read_additions(const std::vector<std::string>& words,
                                      const loop::ClusterState& state,
                                      const loop::NodeGroups& groups, Scenario& scenario) {
  constexpr std::string_view kFlag = "--add-nodes";
  std::int64_t all = 0;
  for (const std::string& word : words) {
    if (word == "auto") {
      scenario.finds_additions = true;
      continue;
    }
    const std::string name = word.substr(0, word.rfind('='));
    const char* const last = word.data() + word.size();
    std::int64_t nodes = -1;
    if (name == word || std::from_chars(&word[name.size()] + 1, last, nodes).ptr != last ||
        nodes < 1 || nodes > kMostAddedNodes - all) {
      return bad_flag(kFlag,
                      fmt::format("must be auto or GROUP=N, with 1 to {} nodes in all, got {}",
                                  kMostAddedNodes, quoted(word)));
    }
    all += nodes;
    const std::vector<const loop::NodeShape*> shapes = groups.find(name);
    if (shapes.empty()) {
      std::vector<std::string> names;
      for (const auto* shape : groups.find(name.substr(0, name.rfind('/')))) {
        names.push_back(loop::shape_name(*shape));
      }
      if (names.empty()) names = groups.names();
      return bad_flag(kFlag, fmt::format("there is no node group {}; the groups are: {} "
                                         "(--node-group takes another one)",
                                         quoted(name), fmt::join(names, ", ")));
    }
    spread_nodes(state, groups, shapes, nodes, scenario.additions);
  }
  return std::nullopt;
}

Result<Snapshot, Failure> read_group_manifests(const std::vector<std::string>& files,
                                               Semantics semantics) {
  if (files.empty()) return Snapshot();
  SnapshotInputs inputs;
  inputs.files = files;
  Snapshot manifests = read_snapshot(inputs, semantics);
  RETURN_IF_FAILED(unreadable(manifests.errors));
  for (const UnreadableObject& each : manifests.unreadable) {
    RETURN_IF_FAILED(unreadable(each.findings));
  }
  if (manifests.nodes.empty()) {
    return Failure{ExitCode::kUnreadable, {files.front() + ": --node-group expects a Node"}};
  }
  for (const SnapshotNode& node : manifests.nodes) {
    if (node.allocatable.milli_cpu > 0 && node.allocatable.memory > 0 && node.allowed_pods > 0) {
      continue;
    }
    RETURN_IF_FAILED(
        unreadable({{node.place, "status.allocatable: must have cpu, memory and pods"}}));
  }
  return manifests;
}

// Rollouts create and delete each pod once.
std::optional<Failure> check_pod_events(const Scenario& scenario, const loop::ClusterState& state) {
  Int128 rollouts = scenario.restarts.rounds;
  Int128 events = 0;
  if (const std::optional<Period>& period = scenario.period) {
    if (period->rollout_interval > 0) rollouts += period->duration / period->rollout_interval;
    if (period->trace) events = period->trace->pod_events;
  }
  events += 2 * rollouts * std::ssize(state.pods());
  if (events <= kMostPodEvents) return std::nullopt;
  return Failure{ExitCode::kUsage,
                 {fmt::format("a run would create and delete about {} pods, and the limit is {}; "
                              "take fewer rollouts",
                              schedule::saturated(events), kMostPodEvents)}};
}

std::optional<Failure> check_strategies(const Snapshot& snapshot) {
  const auto is_zero = [](const std::optional<CountOrPercent>& count) {
    return count && count->value == 0;
  };
  for (const UpdateStrategy& each : snapshot.updates) {
    if (each.created || !is_zero(each.max_surge) || !is_zero(each.max_unavailable)) continue;
    return Failure{ExitCode::kUnreadable,
                   {object_title(each.kind, each.namespace_name, each.name) +
                    ": rollingUpdate.maxUnavailable: may not be 0 when maxSurge is 0"}};
  }
  return std::nullopt;
}

// What a manifest may change, or meet, unseen.
void doubt_changes(const Forecaster& forecaster, std::vector<std::string>& caveats) {
  const Snapshot& snapshot = forecaster.measurer().scene().snapshot();
  for (const Change& change : forecaster.changes()) {
    const SnapshotPod& pod = *change.manifest.pod;
    if (change.keeps_pods() || pod.workload_kind != "Deployment") continue;
    for (const ResourceQuota& quota : snapshot.quotas) {
      const bool counts = std::any_of(quota.hard.begin(), quota.hard.end(), [](const auto& limit) {
        return limit.first == "count/replicasets.apps";
      });
      if (!counts || quota.namespace_name != pod.namespace_name) continue;
      caveats.push_back(fmt::format("ResourceQuota {} may refuse the new ReplicaSet of {}",
                                    quota.name, pod.name));
    }
  }
  const std::set<std::size_t> alike = alike_manifests(forecaster);
  if (alike.empty()) return;
  const bool roll_out = !forecaster.changes()[*alike.begin()].keeps_pods();
  if (roll_out && alike.size() == 1) return;
  caveats.push_back(
      fmt::format("the pods of {} look as before and {}", manifest_names(forecaster, alike),
                  roll_out ? "are all rolled out, but one may free the room that another needs"
                           : "are not rolled out, but a change of env or the like would not show"));
}

// The reasons why this forecast is not sure.
void add_caveats(const Forecaster& forecaster, const Prices& prices, Invocation& invocation) {
  const Scenario& scenario = forecaster.scenario();
  const Scene& scene = forecaster.measurer().scene();
  const Snapshot& snapshot = scene.snapshot();
  std::vector<std::string>& caveats = invocation.caveats;
  for (const Change& update : forecaster.updates()) {
    if (update.injected.empty()) continue;
    caveats.push_back(fmt::format(
        "the pods of {} have containers that its manifest lacks ({}), and need more room if a "
        "webhook adds them",
        update.manifest.pod->name, fmt::join(update.injected, ", ")));
  }
  doubt_changes(forecaster, caveats);
  if (scenario.period && scenario.loss.kind != NodeLoss::Kind::kNone) {
    caveats.emplace_back("cluster-autoscaler is assumed to get new nodes where the lost ones were");
  }
  const std::size_t tried = most_nodes_tried(snapshot.pods.size());
  if (scenario.loss.kind == NodeLoss::Kind::kWorstNode && tried < scene.node_count()) {
    caveats.push_back(fmt::format("only the {} likeliest of {} nodes were tried as the worst one",
                                  tried, scene.node_count()));
  }
  if (!scenario.period && !scenario.finds_additions && scenario.additions.empty()) return;
  if (std::ranges::any_of(snapshot.pods, [](const SnapshotPod& pod) { return pod.devices != 0; })) {
    caveats.emplace_back("new nodes have no ResourceSlices, so pods that claim devices get none");
  }
  for (const loop::NodeShape& shape : forecaster.groups().shapes()) {
    if (prices.empty() || shape.price || !invocation.unpriced.empty()) continue;
    invocation.unpriced = "node group " + shape.group + " has no price and counts as free";
    caveats.push_back(invocation.unpriced);
  }
  if (scenario.period && scenario.period->autoscaling.shows_karpenter) {
    caveats.emplace_back("the cluster has Karpenter, and this applies cluster-autoscaler's rules");
  }
}

// Pods of other schedulers are not restarted, but updates and lost nodes do not spare them.
void doubt_other_schedulers(const Forecaster& forecaster,
                            const std::vector<Configuration>& configurations,
                            Invocation& invocation) {
  std::set<std::string> names;
  const auto check = [&](const SnapshotPod& pod) {
    const auto places = [&](const Configuration& each) {
      return profile_of(each, pod).has_value();
    };
    if (!std::ranges::all_of(configurations, places)) names.insert(pod.scheduler_name);
  };
  for (const Change& update : forecaster.updates()) check(*update.manifest.pod);
  if (forecaster.scenario().loss.kind != NodeLoss::Kind::kNone) {
    for (const SnapshotPod& pod : forecaster.measurer().scene().snapshot().pods) {
      if (pod.state == PodState::kBound && !belongs_to_node(pod)) check(pod);
    }
  }
  if (names.empty()) return;
  invocation.caveats.push_back(
      fmt::format("no profile has the schedulerName {}, so such new pods count as Pending",
                  fmt::join(names, " or ")));
}

// Of the pods that the scenario may place.
std::vector<std::string> forecast_doubts(const Forecaster& forecaster,
                                         const std::vector<Configuration>& configurations) {
  const Scenario& scenario = forecaster.scenario();
  const Scene& scene = forecaster.measurer().scene();
  std::vector<const SnapshotPod*> pods;
  for (const ScenePod& pod : scene.pods()) pods.push_back(pod.source);
  if (scenario.restarts.rounds > 0 || scenario.period ||
      scenario.loss.kind != NodeLoss::Kind::kNone) {
    for (const SnapshotPod& pod : scene.snapshot().pods) {
      if (pod.state == PodState::kBound && !belongs_to_node(pod)) pods.push_back(&pod);
    }
  }
  std::vector<std::string> all;
  for (const Configuration& configuration : configurations) {
    for (std::string& reason : not_considered(scene.snapshot_cluster(), pods, configuration)) {
      if (std::ranges::count(all, reason) == 0) all.push_back(std::move(reason));
    }
  }
  return all;
}

}  // namespace

const loop::LoadedCluster& load_cluster(const SceneInputs& inputs, const Scene& scene,
                                        const Prices& prices, Semantics semantics) {
  return keep_until_exit(loop::LoadedCluster(scene, inputs.options, prices, semantics));
}

Result<ClusterTrace, Failure> trace_of(const SceneInputs& inputs,
                                       const loop::LoadedCluster& cluster) {
  Result<ClusterTrace> trace = match_trace(cluster, *inputs.trace);
  if (trace.ok()) return std::move(trace.value());
  return Failure{ExitCode::kUnreadable, {inputs.trace_file + ": " + trace.status().message}};
}

void ForecastOptions::define(CLI::App& app) {
  const auto add = [&](const char* name, auto& value, const char* type, const char* description) {
    return app.add_option(name, value, description)->type_name(type)->group("Forecast");
  };
  between(add("--rollouts", rollouts_, "N", "Restart all Deployments and StatefulSets N times"), 1,
          1000);
  between(add("--concurrent-rollouts", concurrent_, "K",
              "How many of them roll out at a time. Default: 4")
              ->needs("--rollouts"),
          1, 100'000);
  only(add("--rollout-order", order_, "ORDER",
           "Their order; listed is that of kubectl get deploy,sts -A. Default: random")
           ->needs("--rollouts"),
       {"listed", "random"});
  filled(add("--remove-nodes", removed_, "NODES",
             "Lose nodes: a name, a label selector, worst-node or worst-zone; may be repeated")
             ->allow_extra_args(false));
  filled(add("--add-nodes", added_, "GROUP=N",
             "Add nodes of GROUP or GROUP/ZONE, or with auto the cheapest found that place every "
             "pod; may be repeated")
             ->allow_extra_args(false));
  filled(add("--node-group", group_files_, "FILE",
             "Manifest of a Node that defines a group; may be repeated")
             ->allow_extra_args(false));
  filled(add("--duration", duration_, "DURATION",
             "Let cluster-autoscaler act for so long, such as 7d. Default: as long as --trace"));
  filled(add("--rollout-interval", rollout_interval_, "DURATION",
             "How often each workload rolls out meanwhile; 0: never. Default: 2d"));
  filled(add("--node-start", node_start_, "DURATION", "How long a node boots. Default: 3m"));
  filled(add("--pod-start", pod_start_, "DURATION",
             "How long a pod takes to become Ready. Default: 10s"));
  filled(add("--pod-stop", pod_stop_, "DURATION",
             "How long a deleted pod keeps its room, at most its grace period. Default: 10s"));
  filled(add("--currency", currency_, "NAME", "The currency of the prices, such as USD"));
  autoscaler_.define(app);
}

bool ForecastOptions::has_period() const {
  return !duration_.empty() || !rollout_interval_.empty() || !node_start_.empty() ||
         autoscaler_.given();
}

bool ForecastOptions::given() const {
  return rollouts_ > 0 || !removed_.empty() || !added_.empty() || has_period();
}

std::optional<Failure> ForecastOptions::check_unused() const {
  const char* const flag = !pod_start_.empty()    ? "--pod-start"
                           : !pod_stop_.empty()   ? "--pod-stop"
                           : !currency_.empty()   ? "--currency"
                           : group_files_.empty() ? nullptr
                                                  : "--node-group";
  if (flag == nullptr) return std::nullopt;
  return bad_flag(flag, "needs a forecast: --rollouts, --remove-nodes, --add-nodes or --duration");
}

Result<Scenario, Failure> ForecastOptions::make_scenario(const ForecastRequest& request,
                                                         const loop::LoadedCluster& cluster,
                                                         const loop::NodeGroups& groups,
                                                         Semantics semantics) const {
  const Scene& scene = request.measurer.scene();
  Scenario scenario;
  scenario.restarts = {rollouts_, concurrent_, order_ == "listed"};
  RETURN_IF_FAILED(
      read_span("--pod-start", pod_start_, 1, loop::kHour, "from 1ms to 1h", scenario.pod_start));
  RETURN_IF_FAILED(
      read_span("--pod-stop", pod_stop_, 0, loop::kHour, "up to 1h", scenario.pod_stop));
  ASSIGN_OR_RETURN(loss, read_loss(removed_, scene));
  scenario.loss = std::move(loss);
  RETURN_IF_FAILED(read_additions(added_, cluster.state, groups, scenario));
  if (!has_period() && !request.inputs.trace) {
    if (group_files_.empty() || !added_.empty()) return scenario;
    return bad_flag("--node-group", "needs --add-nodes or --duration");
  }

  if (scenario.finds_additions) {
    return bad_flag("--add-nodes",
                    "auto has no use over time, where cluster-autoscaler adds nodes");
  }
  Period& period = scenario.period.emplace();
  if (const std::optional<Trace>& trace = request.inputs.trace) {
    ASSIGN_OR_RETURN(matched, trace_of(request.inputs, cluster));
    period.trace = std::move(matched);
    period.duration = trace->changes.back().time - trace->changes.front().time;
  }
  RETURN_IF_FAILED(read_span("--duration", duration_, loop::kMinute, kLongestPeriod,
                             "from 1m to 92d", period.duration));
  if (period.duration < loop::kMinute || period.duration > kLongestPeriod) {
    return bad_flag("--duration", "is needed, unless a --trace spans 1m to 92d");
  }
  RETURN_IF_FAILED(read_span("--rollout-interval", rollout_interval_,
                             parse_duration(rollout_interval_) == 0 ? 0 : loop::kMinute,
                             365 * kDayMillis, "from 1m to 365d, or 0", period.rollout_interval));
  RETURN_IF_FAILED(read_span("--node-start", node_start_, 0, loop::kHour, "up to 1h", period.boot));
  ASSIGN_OR_RETURN(autoscaling, autoscaler_.find(scene.snapshot(), semantics, groups.names()));
  if (autoscaling.chosen == NodeAutoscaler::kKarpenter) {
    return bad_flag("--autoscaler", "only cluster-autoscaler is modelled over time");
  }
  period.autoscaling = std::move(autoscaling);
  return scenario;
}

Outcome ForecastOptions::answer(const ForecastRequest& request, Invocation& invocation) const {
  const Scene& scene = request.measurer.scene();
  const Semantics semantics = invocation.semantics;
  const loop::LoadedCluster& cluster =
      load_cluster(request.inputs, scene, request.prices, semantics);
  ASSIGN_OR_RETURN(manifests, read_group_manifests(group_files_, semantics));
  const loop::NodeGroups groups(scene, request.prices, manifests.nodes);
  ASSIGN_OR_RETURN(scenario, make_scenario(request, cluster, groups, semantics));
  RETURN_IF_FAILED(check_strategies(scene.snapshot()));
  RETURN_IF_FAILED(check_pod_events(scenario, cluster.state));
  const std::string& format = request.output.format;
  if (format == "svg" && !scenario.period && rollouts_ == 0) {
    return bad_flag("-o svg", "draws what changes over time: it needs --rollouts or --duration");
  }
  const Forecaster forecaster(request.measurer, cluster, groups, std::move(scenario));
  std::vector<std::string> names;
  names.reserve(request.configurations.size());
  for (const Configuration& each : request.configurations) names.push_back(each.name);
  if (!request.compares) names.clear();
  ASSIGN_OR_RETURN(conditions, request.fail_on.parse(forecaster.measures(), names));

  ComparisonOptions options;
  options.orders =
      request.runs > 0 ? static_cast<std::size_t>(request.runs) : forecaster.default_runs();
  options.seed = request.seed;
  const ScenarioKey key = scenario_key(forecaster);
  if (request.add_shards) RETURN_IF_FAILED(request.add_shards(key, options));
  add_caveats(forecaster, request.prices, invocation);
  doubt_other_schedulers(forecaster, request.configurations, invocation);
  const Forecast forecast = [&] {
    ProgressLine line("forecasting", false);
    options.progress = line.counter();
    return make_forecast(forecaster, request.configurations, options);
  }();
  if (request.writes_shard) {
    invocation.out = shard_text(request.measurer, request.configurations, forecast.comparison, key);
    return ExitCode::kFine;
  }

  ForecastListing listing{request.output.style(invocation), semantics, request.compares,
                          forecast_doubts(forecaster, request.configurations), currency_};
  listing.top = request.all_rows || listing.style.format != OutputFormat::kTable ? 0 : 10;
  warn_of_doubts(listing.not_considered, format);
  if (format == "csv" || format == "name" || format == "svg") {
    // These have no place for it.
    for (const std::string& sentence : forecast_warnings(forecaster, forecast, listing)) {
      log_note(sentence);
    }
  }
  invocation.out = format == "html"  ? forecast_page(forecaster, forecast, listing)
                   : format == "svg" ? svg_charts(forecast_charts(forecaster, forecast, listing),
                                                  forecast_caveat(forecaster))
                                     : forecast_report(forecaster, forecast, listing);
  return judge_forecast(forecaster, forecast, request.configurations, conditions, options);
}

}  // namespace tightfit::cli
