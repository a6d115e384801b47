// SPDX-License-Identifier: Apache-2.0
// Which scheduler gets a pod when it is created. Our chart changes the schedulerName in admission,
// so neither a manifest nor an older pod shows that name.
#pragma once

#include <cstddef>
#include <set>
#include <string>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// The name of the chart's profile, unless its values say otherwise.
inline constexpr const char* kChartProfile = "tightfit";

// Thread-safe.
std::set<std::string> extended_requests_of(const SnapshotPod& pod);

// Gives templates and manifests the schedulerName that routing will give their pods, and running
// pods that of their successors. A Pending pod keeps its name. The rules come from a release's
// ConfigMap, and otherwise from the pods whose name differs from that of their template.
// After the chart is uninstalled, running pods get the name of their template again. Returns how
// many these are. Nothing else may use the snapshot meanwhile.
std::size_t apply_routing(Snapshot& snapshot);

}  // namespace tightfit
