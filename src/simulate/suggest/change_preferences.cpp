// SPDX-License-Identifier: Apache-2.0
// Lets Karpenter ignore what pods only prefer.
#include <fmt/format.h>

#include <set>

#include "disruption/autoscaler/karpenter_rules.hpp"
#include "explain/phrases.hpp"
#include "simulate/forecast/scenario.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {
namespace {

class IgnorePreferences final : public PlannedChange {
 public:
  explicit IgnorePreferences(const std::string& workloads)
      : PlannedChange(
            {.effort = 1,
             .name = "ignore preferences",
             .short_name = "preferences",
             .action = "set Karpenter's preference-policy to Ignore",
             .object = "one flag",
             .risk = fmt::format(
                 "Karpenter then keeps and launches no node for the preferred affinities and "
                 "ScheduleAnyway constraints of {}. Their replicas may share a node or a zone, so "
                 "make the rules that must hold required ones.",
                 workloads),
             .autoscaler_flag = "preference-policy=Ignore",
             .member = "preferencePolicy",
             .value = std::string("Ignore"),
             .step_kind = "PreferencePolicy",
             .step_name = "Ignore"}) {}

  void alter(Scenario& scenario) const override {
    scenario.period->autoscaling.karpenter.respects_preferences = false;
  }

  void add_steps(const StepContext& /*context*/, Procedure& out) const override {
    out.change({"Give Karpenter's controller the flag --preference-policy=Ignore. In its Helm "
                "chart, that is the value settings.preferencePolicy."},
               {"Set Karpenter's preference-policy to Respect again."});
  }
};

}  // namespace

OwnedChange ignore_preferences(const Suggestion& suggestion) {
  const Situation& cluster = *suggestion.situation;
  if (!suggestion.autoscales() || !cluster.autoscaling.has(kKarpenterKind) ||
      !cluster.autoscaling.karpenter.respects_preferences) {
    return nullptr;
  }
  // In EKS Auto Mode, AWS runs Karpenter and does not let its flags be set.
  for (const SnapshotNode& node : cluster.snapshot->nodes) {
    if (value_at(node.labels, "eks.amazonaws.com/compute-type") == "auto") return nullptr;
  }
  std::set<std::string> titles;
  for (const SnapshotPod& pod : cluster.snapshot->pods) {
    if (is_reschedulable(pod) && karpenter::has_preferences(pod)) {
      titles.insert(workload_title(workload_name(pod)));
    }
  }
  if (titles.empty()) return nullptr;
  return std::make_unique<IgnorePreferences>(listed_names({titles.begin(), titles.end()}, 3));
}

}  // namespace tightfit
