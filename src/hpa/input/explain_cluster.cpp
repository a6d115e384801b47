// SPDX-License-Identifier: Apache-2.0
// One sync of each autoscaler of a cluster, with what the controller would remember.
#include <algorithm>
#include <utility>

#include "hpa/controller_config.hpp"
#include "hpa/input/diagnose.hpp"
#include "hpa/input/explain_keda.hpp"
#include "hpa/input/status_metrics.hpp"
#include "hpa/input/sync_view.hpp"
#include "hpa/sync.hpp"
#include "threads/for_each_index.hpp"

namespace tightfit::hpa {
namespace {

ControllerMemory memory_before(const AutoscalerObject& autoscaler, const SyncView& view,
                               const ExplainOptions& options, Millis now) {
  constexpr Millis kSyncPeriod = 15'000;  // the controller's default
  ControllerMemory memory;
  if (options.just_started) return memory;
  if (autoscaler.recommended && !options.what_if) {
    memory.recommendations.push_back({*autoscaler.recommended, now - kSyncPeriod});
  } else {
    // There is a recommendation, but it is older than every window.
    memory.recommendations.push_back({view.scale.spec_replicas, kZeroTime});
  }
  return memory;
}

// Notes about metrics whose values are not in the files, although the controller may get them.
void note_missing_values(const AutoscalerObject& autoscaler, const Decision& decision,
                         SyncView& view) {
  for (std::size_t i = 0; i < decision.metrics.size(); ++i) {
    const std::optional<MetricError>& error = decision.metrics[i].error;
    if (!error || error->kind != MetricErrorKind::kApiFailed) continue;
    const MetricSpec& spec = autoscaler.loaded.spec.metrics[i];
    const bool needs_pods =
        spec.type != MetricSourceType::kObject && spec.type != MetricSourceType::kExternal;
    if (needs_pods && view.pods.empty()) continue;
    std::string path = metric_path(spec, autoscaler.namespace_name);
    if (path.empty()) {
      path = "/apis/metrics.k8s.io/v1beta1/namespaces/" + url_part(autoscaler.namespace_name) +
             "/pods";
    }
    view.notes.push_back("the inputs have no value of " + metric_label(spec) +
                         "; to save it: kubectl get --raw \"" + path + "\" > FILE");
    if (path.starts_with("/apis/custom."))
      view.notes.back() += " (some adapters have only v1beta1)";
  }
}

// Names the container that a metric asks for if no pod has it. The controller only says that there
// are no samples.
void name_missing_containers(const AutoscalerObject& autoscaler, const SyncView& view,
                             Decision& decision) {
  for (std::size_t i = 0; i < decision.metrics.size(); ++i) {
    std::optional<MetricError>& error = decision.metrics[i].error;
    const std::string& name = autoscaler.loaded.spec.metrics[i].container;
    if (name.empty() || !error || error->kind != MetricErrorKind::kNoUsableSamples) continue;
    const auto is_named = [&](const Container& container) { return container.name == name; };
    const bool exists = std::any_of(view.pods.begin(), view.pods.end(), [&](const auto& pod) {
      return std::any_of(pod.spec.containers.begin(), pod.spec.containers.end(), is_named) ||
             std::any_of(pod.spec.init_containers.begin(), pod.spec.init_containers.end(),
                         is_named);
    });
    if (exists || view.pods.empty()) continue;
    error->kind = MetricErrorKind::kContainerNotFound;
    error->pod = view.pods.front().name;
    error->container = name;
  }
}

// A note if the last scaling may count for the policies. The status does not tell how large it was.
std::optional<std::string> last_scale_note(const AutoscalerObject& autoscaler,
                                           const Decision& decision) {
  const std::optional<ScalingBehavior>& behavior = autoscaler.loaded.spec.behavior;
  if (!decision.rescale || !decision.normalized || !behavior || !autoscaler.last_scale) {
    return std::nullopt;
  }
  const bool up = decision.desired_replicas > decision.current_replicas;
  const Millis age = decision.at - *autoscaler.last_scale;
  const std::vector<ScalingPolicy>& policies = (up ? behavior->up : behavior->down).policies;
  const bool counts = std::any_of(policies.begin(), policies.end(), [&](const auto& policy) {
    return age < Millis{policy.period_seconds} * 1000;
  });
  if (!counts) return std::nullopt;
  return "it was scaled " + span_text(std::max<Millis>(age, 0)) +
         " before, which counts for its policies: they may allow less now";
}

std::vector<std::string> equivalents_of(const AutoscalerObject& autoscaler, const SyncView& view,
                                        const ControllerConfig& config) {
  std::vector<std::string> lines;
  if (view.basis == UtilizationBasis::kRequest) return lines;
  for (const MetricSpec& spec : autoscaler.loaded.spec.metrics) {
    const bool resource = spec.type == MetricSourceType::kResource ||
                          spec.type == MetricSourceType::kContainerResource;
    if (!resource || spec.target.average_value || !spec.target.average_utilization) continue;
    const BaseQuery query{.resource = spec.name, .container = spec.container, .basis = view.basis};
    const std::int32_t percent = *spec.target.average_utilization;
    const auto same = request_equivalent(view.pods, query, percent, config.rules);
    lines.push_back(spec.name + ": " + describe(same, view.basis, percent));
  }
  return lines;
}

std::map<std::string, double> foreign_usage(const AutoscalerSpec& spec, const SyncView& view) {
  std::map<std::string, double> shares;
  std::set<std::string_view> names;
  for (const ForeignPod& pod : view.foreign) names.insert(pod.name);
  for (const MetricSpec& metric : spec.metrics) {
    if (names.empty() || metric.type != MetricSourceType::kResource) continue;
    double all = 0;
    double foreign = 0;
    for (const ResourceSample& sample : view.resource_samples) {
      const std::optional<PodSample> usage = resource_usage(sample, metric.name, "");
      if (!usage) continue;
      all += static_cast<double>(usage->value);
      if (names.contains(sample.pod)) foreign += static_cast<double>(usage->value);
    }
    if (all > 0) shares[metric.name] = foreign / all;
  }
  return shares;
}

}  // namespace

std::optional<Millis> latest_sample(const Cluster& cluster) {
  std::optional<Millis> latest;
  const auto take = [&](Millis at) { latest = std::max(latest.value_or(at), at); };
  for (const ResourceMetrics& each : cluster.resource_metrics) take(each.sample.at);
  for (const CustomValue& each : cluster.custom_values) take(each.at);
  for (const ExternalValue& each : cluster.external_values) take(each.sample.at);
  return latest;
}

std::optional<Millis> failing_since(const Cluster& cluster) {
  std::optional<Millis> latest;
  for (const AutoscalerObject& each : cluster.autoscalers) {
    if (!each.failure) return std::nullopt;
    latest = std::max(latest, each.failure->since);
  }
  return latest;
}

AutoscalerStatus status_before(const AutoscalerObject& autoscaler, Millis now) {
  AutoscalerStatus status;
  if (autoscaler.scaled_to_zero) {
    set_condition(
        status.conditions,
        {.type = ConditionType::kScaledToZero, .status = true, .reason = reasons::kScaledToZero},
        now);
  }
  return status;
}

std::vector<Explanation> explain_cluster(const Cluster& cluster, const ControllerConfig& config,
                                         const ExplainOptions& options, Millis now) {
  const ClusterViews views(cluster, options.view);
  const MetricsServers servers(cluster.objects);
  const bool needs_status =
      !latest_sample(cluster) && !cluster.read_at && !options.view.basis && !options.view.replicas;
  std::vector<Explanation> results(cluster.autoscalers.size());
  for_each_index(results.size(), 1, options.threads, [&](std::size_t i) {
    const AutoscalerObject& autoscaler = cluster.autoscalers[i];
    SyncView view = views.view(i);
    const bool is_from_status = needs_status && take_status_metrics(autoscaler, now, view);
    ControllerMemory memory = memory_before(autoscaler, view, options, now);
    AutoscalerStatus status = status_before(autoscaler, now);
    const SyncInput input = view.input(autoscaler);
    Decision decision = decide(input, config, memory, status, now);
    const bool paused = autoscaler.keda && autoscaler.keda->paused;
    // Nobody can save values that the controller does not get either.
    if (!cluster.read_at && !paused && !autoscaler.failure)
      note_missing_values(autoscaler, decision, view);
    name_missing_containers(autoscaler, view, decision);
    if (!options.what_if && !is_from_status) {
      if (auto note = last_scale_note(autoscaler, decision)) view.notes.push_back(std::move(*note));
    }
    if (decision.rescale) complete_rescale(decision, input, config, "", memory, status, now);
    results[i] = {.autoscaler = full_name(autoscaler),
                  .decision = std::move(decision),
                  .conditions = std::move(status.conditions),
                  .equivalents = equivalents_of(autoscaler, view, config),
                  .notes = std::move(view.notes),
                  .problems = std::move(view.problems),
                  .foreign = view.foreign,
                  .foreign_usage = foreign_usage(autoscaler.loaded.spec, view),
                  .failure = options.what_if ? std::nullopt : autoscaler.failure};
    explain_keda(autoscaler, view, results[i]);
    results[i].diagnosis = diagnose(
        {cluster, config, servers, autoscaler, views.find_target(autoscaler), view, results[i]});
    if (is_from_status) forget_pod_usage(autoscaler, results[i]);
  });
  return results;
}

}  // namespace tightfit::hpa
