// SPDX-License-Identifier: Apache-2.0
// How a node autoscaler finds out whether the pods of a node fit on the others.
// Source: pkg/simulator/cluster.go of kubernetes-sigs/cluster-autoscaler at 33c3f97.
#pragma once

#include <functional>
#include <optional>
#include <vector>

#include "cluster/configuration.hpp"
#include "cluster/node_fit.hpp"

namespace tightfit {

struct RemovalPolicy {
  const Configuration& configuration;  // only its filters count
  // Returns a node that the pod fits on, or kNoNode. Never the node that is being removed.
  std::function<schedule::NodeId(const schedule::Pod&, PodFitter&)> choose_node;
  // Called with the pod that fits nowhere, while the earlier ones are still in their new places.
  std::function<void(const schedule::Pod&)> on_stuck;
  // If set, those of this cluster and configuration: what they remember saves time.
  schedule::Schedulers* schedulers = nullptr;
  // If set, only these pods are taken off the node.
  const std::vector<schedule::PodId>* only = nullptr;
};

struct PodMove {
  const schedule::Pod* pod = nullptr;
  schedule::PodId id = 0;  // on its new node
};

// Takes all pods off the node, and puts `leaving` on others, the largest first. These are the pods
// as they run, with their volumes, and not their replacements. The empty node stays in the cluster,
// and counts for topology spread. Returns nothing, and changes nothing, if a pod does not fit.
std::optional<std::vector<PodMove>> simulate_removal(schedule::Cluster& cluster,
                                                     schedule::NodeId node,
                                                     std::vector<const schedule::Pod*> leaving,
                                                     const RemovalPolicy& policy);

}  // namespace tightfit
