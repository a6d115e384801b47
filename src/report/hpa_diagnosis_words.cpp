// SPDX-License-Identifier: Apache-2.0
#include "report/hpa_diagnosis_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>
#include <variant>

#include "base/shell_word.hpp"
#include "base/text.hpp"
#include "report/breakdown.hpp"
#include "report/explain_words.hpp"
#include "report/render/amount_text.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kPodsNamed = 2;

std::string metric_amount_text(const hpa::MetricSpec& metric, std::int64_t milli) {
  if (hpa::metrics_api(metric) != hpa::MetricsApi::kResource) {
    return plain_number(static_cast<double>(milli) / 1000);
  }
  return amount_text(metric.name, metric.name == kCpu ? milli : milli / 1000);
}

// Says what 100 % is. People often take it for the limit.
std::string utilization_base_text(const hpa::PodsUsage& usage, const hpa::MetricSpec& metric) {
  if (usage.basis != hpa::UtilizationBasis::kRequest) {
    return fmt::format("100 % is the basis {}.", hpa::basis_name(usage.basis));
  }
  const hpa::PodsUsage::Pod& first = usage.pods.front();
  const bool are_alike = std::ranges::all_of(usage.pods, [&](const hpa::PodsUsage::Pod& pod) {
    return pod.base == first.base && pod.limit == first.limit;
  });
  if (!are_alike) return "100 % is the sum of the requests, which differ between the pods.";
  const std::string limit =
      first.limit > 0 && first.limit != first.base
          ? fmt::format(", not its limit ({})", metric_amount_text(metric, first.limit))
          : "";
  return fmt::format("100 % is a pod's request ({}){}.", metric_amount_text(metric, first.base),
                     limit);
}

std::string pods_usage_text(const hpa::PodsUsage& usage, const hpa::MetricSpec& metric) {
  Breakdown parts{.parts = {}, .amount_text = [&](std::int64_t milli) {
                    return metric_amount_text(metric, milli);
                  }};
  for (const hpa::PodsUsage::Pod& pod : usage.pods) {
    const std::string age =
        pod.age ? fmt::format("started {} ago", hpa::span_text(*pod.age / 1000 * 1000)) : "";
    parts.parts.push_back({pod.name, pod.usage, age});
    parts.whole = saturating_add(parts.whole, pod.base);
  }
  if (hpa::metrics_api(metric) == hpa::MetricsApi::kResource) {
    parts.unit = unit_of(metric.name, parts.whole);
    parts.amount_text = [&](std::int64_t milli) {
      return in_units(metric.name, metric.name == kCpu ? milli : milli / 1000);
    };
  }
  // One pod that is left over is named, too.
  const std::size_t named = usage.pods.size() == kPodsNamed + 1 ? usage.pods.size() : kPodsNamed;
  const std::string total =
      fmt::format("Over {}, {} adds up to {}.", counted(std::ssize(usage.pods), "pod"),
                  hpa::metric_label(metric), breakdown_text(parts, named));
  return parts.whole > 0 ? total + " " + utilization_base_text(usage, metric) : total;
}

std::string single_value_text(const hpa::SingleValue& single, const hpa::MetricSpec& metric) {
  if (single.divisor == 0 && single.series == 1) return "";
  std::string text =
      fmt::format("The value of {} is {}", metric.name, metric_amount_text(metric, single.value));
  if (single.series > 1) text += fmt::format(", the sum of {} series", single.series);
  if (single.divisor == 0) return text + ".";
  return fmt::format("{}. It is divided by {}.", text, counted(single.divisor, "replica"));
}

template <typename... Kinds>
bool is_one_of(const hpa::DiagnosedCause& cause) {
  return (std::holds_alternative<Kinds>(cause) || ...);
}

// Words each kind of cause. Refers to the explanation.
class HpaCauseWords {
 public:
  explicit HpaCauseWords(const hpa::Explanation& explanation) : explanation_(explanation) {}

  WordedCause operator()(const hpa::cause::TargetAtZero& /*cause*/) const {
    return {"TargetAtZero",
            fmt::format("Set spec.replicas of {} to 1 or more, and the autoscaler acts again.",
                        target())};
  }
  WordedCause operator()(const hpa::cause::OutOfRange& cause) const {
    if (!cause.owner.empty()) {
      return {"OutOfRange",
              fmt::format("{0} belongs to {1}, whose operator probably undoes each change of "
                          "spec.replicas. Set up autoscaling in {1}, or name that object in "
                          "spec.scaleTargetRef if it can be scaled.",
                          target(), cause.owner)};
    }
    return {"OutOfRange",
            fmt::format("No metric is read while spec.replicas of {} is outside of the bounds. If "
                        "a manifest sets that field, leave the field out.",
                        target())};
  }
  WordedCause operator()(const hpa::cause::BadSelector& cause) const {
    if (cause.rival.empty()) {
      return {"InvalidSelector", fmt::format("Correct spec.selector of {}.", target())};
    }
    return {"AmbiguousSelector",
            fmt::format("Keep one autoscaler for these pods: delete this one or "
                        "HorizontalPodAutoscaler {}, or give their targets different selectors.",
                        cause.rival)};
  }
  WordedCause operator()(const hpa::cause::ForeignPods& cause) const {
    return {"ForeignPods",
            fmt::format("Without the pods of other workloads, {} asks for {}. Change their labels, "
                        "so that spec.selector of {} does not match them.",
                        label(cause.metric), cause.asks_for, target())};
  }

  WordedCause operator()(const hpa::DownServer& server) const {
    return {"MetricsServerNotReady",
            fmt::format("The API {} {} served by {}, {}", hpa::metrics_api_group(server.api),
                        server.is_adapter ? "may be" : "is", server.program, server_state(server))};
  }
  WordedCause operator()(const hpa::cause::ApiFails& cause) const {
    return {
        "MetricsAPIFails",
        fmt::format("The controller gets no answer from the API {}. Check that {} is installed, "
                    "and that kubectl get apiservices lists that API as available.",
                    hpa::metrics_api_group(cause.api),
                    cause.api == hpa::MetricsApi::kResource ? "metrics-server" : "an adapter")};
  }
  WordedCause operator()(const hpa::cause::NoSuchValue& cause) const {
    const hpa::MetricSpec& metric = spec_.metrics[cause.metric];
    const hpa::MetricsApi api = hpa::metrics_api(metric);
    const std::string remedy =
        api == hpa::MetricsApi::kResource
            ? "Check that the pods run, and whether metrics-server logs errors about their nodes."
            : fmt::format("Compare the name and the selector in {} with the adapter's query.",
                          metric_field(cause.metric));
    return {"NoSuchValue", fmt::format("The API {} answers, but has no value of {}. {}",
                                       hpa::metrics_api_group(api), metric.name, remedy)};
  }
  WordedCause operator()(const hpa::cause::MissingAmount& cause) const {
    using enum hpa::cause::MissingAmount::Origin;
    const hpa::MetricError& error = cause.error;
    const bool is_limit = error.kind == hpa::MetricErrorKind::kMissingLimit;
    const std::string_view reason = is_limit ? "MissingLimit" : "MissingRequest";
    const std::string field = fmt::format("resources.{}.{}", is_limit ? "limits" : "requests",
                                          spec_.metrics[cause.metric].name);
    const std::string container =
        error.container.empty() ? "each container" : "container " + error.container;
    if (cause.origin == kForeignPod) {
      return {reason, fmt::format("Pod {} lacks {}, and belongs to another workload. Change its "
                                  "labels, so that spec.selector of {} does not match it.",
                                  error.pod, field, target())};
    }
    if (cause.origin == kOldPod) {
      return {reason,
              fmt::format("Pod {} lacks {}, which the template of {} has. Replace that pod.",
                          error.pod, field, target())};
    }
    if (cause.origin == kInjected) {
      return {reason,
              fmt::format("Container {} lacks {}, and is not in the template of {}. Set that field "
                          "where the container is injected, or give {} the type ContainerResource.",
                          error.container, field, target(), metric_field(cause.metric))};
    }
    return {reason, fmt::format("A utilization needs {} of {}. Set that field in {}.", field,
                                container, target())};
  }
  WordedCause operator()(const hpa::cause::NoSuchContainer& cause) const {
    return {"ContainerNotFound",
            fmt::format("Set the container in {} to one that the pods have: {}.",
                        metric_field(cause.metric), listed_names(cause.containers))};
  }
  WordedCause operator()(const hpa::cause::NoPodCounts& cause) const {
    return {"NoReadyPod",
            fmt::format("A pod counts once it has been Ready for one sample. These pods do not "
                        "count yet: {}.",
                        listed_names(cause.unready)),
            false};
  }
  WordedCause operator()(const hpa::cause::InvalidMetric& cause) const {
    return {"InvalidMetric", fmt::format("Correct {}.", metric_field(cause.metric))};
  }
  WordedCause operator()(const hpa::cause::ScaleDownBlocked& cause) const {
    return {
        "ScaleDownBlocked",
        fmt::format("The other metrics ask for {}, and could still scale up. To scale down, "
                    "repair {} or remove {}. Until then, the values that kubectl get hpa shows "
                    "are stale.",
                    cause.asks_for, spec_.metrics[cause.metric].name, metric_field(cause.metric))};
  }

  WordedCause operator()(const hpa::cause::MissingSamples& cause) const {
    const bool one = cause.pods.size() == 1;
    return {
        "MissingSamples",
        fmt::format("{} Ready and past {} start, but without a sample. That holds back scaling "
                    "in both directions. {}",
                    one ? "One pod is" : fmt::format("{} pods are", cause.pods.size()),
                    one ? "its" : "their",
                    cause.node.empty()
                        ? "Look for the reason in the log of the program that serves the metric."
                        : fmt::format("No sample comes from {} node {}, so check that the "
                                      "metrics of that node are collected.",
                                      one ? "its" : "their", cause.node))};
  }
  WordedCause operator()(const hpa::cause::StartingPods& cause) const {
    const bool one = cause.pods.size() == 1;
    const char* const has = one ? "has" : "have";
    return {"StartingPods",
            fmt::format("{} {} {} just started, and {} {} % of the usage. A pod counts once it is "
                        "Ready. With a startupProbe in {} that lasts until start-up is over, cpu "
                        "would ask for {}. A longer {} also outlasts a start.",
                        one ? "Pod" : "Pods", listed_names(cause.pods, kPodsNamed), has, has,
                        cause.percent, target(), cause.asks_for, window_field(true))};
  }
  WordedCause operator()(const hpa::cause::SurgePods& cause) const {
    return {"SurgePods",
            fmt::format("{} pods run, as in a rollout with a surge, and the autoscaler counts them "
                        "all. With maxSurge: 0 in {}, the same usage asks for {}.",
                        cause.pods, target(), cause.asks_for)};
  }

  WordedCause operator()(const hpa::cause::BusyPod& cause) const {
    return {"BusyPod",
            fmt::format("Pod {} has {} % of the usage, but the autoscaler sees only the average. "
                        "More replicas relieve that pod only if its load is spread over them.",
                        cause.pod, cause.percent),
            false};
  }
  WordedCause operator()(const hpa::cause::OtherContainers& cause) const {
    return {"OtherContainers",
            fmt::format("All containers of a pod count, and container {0} alone is at {1} %. With "
                        "the type ContainerResource and container: {0} in {2}, {3} asks for {4}.",
                        cause.container, cause.utilization, metric_field(cause.metric),
                        label(cause.metric), cause.asks_for)};
  }
  WordedCause operator()(const hpa::cause::MemoryHolds& cause) const {
    std::string text =
        "More replicas lower a pod's memory only if that follows the load. If it does not, ";
    text += cause.asks_for ? fmt::format("remove {}: the other metrics ask for {}.",
                                         metric_field(cause.metric), *cause.asks_for)
                           : fmt::format("use cpu in {} instead.", metric_field(cause.metric));
    if (cause.request_at_target > 0) {
      constexpr std::int64_t kMilliMebibyte = std::int64_t{1000} << 20;
      text += fmt::format(
          " Or raise resources.requests.memory in {}: with {}Mi, the usage is at the "
          "target.",
          target(), (cause.request_at_target - 1) / kMilliMebibyte + 1);
    }
    return {"MemoryHoldsReplicas", text};
  }
  WordedCause operator()(const hpa::cause::LimitBelowTarget& cause) const {
    return {"LimitBelowTarget",
            fmt::format("At their limits the pods reach {} %, which is too little to scale up. "
                        "Lower the target in {}, or raise resources.limits.{} in {}.",
                        cause.highest, metric_field(cause.metric), spec_.metrics[cause.metric].name,
                        target())};
  }
  WordedCause operator()(const hpa::cause::ValueMultiplies& cause) const {
    return {"ValueMultiplies",
            fmt::format("A target of type Value multiplies the Ready pods in every sync, until the "
                        "value falls. If the target is meant for each pod, use AverageValue in {}, "
                        "which asks for {}.",
                        metric_field(cause.metric), cause.asks_for)};
  }
  WordedCause operator()(const hpa::cause::PendingPods& cause) const {
    const bool one = cause.pods.size() == 1;
    return {
        "PendingPods",
        fmt::format("{} {} {} Pending without a node. To see why: {}", one ? "Pod" : "Pods",
                    listed_names(cause.pods, kPodsNamed), one ? "is" : "are",
                    explain_command(explanation_.diagnosis.namespace_name, cause.pods.front()))};
  }
  WordedCause operator()(const hpa::cause::AtMaximum& cause) const {
    const std::string field =
        explanation_.keda ? "spec.maxReplicaCount of " + scaled_object() : "spec.maxReplicas";
    return {"AtMaximum", fmt::format("To serve this load at the target, raise {} to {}.", field,
                                     cause.asks_for)};
  }
  WordedCause operator()(const hpa::cause::Stabilized& cause) const {
    return {"Stabilized", fmt::format("To scale {} sooner, lower {}.", cause.up ? "up" : "down",
                                      window_field(cause.up))};
  }
  WordedCause operator()(const hpa::cause::BetweenSteps& cause) const {
    std::string steps = cause.up ? fmt::format("for more at {} % or above", *cause.up) : "";
    if (cause.down) {
      steps += fmt::format("{}for fewer at {} % or below", cause.up ? ", and " : "", *cause.down);
    }
    return {
        "BetweenSteps",
        fmt::format("With {}, {} asks {}.", counted(explanation_.decision.current_replicas, "pod"),
                    label(cause.metric), steps),
        false};
  }

 private:
  static std::string explain_command(const std::string& namespace_name, const std::string& pod) {
    return "tightfit explain " + shell_word(namespace_name + "/" + pod);
  }

  static std::string server_state(const hpa::DownServer& server) {
    using enum hpa::DownServer::State;
    const std::string title = server.namespace_name + "/" + server.name;
    if (server.state == kNoReplicas) {
      return fmt::format("whose Deployment {} has 0 replicas. Raise its spec.replicas.", title);
    }
    const std::string pod =
        server.pods == 1
            ? "whose pod " + title
            : fmt::format("which has no Ready pod among {}. Pod {}", server.pods, title);
    if (server.state == kPending) {
      return fmt::format("{} is Pending without a node. To see why: {}", pod,
                         explain_command(server.namespace_name, server.name));
    }
    return fmt::format("{} is not Ready{}. To see why: kubectl logs -n {} {}", pod,
                       server.restarts > 0 ? " after " + counted(server.restarts, "restart") : "",
                       shell_word(server.namespace_name), shell_word("pod/" + server.name));
  }

  std::string target() const { return spec_.scale_target.kind + " " + spec_.scale_target.name; }
  std::string label(std::size_t metric) const { return hpa::metric_label(spec_.metrics[metric]); }
  std::string scaled_object() const {
    return explanation_.keda ? "ScaledObject " + explanation_.keda->scaled_object : "";
  }
  // KEDA overwrites the autoscaler that it has made, so its ScaledObject is the place to change.
  std::string metric_field(std::size_t metric) const {
    return explanation_.keda ? "that trigger of " + scaled_object()
                             : fmt::format("spec.metrics[{}]", metric);
  }
  std::string window_field(bool up) const {
    const std::string field =
        fmt::format("behavior.scale{}.stabilizationWindowSeconds", up ? "Up" : "Down");
    if (!explanation_.keda) return "spec." + field;
    return fmt::format("{} in spec.advanced.horizontalPodAutoscalerConfig of {}", field,
                       scaled_object());
  }

  const hpa::Explanation& explanation_;
  const hpa::AutoscalerSpec& spec_ = explanation_.diagnosis.spec;
};

}  // namespace

std::string deciding_usage_text(const hpa::Explanation& explanation) {
  const hpa::Diagnosis& diagnosis = explanation.diagnosis;
  const std::vector<hpa::MetricSpec>& metrics = diagnosis.spec.metrics;
  if (diagnosis.pods) return pods_usage_text(*diagnosis.pods, metrics[diagnosis.pods->metric]);
  return diagnosis.value ? single_value_text(*diagnosis.value, metrics[diagnosis.value->metric])
                         : "";
}

std::vector<WordedCause> worded_causes(const hpa::Explanation& explanation) {
  std::vector<WordedCause> worded;
  for (const hpa::DiagnosedCause& cause : explanation.diagnosis.causes) {
    WordedCause next = std::visit(HpaCauseWords(explanation), cause);
    std::visit(
        [&](const auto& own) {
          if constexpr (requires { own.asks_for; }) {
            next.is_untried = !std::optional(own.asks_for).has_value();
          }
        },
        cause);
    // These only name the next thing to look at.
    if (is_one_of<hpa::DownServer, hpa::cause::ApiFails, hpa::cause::NoSuchValue,
                  hpa::cause::MissingSamples, hpa::cause::PendingPods>(cause)) {
      next.is_untried = false;
    }
    // cpu and memory often fail for one reason.
    if (std::ranges::count(worded, next.message, &WordedCause::message) == 0) {
      worded.push_back(std::move(next));
    }
  }
  return worded;
}

}  // namespace tightfit
