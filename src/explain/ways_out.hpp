// SPDX-License-Identifier: Apache-2.0
#pragma once

// Advice for a pod that a node refuses. Each piece of advice has its words and its deed, so that
// the scheduler can try it before anybody reads it.

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "cluster/placement.hpp"

namespace tightfit {

using PodChooser = std::function<bool(const SnapshotPod&, const SnapshotNode&)>;

// The pod and its surroundings after the advice has been followed.
struct ChangedScene {
  schedule::Pod pod;
  schedule::Node node;
  bool adds_node = false;              // `node` is then a new one, and the old one stays as it is.
  std::vector<PodChooser> stopped{};   // These pods leave.
  std::vector<PodChooser> tolerant{};  // These pods lose their required podAntiAffinity.

  void set_label(const std::string& key, const std::string& value);
};

// The amount is in milli-CPU for cpu, and otherwise in bytes or a count.
void set_amount(schedule::Resources& resources, const std::string& name, std::int64_t amount);

struct WayOut {
  std::string clause;                         // "raise maxSkew"
  std::function<void(ChangedScene&)> deed{};  // It is empty if the advice cannot be simulated.
};
// Alternatives that each lift the same obstacle.
using WaysOut = std::vector<WayOut>;

// Returns "Add a node, or raise maxPods.", or "" without a way. Thread-safe.
std::string ways_text(const WaysOut& ways);

struct TriedWays {
  std::vector<std::string> sentences;              // There are none if the advice does not help.
  bool is_untried = false;                         // Some of what is left could not be simulated.
  std::map<std::string, std::string> by_advice{};  // The keys are the sentences before the trial.

  // Returns what the trial has left of a sentence, or the sentence if it was not part of the trial.
  std::string left_of(const std::string& advice) const {
    return by_advice.contains(advice) ? by_advice.at(advice) : advice;
  }
};

// Takes one way of each of the node's obstacles at a time, and keeps the ways with which the pod
// gets a node. With `only_there` that must be this node, or its new copy. It changes nothing but
// the cluster's caches. Not thread-safe.
// REQUIRES: the pod is on no node.
TriedWays try_ways(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                   std::vector<WaysOut> obstacles, bool only_there);

// Adds `node` under a new name, with the pods of DaemonSets that `like` has in the input.
// REQUIRES: an open Trial, because SnapshotCluster does not know the new ids.
schedule::NodeId add_node_like(SnapshotCluster& cluster, schedule::NodeId like,
                               schedule::Node node);

bool passes_filters(SnapshotCluster& cluster, const schedule::Profile& profile,
                    const schedule::Pod& pod, schedule::NodeId node);

}  // namespace tightfit
