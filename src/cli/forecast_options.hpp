// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "cli/node_autoscaler_options.hpp"
#include "cli/simulate_options.hpp"
#include "simulate/forecast/forecast.hpp"

namespace tightfit::cli {

// Reads the value of --rollout-interval. Leaves `value` if `text` is "". Fails with kUsage.
std::optional<Failure> read_rollout_interval(const std::string& text, loop::Millis& value);
// The same for --pod-stop.
std::optional<Failure> read_pod_stop(const std::string& text, loop::Millis& value);
inline constexpr const char* kPodStopHelp =
    "Assume that a deleted pod takes this long to terminate, but at most its grace period. "
    "Default: 10s.";

// The flags that say what happens to a cluster.
class ForecastOptions {
 public:
  void define(CLI::App& app);

  // Whether a flag asks for a forecast. --trace and a manifest of a running workload may, too.
  bool given() const;
  // Fails with kUsage if a flag is given that only a forecast has a use for.
  std::optional<Failure> check_unused() const;

  // The Nodes of --node-group.
  Result<Snapshot, Failure> read_groups(Semantics semantics) const;
  Result<Scenario, Failure> make_scenario(const Scene& scene, const loop::LoadedCluster& cluster,
                                          const loop::NodeGroups& groups,
                                          std::optional<ClusterTrace> trace,
                                          Semantics semantics) const;

 private:
  bool has_period() const;

  std::int64_t rollouts_ = 0;
  std::int64_t concurrent_ = 4;
  std::string order_ = "random";
  std::vector<std::string> removed_;
  std::vector<std::string> added_;
  std::vector<std::string> group_files_;
  std::string duration_;
  std::string rollout_interval_;
  std::string node_start_;
  std::string pod_start_;
  std::string pod_stop_;
  NodeAutoscalerOptions autoscaler_;
};

}  // namespace tightfit::cli
