// SPDX-License-Identifier: Apache-2.0
#include "hpa/autoscaler_loader.hpp"

#include <charconv>
#include <cmath>
#include <cstdlib>
#include <string>

#include "document/document.hpp"
#include "document/findings.hpp"
#include "hpa/api_autoscaler.hpp"

namespace tightfit::hpa {
namespace {

constexpr std::string_view kV1 = "autoscaling/v1";
constexpr std::string_view kV2 = "autoscaling/v2";
constexpr std::string_view kV2Beta2 = "autoscaling/v2beta2";
constexpr std::string_view kV2Beta1 = "autoscaling/v2beta1";

// The version of the object. Reports an object that is not a HorizontalPodAutoscaler of a known
// version.
std::string_view version_of(const Value& root, const LoadOptions& options, Findings& findings) {
  if (options.listed && root.find("kind") == nullptr && root.find("apiVersion") == nullptr) {
    // The API server gives every object of v2 its metrics.
    const Value* const spec = root.find("spec");
    const bool v2 =
        spec != nullptr && (spec->find("metrics") != nullptr || spec->find("behavior") != nullptr);
    return v2 ? kV2 : kV1;
  }
  const auto text_of = [&](std::string_view name) -> std::string_view {
    const Value* value = root.find(name);
    const bool is_text = value != nullptr && value->kind == ValueKind::kString;
    return is_text ? std::string_view(value->text) : std::string_view();
  };
  const auto report = [&](std::string_view name, const std::string& expected) {
    const Value* value = root.find(name);
    const FieldPath top;
    findings.add(
        value == nullptr ? root.offset : value->offset, top.child(name), Stage::kDecode,
        Kind::kDecode,
        "must be " + expected + ", got " + (value == nullptr ? "nothing" : describe(*value)));
  };
  if (text_of("kind") != "HorizontalPodAutoscaler") {
    report("kind", "\"HorizontalPodAutoscaler\"");
    return "";
  }
  const std::string_view version = text_of("apiVersion");
  if (options.past_versions && (version == kV2Beta2 || version == kV2Beta1)) {
    const FieldPath top;
    findings.add(root.find("apiVersion")->offset, top.child("apiVersion"), Stage::kStrict,
                 Kind::kNotSupported,
                 std::string(version) + " ended with Kubernetes " +
                     (version == kV2Beta2 ? "1.26" : "1.25") + ": read as " + std::string(kV2));
  } else if (version != kV1 && version != kV2) {
    report("apiVersion", "\"autoscaling/v2\" or \"autoscaling/v1\"");
    return "";
  }
  return version;
}

bool has_tolerance(const ApiAutoscaler* autoscaler) {
  if (autoscaler == nullptr || !autoscaler->behavior) return false;
  const ApiBehavior& behavior = *autoscaler->behavior;
  return (behavior.up && behavior.up->tolerance.has()) ||
         (behavior.down && behavior.down->tolerance.has());
}

// If the release's feature gate is off, a tolerance is dropped, unless the stored object has one.
void drop_tolerances(ApiAutoscaler& autoscaler) {
  if (!autoscaler.behavior) return;
  if (autoscaler.behavior->up) autoscaler.behavior->up->tolerance.value.reset();
  if (autoscaler.behavior->down) autoscaler.behavior->down->tolerance.value.reset();
}

void take_annotations(const Value& root, LoadedAutoscaler& result, Findings& findings) {
  std::erase_if(result.object.annotations,
                [](const auto& entry) { return is_round_trip_annotation(entry.first); });
  const auto it = result.object.annotations.find(std::string(kBasisAnnotation));
  if (it == result.object.annotations.end()) return;
  result.basis = parse_basis(it->second);
  if (result.basis) return;
  const Value* annotations = root.find("metadata")->find("annotations");
  const FieldPath top;
  const FieldPath metadata = top.child("metadata");
  const FieldPath at = metadata.child("annotations");
  findings.add(annotations->find(kBasisAnnotation)->offset, at.child(kBasisAnnotation),
               Stage::kValidation, Kind::kNotSupported,
               "must be Request, Limit, LimitElseRequest or LimitElseNodeAllocatable, got " +
                   quoted(it->second));
}

void load(const Value& root, bool json, std::string_view version, const LoadOptions& options,
          LoadedAutoscaler& result, Findings& findings) {
  const bool v2 = version != kV1;
  const bool v2beta1 = version == kV2Beta1;
  const std::size_t before = findings.count(Stage::kDecode);
  const Type& type = v2beta1 ? kAutoscalerV2Beta1Type : v2 ? kAutoscalerV2Type : kAutoscalerV1Type;
  check_type(root, type, FieldPath(), {.text = {}, .json = json, .semantics = options.semantics},
             findings);
  ApiReading reading{findings, options.semantics};
  ApiAutoscaler& object = result.object;
  object = v2beta1 ? read_v2beta1(root, reading)
           : v2    ? read_v2(&root, reading)
                   : read_v1(&root, reading);
  if (!options.rules.gate_configurable_tolerance && !has_tolerance(options.stored)) {
    drop_tolerances(object);
  }
  take_annotations(root, result, findings);
  // v1 validates what comes from an annotation before it sets defaults.
  if (v2) apply_defaults(object);
  if (!object.min_replicas.has()) object.min_replicas.value = 1;
  if (findings.count(Stage::kDecode) == before) {
    validate(object, validation_rules(object, options.stored, options.rules), findings);
    apply_defaults(object);
    result.spec = to_spec(object, options.semantics);
  }
}

}  // namespace

LoadedAutoscaler load_autoscaler(const Value& root, bool json, const LoadOptions& options,
                                 Findings& findings) {
  LoadedAutoscaler result;
  if (root.kind != ValueKind::kMap) {
    findings.add(root, FieldPath(), Stage::kDecode, Kind::kDecode,
                 "must be a HorizontalPodAutoscaler, got " + describe(root));
  } else if (const std::string_view version = version_of(root, options, findings);
             !version.empty()) {
    load(root, json, version, options, result, findings);
  }
  return result;
}

LoadedAutoscaler load_autoscaler(std::string_view text, const LoadOptions& options) {
  LoadedAutoscaler result;
  Findings findings(text);
  const Document document = parse_document(text);
  if (document.error) {
    findings.add(document.error_offset, FieldPath(), Stage::kDecode, Kind::kDecode,
                 *document.error);
  } else {
    result = load_autoscaler(*document.root, document.json, options, findings);
  }
  result.findings = findings.take();
  return result;
}

namespace {

std::optional<std::int64_t> milli(const ApiQuantity& quantity) {
  return quantity.has() ? std::optional(quantity.value->milli_value()) : std::nullopt;
}

ObjectReference to_reference(const ApiReference& reference) {
  return {.api_version = reference.api_version.value.value_or(""),
          .kind = reference.kind.value.value_or(""),
          .name = reference.name.value.value_or("")};
}

MetricTargetType target_type(const std::string& name) {
  if (name == "Utilization") return MetricTargetType::kUtilization;
  if (name == "Value") return MetricTargetType::kValue;
  if (name == "AverageValue") return MetricTargetType::kAverageValue;
  return MetricTargetType::kUnknown;
}

struct SourceOfType {
  MetricSourceType type = MetricSourceType::kUnknown;
  const std::optional<ApiMetricSource>* source = nullptr;
};

SourceOfType find_source(const ApiMetric& metric) {
  const std::string type = metric.type.value.value_or("");
  if (type == "Object") return {MetricSourceType::kObject, &metric.object};
  if (type == "Pods") return {MetricSourceType::kPods, &metric.pods};
  if (type == "Resource") return {MetricSourceType::kResource, &metric.resource};
  if (type == "ContainerResource") {
    return {MetricSourceType::kContainerResource, &metric.container_resource};
  }
  if (type == "External") return {MetricSourceType::kExternal, &metric.external};
  return {};
}

MetricSpec to_metric(const ApiMetric& metric) {
  const auto [type, source] = find_source(metric);
  if (source == nullptr) return {.name = metric.type.value.value_or("")};
  MetricSpec spec{.type = type};
  if (!*source) return spec;
  const ApiMetricSource& from = **source;
  spec.name = from.name.value.value_or("");
  if (type == MetricSourceType::kContainerResource) {
    spec.container = from.container.value.value_or("");
  }
  spec.selector = from.selector;
  if (type == MetricSourceType::kObject) {
    spec.described_object = to_reference(from.described_object);
  }
  spec.target = {.type = target_type(from.target.type.value.value_or("")),
                 .value = milli(from.target.value),
                 .average_value = milli(from.target.average_value),
                 .average_utilization = from.target.average_utilization.value};
  return spec;
}

ScalingRules to_rules(const ApiRules& rules, Semantics semantics) {
  const std::string select = rules.select_policy.value.value_or("");
  ScalingRules result{.window_seconds = rules.window_seconds.value};
  if (select == "Min") result.select = SelectPolicy::kMin;
  if (select == "Disabled") result.select = SelectPolicy::kDisabled;
  if (rules.policies.has()) {
    for (const ApiPolicy& policy : *rules.policies.value) {
      const bool percent = policy.type.value == "Percent";
      result.policies.push_back(
          {.type = percent ? ScalingPolicyType::kPercent : ScalingPolicyType::kPods,
           .value = policy.value.value.value_or(0),
           .period_seconds = policy.period_seconds.value.value_or(0)});
    }
  }
  if (rules.tolerance.has()) {
    result.tolerance = tolerance_value(rules.tolerance.value->text(semantics));
  }
  return result;
}

}  // namespace

ScalingBehavior to_behavior(const ApiBehavior& behavior, Semantics semantics) {
  return {.up = to_rules(behavior.up.value_or(ApiRules{}), semantics),
          .down = to_rules(behavior.down.value_or(ApiRules{}), semantics)};
}

AutoscalerSpec to_spec(const ApiAutoscaler& autoscaler, Semantics semantics) {
  AutoscalerSpec spec{.scale_target = to_reference(autoscaler.scale_target),
                      .min_replicas = autoscaler.min_replicas.value.value_or(0),
                      .max_replicas = autoscaler.max_replicas.value.value_or(0),
                      .metrics = {},
                      .behavior = {}};
  if (autoscaler.metrics.has()) {
    for (const ApiMetric& metric : *autoscaler.metrics.value) {
      spec.metrics.push_back(to_metric(metric));
    }
  }
  if (autoscaler.behavior) spec.behavior = to_behavior(*autoscaler.behavior, semantics);
  return spec;
}

namespace {

struct Scale {
  int ten = 0;
  int two = 0;
};

Scale scale_of(std::string_view suffix) {
  if (suffix.empty()) return {};
  if (suffix.size() == 2 && suffix[1] == 'i') {
    const std::size_t step = std::string_view("KMGTPE").find(suffix[0]);
    return {.two = 10 * (static_cast<int>(step) + 1)};
  }
  if (suffix.size() == 1) {
    constexpr std::string_view kSteps = "num kMGTPE";
    return {.ten = 3 * (static_cast<int>(kSteps.find(suffix[0])) - 3)};
  }
  suffix.remove_prefix(suffix[1] == '+' ? 2 : 1);  // e or E
  Scale scale;
  std::from_chars(suffix.data(), suffix.data() + suffix.size(), scale.ten);
  return scale;
}

// As in Go's table: negative powers are the reciprocals of positive ones.
double power_of_ten(int exponent) {
  const double power = std::strtod(("1e" + std::to_string(std::abs(exponent))).c_str(), nullptr);
  return exponent < 0 ? 1 / power : power;
}

// Whether Kubernetes stores a number with so many digits, or such a large binary one, as a multiple
// of 10^-9.
bool kept_as_nanos(std::size_t digits, const Scale& scale) {
  const int length = static_cast<int>(digits);
  if (scale.two == 0) return length > 18;
  return 14 - length - scale.two * 3 / 10 < 0;
}

}  // namespace

double tolerance_value(std::string_view printed) {
  const std::size_t end = printed.find_first_not_of("+-.0123456789");
  const std::string_view number = printed.substr(0, end);
  Scale scale = scale_of(end == std::string_view::npos ? "" : printed.substr(end));
  std::string digits;
  bool fraction = false;
  for (const char c : number) {
    if (c == '.') {
      fraction = true;
    } else {
      digits += c;
      if (fraction) --scale.ten;
    }
  }
  if (kept_as_nanos(digits.size(), scale) && scale.ten >= -9) {
    digits.append(static_cast<std::size_t>(scale.ten + 9), '0');
    scale.ten = -9;
  }
  const double mantissa = std::ldexp(std::strtod(digits.c_str(), nullptr), scale.two);
  return scale.ten == 0 ? mantissa : mantissa * power_of_ten(scale.ten);
}

}  // namespace tightfit::hpa
