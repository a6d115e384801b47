// SPDX-License-Identifier: Apache-2.0
// Names the object behind a refusal, which kube-scheduler's messages leave out. The pod must not be
// on a node, and nobody else may use the cluster meanwhile.
#pragma once

#include <string>
#include <vector>

#include "explain/pod_answer.hpp"

namespace tightfit {

// Sets Obstacle::cause and Obstacle::change from the refusal and its other details.
void name_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                Obstacle& obstacle);
// The same for the refusals of the four volume plugins.
void name_volume_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                       Obstacle& obstacle);

// "zone=a", "zone in (a,b),!spot or pool=big".
std::string node_terms_text(const std::vector<schedule::NodeSelectorTerm>& terms);

// Sets PodAnswer::missing_spread_keys and missing_affinity_keys.
void find_missing_keys(SnapshotCluster& cluster, PodAnswer& answer);

// The condition of a running pod whose resize the kubelet has not carried out; null without one.
const PodCondition* pending_resize(const SnapshotPod& pod);

}  // namespace tightfit
