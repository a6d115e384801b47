// SPDX-License-Identifier: Apache-2.0
// Sentences and JSON members about what holds a pod back besides kube-scheduler's filters.
#pragma once

#include <string>
#include <vector>

#include "explain/pod_answer.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {

// The doubts about a pod, with their effects on the answer where it goes.
Caveats pod_caveats(const SnapshotCluster& cluster, const Placement& placement,
                    const std::vector<Doubt>& doubts);

// "Its resize from cpu 1 to 3 is deferred ..."; "" if none is pending.
std::string resize_text(const SnapshotPod& pod, Semantics semantics);

// A sentence for each kind of rule that has no effect because no node has its topology key.
std::vector<std::string> missing_key_texts(const PodAnswer& answer);

Json creation_json(const CreationRefusal& refusal);

}  // namespace tightfit
