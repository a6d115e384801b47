// SPDX-License-Identifier: Apache-2.0
// Names the object behind a refusal, which kube-scheduler's messages leave out. The pod must not be
// on a node, and nobody else may use the cluster meanwhile.
#pragma once

#include <string>
#include <vector>

#include "cluster/selector_text.hpp"
#include "explain/pod_answer.hpp"

namespace tightfit {

// Sets Obstacle::cause and Obstacle::change from the refusal and its other details.
void name_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                Obstacle& obstacle);
// The same for the refusals of the four volume plugins.
void name_volume_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                       Obstacle& obstacle);

// The same for those of DynamicResources.
void name_device_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                       Obstacle& obstacle);
// For a node that DynamicResources refuses: whether it has any devices of the kind that it lacks.
bool has_matching_devices(const SnapshotCluster& cluster, const Placement& placement,
                          schedule::NodeId node);
// For a pod that is refused because a DeviceClass does not exist: who asks for it, what the cluster
// has instead, and what to do, as sentences. Otherwise "".
std::string missing_class_text(const SnapshotCluster& cluster, const Placement& placement);

// The part of find_doubts() that is about devices, but for claims that are in Pod::unmodelled.
void add_device_doubts(const Snapshot& snapshot, const Placement& placement,
                       std::vector<Doubt>& doubts);

// The node's obstacles, and the required nodeAffinity if a nodeSelector hides it: they share a
// plugin.
std::vector<Obstacle> all_obstacles(SnapshotCluster& cluster, const Placement& placement,
                                    schedule::NodeId node);

// Returns what would lift an obstacle, unless it is about volumes or devices.
WaysOut obstacle_ways(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                      const Obstacle& obstacle);

// Returns what would lift all of a node's obstacles. An obstacle names only the first taint or
// label, but these are all of them. An entry is empty if no way is known.
std::vector<WaysOut> ways_for_node(const SnapshotCluster& cluster, schedule::NodeId id,
                                   const schedule::Pod& pod,
                                   const std::vector<Obstacle>& obstacles);

// Returns the label of some node that an entry of a nodeSelector clearly misspells, or else that
// entry.
schedule::Label meant_label(const SnapshotCluster& cluster, const schedule::Label& written);

// "topology.kubernetes.io/zone=a"; "" if the volume is null, or all nodes can use it.
std::string place_of_volume(const schedule::PersistentVolume* volume);

// Sets PodAnswer::missing_spread_keys and missing_affinity_keys.
void find_missing_keys(SnapshotCluster& cluster, PodAnswer& answer);

// The condition of a running pod whose resize the kubelet has not carried out; null without one.
const PodCondition* pending_resize(const SnapshotPod& pod);

}  // namespace tightfit
