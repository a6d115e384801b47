// SPDX-License-Identifier: Apache-2.0
// Karpenter's rules. All functions only read.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "disruption/autoscaler/scale_down_rules.hpp"

// Source: pkg/controllers/disruption of kubernetes-sigs/karpenter at 2266468.
namespace tightfit::karpenter {

inline constexpr std::string_view kConsolidatingPolicy = "WhenEmptyOrUnderutilized";
// What consolidating() puts in place of Never.
inline constexpr std::string_view kUsualDelay = "5m";

inline constexpr const char* kMissingPools =
    "NodePools are missing from the input (kubectl get nodepools), so this assumes their defaults";

const AutoscalerRules& rules();

// Whether evicting the pod costs nothing. A node with only such pods counts as empty.
bool is_free(const SnapshotPod& pod);
// Whether the blocker also keeps a node that has drifted.
inline bool stops_drift(const Blocker& blocker, bool has_grace_period) {
  return !blocker.rule->yields_to_drift &&
         !(has_grace_period && blocker.rule->yields_to_grace_period);
}
// In seconds since 1970; 0: not known. Without a NodeClaim it is the last start of a pod.
std::int64_t last_pod_event(const ScaleDownFacts& facts, const SnapshotNode& node,
                            const NodePods& pods);
// consolidateAfter in seconds; 0 for Never.
std::int64_t delay_of(const NodePool& pool);
// How many further nodes the budgets without a schedule let Karpenter disrupt for that reason:
// "Empty", "Underutilized" or "Drifted".
std::int64_t allowed_disruptions(const NodePool& pool, std::string_view reason,
                                 ScaleDownFacts::PoolSize size);
// Returns the NodePool with the least change by which Karpenter consolidates nodes with pods.
// Returns nothing if it does so already, or if the NodePool has a fixed size.
std::optional<NodePool> consolidating(const NodePool& pool);
// Whether the pod needs a place on another node even while it terminates.
bool is_awaited(const SnapshotPod& pod);
bool is_initialized(const ScaleDownFacts& facts, const SnapshotNode& node);
bool is_being_deleted(const ScaleDownFacts& facts, const SnapshotNode& node);
// Returns what Karpenter asks of a node for the pod, in the order in which it lowers its demands.
// It begins with the first term of a required node affinity, and with preferences as requirements.
// Returns none if the pod has neither several terms nor preferences.
std::vector<schedule::Pod> demands_of(const schedule::Pod& pod, bool respects_preferences);
// Whether its flag preference-policy matters to the pod.
bool has_preferences(const schedule::Pod& pod);
// Returns a PreferNoSchedule taint for which Karpenter does not move the pod there, or null.
const schedule::Taint* soft_taint(const Snapshot& snapshot, const SnapshotNode& node,
                                  const schedule::Pod& pod);

}  // namespace tightfit::karpenter
