// SPDX-License-Identifier: Apache-2.0
// The sets of nodes that pods require by their nodeSelector and node affinity, and that other pods
// could fill.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "cluster/scene.hpp"

namespace tightfit {

// Some nodes, and the pods that can run only there.
struct RequiredNodes {
  std::vector<schedule::NodeId> nodes;   // sorted; neither none nor all
  std::vector<const SnapshotPod*> pods;  // running and Pending, in the order of the snapshot
  // A node is in the set if it matches one of these. They are valid, and have no requirement that
  // makes no difference in this cluster.
  std::vector<schedule::NodeSelectorTerm> terms;
  // A node outside the set matches exactly one of these, and a node in it none. Empty if that would
  // take more than 8 terms.
  std::vector<schedule::NodeSelectorTerm> other_nodes;
  // What the pods request of the nodes' allocatable, in percent, of the resource where it is most.
  std::int64_t pressure = 0;
  std::string resource;

  // The labels that `terms` name, sorted.
  std::vector<std::string> keys() const;
  // "the 3 nodes with disk=ssd"
  std::string text() const;
};

// The highest pressure first. Pods that belong to their node or name it do not count. A set counts
// only if some pod may go both there and elsewhere. Refers to the scene's snapshot.
// Thread-safe.
std::vector<RequiredNodes> find_required_nodes(const Scene& scene);

}  // namespace tightfit
