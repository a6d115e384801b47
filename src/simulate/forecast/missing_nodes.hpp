// SPDX-License-Identifier: Apache-2.0
// What Pending pods ask of a node that no node group offers.
#pragma once

#include <string>
#include <vector>

#include "simulate/loop/cluster_state.hpp"
#include "simulate/loop/node_groups.hpp"

namespace tightfit {

struct MissingNode {
  std::string workload;  // its title
  std::string labels;    // "topology.kubernetes.io/zone=b"
};

// Returns one for each workload whose Pending pods, by their nodeSelector, node affinity or
// volumes, need labels that the nodes of no group have. It only reads.
std::vector<MissingNode> find_missing_nodes(const loop::ClusterState& state,
                                            const loop::NodeGroups& groups);

}  // namespace tightfit
