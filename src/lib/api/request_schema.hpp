// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "api/object_fields.hpp"
#include "api/pod.hpp"

namespace tightfit {

// Reads the fields of pods and nodes that NodeResourcesFit depends on, for the library and for the
// command line. The caller looks up the members of an object, so that it passes over them only
// once.
template <typename Node, typename Report>
class RequestSchema {
 public:
  explicit RequestSchema(ObjectFields<Node, Report>& fields) : fields_(fields) {}

  // `path` leads to the container.
  void read_container(const Node& name, const Node& restart_policy, const Node& resources,
                      const FieldPath& path, Container& container) {
    container.name = fields_.name(name, path.child("name"));
    container.restartable = fields_.text(restart_policy, path.child("restartPolicy")) == "Always";
    read_resources(resources, path.child("resources"), container);
  }

  // `path` leads to the pod's spec.
  void read_whole(const Node& overhead, const Node& resources, const FieldPath& path, Pod& pod) {
    pod.overhead = amounts(overhead, path.child("overhead"));
    read_resources(resources, path.child("resources"), pod);
  }

  // `path` leads to the node's status. Without allocatable amounts the API server uses the
  // capacity.
  ResourceList allocatable(const Node& allocatable, const Node& capacity, const FieldPath& path) {
    const auto own = fields_.amounts(allocatable, path.child("allocatable"));
    return own ? *own : amounts(capacity, path.child("capacity"));
  }

  std::optional<schedule::ControllerReference> controller(const Node& owners,
                                                          const FieldPath& path) {
    std::optional<schedule::ControllerReference> found;
    fields_.items(owners, path, [&](const Node& item, const FieldPath& at) {
      const auto [controls, version, kind, owner] =
          fields_.template members<4>(item, at, {"controller", "apiVersion", "kind", "name"});
      if (!fields_.flag(controls, at.child("controller")) || found) return;
      found = {std::string(fields_.text(version, at.child("apiVersion"))),
               std::string(fields_.text(kind, at.child("kind"))),
               std::string(fields_.text(owner, at.child("name")))};
    });
    return found;
  }

  // Returns the nodes of nominatedNodeName and startTime for the caller to read. The pod's
  // containers must be set already.
  std::array<Node, 2> read_status(const Node& node, const FieldPath& path, Pod& pod) {
    PodStatus& status = pod.status;
    const auto [phase, nominated, start, containers, init_containers, conditions, allocated,
                resources, extra] =
        fields_.template members<9>(node, path,
                                    {"phase", "nominatedNodeName", "startTime", "containerStatuses",
                                     "initContainerStatuses", "conditions", "allocatedResources",
                                     "resources", "extraNodeAllocatableResources"});
    status.phase = phase_of(fields_.text(phase, path.child("phase")));
    status.containers = read_statuses(containers, path.child("containerStatuses"), pod.containers);
    status.init_containers =
        read_statuses(init_containers, path.child("initContainerStatuses"), pod.init_containers);
    fields_.items(conditions, path.child("conditions"), [&](const Node& item, const FieldPath& at) {
      const auto [type, value, since, reason, message] = fields_.template members<5>(
          item, at, {"type", "status", "lastTransitionTime", "reason", "message"});
      const std::string_view type_text = fields_.text(type, at.child("type"));
      // Controllers use the first one.
      if (type_text == "Ready" && status.ready == ReadyStatus::kAbsent) {
        status.ready = ready_of(fields_.text(value, at.child("status")));
        status.ready_since = fields_.time(since, at.child("lastTransitionTime"));
      }
      const std::string_view reason_text = fields_.text(reason, at.child("reason"));
      const std::string_view message_text = fields_.text(message, at.child("message"));
      const bool matters =
          type_text == kResizePending || (type_text == kPodScheduled && !message_text.empty()) ||
          (type_text == kDisruptionTarget && reason_text == "PreemptionByScheduler" &&
           fields_.text(value, at.child("status")) == "True");
      if (!matters) return;
      status.conditions.push_back(
          {std::string(type_text), std::string(reason_text), std::string(message_text)});
    });
    status.allocated_resources = fields_.amounts(allocated, path.child("allocatedResources"));
    status.resources = read_resource_status(resources, path.child("resources"));
    status.extra = read_extra_resources(extra, path.child("extraNodeAllocatableResources"));
    return {nominated, start};
  }

 private:
  template <typename Owner>
  void read_resources(const Node& node, const FieldPath& path, Owner& owner) {
    const auto [requests, limits] = fields_.template members<2>(node, path, {"requests", "limits"});
    owner.requests = amounts(requests, path.child("requests"));
    owner.limits = amounts(limits, path.child("limits"));
  }

  static PodPhase phase_of(std::string_view text) {
    if (text == "Pending") return PodPhase::kPending;
    if (text == "Running") return PodPhase::kRunning;
    if (text == "Succeeded") return PodPhase::kSucceeded;
    return text == "Failed" ? PodPhase::kFailed : PodPhase::kUnknown;
  }

  static ReadyStatus ready_of(std::string_view text) {
    if (text == "True") return ReadyStatus::kTrue;
    return text == "False" ? ReadyStatus::kFalse : ReadyStatus::kUnknown;
  }

  ResourceList amounts(const Node& node, const FieldPath& path) {
    return fields_.amounts(node, path).value_or(ResourceList());
  }

  std::optional<ResourceStatus> read_resource_status(const Node& node, const FieldPath& path) {
    const auto [requests, limits] = fields_.template members<2>(node, path, {"requests", "limits"});
    if (node.kind() != ValueKind::kMap) return std::nullopt;
    return ResourceStatus{fields_.amounts(requests, path.child("requests")),
                          fields_.amounts(limits, path.child("limits"))};
  }

  std::vector<ExtraResources> read_extra_resources(const Node& list, const FieldPath& path) {
    std::vector<ExtraResources> entries;
    fields_.items(list, path, [&](const Node& item, const FieldPath& at) {
      const auto [name, requests, limits] =
          fields_.template members<3>(item, at, {"containerName", "requests", "limits"});
      entries.push_back({std::string(fields_.name(name, at.child("containerName"))),
                         amounts(requests, at.child("requests")),
                         amounts(limits, at.child("limits"))});
    });
    return entries;
  }

  std::vector<ContainerStatus> read_statuses(const Node& list, const FieldPath& path,
                                             const std::vector<Container>& containers) {
    std::vector<ContainerStatus> statuses;
    std::vector<std::string_view> names;  // sorted; filled when a status is not in its own place
    const auto is_in_spec = [&](std::size_t place, std::string_view name) {
      if (place < containers.size() && containers[place].name == name) return true;
      if (names.empty()) {
        names.reserve(containers.size());
        for (const Container& container : containers) names.emplace_back(container.name);
        std::sort(names.begin(), names.end());
      }
      return std::binary_search(names.begin(), names.end(), name);
    };
    fields_.items(list, path, [&](const Node& item, const FieldPath& at) {
      const auto [name, allocated, resources, restarts, state] = fields_.template members<5>(
          item, at, {"name", "allocatedResources", "resources", "restartCount", "state"});
      statuses.push_back({std::string(fields_.name(name, at.child("name"))),
                          fields_.amounts(allocated, at.child("allocatedResources")),
                          read_resource_status(resources, at.child("resources"))});
      if (restarts.kind() == ValueKind::kNumber) {
        statuses.back().restarts = static_cast<std::int32_t>(restarts.integer().value_or(0));
      }
      statuses.back().removed =
          !is_in_spec(statuses.size() - 1, statuses.back().name) &&
          state.kind() == ValueKind::kMap &&
          fields_.template members<1>(state, at.child("state"), {"running"})[0].kind() ==
              ValueKind::kMap;
    });
    return statuses;
  }

  ObjectFields<Node, Report>& fields_;
};

}  // namespace tightfit
