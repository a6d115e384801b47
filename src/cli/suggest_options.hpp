// SPDX-License-Identifier: Apache-2.0
// What `suggest` and `validate --suggest` share.
#pragma once

#include <memory>
#include <string>

#include "cli/node_autoscaler_options.hpp"
#include "report/suggest/suggest_report.hpp"

namespace tightfit::cli {

// A search with all that its result refers to, except for the snapshot.
struct SuggestionRun {
  std::unique_ptr<SuggestionInput> input;
  SuggestionOptions options;
  Suggestion suggestion;
};

struct SuggestOptions {
  std::string target;  // a name that parse_target() reads, or ""
  std::string today;   // a configuration; "": kube-scheduler's defaults
  NodeAutoscalerOptions autoscaler;
  bool has_fixed_nodes = false;
  bool keeps_threshold = false;
  std::int64_t orders = 0;

  // Call it before the cluster is read: a target decides whose rules apply.
  void choose_release(Invocation& invocation) const;
  // REQUIRES: the snapshot has nodes, and exists until the process ends.
  Result<const SuggestionRun*, Failure> search(const Snapshot& snapshot, const Prices& prices,
                                               Invocation& invocation) const;
};

}  // namespace tightfit::cli
