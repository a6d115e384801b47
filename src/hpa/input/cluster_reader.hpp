// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "document/document.hpp"
#include "document/findings.hpp"
#include "hpa/autoscaler_loader.hpp"
#include "hpa/autoscaler_model.hpp"
#include "hpa/keda_operator.hpp"
#include "hpa/sync.hpp"
#include "kube/objects/snapshot.hpp"
#include "kube/source/object_reader.hpp"
#include "kube/source/object_stream.hpp"

namespace tightfit::hpa {

// The HorizontalPodAutoscaler (autoscaling/v2) that KEDA creates for a ScaledObject. Each value has
// the position of the value in the ScaledObject that it comes from.
struct KedaAutoscaler {
  std::deque<Value> values{};
  const Value* root = nullptr;   // null: it is not known; see the notes
  std::vector<Finding> notes{};  // about what is left out
  // These are also set without a root.
  std::string namespace_name{};  // "": not in the object
  std::string name{};            // of the autoscaler
  ScaledObject scaled_object{};
};

// `scaled_object` must outlive the result, which points into it. Without metrics, no trigger needs
// to be known.
KedaAutoscaler keda_autoscaler(const Value& scaled_object, bool with_metrics = true);

// Autoscalers, the objects around them, and answers of the metrics APIs.

// A condition in an autoscaler's status by which the controller says that it cannot scale.
struct StatusFailure {
  std::string reason{};  // "FailedGetResourceMetric"
  std::string message{};
  std::optional<Millis> since{};
  std::size_t offset = 0;  // of the condition

  // "not scaling since 2026-12-01T08:00:00Z: FailedGetResourceMetric (the HPA was unable ...)"
  std::string text() const;
};

struct AutoscalerObject {
  std::string namespace_name{};
  std::string name{};
  std::string file{};
  std::shared_ptr<const PositionFinder> places{};  // of the object's text
  LoadedAutoscaler loaded{};
  // From its status, if it has one.
  std::optional<std::int32_t> current_replicas{};
  bool scaled_to_zero = false;  // condition ScaledToZero is True
  // What the controller recommended last, as far as the status tells. It remembers that for the
  // stabilization windows.
  std::optional<std::int32_t> recommended{};
  std::optional<Millis> last_scale{};
  // It stands for a ScaledObject, and a trigger of that is left out.
  bool lacks_trigger = false;
  std::optional<ScaledObject> keda{};  // that it belongs to
  bool failed_get_scale = false;       // the reason of the condition AbleToScale
  std::optional<StatusFailure> failure{};
  std::vector<MetricStatus> current_metrics{};  // Each identity is the name of the metric.

  // The position of a field with that offset.
  FilePosition place(std::size_t offset) const {
    const TextPosition position = places->at(offset);
    return {file, position.line, position.column};
  }
};

// "namespace/name"
inline std::string full_name(const AutoscalerObject& autoscaler) {
  return autoscaler.namespace_name + '/' + autoscaler.name;
}

// One pod of the resource metrics API.
struct ResourceMetrics {
  std::string namespace_name{};
  schedule::Labels labels{};  // of the pod; older metrics servers omit them
  ResourceSample sample{};
};

// One value of the custom metrics API.
struct CustomValue {
  std::size_t answer = 0;  // index in Cluster::answers
  std::string namespace_name{};
  std::string api_version{};  // of the object that it describes; some adapters omit it
  std::string kind{};
  std::string name{};
  std::string metric{};
  // The metric's selector, if the answer has it.
  std::optional<schedule::LabelSelector> selector{};
  Millis at = 0;
  Millis window = kDefaultWindow;
  std::int64_t value = 0;  // milli-units
};

// One value of the external metrics API.
struct ExternalValue {
  std::size_t answer = 0;        // index in Cluster::answers
  std::string namespace_name{};  // that was queried; "": not known
  std::string metric{};
  schedule::Labels labels{};
  ValueSample sample{};
};

struct Cluster {
  Snapshot objects{};  // with the errors and warnings for all inputs
  std::vector<AutoscalerObject> autoscalers{};
  // Those that the user has not asked about. They matter if they select the pods of another one.
  std::vector<AutoscalerObject> others{};
  std::vector<ResourceMetrics> resource_metrics{};
  std::vector<CustomValue> custom_values{};
  std::vector<ExternalValue> external_values{};
  // For each answer of the custom and external metrics APIs: its file.
  std::vector<std::string> answers{};
  std::optional<Millis> read_at{};  // of a live cluster
  bool complete = false;            // it has all workloads of a live cluster
  bool has_only_bounds = false;     // an autoscaler was left out because it comes from a snapshot
  // By the discovery document of the custom metrics API, if that was read.
  std::string custom_metrics_version = "v1beta2";
};

inline constexpr std::string_view kAutoscalerKind = "HorizontalPodAutoscaler";
inline constexpr std::string_view kScaledObjectKind = "ScaledObject";

// Reads the objects that ObjectReader reads, and also autoscalers, KEDA's ScaledObjects, answers of
// the metrics APIs as `kubectl get --raw` prints them (PodMetrics, MetricValue,
// ExternalMetricValue), and custom resources that can be scaled. It skips objects of other kinds.
class ClusterReader : public ObjectReader {
 public:
  // Both must outlive this.
  ClusterReader(const LoadOptions& options, Cluster& cluster)
      : ObjectReader(options.semantics, cluster.objects), options_(options), cluster_(cluster) {}

  // Call it at the end instead of ObjectReader::finish(). If the input has the autoscaler that KEDA
  // has created for a ScaledObject, its spec counts.
  void finish();

 private:
  bool reads_others() const override { return true; }
  bool read_other(const TextObject& object) override;
  bool has_kind(std::string_view kind) const override;
  bool read_autoscaler(const TextObject& object);
  bool read_scaled_object(const TextObject& object);
  void drop_repeated_autoscalers();
  // Prepares findings_ for the object's text.
  void enter_text(const TextObject& object);
  // The index in Cluster::answers. The object is either a new answer or another item of the last
  // one.
  std::size_t answer_of(const TextObject& object);

  const LoadOptions& options_;
  Cluster& cluster_;
  // For the text that was read last, which may have many autoscalers.
  std::shared_ptr<const PositionFinder> places_;
  std::optional<Findings> findings_;
  std::deque<KedaAutoscaler> made_;  // findings_ knows values by their address
  // The autoscalers that KEDA creates for ScaledObjects, and the notes to report if they are used.
  struct Made {
    std::string name;  // namespace/name
    ScaledObject scaled_object;
    std::optional<AutoscalerObject> autoscaler;
    std::vector<Finding> notes;
  };
  std::vector<Made> of_keda_;
};

// Escapes the text for a URL.
std::string url_part(std::string_view text);

// The API path at which the controller gets a metric's values, in the custom or the external
// metrics API. Empty for resource metrics, which one call returns for all pods.
std::string metric_path(const MetricSpec& metric, std::string_view namespace_name,
                        std::string_view custom_version = "v1beta2");

// Adds to answers what many adapters omit. After a query of our own, new values get the queried
// namespace and, if they have no selector, the metric's selector.
class AnswersBefore {
 public:
  explicit AnswersBefore(const Cluster& cluster)
      : custom_(cluster.custom_values.size()), external_(cluster.external_values.size()) {}

  void name_new_ones(Cluster& cluster, const MetricSpec& metric,
                     const std::string& namespace_name) const;

 private:
  std::size_t custom_;
  std::size_t external_;
};

}  // namespace tightfit::hpa
