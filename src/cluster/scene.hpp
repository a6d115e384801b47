// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <string>
#include <unordered_map>
#include <unordered_set>
#include <vector>

#include "cluster/device_loads.hpp"
#include "cluster/snapshot_cluster.hpp"

namespace tightfit {

// Pods that request the same and may go to the same nodes.
struct PodKind {
  std::int64_t pods = 0;
  std::vector<schedule::Amount> requests;
  std::size_t nodes = 0;  // the number of that set of nodes in PodMix
};

// The kinds of pods in a cluster, running and waiting. They show how much of the free capacity is
// useful. Pods that belong to their node do not count.
class PodMix {
 public:
  explicit PodMix(SnapshotCluster& cluster);

  const std::vector<PodKind>& kinds() const { return kinds_; }
  // Whether taints, selectors and affinity let a pod of the kind go to the node.
  bool allows(std::size_t kind, schedule::NodeId node) const {
    return allowed_[kinds_[kind].nodes][node];
  }
  // Whether a pod of any kind may go there.
  bool is_open(schedule::NodeId node) const { return open_[node]; }
  // The total of one resource over all kinds.
  std::int64_t total(schedule::ResourceId resource) const;
  // The requests of the kinds include these.
  const DeviceLoads& devices() const { return devices_; }

 private:
  DeviceLoads devices_;
  std::vector<PodKind> kinds_;
  std::vector<std::vector<bool>> allowed_;  // by PodKind::nodes, then by node
  std::vector<bool> open_;                  // by node
};

// Which pods are placed on which cluster.

struct SceneOptions {
  // Running pods are placed again, as if the cluster had just been created.
  bool from_empty = false;
  // Files and folders from the snapshot's inputs whose pods are placed, too.
  std::vector<std::string> manifests;
  std::optional<std::int64_t> replicas;  // for each of them; otherwise as in the workload
  // Running pods can be preempted. Otherwise they always stay.
  bool preemption = false;
};

// Whether the pod or template was read from one of these files and folders.
bool is_from_manifests(const SnapshotPod& pod, const std::vector<std::string>& manifests);

// Whether this is the manifest of a workload that would replace its running pods, if it has any.
// With a number of replicas, copies are added to them instead.
bool replaces_pods(const SnapshotPod& manifest, const SceneOptions& options);

// The running and Pending pods that manifests replace.
std::unordered_set<const SnapshotPod*> replaced_pods(const Snapshot& snapshot,
                                                     const SceneOptions& options);

// A pod to be placed, or one that may be preempted.
struct ScenePod {
  const SnapshotPod* source = nullptr;  // shared by the copies of a template
  const schedule::Pod* asked = nullptr;
  schedule::NodeId before = schedule::kNoNode;  // where it runs now
  std::uint32_t load = 0;                       // what it uses of a node, by number in PodFacts
  bool stays = false;                           // on its node, unless it is preempted
};

// The cluster with the pods that stay where they are, and the pods to be placed, sorted by their
// start time. Refers to the snapshot. Many threads can read it.
//
// Pods of DaemonSets and static pods belong to their nodes: they are never placed again, but can be
// preempted. With from_empty, pods that are being deleted or replaced are left out.
class Scene {
 public:
  Scene(const Snapshot& snapshot, const SceneOptions& options);

  const Snapshot& snapshot() const { return cluster_.snapshot(); }
  const SnapshotCluster& snapshot_cluster() const { return cluster_; }
  const SnapshotNode& node(schedule::NodeId node) const { return cluster_.node(node); }
  std::size_t node_count() const { return cluster_.scheduled().nodes().size(); }
  const schedule::Cluster& cluster() const { return cluster_.scheduled(); }
  const std::vector<ScenePod>& pods() const { return pods_; }
  // How many of them have to be placed.
  std::size_t asked_count() const { return asked_count_; }
  // By node: pods that stay there but could run elsewhere.
  const std::vector<std::int64_t>& tenants() const { return tenants_; }
  const PodMix& mix() const { return mix_; }
  // Pods that run on nodes that are not in the snapshot.
  std::size_t lost_pods() const { return cluster_.lost_pods(); }
  // Returns the model for new pods that are like this one: the pod itself, or a copy if the pod is
  // being deleted. Budgets and annotations protect a new pod, but not one that is being deleted.
  const SnapshotPod& undeleted(const SnapshotPod& pod) const;

 private:
  void add_running(const SnapshotPod& pod, schedule::NodeId node, bool stays);
  void add(ScenePod pod, std::int64_t copies);
  void add_daemons(const SnapshotPod& pod);
  void add_members(const SnapshotPod& set);

  SnapshotCluster cluster_;
  PodMix mix_;
  std::deque<schedule::Pod> asked_;
  std::deque<SnapshotPod> members_;  // templates of StatefulSets, with the claims of one ordinal
  std::unordered_map<const SnapshotPod*, SnapshotPod> undeleted_;
  std::vector<ScenePod> pods_;
  std::size_t asked_count_ = 0;
  std::vector<std::int64_t> tenants_;
};

// How many pods a scene would have at most, without making it.
std::int64_t count_pods(const Snapshot& snapshot, const SceneOptions& options);

}  // namespace tightfit
