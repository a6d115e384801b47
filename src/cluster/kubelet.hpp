// SPDX-License-Identifier: Apache-2.0
// A pod with spec.nodeName never meets kube-scheduler: only the kubelet of that node checks it.
// Source: the predicate admit handler of pkg/kubelet/lifecycle.
#pragma once

#include <string>

#include "api/model.hpp"
#include "api/profile.hpp"
#include "schedule/state/cluster.hpp"

namespace tightfit {

// A profile of the same name and release that has only the filters which a kubelet applies.
schedule::Profile kubelet_profile(const schedule::Profile& profile);

// The pod as those filters have to see it.
schedule::Pod kubelet_pod(schedule::Pod pod, const std::string& node_name);

// Why the pod would not run on the node that it names: "the kubelet of w2 would reject it
// (OutOfmemory)"; "" if it would. The cluster keeps its pods, but nobody else may use it meanwhile.
std::string kubelet_refusal(schedule::Cluster& cluster, const schedule::Pod& pod,
                            Semantics semantics);

}  // namespace tightfit
