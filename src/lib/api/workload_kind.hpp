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

// The label that the pods of one such group share.
inline constexpr std::string_view kGroupKeyLabel = "leaderworkerset.sigs.k8s.io/group-key";
// The annotations with which any other pod names its group and that group's size.
inline constexpr std::string_view kOwnGroupAnnotation = "tightfit.dev/group";
inline constexpr std::string_view kOwnGroupSizeAnnotation = "tightfit.dev/group-size";

// The values of those annotations. A missing one is empty.
struct GroupAnnotations {
  std::string_view own_name;
  std::string_view own_size;
  std::string_view set_size;
};

// Sets is_group_member, and the group and size of the membership. The pod must have its labels.
// A size that is not a positive 32-bit number is unknown.
void set_annotated_group(const GroupAnnotations& annotations, schedule::Pod& pod);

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
