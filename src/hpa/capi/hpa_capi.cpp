// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cmath>
#include <cstddef>
#include <deque>
#include <memory>
#include <string>
#include <utility>

#include "capi/guard.hpp"
#include "capi/handles.hpp"
#include "hpa/explain.hpp"
#include "hpa/live_autoscaler.hpp"
#include "hpa/sync.hpp"
#include "threads/for_each_index.hpp"
#include "tightfit/hpa.h"

namespace tightfit::capi {

struct HpaLibrary;

}  // namespace tightfit::capi

struct tightfit_hpa_fleet {
  tightfit::capi::HandleMark mark{tightfit::capi::HandleKind::kHpaFleet};
  tightfit::Semantics semantics = tightfit::kDefaultSemantics;
  tightfit::hpa::ControllerConfig config;
  std::deque<tightfit::hpa::LiveAutoscaler> members;
  bool recorded = false;
  tightfit::capi::LiveHandle<tightfit::capi::HpaLibrary> live;
};

using tightfit::Semantics;
using tightfit::capi::guarded;
using tightfit::capi::invalid_argument;

namespace {

namespace hpa = tightfit::hpa;

bool is_fleet(const tightfit_hpa_fleet* handle) noexcept {
  return handle != nullptr && handle->mark.is(tightfit::capi::HandleKind::kHpaFleet);
}

// The member with that index, or null and *error filled in.
hpa::LiveAutoscaler* find_member(tightfit_hpa_fleet* fleet, std::size_t index,
                                 tightfit_error* error) {
  if (!is_fleet(fleet)) {
    invalid_argument(error, "fleet is not a fleet handle");
    return nullptr;
  }
  if (index >= fleet->members.size()) {
    invalid_argument(error, "index is " + std::to_string(index) + ", the fleet has " +
                                std::to_string(fleet->members.size()));
    return nullptr;
  }
  return &fleet->members[index];
}

// Empty, or what is wrong with the options.
std::string apply(const tightfit_hpa_options& options, tightfit_hpa_fleet& fleet) {
  constexpr std::uint32_t kFirstRelease = 34;
  constexpr std::uint32_t kLastRelease = 38;
  if (options.struct_size < sizeof options) return "options.struct_size is too small";
  if (options.release != 0) {
    if (options.release < kFirstRelease || options.release > kLastRelease) {
      return "options.release must be 34 to 38 or 0, got " + std::to_string(options.release);
    }
    fleet.semantics = static_cast<Semantics>(static_cast<int>(Semantics::k134) +
                                             static_cast<int>(options.release - kFirstRelease));
  }
  if (!std::isfinite(options.tolerance)) return "options.tolerance must be finite";
  if (options.downscale_stabilization_ms < 0 || options.cpu_initialization_period_ms < 0 ||
      options.initial_readiness_delay_ms < 0) {
    return "options: no span may be negative";
  }
  hpa::ControllerConfig& config = fleet.config;
  config.rules = hpa::release_rules(fleet.semantics);
  if (options.tolerance != 0) config.tolerance = options.tolerance < 0 ? 0 : options.tolerance;
  const auto set = [](hpa::Millis& target, std::int64_t value) {
    if (value != 0) target = value;
  };
  set(config.downscale_stabilization, options.downscale_stabilization_ms);
  set(config.cpu_initialization_period, options.cpu_initialization_period_ms);
  set(config.initial_readiness_delay, options.initial_readiness_delay_ms);
  return "";
}

}  // namespace

extern "C" {

uint32_t tightfit_hpa_abi_version(void) noexcept { return TIGHTFIT_HPA_ABI_VERSION; }

int64_t tightfit_hpa_live_fleets(void) noexcept {
  return tightfit::capi::LiveHandle<tightfit::capi::HpaLibrary>::count.load(
      std::memory_order_relaxed);
}

tightfit_status tightfit_hpa_fleet_new(const tightfit_hpa_options* options,
                                       tightfit_hpa_fleet** out_fleet,
                                       tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (out_fleet == nullptr) return invalid_argument(error, "out_fleet is NULL");
    auto fleet = std::make_unique<tightfit_hpa_fleet>();
    if (options != nullptr) {
      const std::string problem = apply(*options, *fleet);
      if (!problem.empty()) return invalid_argument(error, problem);
    }
    *out_fleet = fleet.release();
    return TIGHTFIT_OK;
  });
}

void tightfit_hpa_fleet_free(tightfit_hpa_fleet* fleet) noexcept {
  if (is_fleet(fleet)) delete fleet;
}

tightfit_status tightfit_hpa_fleet_add(tightfit_hpa_fleet* fleet, const char* text,
                                       size_t text_length, size_t* out_index,
                                       tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_fleet(fleet)) return invalid_argument(error, "fleet is not a fleet handle");
    if (!tightfit::capi::text_given(text, text_length)) {
      return invalid_argument(error, "text is NULL");
    }
    if (out_index == nullptr) return invalid_argument(error, "out_index is NULL");
    hpa::LoadedAutoscaler loaded =
        hpa::load_autoscaler(std::string_view(text, text_length),
                             {.semantics = fleet->semantics, .rules = fleet->config.rules});
    if (!loaded.findings.empty()) {
      const tightfit::Finding& first = loaded.findings.front();
      return tightfit::capi::fail(error, tightfit::StatusCode::kInvalidConfig,
                                  tightfit::to_string(first), first.place.line, first.place.column);
    }
    fleet->members.emplace_back(std::move(loaded));
    fleet->recorded = false;
    *out_index = fleet->members.size() - 1;
    return TIGHTFIT_OK;
  });
}

size_t tightfit_hpa_fleet_size(const tightfit_hpa_fleet* fleet) noexcept {
  return is_fleet(fleet) ? fleet->members.size() : 0;
}

size_t tightfit_hpa_metric_count(const tightfit_hpa_fleet* fleet, size_t index) noexcept {
  if (!is_fleet(fleet) || index >= fleet->members.size()) return 0;
  return fleet->members[index].spec.metrics.size();
}

}  // extern "C"

namespace {

// The order of the header's numbers is that of the enumerations.
static_assert(static_cast<int>(tightfit::PodPhase::kPending) == TIGHTFIT_HPA_PHASE_PENDING);
static_assert(static_cast<int>(tightfit::PodPhase::kRunning) == TIGHTFIT_HPA_PHASE_RUNNING);
static_assert(static_cast<int>(tightfit::PodPhase::kSucceeded) == TIGHTFIT_HPA_PHASE_SUCCEEDED);
static_assert(static_cast<int>(tightfit::PodPhase::kFailed) == TIGHTFIT_HPA_PHASE_FAILED);
static_assert(static_cast<int>(tightfit::PodPhase::kUnknown) == TIGHTFIT_HPA_PHASE_UNKNOWN);
static_assert(static_cast<int>(tightfit::ReadyStatus::kAbsent) == TIGHTFIT_HPA_READY_ABSENT);
static_assert(static_cast<int>(tightfit::ReadyStatus::kTrue) == TIGHTFIT_HPA_READY_TRUE);
static_assert(static_cast<int>(tightfit::ReadyStatus::kFalse) == TIGHTFIT_HPA_READY_FALSE);
static_assert(static_cast<int>(tightfit::ReadyStatus::kUnknown) == TIGHTFIT_HPA_READY_UNKNOWN);

bool is_sound(const tightfit_hpa_pod& pod) noexcept {
  constexpr int kFlags =
      TIGHTFIT_HPA_POD_DELETING | TIGHTFIT_HPA_POD_STARTED | TIGHTFIT_HPA_POD_SAMPLED;
  return pod.phase <= TIGHTFIT_HPA_PHASE_UNKNOWN && pod.ready <= TIGHTFIT_HPA_READY_UNKNOWN &&
         (pod.flags & ~kFlags) == 0 &&
         std::all_of(std::begin(pod.reserved), std::end(pod.reserved),
                     [](std::uint8_t byte) { return byte == 0; });
}

hpa::ObservedPod to_observed(const tightfit_hpa_pod& pod) noexcept {
  return {.phase = static_cast<tightfit::PodPhase>(pod.phase),
          .ready = static_cast<tightfit::ReadyStatus>(pod.ready),
          .deleting = (pod.flags & TIGHTFIT_HPA_POD_DELETING) != 0,
          .has_start = (pod.flags & TIGHTFIT_HPA_POD_STARTED) != 0,
          .has_sample = (pod.flags & TIGHTFIT_HPA_POD_SAMPLED) != 0,
          .start = pod.start_ms,
          .ready_since = pod.ready_since_ms,
          .sample = {.value = pod.usage, .at = pod.sample_ms, .window = pod.window_ms},
          .base = pod.base};
}

hpa::LiveAutoscaler* find_metric(tightfit_hpa_fleet* fleet, size_t index, size_t metric,
                                 tightfit_error* error) {
  hpa::LiveAutoscaler* member = find_member(fleet, index, error);
  if (member == nullptr || metric < member->spec.metrics.size()) return member;
  invalid_argument(error, "metric is " + std::to_string(metric) + ", the autoscaler has " +
                              std::to_string(member->spec.metrics.size()));
  return nullptr;
}

}  // namespace

extern "C" {

tightfit_status tightfit_hpa_set_scale(tightfit_hpa_fleet* fleet, size_t index, int32_t replicas,
                                       int32_t status_replicas, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    hpa::LiveAutoscaler* member = find_member(fleet, index, error);
    if (member == nullptr) return TIGHTFIT_INVALID_ARGUMENT;
    if (replicas < 0 || status_replicas < 0) {
      return invalid_argument(error, "replicas must not be negative");
    }
    member->inputs.scale = {replicas, status_replicas};
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_hpa_set_pods(tightfit_hpa_fleet* fleet, size_t index, size_t metric,
                                      const tightfit_hpa_pod* pods, size_t count,
                                      tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    hpa::LiveAutoscaler* member = find_metric(fleet, index, metric, error);
    if (member == nullptr) return TIGHTFIT_INVALID_ARGUMENT;
    if (pods == nullptr && count > 0) return invalid_argument(error, "pods is NULL");
    for (size_t i = 0; i < count; ++i) {
      if (!is_sound(pods[i])) {
        return invalid_argument(error, "pods[" + std::to_string(i) +
                                           "]: phase, ready, flags or reserved is out of range");
      }
    }
    std::vector<hpa::ObservedPod>& observed = member->inputs.observed[metric].pods;
    observed.resize(count);
    std::transform(pods, pods + count, observed.begin(), to_observed);
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_hpa_set_values(tightfit_hpa_fleet* fleet, size_t index, size_t metric,
                                        const int64_t* values, size_t count, int64_t sample_ms,
                                        tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    hpa::LiveAutoscaler* member = find_metric(fleet, index, metric, error);
    if (member == nullptr) return TIGHTFIT_INVALID_ARGUMENT;
    if (values == nullptr && count > 0) return invalid_argument(error, "values is NULL");
    hpa::MetricAnswer answer;
    switch (member->spec.metrics[metric].type) {
      case hpa::MetricSourceType::kObject:
        if (count > 1) return invalid_argument(error, "an Object metric has one value");
        if (count == 1) answer.object = hpa::ValueSample{.at = sample_ms, .value = values[0]};
        break;
      case hpa::MetricSourceType::kExternal:
        for (size_t i = 0; i < count; ++i) answer.external.push_back({sample_ms, values[i]});
        break;
      default:
        return invalid_argument(error, "the metric is neither an Object nor an External one");
    }
    member->inputs.answers[metric] = std::move(answer);
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_hpa_set_sync(tightfit_hpa_fleet* fleet, size_t index, const char* text,
                                      size_t text_length, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_fleet(fleet)) return invalid_argument(error, "fleet is not a fleet handle");
    if (!tightfit::capi::text_given(text, text_length)) {
      return invalid_argument(error, "text is NULL");
    }
    const bool adds = index == fleet->members.size();
    hpa::LiveAutoscaler added;
    hpa::LiveAutoscaler* member = adds ? &added : find_member(fleet, index, error);
    if (member == nullptr) return TIGHTFIT_INVALID_ARGUMENT;
    const hpa::RecordOptions options{
        .load = {.semantics = fleet->semantics, .rules = fleet->config.rules}};
    const std::string problem = take_sync(std::string_view(text, text_length), options, *member);
    if (!problem.empty()) {
      return tightfit::capi::fail(error, tightfit::StatusCode::kInvalidConfig, problem);
    }
    if (adds) {
      fleet->members.push_back(std::move(added));
      fleet->recorded = false;
    }
    return TIGHTFIT_OK;
  });
}

}  // extern "C"

namespace {

constexpr std::size_t kBatch = 16;  // autoscalers that a thread takes at a time
constexpr std::uint32_t kMaxThreads = 1024;

std::uint8_t path_of(hpa::SyncPath path) noexcept {
  switch (path) {
    case hpa::SyncPath::kDisabled:
      return TIGHTFIT_HPA_PATH_DISABLED;
    case hpa::SyncPath::kOutOfRange:
      return TIGHTFIT_HPA_PATH_OUT_OF_RANGE;
    case hpa::SyncPath::kEvaluated:
      return TIGHTFIT_HPA_PATH_EVALUATED;
    case hpa::SyncPath::kSelectorUnusable:
    case hpa::SyncPath::kMetricsFailed:
      break;
  }
  return TIGHTFIT_HPA_PATH_METRICS_FAILED;
}

std::uint8_t limited_of(hpa::ReplicaLimit limit) noexcept {
  switch (limit) {
    case hpa::ReplicaLimit::kNone:
      break;
    case hpa::ReplicaLimit::kMin:
      return TIGHTFIT_HPA_LIMITED_TOO_FEW_REPLICAS;
    case hpa::ReplicaLimit::kMax:
      return TIGHTFIT_HPA_LIMITED_TOO_MANY_REPLICAS;
    case hpa::ReplicaLimit::kUpPolicy:
      return TIGHTFIT_HPA_LIMITED_SCALE_UP_LIMIT;
    case hpa::ReplicaLimit::kDownPolicy:
      return TIGHTFIT_HPA_LIMITED_SCALE_DOWN_LIMIT;
  }
  return TIGHTFIT_HPA_LIMITED_NO;
}

tightfit_hpa_decision to_decision(const hpa::Decision& decision) noexcept {
  const std::int32_t after =
      decision.rescale ? decision.desired_replicas : decision.current_replicas;
  tightfit_hpa_decision result{};
  result.replicas = decision.current_replicas;
  result.desired = result.asked = result.stabilized = after;
  if (decision.normalized) {
    result.asked = decision.normalized->desired;
    result.stabilized = decision.normalized->stabilized;
    result.limited = limited_of(decision.normalized->limited_by);
  }
  const bool has_winner =
      decision.winner != hpa::kNoMetric && decision.path == hpa::SyncPath::kEvaluated;
  result.winner = has_winner ? static_cast<std::int32_t>(decision.winner) : -1;
  result.failed_metrics = static_cast<std::int32_t>(decision.failed_metrics);
  result.path = path_of(decision.path);
  result.rescale = decision.rescale ? 1 : 0;
  return result;
}

// Takes the result of writing the last decision's scale; an empty problem is a success.
tightfit_status complete(tightfit_hpa_fleet* fleet, size_t index, const std::string& problem,
                         int64_t now_ms, tightfit_error* error) {
  hpa::LiveAutoscaler* member = find_member(fleet, index, error);
  if (member == nullptr) return TIGHTFIT_INVALID_ARGUMENT;
  if (!member->decision.rescale || member->scaled) {
    return invalid_argument(
        error, "the last decision does not rescale, or the result of its write was given already");
  }
  member->complete_rescale(fleet->config, problem, fleet->recorded, now_ms);
  return TIGHTFIT_OK;
}

}  // namespace

extern "C" {

tightfit_status tightfit_hpa_decide(tightfit_hpa_fleet* fleet, int64_t now_ms, uint32_t threads,
                                    uint32_t flags, tightfit_hpa_decision* out_decisions,
                                    size_t count, tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_fleet(fleet)) return invalid_argument(error, "fleet is not a fleet handle");
    if (count != fleet->members.size()) {
      return invalid_argument(error, "count is " + std::to_string(count) + ", the fleet has " +
                                         std::to_string(fleet->members.size()));
    }
    if (out_decisions == nullptr && count > 0) {
      return invalid_argument(error, "out_decisions is NULL");
    }
    if (threads > kMaxThreads || (flags & ~std::uint32_t{TIGHTFIT_HPA_RECORD}) != 0) {
      return invalid_argument(error, "threads or flags is out of range");
    }
    fleet->recorded = false;
    const bool record = (flags & TIGHTFIT_HPA_RECORD) != 0;
    tightfit::for_each_index(count, kBatch, threads, [=](std::size_t i) {
      hpa::LiveAutoscaler& member = fleet->members[i];
      member.decide(fleet->config, record, now_ms);
      out_decisions[i] = to_decision(member.decision);
    });
    fleet->recorded = record;
    return TIGHTFIT_OK;
  });
}

tightfit_status tightfit_hpa_scaled(tightfit_hpa_fleet* fleet, size_t index, int64_t now_ms,
                                    tightfit_error* error) noexcept {
  return guarded(error, [&] { return complete(fleet, index, "", now_ms, error); });
}

tightfit_status tightfit_hpa_not_scaled(tightfit_hpa_fleet* fleet, size_t index, const char* reason,
                                        size_t reason_length, int64_t now_ms,
                                        tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (reason == nullptr || reason_length == 0) return invalid_argument(error, "reason is empty");
    return complete(fleet, index, std::string(reason, reason_length), now_ms, error);
  });
}

tightfit_status tightfit_hpa_record(const tightfit_hpa_fleet* fleet, size_t index, char* out,
                                    size_t capacity, size_t* out_length,
                                    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_fleet(fleet) || index >= fleet->members.size()) {
      return invalid_argument(error, "fleet is not a fleet handle, or has no such index");
    }
    if (!fleet->recorded) {
      return tightfit::capi::fail(error, tightfit::StatusCode::kNotFound,
                                  "the last tightfit_hpa_decide kept no records");
    }
    const hpa::LiveAutoscaler& member = fleet->members[index];
    return tightfit::capi::write_text(
        hpa::explain_json(member.decision, member.name, {member.status.conditions, {}}), out,
        capacity, out_length, error);
  });
}

tightfit_status tightfit_hpa_memory(const tightfit_hpa_fleet* fleet, size_t index, char* out,
                                    size_t capacity, size_t* out_length,
                                    tightfit_error* error) noexcept {
  return guarded(error, [&]() -> tightfit_status {
    if (!is_fleet(fleet) || index >= fleet->members.size()) {
      return invalid_argument(error, "fleet is not a fleet handle, or has no such index");
    }
    return tightfit::capi::write_text(hpa::memory_json(fleet->members[index].memory), out, capacity,
                                      out_length, error);
  });
}

}  // extern "C"
