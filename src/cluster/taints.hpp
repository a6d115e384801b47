// SPDX-License-Identifier: Apache-2.0
// What the taints of Kubernetes, of clouds and of node autoscalers mean. Thread-safe.
#pragma once

#include <cstdint>
#include <string_view>

namespace tightfit {

inline constexpr const char* kCordonTaintKey = "node.kubernetes.io/unschedulable";
inline constexpr const char* kToBeDeletedTaint = "ToBeDeletedByClusterAutoscaler";
inline constexpr const char* kDeletionCandidateTaint = "DeletionCandidateOfClusterAutoscaler";
inline constexpr const char* kDisruptedTaint = "karpenter.sh/disrupted";
inline constexpr const char* kUnregisteredTaint = "karpenter.sh/unregistered";

enum class TaintKind : std::uint8_t {
  kDedicated,  // Somebody has set the node aside for certain pods.
  kSystem,     // The node is for the control plane, or for the add-ons of the cluster.
  kCondition,  // The node is starting, unhealthy or cordoned.
  kLeaving,    // A node autoscaler removes the node, or is about to.
};

// Returns whether cluster-autoscaler counts a node with this taint as unready.
constexpr bool is_startup_taint(std::string_view key) {
  return key.starts_with("startup-taint.cluster-autoscaler.kubernetes.io/") ||
         key.starts_with("ignore-taint.cluster-autoscaler.kubernetes.io/");
}

constexpr TaintKind taint_kind(std::string_view key) {
  if (key == kToBeDeletedTaint || key == kDeletionCandidateTaint || key == kDisruptedTaint ||
      key == "karpenter.sh/disruption") {
    return TaintKind::kLeaving;
  }
  if (key.starts_with("node.kubernetes.io/") ||
      key.starts_with("node.cloudprovider.kubernetes.io/") ||
      key.starts_with("status-taint.cluster-autoscaler.kubernetes.io/") || is_startup_taint(key) ||
      key.ends_with("not-ready") || key.ends_with("/uninitialized") || key == kUnregisteredTaint) {
    return TaintKind::kCondition;
  }
  const bool is_system =
      key == "node-role.kubernetes.io/control-plane" || key == "node-role.kubernetes.io/master" ||
      key == "node-role.kubernetes.io/controlplane" || key == "node-role.kubernetes.io/etcd" ||
      key == "node-role.kubernetes.io/infra" || key == "CriticalAddonsOnly";
  return is_system ? TaintKind::kSystem : TaintKind::kDedicated;
}

// Returns whether the taint tells the state of one node, and not what its group is for.
constexpr bool is_transient_taint(std::string_view key) {
  return taint_kind(key) == TaintKind::kCondition || taint_kind(key) == TaintKind::kLeaving;
}

// Returns whether ordinary pods are never meant to get onto a node with this taint.
constexpr bool is_reserving_taint(std::string_view key) {
  return taint_kind(key) == TaintKind::kSystem || taint_kind(key) == TaintKind::kLeaving;
}

}  // namespace tightfit
