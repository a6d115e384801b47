// SPDX-License-Identifier: Apache-2.0
// Why the chosen node of a pod is ahead of another one. All functions only read.
#pragma once

#include <string>
#include <vector>

#include "explain/pod_answer.hpp"

namespace tightfit {

// Returns sentences that name the profile, its strategy, and the resources or the plugin behind the
// lead over the rival. Returns none if no scheduler compares two nodes.
std::vector<std::string> lead_sentences(const SnapshotCluster& cluster, const PodAnswer& answer);

// Returns which plugin outvotes NodeResourcesFit and what would end that; "" if none does.
std::string outvoting_text(const PodAnswer& answer);

}  // namespace tightfit
