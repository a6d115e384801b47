// SPDX-License-Identifier: Apache-2.0
// Tells replicas from other pods, by the pod alone. plugins/internal/replicas does the same for
// Go's types. All functions are thread-safe.
#pragma once

#include <cstdint>
#include <string_view>

#include "api/model.hpp"

namespace tightfit {

// The label by which a Deployment distinguishes the pods of its ReplicaSets.
inline constexpr std::string_view kTemplateHash = "pod-template-hash";
// The same for an Argo Rollout.
inline constexpr std::string_view kRolloutHash = "rollouts-pod-template-hash";
// The annotation in which a LeaderWorkerSet tells a pod the size of its group.
inline constexpr std::string_view kGroupSizeAnnotation = "leaderworkerset.sigs.k8s.io/size";

enum class WorkloadKind : std::uint8_t {
  kOfNode,     // The pod belongs to its node, and does not keep that node in use.
  kWorker,     // The pods finish or fail together, so distance gains them nothing.
  kStateless,  // One replica is enough to serve.
  kStateful,   // The workload may need a majority. An unknown controller counts as such.
};

WorkloadKind workload_kind_of(const schedule::Pod& pod) noexcept;

// Whether the pods of its Services stand in for the pod's replicas, while its controller has no
// other placed pod. Some operators give each member an owner of its own.
bool may_count_by_services(const schedule::Pod& pod) noexcept;

constexpr bool has_replicas(WorkloadKind kind) noexcept { return kind >= WorkloadKind::kStateless; }

}  // namespace tightfit
