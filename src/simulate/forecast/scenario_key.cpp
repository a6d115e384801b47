// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "simulate/forecast/forecast.hpp"

namespace tightfit {
namespace {

// The same on all platforms, unlike std::hash.
class Digest {
 public:
  template <typename... Values>
  void add(const Values&... values) {
    for (const std::string& text : {fmt::format("{};", values)...}) {
      for (const char byte : text) value_ = schedule::mix(value_, static_cast<unsigned char>(byte));
    }
  }
  std::uint64_t value() const { return value_; }

 private:
  std::uint64_t value_ = 0;
};

void add_strategy(Digest& digest, const UpdateStrategy& strategy) {
  for (const auto& amount : {strategy.max_surge, strategy.max_unavailable}) {
    digest.add(amount ? amount->value : -1, amount && amount->percent);
  }
  digest.add(static_cast<int>(strategy.type), strategy.min_ready_seconds, strategy.paused,
             strategy.partition, strategy.parallel);
  if (strategy.first_ordinal) digest.add(*strategy.first_ordinal);
  for (const std::int32_t weight : strategy.weights) {
    digest.add(weight, strategy.dynamic_stable_scale);
  }
}

void add_period(Digest& digest, const Period& period) {
  const ClusterAutoscalerFlags& flags = period.autoscaling.flags;
  digest.add(period.duration, period.rollout_interval, period.boot, flags.scale_down_enabled,
             flags.scale_down_unready, flags.threshold, flags.gpu_threshold,
             flags.ignore_daemon_sets, flags.ignore_mirror_pods, flags.skip_system_pods,
             flags.skip_local_storage, flags.skip_custom_controllers, flags.system_pod_seconds,
             flags.min_replica_count, flags.expendable_priority);
  // Parts of earlier releases, which knew only the defaults, keep their key.
  if (const ClusterAutoscalerFlags usual; flags.ok_unready_count != usual.ok_unready_count ||
                                          flags.max_unready_percent != usual.max_unready_percent) {
    digest.add(flags.ok_unready_count, flags.max_unready_percent);
  }
  for (const auto& [group, least] : flags.min_sizes) {
    digest.add(group, least, flags.max_sizes.at(group));
  }
  if (period.autoscaling.has(kKarpenterKind)) {
    const KarpenterFlags& own = period.autoscaling.karpenter;
    digest.add(own.respects_preferences, own.ignores_claims, own.replaces_spot,
               period.autoscaling.has(kClusterAutoscalerKind));
  }
  if (!period.trace) return;
  for (const ScaleChange& change : period.trace->trace->changes) {
    digest.add(change.time, period.trace->workloads[change.workload], change.replicas);
  }
  const JobHistory& jobs = period.trace->trace->jobs;
  for (const JobRun& run : jobs.runs) digest.add(run.start, run.duration, run.kind, run.pods);
  for (const SnapshotPod& kind : jobs.kinds) {
    digest.add(kind.namespace_name, kind.filter_request.milli_cpu, kind.filter_request.memory);
    for (const auto& [name, amount] : kind.filter_request.scalars) digest.add(name, amount);
    for (const schedule::Labels* labels : {&kind.node_selector, &kind.annotations}) {
      for (const auto& [key, value] : *labels) digest.add(key, value);
    }
  }
}

// Of the groups that manifests define. The snapshot's digest covers the others.
std::uint64_t groups_digest(const loop::NodeGroups& groups) {
  Digest digest;
  for (const NodeShape& shape : groups.shapes()) {
    if (shape.like != schedule::kNoNode) continue;
    const SnapshotNode& node = shape.node;
    for (const schedule::Labels* labels : {&node.labels, &node.annotations}) {
      digest.add(labels->size());
      for (const auto& [key, value] : *labels) digest.add(key, value);
    }
    for (const auto& [key, value, effect] : node.taints) {
      digest.add(key, value, static_cast<int>(effect));
    }
    for (const auto& [name, amount] : node.allocatable.scalars) digest.add(name, amount);
    for (const auto& [names, size] : node.images) {
      digest.add(fmt::format("{}", fmt::join(names, ",")), size);
    }
    for (const std::string& feature : node.declared_features) digest.add(feature);
    digest.add(node.allocatable.ephemeral_storage, node.allowed_pods, node.unschedulable,
               node.capacity_milli_cpu, node.capacity_memory);
  }
  return digest.value();
}

}  // namespace

ScenarioKey scenario_key(const Forecaster& forecaster) {
  const Scenario& scenario = forecaster.scenario();
  Digest digest;
  digest.add(scenario.pod_start, scenario.pod_stop, scenario.finds_additions,
             scenario.restarts.rounds, scenario.restarts.at_once, scenario.restarts.listed,
             static_cast<int>(scenario.loss.kind));
  for (const std::string& name : scenario.loss.names) digest.add(name);
  for (const LabelQuery& query : scenario.loss.selectors) digest.add(query.text());
  for (const auto& [shape, nodes] : scenario.additions) digest.add(shape_name(*shape), nodes);
  for (const NodeShape& shape : forecaster.groups().shapes()) {
    digest.add(shape_name(shape), shape.node.allocatable.milli_cpu, shape.node.allocatable.memory,
               shape.price.value_or(-1));
  }
  const loop::ClusterState& state = forecaster.cluster().state;
  for (const loop::LiveWorkload& workload : state.workloads()) {
    add_strategy(digest, *workload.strategy);
  }
  for (const loop::LivePod& pod : state.pods()) digest.add(pod.workload, pod.node);
  if (scenario.period) add_period(digest, *scenario.period);
  return {fmt::format(", scenario {}", digest.value()), forecaster.value_count(),
          scenario.pays_empty_nodes() && !forecaster.measurer().prices().empty(),
          groups_digest(forecaster.groups()), RiskPlaces(forecaster.measures())};
}

}  // namespace tightfit
