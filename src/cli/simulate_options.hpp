// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "cli/cluster_input.hpp"
#include "cli/command.hpp"
#include "prices/price_table.hpp"
#include "simulate/comparison.hpp"
#include "simulate/forecast/timeline.hpp"

// Shared by commands that place many pods.

namespace tightfit::cli {

// --trace and --time-format.
struct TraceOptions {
  std::string file;         // "": nothing changes over time
  std::string time_format;  // "": by the cells

  void define(CLI::App& app);
  // Returns nothing without a file.
  Result<std::optional<Trace>, Failure> read(const Snapshot& snapshot) const;
  // Fails if the cluster lacks a workload of the trace, or the trace is too large.
  Result<ClusterTrace, Failure> match(const loop::LoadedCluster& cluster, const Trace& trace) const;
};

struct SceneInputs {
  InputOptions input;
  std::vector<std::string> manifests;
  std::int64_t replicas = 0;  // 0: those of the workloads
  bool preemption = true;     // running pods can be preempted
  TraceOptions trace_options;
  std::optional<Trace> trace;
  // The scene is for the event loop, and keeps all pods on their nodes. read() also sets it for a
  // trace, and for a manifest that updates running pods unless they are all placed again.
  bool over_time = false;
  SceneOptions options;  // of the scene, once it is read

  void define(CLI::App& app);
  // Also reads the trace. `taken`: a configuration is read from standard input. The scene exists
  // until the process ends.
  Result<const Scene*, Failure> read(Invocation& invocation, bool taken, bool from_empty);
};

struct PriceOptions {
  std::string flat;
  std::string file;
  std::string label;
  std::string currency;
  PriceChoices choices;

  void define(CLI::App& app);
  Result<Prices, Failure> load() const;
};

// The configuration of -c and --profile. Call adopt_pods() before it places pods.
Result<Configuration, Failure> load_configuration(const ConfigOptions& options,
                                                  Semantics semantics);
// The same for one file ("": kube-scheduler's defaults).
Result<Configuration, Failure> load_configuration(const std::string& file,
                                                  const std::string& profile, Semantics semantics);

// Makes the answer begin with the nodes without a price, which count as free.
void warn_of_unpriced(const Scene& scene, const Prices& prices, Invocation& invocation);

}  // namespace tightfit::cli
