// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cli/command.hpp"
#include "cli/node_autoscaler_options.hpp"
#include "cli/simulate_options.hpp"
#include "simulate/forecast/timeline.hpp"

namespace tightfit {

struct Scenario;
namespace loop {
class NodeGroups;
}

}  // namespace tightfit

namespace tightfit::cli {

// What simulate and compare have read, and how they answer.
struct ForecastRequest {
  const SceneInputs& inputs;
  const Measurer& measurer;
  const Prices& prices;
  const std::vector<Configuration>& configurations;
  const OutputOptions& output;
  const FailOn& fail_on;
  bool compares = false;
  bool all_rows = false;
  std::int64_t runs = 0;  // 0: by the size of the cluster
  std::uint64_t seed = 0;
  // Of compare: fills in the shard and the known runs, for a scenario with this key.
  std::function<std::optional<Failure>(const ScenarioKey&, ComparisonOptions&)> add_shards{};
  bool writes_shard = false;
};

// The flags that say what happens to a cluster, and the forecast that they ask for.
class ForecastOptions {
 public:
  void define(CLI::App& app);

  // Whether a flag asks for a forecast. --trace and a manifest of a running workload may, too.
  bool given() const;
  // Fails with kUsage if a flag is given that only a forecast has a use for.
  std::optional<Failure> check_unused() const;

  Outcome answer(const ForecastRequest& request, Invocation& invocation) const;

 private:
  bool has_period() const;
  Result<Scenario, Failure> make_scenario(const ForecastRequest& request,
                                          const loop::LoadedCluster& cluster,
                                          const loop::NodeGroups& groups,
                                          Semantics semantics) const;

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
  std::string currency_;
  NodeAutoscalerOptions autoscaler_;
};

// The scene's cluster for the event loop. It exists until the process ends.
const loop::LoadedCluster& load_cluster(const SceneInputs& inputs, const Scene& scene,
                                        const Prices& prices, Semantics semantics);
// Fails with kUnreadable, and names the file of the trace.
Result<ClusterTrace, Failure> trace_of(const SceneInputs& inputs,
                                       const loop::LoadedCluster& cluster);

}  // namespace tightfit::cli
