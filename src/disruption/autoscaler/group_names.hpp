// SPDX-License-Identifier: Apache-2.0
// Nodes name their group by a label, but cluster-autoscaler's --nodes has the name of the cloud's
// own object. All functions are thread-safe, and their results refer to their arguments.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Returns the node's group by the labels of EKS, GKE, AKS and kOps, or by the annotations of
// Cluster API; "" if it has none.
std::string_view node_group(const SnapshotNode& node);
// Returns the node's NodePool, or else its node_group().
std::string labelled_group(const SnapshotNode& node);
// Returns a group for each node. Those without a labelled_group() are grouped by their type or
// size, their taints, and the labels that pods select. The control plane gets "".
std::vector<std::string> name_groups(const Snapshot& snapshot,
                                     const std::vector<const SnapshotNode*>& all);

struct CloudGroupName {
  enum class Form : std::uint8_t {
    kPlain,   // GROUP, kOps' GROUP.CLUSTER, or Cluster API's MachineDeployment/NAMESPACE/GROUP
    kEks,     // eks-GROUP-UUID
    kEksctl,  // eksctl-CLUSTER-nodegroup-GROUP-NodeGroup-ID
    kGke,     // a URL that ends with gke-CLUSTER-GROUP-HASH-grp
    kAks,     // aks-GROUP-NUMBER-vmss
  };
  Form form = Form::kPlain;
  std::string_view group;  // of kGke: CLUSTER-GROUP
};
CloudGroupName read_cloud_group(std::string_view name);

// Returns the node_group() that a name in --nodes stands for; "" if no node has it.
std::string_view find_named_group(const Snapshot& snapshot, std::string_view name);

}  // namespace tightfit
