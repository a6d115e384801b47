// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "api/resource_list.hpp"
#include "core/semantics.hpp"

namespace tightfit {

// The part of a v1.Pod that decides what it requests.

struct Container {
  std::string name{};
  // An init container with restartPolicy Always: it keeps running (a sidecar).
  bool restartable = false;
  ResourceList requests{};
  ResourceList limits{};
  // The names of the requests that set_default_requests has filled in.
  std::vector<std::string> requests_from_limits{};
};

// The resources that a status reports. Absent is not the same as empty.
struct ResourceStatus {
  std::optional<ResourceList> requests;
  std::optional<ResourceList> limits;
};

struct ContainerStatus {
  std::string name;
  std::optional<ResourceList> allocated_resources;
  std::optional<ResourceStatus> resources;
  std::int32_t restarts = 0;  // restartCount
  bool removed = false;       // the container still runs, but the spec no longer has it
};

// An entry of status.extraNodeAllocatableResources: what devices add to the spec's amounts.
struct ExtraResources {
  std::string container;  // empty: the totals of the pod
  ResourceList requests;
  ResourceList limits;
};

struct PodCondition {
  std::string type;
  std::string reason;
  std::string message;
};

enum class PodPhase : std::uint8_t { kPending, kRunning, kSucceeded, kFailed, kUnknown };

// A scheduler does not see such a pod, so it takes nothing of its node.
constexpr bool has_finished(PodPhase phase) {
  return phase == PodPhase::kSucceeded || phase == PodPhase::kFailed;
}

// The status of a pod's Ready condition; kAbsent where the pod has none.
enum class ReadyStatus : std::uint8_t { kAbsent, kTrue, kFalse, kUnknown };

struct PodStatus {
  PodPhase phase = PodPhase::kUnknown;
  ReadyStatus ready = ReadyStatus::kAbsent;
  std::optional<std::int64_t> ready_since{};  // milliseconds since 1970
  std::vector<ContainerStatus> containers{};
  std::vector<ContainerStatus> init_containers{};
  std::vector<PodCondition> conditions{};
  std::optional<ResourceList> allocated_resources{};
  std::optional<ResourceStatus> resources{};
  std::vector<ExtraResources> extra{};
};

struct Pod {
  std::vector<Container> containers{};
  std::vector<Container> init_containers{};
  ResourceList overhead{};
  // The pod's own (spec.resources).
  ResourceList requests{};
  ResourceList limits{};
  // The names of the requests that set_default_requests has filled in and that depend on what the
  // containers request.
  std::vector<std::string> requests_by_containers{};
  // Values in the spec that the API server refuses, as "PATH: VALUE". ObjectReader takes them.
  std::vector<std::string> refused_fields{};
  PodStatus status{};
};

// The condition of a pod that the node has not resized yet.
inline constexpr std::string_view kResizePending = "PodResizePending";
// The condition in which kube-scheduler says why a pod waits. It is kept only if it has a message.
inline constexpr std::string_view kPodScheduled = "PodScheduled";
// The condition that says why a pod is about to be deleted.
inline constexpr std::string_view kDisruptionTarget = "DisruptionTarget";

// Whether the node has refused to resize the pod for good. Then the requests in the spec do not
// count.
bool resize_is_infeasible(const Pod& pod);

// The entry of the container, or with "" that of the pod. It is empty if the status has none.
const ExtraResources& extra_resources(const Pod& pod, std::string_view container);

// Whether the resource has limits but no requests, and is in no sum: swap and pids, from 1.38 on.
bool is_limit_only(std::string_view name, Semantics semantics);

// The statuses of the containers of a pod, which must outlive this. Containers come before init
// containers.
class StatusesByName {
 public:
  explicit StatusesByName(const Pod& pod)
      : StatusesByName(pod.status.containers, pod.status.init_containers) {}
  StatusesByName(std::span<const ContainerStatus> first, std::span<const ContainerStatus> second);
  // Null where there is none.
  const ContainerStatus* find(std::string_view container) const;

 private:
  std::span<const ContainerStatus> first_;
  std::span<const ContainerStatus> second_;
  std::map<std::string_view, const ContainerStatus*> many_;  // empty where they are few
};

// Fills in the requests that the API server fills in when a pod is made: those of a container from
// its limits and, if the pod has requests or limits of its own, the pod's. An existing pod is not
// changed. `requests` and `limits` are the defaults that LimitRanges give to each container.
// Source: SetDefaults_Pod, and what 1.37 moved from there to the strategy's PrepareForCreate.
void set_default_requests(Pod& pod, Semantics semantics, const ResourceList& requests = {},
                          const ResourceList& limits = {});

}  // namespace tightfit
