// SPDX-License-Identifier: Apache-2.0
// Why a PodDisruptionBudget lets no pod go, and what would change that.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "kube/objects/workload_name.hpp"

namespace tightfit {

// Refers to the snapshot.
struct BudgetCause {
  enum class Kind : std::uint8_t {
    kUnknown,    // the status does not tell
    kStale,      // the status is behind the budget's generation
    kUsedUp,     // it allows disruptions, but pods that nothing creates again need them
    kNever,      // it requires all of its pods
    kUnready,    // it would allow one if all of its pods were Ready
    kNoReplicas  // its bound needs the replicas of a controller, and no pod has such a controller
  };
  Kind kind = Kind::kUnknown;
  const schedule::DisruptionBudget* budget = nullptr;
  std::int64_t pods = 0;                    // that it covers, or that their workload should have
  std::vector<const SnapshotPod*> unready;  // of those that exist
  const schedule::ControllerReference* custom = nullptr;  // of one of them, if it is not built in

  // For kNever, if more replicas of one workload are a reasonable way out.
  struct MoreReplicas {
    std::int64_t replicas = 0;  // the fewest with which the budget allows an eviction
    WorkloadName workload;
    // What would undo a manual change of the replicas; at most one is set.
    const ReplicaScaler* scaler = nullptr;
    const schedule::ControllerReference* owner = nullptr;
  };
  std::optional<MoreReplicas> more;
  bool allows_if_relaxed = false;  // For kNever: the controller's result with maxUnavailable: 1.
};

// Reads all pods of the snapshot. Thread-safe.
// REQUIRES: the budget has a valid selector, as those of Budgets have.
BudgetCause find_budget_cause(const Snapshot& snapshot, const schedule::DisruptionBudget& budget);

}  // namespace tightfit
