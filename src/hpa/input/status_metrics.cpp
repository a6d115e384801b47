// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/status_metrics.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <string>

#include "core/arithmetic.hpp"

namespace tightfit::hpa {
namespace {

const Value* member_at(const Value* value, std::initializer_list<std::string_view> path) {
  for (const std::string_view name : path) value = value != nullptr ? value->find(name) : nullptr;
  return value;
}

// In percent for a utilization, and else in milli-units.
std::optional<std::int64_t> current_value(const MetricSpec& spec, const MetricStatus& status) {
  if (status.identity != spec.name) return std::nullopt;
  if (effective_type(spec) == MetricTargetType::kUtilization) return status.average_utilization;
  return effective_type(spec) == MetricTargetType::kValue ? status.value : status.average_value;
}

// One pod and its sample. The named containers request so little that another container can make
// up any total.
class AveragePod {
 public:
  void set(const MetricSpec& spec, std::int64_t value) {
    const bool is_share = effective_type(spec) == MetricTargetType::kUtilization;
    usage_[spec.name][spec.container] =
        is_share && spec.container.empty() ? value * (kOfPod / 100) : value;
    usage_[spec.name].try_emplace("");
    names_.insert({"", spec.container});
  }

  void describe(AutoscaledPod& pod, ResourceSample& sample) {
    pod.spec = {};
    for (const std::string& name : names_) {
      Container& container = pod.spec.containers.emplace_back();
      container.name = name;
      sample.containers.push_back({name});
      for (auto& [resource, amounts] : usage_) {
        std::int64_t used = amounts[name];
        for (const auto& [other, amount] : amounts) {
          if (name.empty() && !other.empty()) used = std::max<std::int64_t>(0, used - amount);
        }
        container.requests.set(
            resource,
            Quantity::of(name.empty() ? kOfPod - 100 * (std::ssize(names_) - 1) : 100, -3));
        sample.containers.back().usage.set(resource, Quantity::of(used, -3));
      }
    }
  }

 private:
  static constexpr std::int64_t kOfPod = 1'000'000;
  std::set<std::string> names_;                                       // "" is the other container
  std::map<std::string, std::map<std::string, std::int64_t>> usage_;  // by resource; "" is the pod
};

}  // namespace

std::vector<MetricStatus> read_current_metrics(const Value& autoscaler, Semantics semantics) {
  const Value* const list = member_at(&autoscaler, {"status", "currentMetrics"});
  std::vector<MetricStatus> all;
  if (list == nullptr) return all;
  for (const Value* item : list->items) {
    MetricStatus& status = all.emplace_back();
    for (const char* type : {"resource", "containerResource", "pods", "object", "external"}) {
      const Value* name = member_at(item, {type, "name"});
      if (name == nullptr) name = member_at(item, {type, "metric", "name"});
      if (name == nullptr) continue;
      const auto milli = [&](std::string_view field) -> std::optional<std::int64_t> {
        const Value* const value = member_at(item, {type, "current", field});
        if (value == nullptr || value->text.empty()) return std::nullopt;
        const auto parsed = parse_quantity(value->text, semantics);
        const auto* const quantity = std::get_if<Quantity>(&parsed);
        if (quantity == nullptr || quantity->milli_value() < 0) return std::nullopt;
        return quantity->milli_value();
      };
      status = {std::string(name->text), milli("value"), milli("averageValue")};
      if (const auto percent = milli("averageUtilization");
          percent && *percent / 1000 <= INT32_MAX) {
        status.average_utilization = static_cast<std::int32_t>(*percent / 1000);
      }
    }
  }
  return all;
}

std::optional<Millis> time_of_statuses(const Cluster& cluster) {
  std::optional<Millis> latest;
  for (const AutoscalerObject& each : cluster.autoscalers) {
    if (!each.current_metrics.empty()) {
      latest = std::max(latest.value_or(0), each.last_scale.value_or(0));
    }
  }
  return latest;
}

bool take_status_metrics(const AutoscalerObject& autoscaler, Millis now, SyncView& view) {
  constexpr std::int32_t kMostMadeUp = 10'000;
  const std::vector<MetricSpec>& metrics = autoscaler.loaded.spec.metrics;
  const std::int32_t replicas = autoscaler.current_replicas.value_or(0);
  const auto has_value = [](const auto& spec, const auto& status) {
    return current_value(spec, status).has_value();
  };
  // While the controller fails, the values in the status are stale.
  if (autoscaler.failure || replicas <= 0 || replicas > kMostMadeUp ||
      !std::ranges::equal(metrics, autoscaler.current_metrics, has_value)) {
    return false;
  }
  // The averages belong to the replicas of that sync, which may have changed since.
  const auto is_ready = [](const AutoscaledPod& pod) { return pod.ready == ReadyStatus::kTrue; };
  std::ranges::stable_partition(view.pods, is_ready);
  view.pods.resize(static_cast<std::size_t>(replicas), {.ready = ReadyStatus::kTrue});
  view.basis = UtilizationBasis::kRequest;
  view.resource_error.reset();
  view.answers.assign(metrics.size(), {});
  for (AutoscaledPod& pod : view.pods) {
    if (pod.name.empty()) pod.name = std::to_string(&pod - view.pods.data());
    if (is_ready(pod)) pod.start = pod.ready_since = kZeroTime;
  }
  AveragePod average;
  for (std::size_t i = 0; i < metrics.size(); ++i) {
    const std::int64_t value = *current_value(metrics[i], autoscaler.current_metrics[i]);
    MetricAnswer& answer = view.answers[i];
    // The controller has rounded an average up.
    const ValueSample total{now,
                            effective_type(metrics[i]) == MetricTargetType::kValue
                                ? value
                                : saturated(std::max<Int128>(0, Int128{value - 1} * replicas + 1))};
    if (metrics[i].type == MetricSourceType::kObject) {
      answer.object = total;
    } else if (metrics[i].type == MetricSourceType::kExternal) {
      answer.external = {total};
    } else if (metrics[i].type == MetricSourceType::kPods) {
      for (const AutoscaledPod& pod : view.pods) {
        answer.pods.push_back({.pod = pod.name, .at = now, .value = value});
      }
    } else {
      average.set(metrics[i], value);
    }
  }
  for (AutoscaledPod& pod : view.pods) {
    average.describe(pod, view.resource_samples.emplace_back(ResourceSample{pod.name, now}));
  }
  return true;
}

void forget_pod_usage(const AutoscalerObject& autoscaler, Explanation& explanation) {
  explanation.is_from_status = true;
  explanation.foreign_usage.clear();
  for (std::size_t i = 0; i < explanation.decision.metrics.size(); ++i) {
    MetricOutcome& metric = explanation.decision.metrics[i];
    if (!metric.status.average_utilization) continue;
    metric.status.average_value = autoscaler.current_metrics[i].average_value;
    metric.proposal.usage = metric.status.average_value.value_or(0);
  }
  Diagnosis& diagnosis = explanation.diagnosis;
  diagnosis.pods.reset();
  diagnosis.value.reset();
  std::erase_if(diagnosis.causes, [](const DiagnosedCause& each) {
    return std::holds_alternative<cause::OtherContainers>(each) ||
           std::holds_alternative<cause::ForeignPods>(each);
  });
  for (DiagnosedCause& each : diagnosis.causes) {
    if (auto* const memory = std::get_if<cause::MemoryHolds>(&each)) memory->request_at_target = 0;
  }
}

}  // namespace tightfit::hpa
