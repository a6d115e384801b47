// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "cli/command.hpp"
#include "disruption/autoscaler/node_autoscaler.hpp"

namespace tightfit::cli {

// --autoscaler and --autoscaler-flag, for what a dump does not show.
class NodeAutoscalerOptions {
 public:
  void define(CLI::App& app);
  bool given() const { return !name_.empty() || !flags_.empty(); }
  // Fails with kUsage for an unknown flag, a bad value, or a node group that no node is in
  // and that is not among `groups`.
  Result<NodeAutoscaling, Failure> find(const Snapshot& snapshot, Semantics semantics,
                                        const std::vector<std::string>& groups = {}) const;

 private:
  std::string name_;
  std::vector<std::string> flags_;
};

}  // namespace tightfit::cli
