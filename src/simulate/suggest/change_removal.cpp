// SPDX-License-Identifier: Apache-2.0
// The changes by which a cluster without a node autoscaler gets fewer nodes.
#include "simulate/suggest/scheduler_steps.hpp"
#include "simulate/suggest/suggestion.hpp"

namespace tightfit {
namespace {

class StartAutoscaler final : public PlannedChange {
 public:
  StartAutoscaler()
      : PlannedChange({.role = ChangeRole::kRemoval,
                       .name = "cluster-autoscaler",
                       .action = "run cluster-autoscaler",
                       .object = "autoscaler"}) {}

  // Every period has a node autoscaler.
  void alter(Scenario& /*scenario*/) const override {}

  void add_steps(const StepContext& context, Procedure& out) const override {
    if (!context.option.changes.has(ChangeRole::kPlacement)) {
      out.steps.push_back({"See which nodes could go right now.", {{Tool::kDrain}}});
    }
    out.change({"Note how many nodes each node group has."},
               {"Give the node groups their former sizes, and wait until their nodes are Ready."});
    const char* const on = "Turn on the autoscaler for each node pool that does not have it.";
    const char* const off = "Turn off the autoscaler for those node pools.";
    switch (context.suggestion.situation->provider) {
      case Provider::kGke:
        return out.change({on + std::string(" MIN and MAX count for each zone of the pool."),
                           {{Tool::kGcloud,
                             {"container", "clusters", "update", "CLUSTER", "--location",
                              "LOCATION", "--enable-autoscaling", "--node-pool", "POOL",
                              "--min-nodes", "MIN", "--max-nodes", "MAX"}}}},
                          {off,
                           {{Tool::kGcloud,
                             {"container", "clusters", "update", "CLUSTER", "--location",
                              "LOCATION", "--no-enable-autoscaling", "--node-pool", "POOL"}}}});
      case Provider::kAks:
        return out.change({on + std::string(" MIN and MAX count for the whole pool."),
                           {{Tool::kAz,
                             {"aks", "nodepool", "update", "-g", "GROUP", "--cluster-name",
                              "CLUSTER", "-n", "POOL", "--enable-cluster-autoscaler", "--min-count",
                              "MIN", "--max-count", "MAX"}}}},
                          {off,
                           {{Tool::kAz,
                             {"aks", "nodepool", "update", "-g", "GROUP", "--cluster-name",
                              "CLUSTER", "-n", "POOL", "--disable-cluster-autoscaler"}}}});
      case Provider::kOpenShift:
        return out.change({"Create the ClusterAutoscaler named default with scaleDown enabled, and "
                           "a MachineAutoscaler for each machine set."},
                          {"Delete the ClusterAutoscaler and the MachineAutoscalers."});
      default:
        return out.change({"Start cluster-autoscaler."}, {"Stop cluster-autoscaler."});
    }
  }
};

class RemoveEmptyNodes final : public PlannedChange {
 public:
  RemoveEmptyNodes()
      : PlannedChange({.role = ChangeRole::kRemoval,
                       .name = "remove empty nodes",
                       .action = "remove the nodes that stay empty",
                       .object = "node count"}) {}

  // After restarts, only the nodes that have pods count.
  void alter(Scenario& /*scenario*/) const override {}

  void add_steps(const StepContext& context, Procedure& out) const override {
    out.change({"See which nodes can go, and remove those. Keep every empty node that this command "
                "does not list, because rollouts may need it.",
                {question_afterwards(Tool::kDrain, context)}},
               {"Add the nodes again that you have removed."});
  }
};

}  // namespace

OwnedChange remove_nodes(const Suggestion& suggestion) {
  if (suggestion.period) return std::make_unique<StartAutoscaler>();
  return std::make_unique<RemoveEmptyNodes>();
}

}  // namespace tightfit
