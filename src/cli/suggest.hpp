// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "cli/command.hpp"
#include "kube/objects/snapshot.hpp"
#include "lint/lint.hpp"

namespace tightfit::cli {

// The answer of `validate --suggest`: a configuration that the target accepts, after comments with
// the results of all candidates. In no simulated order of arrival does it leave more pods without
// a node than kube-scheduler's defaults, which it is if no candidate is better. The snapshot must
// have nodes.
Result<std::string, Failure> suggest_configuration(const Snapshot& snapshot, TargetKind target,
                                                   const Invocation& invocation);

// The sets of nodes that the rule packing-crowds-out warns of.
std::vector<ClusterFacts::NeededNodes> find_needed_nodes(const Snapshot& snapshot);

}  // namespace tightfit::cli
