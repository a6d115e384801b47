// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>

#include "api/label_selector.hpp"
#include "api/selector_reader.hpp"
#include "base/text.hpp"
#include "core/semantics.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"
#include "hpa/api_autoscaler.hpp"

namespace tightfit::hpa {

// Reads JSON in an annotation as Go's encoding/json does: it ignores the case of keys and unknown
// keys, and one value of a wrong type makes the whole text invalid. All fields get the position of
// the annotation.
class AnnotationJson {
 public:
  AnnotationJson(std::size_t offset, Semantics semantics)
      : offset_(offset), semantics_(semantics) {}

  // The value of a key. Null if the key is absent or null, or if `map` is null.
  const Value* find(const Value* map, std::string_view key) const;
  const Value* object(const Value* map, std::string_view key);
  const Value* list(const Value* map, std::string_view key);
  ApiString text(const Value* map, std::string_view key);
  ApiInt number(const Value* map, std::string_view key);
  ApiQuantity quantity(const Value* map, std::string_view key);
  std::optional<schedule::LabelSelector> selector(const Value* map, std::string_view key);

  bool spoiled() const noexcept { return spoiled_; }
  void spoil() noexcept { spoiled_ = true; }
  std::size_t offset() const noexcept { return offset_; }

 private:
  const Value* of_kind(const Value* map, std::string_view key, ValueKind kind);

  std::size_t offset_;
  Semantics semantics_;
  bool spoiled_ = false;
};

namespace {

std::size_t offset_of(const Value* map, std::string_view name, const ApiReading& reading) {
  return map == nullptr ? reading.offset : field_offset(*map, name);
}

// The text of a number. YAML may write it differently from JSON.
std::string quantity_text(const Value& value) {
  if (value.kind == ValueKind::kNumber && value.integral) return std::to_string(value.integer);
  return std::string(trimmed(value.text, " \t\n\v\f\r"));
}

}  // namespace

ApiString api_string(const Value* map, std::string_view name, const ApiReading& reading) {
  ApiString result{.value = {}, .offset = offset_of(map, name, reading)};
  if (const Value* value = field(map, name, reading.findings)) result.value = value->text;
  return result;
}

ApiInt api_int(const Value* map, std::string_view name, const ApiReading& reading) {
  ApiInt result{.value = {}, .offset = offset_of(map, name, reading)};
  if (const Value* value = field(map, name, reading.findings)) {
    result.value = static_cast<std::int32_t>(value->integer);
  }
  return result;
}

ApiQuantity api_quantity(const Value* map, std::string_view name, const FieldPath& path,
                         ApiReading& reading) {
  ApiQuantity result{.value = {}, .offset = offset_of(map, name, reading)};
  const Value* value = field(map, name, reading.findings);
  if (value == nullptr) return result;
  const bool scalar = value->kind == ValueKind::kString || value->kind == ValueKind::kNumber;
  if (!scalar) {
    reading.findings.add(*value, path.child(name), Stage::kDecode, Kind::kDecode,
                         "must be a quantity such as 500m, got " + describe(*value));
    return result;
  }
  auto parsed = parse_quantity(quantity_text(*value), reading.semantics);
  if (const auto* quantity = std::get_if<Quantity>(&parsed)) {
    result.value = *quantity;
  } else {
    reading.findings.add(*value, path.child(name), Stage::kDecode, Kind::kDecode,
                         "must be a quantity such as 500m (expected " +
                             std::string(tightfit::describe(std::get<QuantityError>(parsed))) +
                             "), got " + describe(*value));
  }
  return result;
}

std::optional<schedule::LabelSelector> api_selector(const Value* map, std::string_view name,
                                                    const ApiReading& reading) {
  const Value* selector = field(map, name, reading.findings);
  if (selector == nullptr) return std::nullopt;
  return read_label_selector(*selector);
}

const Value* AnnotationJson::find(const Value* map, std::string_view key) const {
  const Value* found = nullptr;
  if (map == nullptr) return found;
  for (const Member& entry : map->members) {
    if (equals_but_for_case(entry.key, key) && entry.value->kind != ValueKind::kNull)
      found = entry.value;
  }
  return found;
}

const Value* AnnotationJson::of_kind(const Value* map, std::string_view key, ValueKind kind) {
  const Value* value = find(map, key);
  if (value == nullptr || value->kind == kind) return value;
  spoil();
  return nullptr;
}

const Value* AnnotationJson::object(const Value* map, std::string_view key) {
  return of_kind(map, key, ValueKind::kMap);
}

const Value* AnnotationJson::list(const Value* map, std::string_view key) {
  return of_kind(map, key, ValueKind::kList);
}

ApiString AnnotationJson::text(const Value* map, std::string_view key) {
  ApiString result{.value = {}, .offset = offset_};
  if (const Value* value = of_kind(map, key, ValueKind::kString)) result.value = value->text;
  return result;
}

ApiInt AnnotationJson::number(const Value* map, std::string_view key) {
  ApiInt result{.value = {}, .offset = offset_};
  const Value* value = of_kind(map, key, ValueKind::kNumber);
  if (value == nullptr) return result;
  result.value = static_cast<std::int32_t>(value->integer);
  if (!value->integral || *result.value != value->integer) spoil();
  return result;
}

ApiQuantity AnnotationJson::quantity(const Value* map, std::string_view key) {
  ApiQuantity result{.value = {}, .offset = offset_};
  const Value* value = find(map, key);
  if (value == nullptr) return result;
  auto parsed = parse_quantity(value->text, semantics_);
  const bool scalar = value->kind == ValueKind::kString || value->kind == ValueKind::kNumber;
  if (const auto* quantity = std::get_if<Quantity>(&parsed); quantity != nullptr && scalar) {
    result.value = *quantity;
  } else {
    spoil();
  }
  return result;
}

std::optional<schedule::LabelSelector> AnnotationJson::selector(const Value* map,
                                                                std::string_view key) {
  const Value* value = object(map, key);
  if (value == nullptr) return std::nullopt;
  schedule::LabelSelector result;
  if (const Value* labels = object(value, "matchLabels")) {
    for (const Member& entry : labels->members) {
      if (entry.shadowed) continue;
      if (entry.value->kind != ValueKind::kString) spoil();
      result.match_labels.push_back({entry.key, entry.value->text});
    }
  }
  std::sort(result.match_labels.begin(), result.match_labels.end(),
            [](const auto& a, const auto& b) { return a.key < b.key; });
  if (const Value* expressions = list(value, "matchExpressions")) {
    for (const Value* item : expressions->items) {
      schedule::SelectorRequirement requirement;
      requirement.key = text(item, "key").value.value_or("");
      const std::string op = text(item, "operator").value.value_or("");
      requirement.op = selector_operator(op);
      if (requirement.op == schedule::SelectorOperator::kUnknown) requirement.unknown_op = op;
      if (const Value* values = list(item, "values")) {
        for (const Value* each : values->items) requirement.values.push_back(each->text);
      }
      result.match_expressions.push_back(std::move(requirement));
    }
  }
  return result;
}

namespace {

ApiTarget read_target(const Value* source, const FieldPath& path, ApiReading& reading) {
  const Value* map = field(source, "target", reading.findings);
  const FieldPath at = path.child("target");
  return {.type = api_string(map, "type", reading),
          .value = api_quantity(map, "value", at, reading),
          .average_value = api_quantity(map, "averageValue", at, reading),
          .average_utilization = api_int(map, "averageUtilization", reading)};
}

std::optional<ApiMetricSource> read_source(const Value* metric, std::string_view name,
                                           const FieldPath& path, ApiReading& reading) {
  const Value* map = field(metric, name, reading.findings);
  if (map == nullptr) return std::nullopt;
  reading.offset = map->offset;
  const bool of_resource = name == "resource" || name == "containerResource";
  const Value* identifier = field(map, "metric", reading.findings);
  ApiMetricSource source{
      .place = {map->offset},
      .described_object = read_reference(field(map, "describedObject", reading.findings), reading),
      .name = api_string(of_resource ? map : identifier, "name", reading),
      .container = api_string(map, "container", reading),
      .selector = api_selector(identifier, "selector", reading),
      .target = read_target(map, path.child(name), reading)};
  return source;
}

ApiPolicy read_policy(const Value* map, const ApiReading& reading) {
  return {.type = api_string(map, "type", reading),
          .value = api_int(map, "value", reading),
          .period_seconds = api_int(map, "periodSeconds", reading)};
}

std::optional<ApiRules> read_rules(const Value* behavior, std::string_view name,
                                   const FieldPath& path, ApiReading& reading) {
  const Value* map = field(behavior, name, reading.findings);
  if (map == nullptr) return std::nullopt;
  ApiRules rules{.window_seconds = api_int(map, "stabilizationWindowSeconds", reading),
                 .select_policy = api_string(map, "selectPolicy", reading),
                 .policies = {.value = {}, .offset = field_offset(*map, "policies")},
                 .tolerance = api_quantity(map, "tolerance", path.child(name), reading)};
  if (const Value* policies = field(map, "policies", reading.findings)) {
    rules.policies.value.emplace();
    for (const Value* item : policies->items) {
      reading.offset = item->offset;
      rules.policies.value->push_back(read_policy(item, reading));
    }
  }
  return rules;
}

}  // namespace

ApiReference read_reference(const Value* map, const ApiReading& reading) {
  return {.api_version = api_string(map, "apiVersion", reading),
          .kind = api_string(map, "kind", reading),
          .name = api_string(map, "name", reading)};
}

std::vector<ApiMetric> read_metrics(const Value& list, const FieldPath& path, ApiReading& reading) {
  std::vector<ApiMetric> metrics;
  for (std::size_t i = 0; i < list.items.size(); ++i) {
    const Value* item = list.items[i];
    const FieldPath at = path.index(i);
    reading.offset = item->offset;
    ApiMetric metric{.type = api_string(item, "type", reading)};
    metric.object = read_source(item, "object", at, reading);
    metric.external = read_source(item, "external", at, reading);
    metric.pods = read_source(item, "pods", at, reading);
    metric.resource = read_source(item, "resource", at, reading);
    metric.container_resource = read_source(item, "containerResource", at, reading);
    metrics.push_back(std::move(metric));
  }
  return metrics;
}

void read_metadata(const Value* root, ApiAutoscaler& result, const ApiReading& reading) {
  const Value* metadata = field(root, "metadata", reading.findings);
  result.name = api_string(metadata, "name", reading);
  result.generate_name = api_string(metadata, "generateName", reading);
  result.name_space = api_string(metadata, "namespace", reading);
  if (const Value* generation = field(metadata, "generation", reading.findings)) {
    result.generation = generation->integer;
  }
  if (const Value* annotations = field(metadata, "annotations", reading.findings)) {
    for (const Member& entry : annotations->members) {
      if (!entry.shadowed) result.annotations[entry.key] = entry.value->text;
    }
  }
}

ApiAutoscaler read_v2(const Value* root, ApiReading& reading) {
  ApiAutoscaler result;
  reading.offset = root == nullptr ? 0 : root->offset;
  read_metadata(root, result, reading);
  const Value* spec = field(root, "spec", reading.findings);
  const FieldPath path = FieldPath();
  const FieldPath at = path.child("spec");
  if (spec != nullptr) reading.offset = spec->offset;
  result.scale_target = read_reference(field(spec, "scaleTargetRef", reading.findings), reading);
  result.min_replicas = api_int(spec, "minReplicas", reading);
  result.max_replicas = api_int(spec, "maxReplicas", reading);
  result.metrics.offset = spec == nullptr ? reading.offset : field_offset(*spec, "metrics");
  if (const Value* metrics = field(spec, "metrics", reading.findings)) {
    const FieldPath metrics_at = at.child("metrics");
    result.metrics.value = read_metrics(*metrics, metrics_at, reading);
  }
  if (const Value* behavior = field(spec, "behavior", reading.findings)) {
    const FieldPath behavior_at = at.child("behavior");
    ApiBehavior rules;
    rules.up = read_rules(behavior, "scaleUp", behavior_at, reading);
    rules.down = read_rules(behavior, "scaleDown", behavior_at, reading);
    result.behavior = std::move(rules);
  }
  return result;
}

namespace {

constexpr std::string_view kMetrics = "autoscaling.alpha.kubernetes.io/metrics";
constexpr std::string_view kBehavior = "autoscaling.alpha.kubernetes.io/behavior";
constexpr std::string_view kOwnAnnotations[] = {
    kMetrics,
    kBehavior,
    "autoscaling.alpha.kubernetes.io/current-metrics",
    "autoscaling.alpha.kubernetes.io/conditions",
    "autoscaling.alpha.kubernetes.io/scale-down-tolerance",
    "autoscaling.alpha.kubernetes.io/scale-up-tolerance"};

ApiString type_of(AnnotationJson& json, const char* type) { return {type, json.offset()}; }

// v1 cannot omit some quantities, so an absent one is 0.
ApiQuantity or_zero(ApiQuantity quantity) {
  if (!quantity.has()) quantity.value = Quantity();
  return quantity;
}

ApiTarget resource_target(const Value* map, AnnotationJson& json) {
  ApiTarget target{.type = {},
                   .value = {},
                   .average_value = json.quantity(map, "targetAverageValue"),
                   .average_utilization = json.number(map, "targetAverageUtilization")};
  target.type = type_of(json, target.average_utilization.has() ? "Utilization" : "AverageValue");
  return target;
}

ApiTarget external_target(const Value* map, AnnotationJson& json) {
  ApiTarget target{.type = {},
                   .value = json.quantity(map, "targetValue"),
                   .average_value = json.quantity(map, "targetAverageValue"),
                   .average_utilization = {}};
  target.type = type_of(json, target.value.has() ? "Value" : "AverageValue");
  return target;
}

// From 1.36 on a value of 0 next to an averageValue is dropped, because v1 cannot omit it.
ApiTarget object_target(const Value* map, AnnotationJson& json) {
  ApiTarget target{.type = {},
                   .value = or_zero(json.quantity(map, "targetValue")),
                   .average_value = json.quantity(map, "averageValue"),
                   .average_utilization = {}};
  target.type = type_of(json, target.average_value.has() ? "AverageValue" : "Value");
  if (target.average_value.has() && target.value.value->is_zero()) target.value.value.reset();
  return target;
}

ApiTarget pods_target(const Value* map, AnnotationJson& json) {
  return {.type = type_of(json, "AverageValue"),
          .value = {},
          .average_value = or_zero(json.quantity(map, "targetAverageValue")),
          .average_utilization = {}};
}

ApiReference reference(const Value* map, AnnotationJson& json) {
  return {.api_version = json.text(map, "apiVersion"),
          .kind = json.text(map, "kind"),
          .name = json.text(map, "name")};
}

template <typename TargetOf>
std::optional<ApiMetricSource> source(const Value* metric, const char* key, const char* name,
                                      const char* selector, AnnotationJson& json,
                                      TargetOf target_of) {
  const Value* map = json.object(metric, key);
  if (map == nullptr) return std::nullopt;
  return ApiMetricSource{.place = {json.offset()},
                         .described_object = reference(json.object(map, "target"), json),
                         .name = json.text(map, name),
                         .container = json.text(map, "container"),
                         .selector = json.selector(map, selector),
                         .target = target_of(map, json)};
}

ApiMetric metric_of(const Value* item, AnnotationJson& json) {
  ApiMetric metric{.type = json.text(item, "type")};
  metric.object = source(item, "object", "metricName", "selector", json, object_target);
  metric.external = source(item, "external", "metricName", "metricSelector", json, external_target);
  metric.pods = source(item, "pods", "metricName", "selector", json, pods_target);
  metric.resource = source(item, "resource", "name", "selector", json, resource_target);
  metric.container_resource =
      source(item, "containerResource", "name", "selector", json, resource_target);
  return metric;
}

std::optional<ApiRules> rules_of(const Value* behavior, const char* key, AnnotationJson& json) {
  const Value* map = json.object(behavior, key);
  if (map == nullptr) return std::nullopt;
  ApiRules rules{.window_seconds = json.number(map, "StabilizationWindowSeconds"),
                 .select_policy = json.text(map, "SelectPolicy"),
                 .policies = ApiField<std::vector<ApiPolicy>>{.offset = json.offset()},
                 .tolerance = json.quantity(map, "Tolerance")};
  if (const Value* policies = json.list(map, "Policies")) {
    rules.policies.value.emplace();
    for (const Value* item : policies->items) {
      rules.policies.value->push_back({.type = json.text(item, "Type"),
                                       .value = json.number(item, "Value"),
                                       .period_seconds = json.number(item, "PeriodSeconds")});
    }
  }
  return rules;
}

std::vector<ApiMetric> metrics_of(const std::string& text, AnnotationJson& json) {
  std::vector<ApiMetric> metrics;
  const Document document = read_json(text);
  if (document.error || document.root->kind != ValueKind::kList) return metrics;
  for (const Value* item : document.root->items) metrics.push_back(metric_of(item, json));
  if (json.spoiled()) metrics.clear();
  return metrics;
}

std::optional<ApiBehavior> behavior_of(const std::string& text, AnnotationJson& json) {
  const Document document = read_json(text);
  if (document.error || document.root->kind != ValueKind::kMap) return std::nullopt;
  ApiBehavior behavior{.up = rules_of(document.root, "ScaleUp", json),
                       .down = rules_of(document.root, "ScaleDown", json)};
  if (json.spoiled() || (!behavior.up && !behavior.down)) return std::nullopt;
  return behavior;
}

}  // namespace

bool is_round_trip_annotation(std::string_view name) noexcept {
  return std::find(std::begin(kOwnAnnotations), std::end(kOwnAnnotations), name) !=
         std::end(kOwnAnnotations);
}

ApiAutoscaler read_v1(const Value* root, ApiReading& reading) {
  ApiAutoscaler result;
  reading.offset = root == nullptr ? 0 : root->offset;
  read_metadata(root, result, reading);
  const Value* spec = field(root, "spec", reading.findings);
  if (spec != nullptr) reading.offset = spec->offset;
  result.scale_target = read_reference(field(spec, "scaleTargetRef", reading.findings), reading);
  result.min_replicas = api_int(spec, "minReplicas", reading);
  result.max_replicas = api_int(spec, "maxReplicas", reading);
  result.metrics.offset = reading.offset;
  std::vector<ApiMetric> metrics;
  const Value* annotations =
      field(field(root, "metadata", reading.findings), "annotations", reading.findings);
  if (const auto it = result.annotations.find(std::string(kMetrics));
      it != result.annotations.end()) {
    AnnotationJson json(field_offset(*annotations, kMetrics), reading.semantics);
    metrics = metrics_of(it->second, json);
  }
  const ApiInt percent = api_int(spec, "targetCPUUtilizationPercentage", reading);
  if (percent.has()) metrics.push_back(cpu_utilization_metric(percent));
  if (!metrics.empty()) result.metrics.value = std::move(metrics);
  if (const auto it = result.annotations.find(std::string(kBehavior));
      it != result.annotations.end()) {
    AnnotationJson json(field_offset(*annotations, kBehavior), reading.semantics);
    result.behavior = behavior_of(it->second, json);
  }
  return result;
}

ApiAutoscaler read_v2beta1(const Value& root, ApiReading& reading) {
  ApiAutoscaler result = read_v2(&root, reading);
  const Value* const spec = field(&root, "spec", reading.findings);
  const Value* const metrics = field(spec, "metrics", reading.findings);
  if (metrics == nullptr) return result;
  std::vector<ApiMetric>& read = result.metrics.value.emplace();
  bool spoiled = metrics->kind != ValueKind::kList;
  for (const Value* item : metrics->items) {
    AnnotationJson json(item->offset, reading.semantics);
    read.push_back(metric_of(item, json));
    spoiled = spoiled || item->kind != ValueKind::kMap || json.spoiled();
  }
  if (!spoiled) return result;
  const FieldPath top;
  const FieldPath at = top.child("spec");
  reading.findings.add(*metrics, at.child("metrics"), Stage::kDecode, Kind::kDecode,
                       "must be metrics as autoscaling/v2beta1 had them");
  return result;
}

}  // namespace tightfit::hpa
