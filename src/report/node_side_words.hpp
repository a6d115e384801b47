// SPDX-License-Identifier: Apache-2.0
// Causes that lie with a kubelet or a device plugin, and not with the scheduler. Thread-safe.
#pragma once

#include <string>
#include <vector>

#include "explain/pod_answer.hpp"
#include "report/render/statement.hpp"

namespace tightfit {

// Returns the state of a pod that has a node or has ended.
Statement pod_state_text(const std::string& subject, const SnapshotPod& pod);

// Returns a few sentences about PodAnswer::offers.
std::vector<std::string> offer_sentences(const PodAnswer& answer);

}  // namespace tightfit
