// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <map>
#include <string>
#include <vector>

#include "cluster/scene.hpp"

namespace tightfit {

// Whether a volume with this node affinity is bound to no node, only to a zone or region. A new
// node there reaches it, even if the zone has only one node today.
bool is_zonal_affinity(const std::vector<schedule::NodeSelectorTerm>& terms);

// For each node that has one, a claim ("namespace/name") that no running pod uses and whose volume
// only this node can reach. Such a node may look empty, but the data goes with it. Thread-safe.
std::map<schedule::NodeId, std::string> idle_local_claims(const Scene& scene);

}  // namespace tightfit
