// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>

#include "core/semantics.hpp"
#include "hpa/autoscaler_model.hpp"

namespace tightfit::hpa {

// The differences between the horizontal pod autoscalers of Kubernetes 1.34 to 1.38, one switch for
// each. Feature gates have the release's default and can be changed.
struct ReleaseRules {
  // Succeeded pods are ignored like failed ones (before: they count, mostly as missing).
  bool succeeded_ignored;
  // Sums and percentages over pods are exact and saturate (before: int64 and int32 that wrap).
  bool exact_sums;
  // A pod-level request counts as it is written, and for other resources the containers do (before:
  // any pod-level request makes it the total that the scheduler computes, with spec.overhead).
  bool pod_level_as_written;
  // status.extraNodeAllocatableResources adds to the requests of containers, or stands in for them.
  bool extra_resources;
  // Sidecars are checked before containers, which decides which missing request is reported.
  bool sidecars_first;
  // A metric fails if a pod lacks the named container (before: that pod requests 0).
  bool absent_container_fails;
  // The sum of an External metric with a Value target saturates upward (before: wraps).
  bool external_sum_saturates;
  // If the sum of an Object metric is at the limit of int64, it is reported without dividing it
  // (External: always).
  bool object_bound_kept;
  // In reasons, an Object metric with an AverageValue target is named after the kind of its object
  // (before: named as an external metric).
  bool object_average_named_by_kind;
  // A target at 0 replicas is scaled up only if the autoscaler itself scaled it to 0 (before: if
  // minReplicas is 0).
  bool zero_needs_mark;

  bool gate_scale_to_zero;           // HPAScaleToZero
  bool gate_configurable_tolerance;  // HPAConfigurableTolerance
  bool gate_generation;              // HPAGeneration: status.observedGeneration
};

constexpr ReleaseRules release_rules(Semantics semantics) noexcept {
  const bool from_135 = semantics >= Semantics::k135;
  const bool from_136 = semantics >= Semantics::k136;
  const bool from_137 = semantics >= Semantics::k137;
  const bool from_138 = semantics >= Semantics::k138;
  return {.succeeded_ignored = from_138,
          .exact_sums = from_138,
          .pod_level_as_written = from_138,
          .extra_resources = from_138,
          .sidecars_first = from_138,
          .absent_container_fails = from_135,
          .external_sum_saturates = from_135,
          .object_bound_kept = from_138,
          .object_average_named_by_kind = from_138,
          .zero_needs_mark = from_136,
          .gate_scale_to_zero = from_137,
          .gate_configurable_tolerance = from_135,
          .gate_generation = from_137};
}

// What 100 % of utilization means. The controller has only Request; the others are extensions.
enum class UtilizationBasis : std::uint8_t {
  kRequest,
  kLimit,             // a container without the limit is an error
  kLimitElseRequest,  // a container without the limit counts with its request
  // If a container has neither, the pod counts with the whole allocatable amount of its node.
  kLimitElseNodeAllocatable,
};

std::string_view basis_name(UtilizationBasis basis) noexcept;
// The basis with exactly this name, or nothing.
std::optional<UtilizationBasis> parse_basis(std::string_view name) noexcept;

struct BaseQuery {
  std::string_view resource;
  std::string_view container;  // empty: the whole pod
  UtilizationBasis basis = UtilizationBasis::kRequest;
};

// The amount that is 100 % of a pod's utilization, in milli-units, or what is missing.
using BaseAmount = std::variant<std::int64_t, MetricError>;

// Request works as in the controller: the pod-level request, or the sum of containers and sidecars;
// see ReleaseRules. The limit bases use the pod-level limit or, without one, the same sum over the
// limits in the spec.
BaseAmount utilization_base(const AutoscaledPod& pod, const BaseQuery& query,
                            const ReleaseRules& rules);

// The controller's flags with their defaults, and its release.
struct ControllerConfig {
  double tolerance = 0.1;                      // --horizontal-pod-autoscaler-tolerance
  Millis downscale_stabilization = 300'000;    // ...-downscale-stabilization
  Millis cpu_initialization_period = 300'000;  // ...-cpu-initialization-period
  Millis initial_readiness_delay = 30'000;     // ...-initial-readiness-delay
  ReleaseRules rules = release_rules(kDefaultSemantics);
};

// A target on another basis as a percentage of requests, for a cluster without tightfit. Even if
// both are the same amount, decisions may differ: usage is cut to a whole percent of its basis, and
// pods without a sample count with that basis or the target, whichever is larger.
struct RequestEquivalent {
  std::int32_t percent_of_request = 0;  // rounded half up, saturated
  double residual = 0;                  // the exact percentage minus the rounded one
  bool uniform = true;  // the quotient of basis and request is the same for all pods
};

// percent * sum of bases / sum of requests, over the pods that are not ignored; or why there is no
// such percentage.
std::variant<RequestEquivalent, MetricError> request_equivalent(std::span<const AutoscaledPod> pods,
                                                                const BaseQuery& query,
                                                                std::int32_t target_percent,
                                                                const ReleaseRules& rules);

// "75 % of Limit is as much as 150 % of Request", and the rounding, if there is any; or why there
// is no such percentage.
std::string describe(const std::variant<RequestEquivalent, MetricError>& equivalent,
                     UtilizationBasis basis, std::int32_t target_percent);

}  // namespace tightfit::hpa
