// SPDX-License-Identifier: Apache-2.0
// What lies behind the decision of one sync: the amounts of the metric that decides, and causes
// that somebody can act on. Nothing here changes a decision. Amounts are in milli-units, and a
// `metric` is an index in the spec. Where a cause has `asks_for`, its remedy was tried, and that is
// the number of replicas that the metric then asks for.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "hpa/controller_config.hpp"
#include "hpa/input/metrics_servers.hpp"

namespace tightfit::hpa {

// The values of a metric that has one for each pod.
struct PodsUsage {
  struct Pod {
    std::string name{};
    std::int64_t usage = 0;
    std::int64_t base = 0;   // what is 100 %; 0 unless the target is a utilization
    std::int64_t limit = 0;  // 0 if a container has none
    // Since its start, if that is within the controller's cpu initialization period.
    std::optional<Millis> age{};
  };
  std::size_t metric = 0;
  UtilizationBasis basis = UtilizationBasis::kRequest;
  std::vector<Pod> pods{};  // those whose samples count; at least one
};

// The value of an Object or External metric.
struct SingleValue {
  std::size_t metric = 0;
  std::int64_t value = 0;
  std::size_t series = 1;    // that it is the sum of
  std::int32_t divisor = 0;  // the replicas of the target's status; 0 for a target of type Value
};

namespace cause {

// The target has 0 replicas, which turns the autoscaler off.
struct TargetAtZero {};
// The target's replicas are outside of minReplicas and maxReplicas.
struct OutOfRange {
  std::string owner;  // "Kind name" of the target's controller; "": it has none
};
struct BadSelector {
  std::string rival;  // another autoscaler of the same pods; "": the selector is missing or invalid
};
struct ForeignPods {
  std::size_t metric = 0;
  std::int32_t asks_for = 0;
};

// Why a metric fails. A DownServer is such a cause, too.
struct ApiFails {
  MetricsApi api = MetricsApi::kResource;
};
// The API answers, but has no value of the metric.
struct NoSuchValue {
  std::size_t metric = 0;
};
struct MissingAmount {
  enum class Origin : std::uint8_t {
    kTemplate,  // or the template is not in the input
    kInjected,  // the template has no such container
    kOldPod,    // the template has the amount
    kForeignPod,
  };
  std::size_t metric = 0;
  MetricError error;
  Origin origin = Origin::kTemplate;
};
struct NoSuchContainer {
  std::size_t metric = 0;
  std::vector<std::string> containers;  // that a pod has
};
struct NoPodCounts {
  std::vector<std::string> unready;
};
struct InvalidMetric {
  std::size_t metric = 0;
};
// A metric fails, and the others ask for fewer replicas.
struct ScaleDownBlocked {
  std::size_t metric = 0;
  std::int32_t asks_for = 0;
};

// Ready pods that are past their start have no sample, which dampens every change.
struct MissingSamples {
  std::vector<std::string> pods;
  std::string node;  // that all of them and no pod with a sample run on; else ""
};
// Pods that have just started, and are Ready, make the metric ask for more.
struct StartingPods {
  std::vector<std::string> pods;
  std::int32_t percent = 0;  // of the usage
  std::int32_t asks_for = 0;
};
// More pods run than the target wants, as in a rollout, and the metric counts them all.
struct SurgePods {
  std::int32_t pods = 0;
  std::int32_t asks_for = 0;
};

// One pod is above the target, and has many times the usage of the others.
struct BusyPod {
  std::string pod;
  std::int32_t percent = 0;  // of the usage
};
// The application's container alone would scale in another direction than the whole pod.
struct OtherContainers {
  std::size_t metric = 0;
  std::string container;
  std::int32_t utilization = 0;  // of that container, in percent
  std::int32_t asks_for = 0;
};
// Memory decides, which most programs do not give back when they get more replicas.
struct MemoryHolds {
  std::size_t metric = 0;
  std::optional<std::int32_t> asks_for;  // of the other metrics, if there are any
  std::int64_t request_at_target = 0;    // of a pod; 0 unless the usage is above a utilization
};
// At their limits, the pods are still below the utilization that scales up.
struct LimitBelowTarget {
  std::size_t metric = 0;
  std::int32_t highest = 0;  // percent
};
// A target of type Value multiplies the replicas again in each sync.
struct ValueMultiplies {
  std::size_t metric = 0;
  std::int32_t asks_for = 0;  // with AverageValue
};
struct PendingPods {
  std::vector<std::string> pods;  // without a node
};
struct AtMaximum {
  std::int32_t asks_for = 0;
};
struct Stabilized {
  bool up = false;
};
// The utilization is near the target. Each step is absent if a bound rules it out.
struct BetweenSteps {
  std::size_t metric = 0;
  std::optional<std::int32_t> up;  // percent
  std::optional<std::int32_t> down;
};

}  // namespace cause

using DiagnosedCause =
    std::variant<cause::TargetAtZero, cause::OutOfRange, cause::BadSelector, cause::ForeignPods,
                 DownServer, cause::ApiFails, cause::NoSuchValue, cause::MissingAmount,
                 cause::NoSuchContainer, cause::NoPodCounts, cause::InvalidMetric,
                 cause::ScaleDownBlocked, cause::MissingSamples, cause::StartingPods,
                 cause::SurgePods, cause::BusyPod, cause::OtherContainers, cause::MemoryHolds,
                 cause::LimitBelowTarget, cause::ValueMultiplies, cause::PendingPods,
                 cause::AtMaximum, cause::Stabilized, cause::BetweenSteps>;

struct Diagnosis {
  std::string namespace_name{};
  AutoscalerSpec spec{};
  // Of the metric that decides; at most one of the two.
  std::optional<PodsUsage> pods{};
  std::optional<SingleValue> value{};
  // The metric that fails by the autoscaler's status, and also in this sync.
  std::optional<std::size_t> failing_in_status{};
  std::vector<DiagnosedCause> causes{};  // the likeliest first
};

}  // namespace tightfit::hpa
