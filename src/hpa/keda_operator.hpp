// SPDX-License-Identifier: Apache-2.0
// What KEDA's operator does beside the HorizontalPodAutoscaler that it creates: activation, scaling
// to zero, and pauses. Source: pkg/scaling/executor of KEDA 2.21. All functions are thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "hpa/autoscaler_model.hpp"
#include "hpa/sync.hpp"

namespace tightfit::hpa {

// The label by which KEDA's metrics server finds the ScaledObject.
inline constexpr const char* kScaledObjectLabel = "scaledobject.keda.sh/name";

// A trigger other than cpu and memory, which never activate a target.
struct KedaTrigger {
  std::string prefix{};   // of its metric's name: "s0-"
  double activation = 0;  // it is active above this value
  bool exact = true;      // false: KEDA may judge it by more than that value
};

struct ScaledObject {
  std::string name{};
  std::vector<KedaTrigger> triggers{};
  std::int32_t min_replicas = 0;
  std::optional<std::int32_t> idle_replicas{};
  Millis polling_interval = 30'000;
  Millis cooldown = 300'000;
  Millis initial_cooldown = 0;
  bool has_fallback = false;

  // Annotations.
  bool paused = false;
  std::optional<std::int32_t> paused_replicas{};
  bool scale_in_paused = false;
  bool scale_out_paused = false;
  bool forced_active = false;

  // Only of an object from a cluster.
  std::optional<Millis> created{};
  std::optional<Millis> last_active{};
  std::optional<bool> active{};  // the condition Active

  bool can_deactivate() const { return !triggers.empty() && (min_replicas == 0 || idle_replicas); }
  bool has_exact_triggers() const;
};

// Whether a metric is served by KEDA.
bool is_made_by_keda(const AutoscalerSpec& spec);

// Whether any trigger is active; empty if none is known to be, and one has no value. `values` are
// those of the spec's metrics, in milli-units.
std::optional<bool> keda_activity(const ScaledObject& object, const AutoscalerSpec& spec,
                                  std::span<const std::optional<std::int64_t>> values);

struct KedaStep {
  std::int32_t replicas = 0;
  Cause cause = Cause::kNone;  // kNone: KEDA leaves the target alone
};

// One poll of the operator. `cooled_down`: the cooldown since the last activity has passed.
KedaStep keda_step(const ScaledObject& object, std::optional<bool> active, std::int32_t replicas,
                   bool cooled_down);

}  // namespace tightfit::hpa
