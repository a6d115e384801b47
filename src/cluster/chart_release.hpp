// SPDX-License-Identifier: Apache-2.0
// The releases of our Helm chart that run in a cluster. All functions only read the snapshot.
#pragma once

#include <string>
#include <vector>

#include "cluster/configuration.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

struct ChartRelease {
  std::string namespace_name;
  std::string name;
  // The KubeSchedulerConfiguration that it runs; "" if the input lacks it or it is invalid.
  std::string config;
  // The names of its profiles. Without `config` they are guessed from pods, and there may be none.
  std::vector<std::string> scheduler_names;

  std::string title() const { return namespace_name + "/" + name; }
};

// Returns those that have a pod on a node, the one that places most pods first.
std::vector<ChartRelease> find_chart_releases(const Snapshot& snapshot);

// The ready-made policy that stands in for a release without its configuration.
inline constexpr std::string_view kAssumedPolicy = "pack-nodes";

// Returns the release's profiles, or kAssumedPolicy under each of its scheduler names.
std::vector<schedule::Profile> release_profiles(const ChartRelease& release, Semantics semantics);

// Adds the profiles of all releases for the names that the configuration has no profile for. If
// the configuration has no name, it is only an assumption, and a release also replaces its profile.
// REQUIRES: assign_other_names() has not been called for this configuration.
void add_release_profiles(const Snapshot& snapshot, Configuration& configuration);

}  // namespace tightfit
