// SPDX-License-Identifier: Apache-2.0
#include "hpa/keda_operator.hpp"

#include <algorithm>

namespace tightfit::hpa {

bool ScaledObject::has_exact_triggers() const {
  return std::ranges::all_of(triggers, &KedaTrigger::exact);
}

bool is_made_by_keda(const AutoscalerSpec& spec) {
  return std::ranges::any_of(spec.metrics, [](const MetricSpec& metric) {
    return metric.selector &&
           std::ranges::any_of(metric.selector->match_labels,
                               [](const auto& label) { return label.key == kScaledObjectLabel; });
  });
}

std::optional<bool> keda_activity(const ScaledObject& object, const AutoscalerSpec& spec,
                                  std::span<const std::optional<std::int64_t>> values) {
  // With only cpu and memory nothing could wake the target, so it always counts as active.
  if (object.forced_active || object.triggers.empty()) return true;
  bool all_known = true;
  for (const KedaTrigger& trigger : object.triggers) {
    bool known = false;
    for (std::size_t i = 0; i < values.size(); ++i) {
      const std::optional<std::int64_t>& value = values[i];
      if (!value || !spec.metrics[i].name.starts_with(trigger.prefix)) continue;
      if (static_cast<double>(*value) / 1000 > trigger.activation) return true;
      known = true;
    }
    all_known = all_known && known;
  }
  return all_known ? std::optional(false) : std::nullopt;
}

KedaStep keda_step(const ScaledObject& object, std::optional<bool> active, std::int32_t replicas,
                   bool cooled_down) {
  const KedaStep none{replicas, Cause::kNone};
  if (object.paused) return {object.paused_replicas.value_or(replicas), Cause::kKedaPaused};
  if (!active) return none;
  if (*active) {
    const bool idle = replicas == 0 || (object.idle_replicas && replicas < object.min_replicas);
    if (!idle || object.scale_out_paused) return none;
    return {std::max(object.min_replicas, 1), Cause::kKedaActivated};
  }
  if (!object.can_deactivate()) {
    return replicas < object.min_replicas ? KedaStep{object.min_replicas, Cause::kBelowMinReplicas}
                                          : none;
  }
  const std::int32_t idle = object.idle_replicas.value_or(0);
  if (replicas <= idle || object.scale_in_paused || !cooled_down) return none;
  return {idle, Cause::kKedaDeactivated};
}

}  // namespace tightfit::hpa
