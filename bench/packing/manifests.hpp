// SPDX-License-Identifier: Apache-2.0
// Turns a script's workloads into the objects that a scheduler sees.
#pragma once

#include <compare>
#include <map>
#include <stdexcept>
#include <string>

#include "schedule/state/cluster.hpp"
#include "script.hpp"

namespace tightfit::packing {

inline schedule::Resources resources_of(const Amounts& amounts) {
  schedule::Resources resources{amounts[kCpu], amounts[kMemory] << 20, 0, {}};
  if (amounts[kGpus] > 0) {
    resources.scalars = {{"nvidia.com/gpu", amounts[kGpus]}};
  }
  return resources;
}

// All that a pod's manifest depends on.
struct PodIdentity {
  std::size_t workload = 0;
  std::size_t revision = 0;  // 0 or 1, because a Deployment's rolling updates take turns
  std::size_t ordinal = 0;
  std::string volume_zone{};  // empty unless a volume holds the pod in a zone

  auto operator<=>(const PodIdentity&) const = default;
};

class Manifests {
 public:
  explicit Manifests(const Script& script) : script_(script) {}

  const schedule::Pod& pod(PodIdentity identity) {
    if (!has_distinct_pods(script_.workloads[identity.workload])) {
      identity.ordinal = 0;
    } else if (identity.ordinal >= kMostDistinctPods) {
      throw std::runtime_error("too many pods have an owner or a Service of their own");
    }
    const auto [entry, is_new] = pods_.try_emplace(identity);
    if (is_new) {
      entry->second = make_pod(identity);
    }
    return entry->second;
  }

  // Returns the Services and controllers of all pods that the script can create.
  schedule::Surroundings surroundings() const {
    schedule::Surroundings objects;
    for (std::size_t number = 0; number < script_.workloads.size(); ++number) {
      add_services(number, objects);
      add_controllers(number, objects);
    }
    return objects;
  }

 private:
  static constexpr std::size_t kMostDistinctPods = 16;
  static constexpr const char* kNamespace = "default";

  static bool has_distinct_pods(const Workload& workload) {
    return workload.has(Trait::kOwnerPerPod) || workload.has(Trait::kServicePerPod);
  }
  static std::string app_name(std::size_t workload) { return "app" + std::to_string(workload); }
  static std::string pod_name(const PodIdentity& identity) {
    return app_name(identity.workload) + "-" + std::to_string(identity.ordinal);
  }
  static schedule::Labels app_labels(std::size_t workload) { return {{"app", app_name(workload)}}; }

  static std::string api_version_of(const std::string& kind) {
    static const std::map<std::string, std::string> kOutsideApps = {
        {"Job", "batch/v1"},
        {"Pod", "v1"},
        {"Cluster", "postgresql.cnpg.io/v1"},
        {"PyTorchJob", "kubeflow.org/v1"},
        {"RayCluster", "ray.io/v1"},
        {"StrimziPodSet", "core.strimzi.io/v1beta2"},
    };
    return kOutsideApps.contains(kind) ? kOutsideApps.at(kind) : "apps/v1";
  }

  struct Owner {
    schedule::ControllerReference reference;
    schedule::Labels selector;
  };

  Owner owner_of(const PodIdentity& identity) const {
    const Workload& workload = script_.workloads[identity.workload];
    std::string name = app_name(identity.workload);
    schedule::Labels selector = app_labels(identity.workload);
    if (workload.has(Trait::kOwnerPerPod)) {
      name = pod_name(identity);
      selector.push_back({"instance", name});
    }
    if (workload.is_deployment()) {
      const std::string hash = "hash" + std::to_string(identity.revision);
      name += "-" + hash;
      selector.push_back({"pod-template-hash", hash});
    }
    return {{api_version_of(workload.kind), workload.kind, name}, selector};
  }

  void add_services(std::size_t number, schedule::Surroundings& objects) const {
    const Workload& workload = script_.workloads[number];
    if (workload.has(Trait::kService)) {
      objects.services.push_back({kNamespace, app_labels(number)});
    }
    if (workload.has(Trait::kServicePerPod)) {
      for (std::size_t ordinal = 0; ordinal < kMostDistinctPods; ++ordinal) {
        objects.services.push_back(
            {kNamespace, schedule::Labels{{"replica", pod_name({number, 0, ordinal})}}});
      }
    }
  }

  void add_controllers(std::size_t number, schedule::Surroundings& objects) const {
    const Workload& workload = script_.workloads[number];
    const bool is_watched = workload.is_deployment() || workload.is_stateful_set();
    if (!is_watched || workload.has(Trait::kOwnerUnseen)) {
      return;
    }
    const std::size_t revisions = workload.is_deployment() ? 2 : 1;
    const std::size_t owners = workload.has(Trait::kOwnerPerPod) ? kMostDistinctPods : 1;
    for (std::size_t revision = 0; revision < revisions; ++revision) {
      for (std::size_t ordinal = 0; ordinal < owners; ++ordinal) {
        const Owner owner = owner_of({number, revision, ordinal});
        objects.controllers.push_back(
            {kNamespace, owner.reference, schedule::LabelSelector{owner.selector, {}}});
      }
    }
  }

  static void require_label(const char* key, const std::vector<std::string>& values,
                            schedule::Pod& pod) {
    auto& terms = pod.node_affinity.required;
    if (!terms) {
      terms.emplace(1);
    }
    terms->front().match_expressions.push_back({key, schedule::SelectorOperator::kIn, values});
  }

  void add_wishes(std::size_t number, schedule::Pod& pod) const {
    const Workload& workload = script_.workloads[number];
    const schedule::LabelSelector itself{app_labels(number), {}};
    const schedule::LabelSelector neighbour{app_labels(0), {}};
    if (workload.has(Trait::kAntiAffinity)) {
      pod.pod_anti_affinity.preferred.push_back({1, {itself, {}, {}, kHostLabel}});
    }
    if (workload.has(Trait::kAvoidsNeighbour)) {
      pod.pod_anti_affinity.preferred.push_back({100, {neighbour, {}, {}, kHostLabel}});
    }
    if (workload.has(Trait::kSelfAffinity)) {
      pod.pod_affinity.preferred.push_back({100, {itself, {}, {}, kHostLabel}});
    }
    if (workload.has(Trait::kPrefersNeighbour)) {
      pod.pod_affinity.preferred.push_back({100, {neighbour, {}, {}, kHostLabel}});
    }
    if (workload.has(Trait::kPrefersNeighbourZone)) {
      pod.pod_affinity.preferred.push_back({100, {neighbour, {}, {}, kZoneLabel}});
    }
    if (workload.has(Trait::kSpreadsByZone)) {
      pod.spread_constraints.push_back({1, kZoneLabel, false, itself});
    }
    if (workload.has(Trait::kSpreadsByHost)) {
      pod.spread_constraints.push_back({1, kHostLabel, false, itself});
    }
    if (workload.has(Trait::kPrefersNodes)) {
      pod.node_affinity.preferred = {
          {1, {{{kPreferredLabel, schedule::SelectorOperator::kExists, {}}}, {}}}};
    }
  }

  schedule::Pod make_pod(const PodIdentity& identity) const {
    const Workload& workload = script_.workloads[identity.workload];
    const Owner owner = owner_of(identity);
    schedule::Pod pod;
    pod.namespace_name = kNamespace;
    pod.name = pod_name(identity);
    pod.labels = owner.selector;
    if (workload.has(Trait::kServicePerPod)) {
      pod.labels.push_back({"replica", pod.name});
    }
    if (workload.kind != "none") {
      pod.controller = owner.reference;
    }
    pod.runs_to_completion = workload.kind == "Job" || workload.has(Trait::kRunsToCompletion);
    pod.is_group_member = workload.has(Trait::kGroupMember);
    pod.score_request = pod.node_request = pod.filter_request = resources_of(workload.request);
    pod.non_zero_milli_cpu = pod.node_request.milli_cpu;
    pod.non_zero_memory = pod.node_request.memory;
    if (!workload.models.empty()) {
      require_label(kModelLabel, workload.models, pod);
    }
    // A bound zonal volume filters the nodes just as this affinity does.
    if (!identity.volume_zone.empty()) {
      require_label(kZoneLabel, {identity.volume_zone}, pod);
    }
    add_wishes(identity.workload, pod);
    return pod;
  }

  const Script& script_;
  std::map<PodIdentity, schedule::Pod> pods_;
};

}  // namespace tightfit::packing
