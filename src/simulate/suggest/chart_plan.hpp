// SPDX-License-Identifier: Apache-2.0
// How the chart runs a suggested configuration: as which release, with which image, and for which
// pods. The values and the printed commands both follow from one ChartPlan. Thread-safe.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "cluster/routing.hpp"
#include "simulate/suggest/candidates.hpp"
#include "simulate/suggest/unrouted_pods.hpp"

namespace tightfit {

// What the pods of a release show.
struct ReleaseState {
  bool is_stock = false;    // they run Kubernetes' own kube-scheduler
  bool is_ready = false;    // one of them is
  std::string image_tag{};  // "" if the input does not show it
  // Of all pods that could move: those that its profiles have bound.
  std::size_t placed_pods = 0;
  std::size_t pods = 0;
};
ReleaseState release_state(const Snapshot& snapshot, const ChartRelease& release);

struct ChartPlan {
  std::string name{};
  std::string namespace_name{};
  bool is_upgrade = false;
  bool is_stock = false;      // Kubernetes' own kube-scheduler runs the configuration
  bool needs_plugin = false;  // only for an upgrade: the configuration names one of ours
  bool needs_build = false;   // the user has yet to build our image
  std::string minor{};        // of that image: "1.37"
  // For that image: the architecture of most nodes, unless all nodes are amd64; else "".
  std::string architecture{};
  // The tag of a release that runs an image which this chart would not choose by itself; else "".
  std::string kept_tag{};
  bool has_windows_nodes = false;
  bool is_too_old = false;  // the chart does not install in this cluster
  // The cluster serves MutatingAdmissionPolicy by default, so the values turn routing on.
  bool routes = false;
  UnroutedPods unrouted{};  // only for a new release
};

// `config` is the KubeSchedulerConfiguration that the release gets.
ChartPlan plan_chart(const std::string& config, const TodaysScheduler& today, bool is_upgrade,
                     Semantics semantics, const Snapshot& snapshot);

// What remains although DaemonSets are routed.
inline constexpr std::string_view kRiskOfTwoSchedulers =
    "On full nodes, both schedulers can take the same room, and a kubelet then kills pods. Give "
    "the Deployments of kube-system and the new scheduler nodes of their own. Pods that are routed "
    "just as that scheduler fails, also those of DaemonSets, wait for its return.";

inline constexpr std::string_view kFirstReleaseOfChart = "1.34";

}  // namespace tightfit
