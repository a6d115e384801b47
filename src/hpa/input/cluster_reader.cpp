// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/cluster_reader.hpp"

#include <fmt/format.h>

#include <array>
#include <map>
#include <utility>

#include "api/label_selector.hpp"
#include "api/object_fields.hpp"
#include "api/scheduling_schema.hpp"
#include "base/names.hpp"
#include "base/text.hpp"
#include "base/time.hpp"
#include "hpa/input/scale_target.hpp"
#include "hpa/input/status_metrics.hpp"
#include "hpa/sync.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit::hpa {

namespace {

using Fields = ObjectFields<ValueNode, ValueReport>;

std::string namespace_of(const ValueNode& node, const FieldPath& path, Fields& fields) {
  const std::string_view name = fields.name(node, path);
  return std::string(name.empty() ? "default" : name);
}

// Reads answers of the metrics APIs. Their objects have no spec, and missing values count as 0.
class MetricsSchema {
 public:
  explicit MetricsSchema(Fields& fields) : fields_(fields), scheduling_(fields) {}

  // Reads metrics.k8s.io/v1beta1 PodMetrics.
  ResourceMetrics pod(const ValueNode& root, const FieldPath& path) {
    const auto [metadata, timestamp, window, containers] =
        fields_.members<4>(root, path, {"metadata", "timestamp", "window", "containers"});
    const FieldPath meta = path.child("metadata");
    const auto [name, name_space, labels] =
        fields_.members<3>(metadata, meta, {"name", "namespace", "labels"});
    ResourceMetrics result{
        .namespace_name = namespace_of(name_space, meta.child("namespace"), fields_),
        .labels = fields_.labels(labels, meta.child("labels")),
        .sample = {.pod = required_name(name, meta.child("name")),
                   .at = required_time(timestamp, path.child("timestamp")),
                   .window = fields_.span(window, path.child("window"))}};
    fields_.items(containers, path.child("containers"),
                  [&](const ValueNode& item, const FieldPath& at) {
                    const auto [container, usage] = fields_.members<2>(item, at, {"name", "usage"});
                    result.sample.containers.push_back(
                        {.name = std::string(fields_.name(container, at.child("name"))),
                         .usage = fields_.measured_amounts(usage, at.child("usage"))});
                  });
    return result;
  }

  // Reads custom.metrics.k8s.io MetricValue: v1beta2, or v1beta1, which has the metric's name and
  // selector next to the value.
  CustomValue custom(const ValueNode& root, const FieldPath& path) {
    const auto [object, metric, old_name, old_selector, timestamp, window, value] =
        fields_.members<7>(root, path,
                           {"describedObject", "metric", "metricName", "selector", "timestamp",
                            "windowSeconds", "value"});
    const FieldPath object_path = path.child("describedObject");
    const auto [version, kind, name, name_space] =
        fields_.members<4>(object, object_path, {"apiVersion", "kind", "name", "namespace"});
    const FieldPath metric_path = path.child("metric");
    const auto [metric_name, selector] =
        fields_.members<2>(metric, metric_path, {"name", "selector"});
    CustomValue result{
        .namespace_name = namespace_of(name_space, object_path.child("namespace"), fields_),
        .api_version = std::string(fields_.text(version, object_path.child("apiVersion"))),
        .kind = std::string(fields_.text(kind, object_path.child("kind"))),
        .name = required_name(name, object_path.child("name")),
        .selector = scheduling_.label_selector(selector, metric_path.child("selector")),
        .at = required_time(timestamp, path.child("timestamp")),
        .value = required_value(value, path.child("value"))};
    const bool old = metric_name.kind() == ValueKind::kNull && old_name.kind() != ValueKind::kNull;
    result.metric = old ? required_name(old_name, path.child("metricName"))
                        : required_name(metric_name, metric_path.child("name"));
    if (!result.selector) {
      result.selector = scheduling_.label_selector(old_selector, path.child("selector"));
    }
    const auto seconds = fields_.count(window, path.child("windowSeconds"));
    if (seconds) result.window = *seconds * 1000;
    return result;
  }

  // Reads external.metrics.k8s.io/v1beta1 ExternalMetricValue.
  ExternalValue external(const ValueNode& root, const FieldPath& path) {
    const auto [name, labels, timestamp, value] =
        fields_.members<4>(root, path, {"metricName", "metricLabels", "timestamp", "value"});
    return {.metric = required_name(name, path.child("metricName")),
            .labels = fields_.labels(labels, path.child("metricLabels")),
            .sample = {.at = required_time(timestamp, path.child("timestamp")),
                       .value = required_value(value, path.child("value"))}};
  }

 private:
  std::string required_name(const ValueNode& node, const FieldPath& path) {
    const std::string_view name = fields_.name(node, path);
    const bool typed = node.kind() == ValueKind::kNull || node.kind() == ValueKind::kString;
    if (name.empty() && typed) fields_.report().wrong(node, path, "a name");
    return std::string(name);
  }

  Millis required_time(const ValueNode& node, const FieldPath& path) {
    if (node.kind() == ValueKind::kNull) fields_.report().wrong(node, path, "a time");
    return fields_.time(node, path).value_or(0);
  }

  std::int64_t required_value(const ValueNode& node, const FieldPath& path) {
    if (node.kind() == ValueKind::kNull) fields_.report().wrong(node, path, "a quantity");
    const std::optional<Quantity> value = fields_.measured(node, path);
    return value ? value->milli_value() : 0;
  }

  Fields& fields_;
  SchedulingSchema<ValueNode, ValueReport> scheduling_;
};

// Reads the parts of a HorizontalPodAutoscaler's status that the controller uses.
void read_status(const ValueNode& root, const FieldPath& path, Fields& fields,
                 AutoscalerObject& autoscaler) {
  const auto [status] = fields.members<1>(root, path, {"status"});
  const FieldPath within = path.child("status");
  const auto [replicas, desired, last_scale, conditions] = fields.members<4>(
      status, within, {"currentReplicas", "desiredReplicas", "lastScaleTime", "conditions"});
  const auto count = fields.count(replicas, within.child("currentReplicas"));
  if (count) autoscaler.current_replicas = static_cast<std::int32_t>(*count);
  autoscaler.last_scale = fields.time(last_scale, within.child("lastScaleTime"));
  std::string_view able_to_scale;  // the reasons of these conditions
  std::string_view scaling_limited;
  fields.items(
      conditions, within.child("conditions"), [&](const ValueNode& item, const FieldPath& at) {
        const auto [type_node, value, reason_node, message, since] = fields.members<5>(
            item, at, {"type", "status", "reason", "message", "lastTransitionTime"});
        const std::string_view type = fields.text(type_node, at.child("type"));
        const std::string_view reason = fields.text(reason_node, at.child("reason"));
        const bool is_able = type == condition_name(ConditionType::kAbleToScale);
        if (type == condition_name(ConditionType::kScaledToZero)) {
          autoscaler.scaled_to_zero = fields.text(value, at.child("status")) == "True";
        } else if (is_able) {
          able_to_scale = reason;
        } else if (type == condition_name(ConditionType::kScalingLimited)) {
          scaling_limited = reason;
        }
        // AbleToScale fails first, and leaves ScalingActive as it was. A target at 0
        // replicas disables scaling on purpose.
        const bool is_active = type == condition_name(ConditionType::kScalingActive);
        if ((is_able || (is_active && !autoscaler.failure)) && reason != "ScalingDisabled" &&
            fields.text(value, at.child("status")) == "False") {
          autoscaler.failure = {
              std::string(reason), std::string(fields.text(message, at.child("message"))),
              fields.time(since, at.child("lastTransitionTime")), item.value()->offset};
        }
      });
  autoscaler.failed_get_scale = able_to_scale == "FailedGetScale";
  const auto size = fields.count(desired, within.child("desiredReplicas"));
  if (!size) return;
  const bool scaled_up = able_to_scale == reasons::kSucceededRescale && *size > count.value_or(0);
  const bool recommended = scaled_up || able_to_scale == reasons::kReadyForNewScale ||
                           able_to_scale == reasons::kScaleDownStabilized ||
                           able_to_scale == reasons::kScaleUpStabilized;
  // A policy that stopped the scaling hides what was recommended.
  const bool too_fast =
      scaling_limited == reasons::kScaleUpLimit || scaling_limited == reasons::kScaleDownLimit;
  if (recommended && !too_fast) autoscaler.recommended = static_cast<std::int32_t>(*size);
}

// As the controller chooses: the preferred version if it knows that, else the first that it knows.
void negotiate_custom_metrics(const Value& group, Cluster& cluster) {
  const Value* const name = group.find("name");
  if (name == nullptr || name->text != "custom.metrics.k8s.io") return;
  std::vector<const Value*> offered{group.find("preferredVersion")};
  if (const Value* all = group.find("versions"))
    offered.insert(offered.end(), all->items.begin(), all->items.end());
  for (const Value* each : offered) {
    const Value* const version = each == nullptr ? nullptr : each->find("version");
    if (version == nullptr || (version->text != "v1beta1" && version->text != "v1beta2")) continue;
    cluster.custom_metrics_version = version->text;
    return;
  }
}

}  // namespace

std::string StatusFailure::text() const {
  return fmt::format("not scaling{}: {}{}", since ? " since " + time_text(*since) : "", reason,
                     message.empty() ? "" : " (" + message + ")");
}

bool ClusterReader::read_other(const TextObject& object) {
  if (object.kind == "APIGroup") {
    negotiate_custom_metrics(object.value, cluster_);
    return true;
  }
  if (object.value.find(kOnlyBounds) != nullptr) {
    cluster_.has_only_bounds = true;
    return true;
  }
  if (object.kind == kAutoscalerKind) return read_autoscaler(object);
  if (object.kind == kScaledObjectKind) return read_scaled_object(object);
  const bool metrics = object.kind == "PodMetrics" || object.kind == "MetricValue" ||
                       object.kind == "ExternalMetricValue";
  if (!metrics) return add_custom_workload(object);
  std::vector<Finding> errors;
  ValueReport report(errors, object.value.offset);
  Fields fields(semantics(), report);
  MetricsSchema schema(fields);
  const ValueNode root(&object.value, object.document.json);
  UnreadableObject left_out{std::string(object.kind), {}, {}, {}};
  if (object.kind == "PodMetrics") {
    ResourceMetrics pod = schema.pod(root, object.path);
    left_out.namespace_name = pod.namespace_name;
    left_out.name = pod.sample.pod;
    if (errors.empty()) cluster_.resource_metrics.push_back(std::move(pod));
  } else if (object.kind == "MetricValue") {
    CustomValue value = schema.custom(root, object.path);
    value.answer = answer_of(object);
    left_out.name = value.metric;
    if (errors.empty()) cluster_.custom_values.push_back(std::move(value));
  } else {
    ExternalValue value = schema.external(root, object.path);
    value.answer = answer_of(object);
    left_out.name = value.metric;
    if (errors.empty()) cluster_.external_values.push_back(std::move(value));
  }
  if (errors.empty()) return true;
  left_out.findings = located(std::move(errors), *object.places);
  return leave_out(std::move(left_out));
}

bool ClusterReader::has_kind(std::string_view kind) const {
  if (kind == kAutoscalerKind) return !cluster_.autoscalers.empty();
  if (kind == "PodMetrics") return !cluster_.resource_metrics.empty();
  if (kind == "MetricValue") return !cluster_.custom_values.empty();
  if (kind == "ExternalMetricValue") return !cluster_.external_values.empty();
  return ObjectReader::has_kind(kind);
}

std::size_t ClusterReader::answer_of(const TextObject& object) {
  std::vector<std::string>& answers = cluster_.answers;
  const std::string file = place_of({}).file;
  if (object.item == 0 || answers.empty() || answers.back() != file) answers.push_back(file);
  return answers.size() - 1;
}

void ClusterReader::enter_text(const TextObject& object) {
  if (places_ == object.places) return;
  places_ = object.places;
  findings_.emplace(object.text, kMaxObjectBytes);
  made_.clear();
}

bool ClusterReader::read_scaled_object(const TextObject& object) {
  enter_text(object);
  const KedaAutoscaler& made = made_.emplace_back(keda_autoscaler(object.value));
  std::vector<Finding>& warnings = cluster_.objects.warnings;
  const auto first_note = static_cast<std::ptrdiff_t>(warnings.size());
  for (const Finding& note : made.notes) {
    warnings.push_back({place_of(object.places->at(note.offset)), "ScaledObject: " + note.message});
  }
  std::vector<AutoscalerObject>& autoscalers = cluster_.autoscalers;
  const std::size_t before = autoscalers.size();
  const bool more = made.root == nullptr ||
                    read_autoscaler({object.document, *made.root, object.path, kAutoscalerKind,
                                     object.item, object.text, object.places});
  const std::string name_space =
      made.namespace_name.empty() ? std::string(default_namespace()) : made.namespace_name;
  Made& kept =
      of_keda_.emplace_back(Made{name_space + '/' + made.name, made.scaled_object, {}, {}});
  if (autoscalers.size() > before) {
    autoscalers.back().lacks_trigger = !made.notes.empty();
    autoscalers.back().keda = made.scaled_object;
    kept.autoscaler = std::move(autoscalers.back());
    autoscalers.pop_back();
  }
  if (kept.autoscaler || made.root == nullptr) {
    kept.notes.assign(warnings.begin() + first_note, warnings.end());
    warnings.erase(warnings.begin() + first_note, warnings.end());
  }
  return more;
}

bool ClusterReader::read_autoscaler(const TextObject& object) {
  enter_text(object);
  AutoscalerObject result;
  LoadOptions options = options_;
  options.listed = true;  // only its list can have told the kind of an object without one
  result.loaded = load_autoscaler(object.value, object.document.json, options, *findings_);
  std::vector<Finding> errors;
  ValueReport report(errors, object.value.offset);
  Fields fields(semantics(), report);
  read_status(ValueNode(&object.value, object.document.json), object.path, fields, result);
  result.current_metrics = read_current_metrics(object.value, semantics());
  const ApiAutoscaler& api = result.loaded.object;
  result.namespace_name = api.name_space.value.value_or(default_namespace());
  result.name = api.name.value.value_or("");
  std::vector<Finding> refusals = located(std::move(errors), *object.places);
  for (Finding& finding : findings_->take()) {
    finding.place =
        place_of(behind(object.places->at(0), {finding.place.line, finding.place.column}));
    if (finding.kind == Kind::kUnknown && !finding.detail.name.empty()) {
      finding.message = fmt::format("unknown field; did you mean {}?", finding.detail.name);
    }
    // What the API server drops or only warns about does not prevent a sync.
    const bool dropped = finding.stage == Stage::kStrict;
    (dropped ? cluster_.objects.warnings : refusals).push_back(std::move(finding));
  }
  if (!refusals.empty()) {
    return leave_out(
        {std::string(kAutoscalerKind), result.namespace_name, result.name, std::move(refusals)});
  }
  if (!api.name_space.has()) {
    const ObjectReference& target = result.loaded.spec.scale_target;
    note_target(object, object_title(kAutoscalerKind, "", result.name),
                {result.namespace_name, proper_kind(target), target.name},
                /*names_namespace=*/false);
  }
  result.file = place_of({}).file;
  result.places = object.places;
  cluster_.autoscalers.push_back(std::move(result));
  return true;
}

// The last one counts, as of other objects.
void ClusterReader::drop_repeated_autoscalers() {
  std::vector<AutoscalerObject> kept;
  std::map<std::string, std::size_t> slots;
  std::string title;  // of the first that came again
  std::array<FilePosition, 2> places;
  for (AutoscalerObject& each : cluster_.autoscalers) {
    const auto [slot, fresh] = slots.try_emplace(full_name(each), kept.size());
    if (fresh) {
      kept.push_back(std::move(each));
      continue;
    }
    AutoscalerObject& before = kept[slot->second];
    if (title.empty()) {
      title = object_title(kAutoscalerKind, each.namespace_name, each.name);
      places = {each.place(each.loaded.object.name.offset),
                before.place(before.loaded.object.name.offset)};
    }
    before = std::move(each);
  }
  cluster_.autoscalers.swap(kept);
  if (title.empty()) return;
  const std::size_t count = kept.size() - cluster_.autoscalers.size();
  cluster_.objects.warnings.push_back(repeated_finding(title, places[0], places[1], count));
}

void ClusterReader::finish() {
  std::map<std::string, std::size_t> present;
  for (std::size_t i = 0; i < cluster_.autoscalers.size(); ++i)
    present[full_name(cluster_.autoscalers[i])] = i;
  std::vector<Finding>& warnings = cluster_.objects.warnings;
  for (Made& each : of_keda_) {
    if (const auto found = present.find(each.name); found != present.end()) {
      cluster_.autoscalers[found->second].keda = std::move(each.scaled_object);
      continue;
    }
    if (each.autoscaler) cluster_.autoscalers.push_back(std::move(*each.autoscaler));
    warnings.insert(warnings.end(), each.notes.begin(), each.notes.end());
  }
  ObjectReader::finish();
  drop_repeated_autoscalers();
  resolve_workload_refs(cluster_.objects.workloads);
}

std::string url_part(std::string_view text) {
  constexpr std::string_view kPlain =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~";
  constexpr char kDigits[] = "0123456789ABCDEF";
  std::string out;
  for (const char c : text) {
    if (kPlain.find(c) != kPlain.npos) {
      out += c;
    } else {
      const auto byte = static_cast<unsigned char>(c);
      out += {'%', kDigits[byte >> 4], kDigits[byte & 15]};
    }
  }
  return out;
}

namespace {

// The API's name for objects of a kind, such as "ingresses.networking.k8s.io".
std::string api_resource(const ObjectReference& object) {
  std::string name = lower_case(object.kind);
  const bool consonant = name.size() > 1 && std::string_view("aeiou").find(name[name.size() - 2]) ==
                                                std::string_view::npos;
  if (name.ends_with('s')) {
    name += "es";
  } else if (name.ends_with('y') && consonant) {
    name.replace(name.size() - 1, 1, "ies");
  } else {
    name += 's';
  }
  const std::string_view group = api_group(object.api_version);
  return group.empty() ? name : name + "." + std::string(group);
}

std::string selector_parameter(std::string_view parameter, const MetricSpec& metric) {
  const std::string selector = metric.selector ? selector_query(*metric.selector) : "";
  return selector.empty() ? "" : "?" + std::string(parameter) + "=" + url_part(selector);
}

}  // namespace

std::string metric_path(const MetricSpec& metric, std::string_view namespace_name,
                        std::string_view custom_version) {
  const std::string within = "/namespaces/" + url_part(namespace_name) + "/";
  const std::string name = url_part(metric.name);
  if (metric.type == MetricSourceType::kExternal) {
    return "/apis/external.metrics.k8s.io/v1beta1" + within + name +
           selector_parameter("labelSelector", metric);
  }
  const ObjectReference& object = metric.described_object;
  std::string of;
  if (metric.type == MetricSourceType::kPods) {
    of = "pods/*/";
  } else if (metric.type != MetricSourceType::kObject) {
    return "";
  } else if (object.kind == "Namespace") {
    of = "metrics/";
  } else {
    of = url_part(api_resource(object)) + "/" + url_part(object.name) + "/";
  }
  return "/apis/custom.metrics.k8s.io/" + std::string(custom_version) + within + of + name +
         selector_parameter("metricLabelSelector", metric);
}

void AnswersBefore::name_new_ones(Cluster& cluster, const MetricSpec& metric,
                                  const std::string& namespace_name) const {
  const schedule::LabelSelector selector = metric.selector.value_or(schedule::LabelSelector());
  for (std::size_t i = custom_; i < cluster.custom_values.size(); ++i) {
    CustomValue& value = cluster.custom_values[i];
    if (!value.selector) value.selector = selector;
  }
  for (std::size_t i = external_; i < cluster.external_values.size(); ++i) {
    ExternalValue& value = cluster.external_values[i];
    value.namespace_name = namespace_name;
    if (value.labels.empty()) value.labels = selector.match_labels;
  }
}

}  // namespace tightfit::hpa
