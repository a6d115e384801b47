// SPDX-License-Identifier: Apache-2.0
// Raises cluster-autoscaler's scale-down utilization threshold.
#include <fmt/format.h>

#include "kube/objects/workload_name.hpp"
#include "simulate/forecast/scenario.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {
namespace {

std::string threshold_flag(double threshold) {
  return fmt::format("scale-down-utilization-threshold={}", threshold);
}

UserStep set_threshold(const Situation& cluster, double threshold) {
  const std::string text = fmt::format("Set the autoscaler's threshold to {}.", threshold);
  if (cluster.provider == Provider::kAks) {
    return {text,
            {{Tool::kAz,
              {"aks", "update", "-g", "GROUP", "-n", "CLUSTER", "--cluster-autoscaler-profile",
               threshold_flag(threshold)}}}};
  }
  if (cluster.provider == Provider::kOpenShift) {
    const std::string patch =
        fmt::format(R"({{"spec":{{"scaleDown":{{"utilizationThreshold":"{}"}}}}}})", threshold);
    return {
        text,
        {{Tool::kOc, {"patch", "clusterautoscaler", "default", "--type", "merge", "-p", patch}}}};
  }
  UserStep step{fmt::format("Give cluster-autoscaler the flag --{}.", threshold_flag(threshold))};
  const SnapshotPod* const pod = cluster.autoscaling.pod;
  if (pod != nullptr && workload_name(*pod).kind == "Deployment") {
    step.text += " If a tool such as Helm or Flux manages it, make the change there.";
    step.calls = {{Tool::kKubectl,
                   {"edit", "-n", pod->namespace_name,
                    fmt::format("deployment/{}", workload_name(*pod).name)}}};
  }
  return step;
}

class RaiseThreshold final : public PlannedChange {
 public:
  explicit RaiseThreshold(double today)
      : PlannedChange(
            {.effort = 1,
             .name = fmt::format("threshold {}", kHigherThreshold),
             .short_name = "threshold",
             .action = fmt::format("raise the autoscaler's threshold to {}", kHigherThreshold),
             .at_start = fmt::format(" with a threshold of {}", kHigherThreshold),
             .object = "one flag",
             .autoscaler_flag = threshold_flag(kHigherThreshold),
             .member = "threshold",
             .value = kHigherThreshold,
             .step_kind = "Threshold",
             .step_name = fmt::format("threshold {} -> {}", today, kHigherThreshold)}) {}

  void alter(Scenario& scenario) const override {
    scenario.period->autoscaling.flags.threshold = kHigherThreshold;
  }

  void add_steps(const StepContext& context, Procedure& out) const override {
    const Situation& cluster = *context.suggestion.situation;
    out.change(set_threshold(cluster, kHigherThreshold),
               set_threshold(cluster, cluster.autoscaling.flags.threshold));
  }
};

}  // namespace

OwnedChange raise_threshold(const Suggestion& suggestion) {
  const Situation& cluster = *suggestion.situation;
  const ClusterAutoscalerFlags& flags = cluster.autoscaling.flags;
  const auto is_its_node = [&](const SnapshotNode& node) {
    return cluster.autoscaling.of(node).has_threshold;
  };
  if (!suggestion.autoscales() || std::ranges::none_of(cluster.snapshot->nodes, is_its_node) ||
      !flags.scale_down_enabled || flags.threshold >= kHigherThreshold || cluster.keeps_threshold ||
      !provider_rules(cluster.provider).allows_threshold) {
    return nullptr;
  }
  return std::make_unique<RaiseThreshold>(flags.threshold);
}

}  // namespace tightfit
