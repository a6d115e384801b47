// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "api/label_selector.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Selects pods.
struct PodQuery {
  std::string namespace_name;  // "": any
  LabelQuery labels;
};

// All pods of the query, in the order of the snapshot.
std::vector<const SnapshotPod*> find_pods(const Snapshot& snapshot, const PodQuery& query);

// The pods that NAME stands for: "web-7f", "pod/web-7f", "deployment/web" for the pod of a
// workload's template (kubectl's short names for kinds work, too), "shop/web-7f" with a namespace,
// or "shop/deployment/web" with both. If there is more than one, the name is ambiguous.
std::vector<const SnapshotPod*> find_pods(const Snapshot& snapshot, const PodQuery& query,
                                          const std::string& name);

// The pods of the workload that NAME stands for, for a snapshot without the workload itself. Pods
// that wait for a node come first.
std::vector<const SnapshotPod*> find_controlled_pods(const Snapshot& snapshot,
                                                     const PodQuery& query,
                                                     const std::string& name);

// The pods that wait for a node, and those from manifests of workloads that do not exist yet.
std::vector<const SnapshotPod*> find_unplaced_pods(const Snapshot& snapshot, const PodQuery& query);

// Pods of the query whose names are similar to NAME, for suggestions. At most five.
std::vector<const SnapshotPod*> find_similar_pods(const Snapshot& snapshot, const PodQuery& query,
                                                  const std::string& name);

// Whether a scheduler would treat both pods the same way: they have the same controller,
// requirements and nominated node.
bool are_replicas(const SnapshotPod& a, const SnapshotPod& b);

// The kind that a word stands for, in lower case and singular: "deployment" for "deploy" and
// "Deployments.apps".
std::string object_kind(std::string_view word);

// Whether the word is a kind that pods can be found by: "pod", "deploy", "StatefulSets".
bool is_pod_kind(std::string_view word);

}  // namespace tightfit
