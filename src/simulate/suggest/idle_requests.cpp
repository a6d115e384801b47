// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/idle_requests.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "cluster/placeholders.hpp"
#include "cluster/predicates.hpp"
#include "cluster/workloads.hpp"
#include "hpa/input/usage_reader.hpp"
#include "simulate/paired_runs.hpp"

namespace tightfit {
namespace {

using SampledPods = std::vector<std::pair<const SnapshotPod*, const hpa::ResourceSample*>>;

// Nothing if a container has no value.
std::optional<std::int64_t> usage_of(const hpa::ResourceSample& sample, std::string_view resource) {
  Int128 sum = 0;
  for (const hpa::ResourceSample::Container& container : sample.containers) {
    const Quantity* const usage = container.usage.find(resource);
    if (usage == nullptr) return std::nullopt;
    sum += std::max<std::int64_t>(0, counted_amount(resource, *usage));
  }
  return saturated(sum);
}

// A multiple of 10m or 16Mi, and never 0.
std::int64_t rounded_request(std::string_view resource, Int128 amount) {
  const Int128 unit = resource == kCpu ? 10 : 16 << 20;
  return saturated(std::max(unit, (amount + unit - 1) / unit * unit));
}

IdleAmount idle_amount(const SampledPods& pods, std::string_view resource) {
  IdleAmount amount;
  Int128 busiest = 0;
  for (const auto& [pod, sample] : pods) {
    const std::int64_t request = amount_of(pod->filter_request, resource);
    amount.request = std::max(amount.request, request);
    busiest = std::max<Int128>(busiest, usage_of(*sample, resource).value_or(request));
  }
  amount.lowered =
      std::min(amount.request, rounded_request(resource, busiest * (100 + kUsageMargin) / 100));
  Int128 idle = 0;
  for (const auto& each : pods) {
    idle += std::max<Int128>(0, amount_of(each.first->filter_request, resource) - amount.lowered);
  }
  amount.idle = saturated(idle);
  return amount;
}

std::optional<ScaleOut> find_scale_out(const hpa::AutoscalerSpec& spec, const SampledPods& pods,
                                       const IdleWorkload& workload) {
  for (const hpa::MetricSpec& metric : spec.metrics) {
    const std::int64_t target = metric.target.average_utilization.value_or(0);
    if (target <= 0 || (metric.name != kCpu && metric.name != kMemory)) continue;
    const IdleAmount& amount = metric.name == kCpu ? workload.cpu : workload.memory;
    if (amount.idle == 0) continue;
    Int128 usage = 0;
    for (const auto& each : pods) usage += usage_of(*each.second, metric.name).value_or(0);
    const Int128 percent_of_one = usage * 100 / std::ssize(pods);
    const std::int64_t then = saturated(percent_of_one / amount.lowered);
    // Within its tolerance of a tenth, it would do so with the next small rise.
    if (then <= target) continue;
    return ScaleOut{
        metric.name, target, then,
        std::min(amount.request, rounded_request(metric.name, percent_of_one / target))};
  }
  return std::nullopt;
}

Money idle_cost(const IdleWorkload& workload) {
  schedule::Resources idle;
  idle.milli_cpu = workload.cpu.idle;
  idle.memory = workload.memory.idle;
  return capacity_cost(idle);
}

// A cluster without metrics-server is normal, and gets no sentence.
std::string missing_metrics_text(const Snapshot& snapshot) {
  const auto failed = snapshot.failed_calls.find(hpa::kPodMetricsPath);
  if (failed == snapshot.failed_calls.end()) return "";
  const std::string failure = lower_case(failed->second);
  if (failure.find("notfound") != std::string::npos) return "";
  if (failure.find("forbidden") != std::string::npos) {
    return "Idle requests are not shown, because listing PodMetrics is forbidden. Ask an "
           "administrator for the verb list on pods.metrics.k8s.io.";
  }
  return "Idle requests are not shown, because PodMetrics could not be read: " + failed->second +
         ".";
}

}  // namespace

IdleRequests find_idle_requests(const hpa::Cluster& cluster) {
  std::map<std::pair<std::string_view, std::string_view>, const hpa::ResourceSample*> samples;
  for (const hpa::ResourceMetrics& each : cluster.resource_metrics) {
    if (!each.sample.containers.empty()) {
      samples[{each.namespace_name, each.sample.pod}] = &each.sample;
    }
  }
  std::map<WorkloadName, const hpa::AutoscalerObject*> autoscalers;
  for (const hpa::AutoscalerObject& each : cluster.autoscalers) {
    const hpa::ObjectReference& target = each.loaded.spec.scale_target;
    autoscalers[{each.namespace_name, target.kind, target.name}] = &each;
  }

  IdleRequests found;
  found.has_autoscalers = !autoscalers.empty();
  found.unavailable = missing_metrics_text(cluster.objects);
  std::set<std::string> placeholders;
  double requested = 0;
  std::map<WorkloadName, SampledPods> workloads;
  for (const SnapshotPod& pod : cluster.objects.pods) {
    if (pod.state != PodState::kBound || pod.terminating) continue;
    ++found.running_pods;
    requested += static_cast<double>(capacity_cost(pod.filter_request));
    if (is_placeholder(pod)) placeholders.insert(workload_title(workload_name(pod)));
    const auto sample = samples.find({pod.namespace_name, pod.name});
    if (sample == samples.end()) continue;
    ++found.sampled_pods;
    if (!is_static(pod) && !is_placeholder(pod)) {
      workloads[workload_name(pod)].emplace_back(&pod, sample->second);
    }
  }
  for (const auto& [name, pods] : workloads) {
    IdleWorkload workload{workload_title(name), std::ssize(pods), idle_amount(pods, kCpu),
                          idle_amount(pods, kMemory)};
    if (idle_cost(workload) == 0) continue;
    const auto scaled = autoscalers.find(name);
    if (scaled != autoscalers.end()) {
      workload.autoscaler = scaled->second->name;
      workload.scale_out = find_scale_out(scaled->second->loaded.spec, pods, workload);
    }
    found.share += static_cast<double>(idle_cost(workload)) / std::max(1.0, requested);
    found.workloads.push_back(std::move(workload));
  }
  found.placeholders.assign(placeholders.begin(), placeholders.end());
  std::ranges::stable_sort(found.workloads, std::greater<>(), idle_cost);
  return found;
}

}  // namespace tightfit
