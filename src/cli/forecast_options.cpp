// SPDX-License-Identifier: Apache-2.0
#include "cli/forecast_options.hpp"

#include <fmt/format.h>

#include "base/text.hpp"
#include "cli/flag_values.hpp"
#include "cli/manifest_policy.hpp"
#include "kube/source/object_reader.hpp"
#include "simulate/forecast/node_addition.hpp"

namespace tightfit::cli {
namespace {

constexpr loop::Millis kDayMillis = 24 * loop::kHour;

Failure bad_flag(std::string_view flag, const std::string& problem) {
  return {ExitCode::kUsage, {fmt::format("{}: {}", flag, problem)}};
}

// Leaves `value` if `text` is "".
std::optional<Failure> read_span(std::string_view flag, const std::string& text, loop::Millis least,
                                 loop::Millis most, std::string_view bounds, loop::Millis& value) {
  if (text.empty()) return std::nullopt;
  const std::optional<loop::Millis> read = parse_span(text);
  if (!read) return bad_flag(flag, span_problem(text));
  if (*read < least || *read > most) {
    return bad_flag(flag, fmt::format("must be a duration {}, got {}", bounds, quoted(text)));
  }
  value = *read;
  return std::nullopt;
}

}  // namespace

std::optional<Failure> read_rollout_interval(const std::string& text, loop::Millis& value) {
  return read_span("--rollout-interval", text, parse_span(text) == 0 ? 0 : loop::kMinute,
                   365 * kDayMillis, "from 1m to 365d, or 0", value);
}

std::optional<Failure> read_pod_stop(const std::string& text, loop::Millis& value) {
  return read_span("--pod-stop", text, 0, loop::kHour, "up to 1h", value);
}

Result<Snapshot, Failure> ForecastOptions::read_groups(Semantics semantics) const {
  if (group_files_.empty()) return Snapshot();
  Snapshot manifests;
  ObjectReader reader(semantics, manifests);
  reader.read_manifests(group_files_, false);
  reader.finish();
  RETURN_IF_FAILED(unreadable(manifests.errors));
  // No API server will ever see these manifests, and refuse them in our place.
  std::vector<Finding> misspelt;
  for (const ManifestError& each : manifests.record.manifest_errors) {
    if (each.misread) misspelt.push_back(with_object(with_hint(each)));
  }
  RETURN_IF_FAILED(unreadable(misspelt));
  log_manifest_errors(manifests.record);
  for (const UnreadableObject& each : manifests.unreadable) {
    RETURN_IF_FAILED(unreadable(each.findings));
  }
  if (manifests.nodes.empty()) {
    return Failure{ExitCode::kUnreadable, {group_files_.front() + ": --node-group expects a Node"}};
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

void ForecastOptions::define(CLI::App& app) {
  const auto add = [&](const char* name, auto& value, const char* type, const char* description) {
    return app.add_option(name, value, description)->type_name(type)->group("Forecast");
  };
  between(add("--rollouts", rollouts_, "N",
              "Forecast N rolling restarts of all Deployments and StatefulSets."),
          1, 1000);
  between(add("--concurrent-rollouts", concurrent_, "K",
              "Restart K workloads at a time during --rollouts. Default: 4.")
              ->needs("--rollouts"),
          1, 100'000);
  only(add("--rollout-order", order_, "ORDER",
           "Restart the workloads in this order. \"listed\" is the order of \"kubectl get "
           "deploy,sts -A\". Default: random.")
           ->needs("--rollouts"),
       {"listed", "random"});
  filled(add("--remove-nodes", removed_, "NODES",
             "Forecast the loss of these nodes. Give names of nodes or zones, a label selector, "
             "worst-node or worst-zone. May be repeated.")
             ->allow_extra_args(false));
  filled(add("--add-nodes", added_, "GROUP=N",
             "Add N nodes to the node group GROUP or GROUP/ZONE. \"auto\" adds the cheapest nodes "
             "found that give every pod a node. May be repeated.")
             ->allow_extra_args(false));
  filled(add("--node-group", group_files_, "FILE",
             "Define a node group by the manifest of one Node. May be repeated.")
             ->allow_extra_args(false));
  filled(add("--duration", duration_, "DURATION",
             "Forecast this much time with the node autoscaler, such as 7d. Default: the length of "
             "--trace."));
  filled(add("--rollout-interval", rollout_interval_, "DURATION",
             "Roll out each workload this often during --duration. 0 means never. Default: 2d."));
  filled(add("--node-start", node_start_, "DURATION",
             "Assume that a new node takes this long to boot. Default: 3m."));
  filled(add("--pod-start", pod_start_, "DURATION",
             "Assume that a scheduled pod takes this long to become Ready. Default: 10s."));
  filled(add("--pod-stop", pod_stop_, "DURATION", kPodStopHelp));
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
                           : group_files_.empty() ? nullptr
                                                  : "--node-group";
  if (flag == nullptr) return std::nullopt;
  return bad_flag(flag, "needs a forecast: --rollouts, --remove-nodes, --add-nodes or --duration");
}

Result<Scenario, Failure> ForecastOptions::make_scenario(const Scene& scene,
                                                         const loop::LoadedCluster& cluster,
                                                         const loop::NodeGroups& groups,
                                                         std::optional<ClusterTrace> trace,
                                                         Semantics semantics) const {
  Scenario scenario;
  scenario.restarts = {rollouts_, concurrent_, order_ == "listed"};
  RETURN_IF_FAILED(
      read_span("--pod-start", pod_start_, 1, loop::kHour, "from 1ms to 1h", scenario.pod_start));
  RETURN_IF_FAILED(read_pod_stop(pod_stop_, scenario.pod_stop));
  auto loss = find_loss(removed_, scene);
  if (!loss.ok()) return bad_flag("--remove-nodes", loss.status());
  scenario.loss = std::move(loss.value());
  const std::string problem = find_added_nodes(added_, cluster.state, groups, scenario);
  if (!problem.empty()) return bad_flag("--add-nodes", problem);
  if (!has_period() && !trace) {
    if (group_files_.empty() || !added_.empty()) return scenario;
    return bad_flag("--node-group", "needs --add-nodes or --duration");
  }

  if (scenario.finds_additions) {
    return bad_flag("--add-nodes",
                    "auto has no use over time, where the node autoscaler adds nodes");
  }
  Period& period = scenario.period.emplace();
  if (trace) period.duration = trace->trace->end - trace->trace->begin;
  period.trace = std::move(trace);
  if (period.history() != nullptr) period.duration = std::max(period.duration, loop::kMinute);
  RETURN_IF_FAILED(read_span("--duration", duration_, loop::kMinute, kLongestPeriod,
                             "from 1m to 92d", period.duration));
  if (period.duration < loop::kMinute || period.duration > kLongestPeriod) {
    return bad_flag("--duration", "is needed, unless a --trace spans 1m to 92d");
  }
  RETURN_IF_FAILED(read_rollout_interval(rollout_interval_, period.rollout_interval));
  RETURN_IF_FAILED(read_span("--node-start", node_start_, 0, loop::kHour, "up to 1h", period.boot));
  ASSIGN_OR_RETURN(autoscaling, autoscaler_.find(scene.snapshot(), semantics, groups.names()));
  period.autoscaling = std::move(autoscaling);
  return scenario;
}

}  // namespace tightfit::cli
