// SPDX-License-Identifier: Apache-2.0
// Causes that lie with a kubelet or a device plugin, and not with the scheduler. Thread-safe.
#pragma once

#include <string>
#include <vector>

#include "explain/pod_answer.hpp"

namespace tightfit {

// Returns what follows the name of a pod that has a node or has ended, up to the last full stop.
std::string pod_state_text(const SnapshotPod& pod);

// Returns a few sentences about PodAnswer::offers.
std::vector<std::string> offer_sentences(const PodAnswer& answer);

}  // namespace tightfit
