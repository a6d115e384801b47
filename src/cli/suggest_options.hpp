// SPDX-License-Identifier: Apache-2.0
// What `suggest` and `validate --suggest` share.
#pragma once

#include <memory>
#include <string>

#include "cli/node_autoscaler_options.hpp"
#include "cli/simulate_options.hpp"
#include "report/suggest/suggest_report.hpp"
#include "simulate/suggest/suggest.hpp"

namespace tightfit::cli {

// A search with all that its result refers to, except for the snapshot.
struct SuggestionRun {
  std::unique_ptr<SuggestionInput> input;
  std::optional<Trace> trace;
  SuggestionOptions options;
  std::string provider_evidence;  // as in SuggestView
  Suggestion suggestion;
};

struct SuggestOptions {
  std::string target;  // a name that parse_provider() or parse_target() reads, or ""
  std::string today;   // a configuration; "": what the input shows, or kube-scheduler's defaults
  NodeAutoscalerOptions autoscaler;
  TraceOptions trace;
  bool has_fixed_nodes = false;
  bool keeps_threshold = false;
  bool loses_empty_dirs = false;
  std::optional<loop::Millis> rollout_interval;
  loop::Millis pod_stop = Scenario().pod_stop;
  std::int64_t orders = 0;
  // The caller prints one configuration and no saving. So only one route is tried, and the search
  // also runs where no saving could be given.
  bool wants_one_file = false;

  // Call it before the cluster is read: a release of Kubernetes as the target decides whose rules
  // apply.
  void choose_release(Invocation& invocation) const;
  // The suggestion has no options if no saving can be given, unless `wants_one_file` is set.
  // REQUIRES: the snapshot has nodes, and exists until the process ends.
  Result<const SuggestionRun*, Failure> search(const Snapshot& snapshot, const Prices& prices,
                                               Invocation& invocation) const;
};

}  // namespace tightfit::cli
