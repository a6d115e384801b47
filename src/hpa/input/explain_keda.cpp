// SPDX-License-Identifier: Apache-2.0
#include "hpa/input/explain_keda.hpp"

#include <fmt/format.h>

#include <optional>
#include <string>
#include <vector>

#include "base/text.hpp"
#include "base/time.hpp"
#include "core/arithmetic.hpp"
#include "hpa/keda_operator.hpp"

namespace tightfit::hpa {
namespace {

using TriggerValues = std::vector<std::optional<std::int64_t>>;

TriggerValues external_values(const SyncView& view) {
  TriggerValues values;
  for (const MetricAnswer& answer : view.answers) {
    std::optional<std::int64_t>& sum = values.emplace_back();
    for (const ValueSample& sample : answer.external) {
      sum = saturating_add(sum.value_or(0), sample.value);
    }
  }
  return values;
}

// "no trigger is active (s0-kafka-orders is 3, active above 5)"
std::string activity_text(const ScaledObject& object, std::optional<bool> active,
                          const AutoscalerSpec& spec, const TriggerValues& values) {
  if (object.forced_active) return "the annotation force-activation is set";
  if (object.triggers.empty()) return "cpu and memory triggers are always active";
  if (!active) return "a trigger has no value";
  std::string details;
  for (const KedaTrigger& trigger : object.triggers) {
    for (std::size_t i = 0; i < values.size(); ++i) {
      const std::optional<std::int64_t>& value = values[i];
      if (!value || !spec.metrics[i].name.starts_with(trigger.prefix)) continue;
      details += fmt::format("{}{} is {}, active above {}", details.empty() ? "" : "; ",
                             spec.metrics[i].name, plain_number(static_cast<double>(*value) / 1000),
                             plain_number(trigger.activation));
    }
  }
  if (active != keda_activity(object, spec, values)) details = "by the ScaledObject's status";
  return fmt::format("{} trigger is active ({})", *active ? "a" : "no", details);
}

std::optional<Millis> cooldown_end(const ScaledObject& object) {
  if (object.last_active) return *object.last_active + object.cooldown;
  if (object.created) return *object.created + object.initial_cooldown;
  return std::nullopt;
}

// Why the operator sets the size, or leaves it at zero.
std::string step_text(const ScaledObject& object, const KedaStep& step,
                      const std::string& activity) {
  switch (step.cause) {
    case Cause::kKedaPaused:
      return fmt::format("KEDA is paused by the annotation autoscaling.keda.sh/{}",
                         object.paused_replicas ? "paused-replicas" : "paused");
    case Cause::kKedaActivated:
      return "KEDA activates it: " + activity;
    case Cause::kKedaDeactivated:
      return fmt::format("KEDA deactivates it after a cooldown of {}: {}",
                         span_text(object.cooldown), activity);
    case Cause::kBelowMinReplicas:
      return fmt::format("minReplicaCount is {}", object.min_replicas);
    default:
      return "KEDA does not activate it: " +
             (object.scale_out_paused ? "the annotation paused-scale-out is set" : activity);
  }
}

// What matters of the operator while the autoscaler decides; "" if nothing does.
std::string remark_text(const ScaledObject& object, bool inactive, const std::string& activity) {
  if (object.scale_in_paused && object.scale_out_paused) {
    return "scale-in and scale-out are paused by annotations";
  }
  if (object.scale_in_paused) return "scale-in is paused by the annotation paused-scale-in";
  if (const auto end = cooldown_end(object); end && inactive && object.can_deactivate()) {
    return fmt::format("{}: scales to {} when the cooldown ends at {}", activity,
                       object.idle_replicas.value_or(0), time_text(*end));
  }
  return object.scale_out_paused ? "scale-out is paused by the annotation paused-scale-out" : "";
}

void replace_decision(const KedaStep& step, Explanation& explanation) {
  Decision& decision = explanation.decision;
  decision.desired_replicas = step.replicas;
  decision.rescale = step.replicas != decision.current_replicas;
  decision.cause = step.cause;
  decision.cause_metric.clear();
  decision.normalized.reset();
  decision.events.clear();
  decision.last_event.reset();
  decision.error = SyncError::kNone;
  decision.winner = kNoMetric;
  explanation.conditions.clear();
  if (step.cause != Cause::kKedaPaused) return;
  decision.path = SyncPath::kDisabled;  // KEDA deletes the autoscaler
  decision.metrics.clear();
  decision.failed_metrics = 0;
}

}  // namespace

void explain_keda(const AutoscalerObject& autoscaler, const SyncView& view,
                  Explanation& explanation) {
  const AutoscalerSpec& spec = autoscaler.loaded.spec;
  const Decision& decision = explanation.decision;
  const std::int32_t replicas = decision.current_replicas;
  std::vector<std::string>& notes = explanation.notes;
  if (!autoscaler.keda) {
    if (is_made_by_keda(spec)) notes.emplace_back(kScaledObjectMissing);
    return;
  }
  const ScaledObject& object = *autoscaler.keda;
  const TriggerValues values = external_values(view);
  std::optional<bool> active = keda_activity(object, spec, values);
  if (!object.paused && !object.forced_active && (object.can_deactivate() || replicas == 0)) {
    // The condition is also False while a trigger fails, and then KEDA does not deactivate.
    if (!active && object.active.value_or(false)) {
      active = true;
    } else if (!active) {
      notes.emplace_back("a trigger has no value: whether KEDA finds it active is not known");
    } else if (!object.has_exact_triggers()) {
      if (!object.active) notes.emplace_back("a trigger's activity is judged by its metric alone");
      active = object.active.value_or(*active);
    }
  }
  const std::optional<Millis> end = cooldown_end(object);
  const KedaStep step = keda_step(object, active, replicas, !end || *end < decision.at);
  if (step.cause == Cause::kKedaDeactivated && !object.last_active && !object.active) {
    notes.emplace_back(
        "the ScaledObject has no status.lastActiveTime: its cooldown counts as over");
  }
  if (object.has_fallback && !object.paused && decision.failed_metrics > 0) {
    notes.emplace_back("spec.fallback is not modelled: it applies if a trigger keeps failing");
  }
  const std::string activity = activity_text(object, active, spec, values);
  const bool decides = step.cause != Cause::kNone || replicas == 0;
  explanation.keda = {object.name, active, decides,
                      decides ? step_text(object, step, activity)
                              : remark_text(object, !active.value_or(true), activity)};
  if (step.cause != Cause::kNone) replace_decision(step, explanation);
}

}  // namespace tightfit::hpa
