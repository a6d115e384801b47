// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/model.hpp"
#include "api/quantity.hpp"
#include "core/semantics.hpp"
#include "document/document.hpp"
#include "document/findings.hpp"
#include "document/schema.hpp"
#include "hpa/controller_config.hpp"

namespace tightfit::hpa {

// A HorizontalPodAutoscaler (autoscaling/v2) as it was written: absent fields stay absent, and
// every field knows its position in the text.

template <typename T>
struct ApiField {
  std::optional<T> value{};
  std::size_t offset = 0;  // byte in the text, of the value or of the mapping that lacks it

  bool has() const noexcept { return value.has_value(); }

  // Positions and the notation of quantities do not matter.
  friend bool operator==(const ApiField& a, const ApiField& b) {
    if constexpr (std::same_as<T, Quantity>) {
      return a.has() == b.has() && (!a.has() || a.value->compare(*b.value) == 0);
    } else {
      return a.value == b.value;
    }
  }
};

// The position of a mapping. It does not matter for comparisons.
struct ApiPlace {
  std::size_t offset = 0;

  friend bool operator==(ApiPlace, ApiPlace) { return true; }
};

using ApiString = ApiField<std::string>;
using ApiInt = ApiField<std::int32_t>;
using ApiQuantity = ApiField<Quantity>;

struct ApiReference {
  ApiString api_version;
  ApiString kind;
  ApiString name;

  friend bool operator==(const ApiReference&, const ApiReference&) = default;
};

struct ApiTarget {
  ApiString type;
  ApiQuantity value;
  ApiQuantity average_value;
  ApiInt average_utilization;

  friend bool operator==(const ApiTarget&, const ApiTarget&) = default;
};

// Any of the five kinds of metric source. Each has a target and some of the other fields.
struct ApiMetricSource {
  ApiPlace place{};
  ApiReference described_object;  // object
  ApiString name;                 // resource, containerResource: of the resource; else the metric
  ApiString container;            // containerResource
  std::optional<schedule::LabelSelector> selector{};  // object, external, pods: of the metric
  ApiTarget target;

  friend bool operator==(const ApiMetricSource&, const ApiMetricSource&) = default;
};

struct ApiMetric {
  ApiString type;
  std::optional<ApiMetricSource> object{};
  std::optional<ApiMetricSource> external{};
  std::optional<ApiMetricSource> pods{};
  std::optional<ApiMetricSource> resource{};
  std::optional<ApiMetricSource> container_resource{};

  friend bool operator==(const ApiMetric&, const ApiMetric&) = default;
};

struct ApiPolicy {
  ApiString type;
  ApiInt value;
  ApiInt period_seconds;

  friend bool operator==(const ApiPolicy&, const ApiPolicy&) = default;
};

struct ApiRules {
  ApiInt window_seconds;
  ApiString select_policy;
  ApiField<std::vector<ApiPolicy>> policies;
  ApiQuantity tolerance;

  friend bool operator==(const ApiRules&, const ApiRules&) = default;
};

struct ApiBehavior {
  std::optional<ApiRules> up{};
  std::optional<ApiRules> down{};

  friend bool operator==(const ApiBehavior&, const ApiBehavior&) = default;
};

struct ApiAutoscaler {
  ApiString name;
  ApiString generate_name;
  ApiString name_space;
  std::int64_t generation = 0;
  std::map<std::string, std::string> annotations;
  ApiReference scale_target;
  ApiInt min_replicas;
  ApiInt max_replicas;
  ApiField<std::vector<ApiMetric>> metrics;
  std::optional<ApiBehavior> behavior{};
};

// The Resource metric with a target of `percent` of the cpu requests. This is
// targetCPUUtilizationPercentage of autoscaling/v1, and the default of both versions. Its fields
// get the position of `percent`.
ApiMetric cpu_utilization_metric(const ApiInt& percent);

// Fills in what the API server fills in for autoscaling/v2: minReplicas 1; cpu at 80 % if there is
// no metric; the fields of scaleUp and scaleDown (the scale-down window stays empty: the
// controller's flag decides). A default gets the position of the field or mapping that it replaces.
void apply_defaults(ApiAutoscaler& autoscaler);
// Only for spec.behavior.
void apply_defaults(ApiBehavior& behavior);

// The fields and types of HorizontalPodAutoscaler, for check_type. Quantities and status are left
// unread. Source: k8s.io/api autoscaling/v2 and v1, release 1.37.
extern const Type kAutoscalerV2Type;
extern const Type kAutoscalerV2Beta1Type;  // metrics are left unread, too
extern const Type kAutoscalerV1Type;

// These read fields of a checked mapping as ApiFields. `map` may be null: then everything is
// absent.

// The state of reading one document.
struct ApiReading {
  Findings& findings;
  Semantics semantics;
  std::size_t offset = 0;  // where to report on an absent mapping
};

ApiString api_string(const Value* map, std::string_view name, const ApiReading& reading);
ApiInt api_int(const Value* map, std::string_view name, const ApiReading& reading);
// The schema does not check quantities. This parses them and reports invalid ones.
ApiQuantity api_quantity(const Value* map, std::string_view name, const FieldPath& path,
                         ApiReading& reading);
// Reads the metav1.LabelSelector in the field `name`; empty if it is absent.
std::optional<schedule::LabelSelector> api_selector(const Value* map, std::string_view name,
                                                    const ApiReading& reading);

// These read parts of autoscaling/v2 from values whose types have been checked. Null counts as an
// absent mapping.
ApiAutoscaler read_v2(const Value* root, ApiReading& reading);
ApiReference read_reference(const Value* map, const ApiReading& reading);
std::vector<ApiMetric> read_metrics(const Value& list, const FieldPath& path, ApiReading& reading);
// Reads metadata, which is the same in all versions.
void read_metadata(const Value* root, ApiAutoscaler& result, const ApiReading& reading);

// Reads an autoscaling/v1 object as autoscaling/v2. Its metrics come from an annotation, followed
// by its cpu target; its behavior comes from another annotation. As in the API server, an invalid
// annotation is ignored.
ApiAutoscaler read_v1(const Value* root, ApiReading& reading);
// An autoscaling/v2beta1 object, whose metrics are written as in that annotation.
ApiAutoscaler read_v2beta1(const Value& root, ApiReading& reading);

// Whether the API server uses an annotation of that name itself and drops it.
bool is_round_trip_annotation(std::string_view name) noexcept;

// The rules of validation that depend on the release and on the stored object.
struct ValidationRules {
  std::int32_t lowest_min_replicas = 1;
  bool check_target_version = true;     // false if an update keeps kind and apiVersion
  bool target_group_required = true;    // false for a ReplicationController
  bool check_described_version = true;  // false if the stored object has an invalid one
  bool is_update = false;               // then the name cannot change
};

// `stored` is null for a new object.
ValidationRules validation_rules(const ApiAutoscaler& autoscaler, const ApiAutoscaler* stored,
                                 const ReleaseRules& release);

// Reports what an API server refuses in its validation. Fields of a wrong type count as absent; the
// caller has reported them.
void validate(const ApiAutoscaler& autoscaler, const ValidationRules& rules, Findings& findings);

// Parts of it.
void validate_metrics(const std::vector<ApiMetric>& metrics, const FieldPath& path,
                      const ValidationRules& rules, Findings& findings);
void validate_behavior(const ApiBehavior& behavior, const FieldPath& path, Findings& findings);
void validate_reference(const ApiReference& reference, const FieldPath& path, bool check_version,
                        bool group_required, Findings& findings);
// A name that becomes a segment of an API path.
void validate_segment(const ApiString& name, const FieldPath& path, Findings& findings);

// One finding of the validation stage.
void refuse(Findings& findings, std::size_t offset, const FieldPath& path, Kind kind,
            std::string message);

}  // namespace tightfit::hpa
