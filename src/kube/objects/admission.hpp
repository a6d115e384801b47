// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "api/model.hpp"
#include "api/resource_list.hpp"
#include "core/semantics.hpp"
#include "kube/objects/namespace_limits.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

// The names in a pod's spec that the API server looks up when it creates the pod.
struct AdmissionFields {
  std::string priority_class;
  std::string runtime_class;
  bool has_priority = false;
  bool has_preemption_policy = false;
  bool host_network = false;
  bool fails_to_create = false;  // of a controller: see PodController
};

struct PriorityClass {
  std::string name;
  std::int32_t value = 0;
  bool global_default = false;
  bool never_preempts = false;
};

struct RuntimeClass {
  std::string name;
  ResourceList overhead;
  schedule::Labels node_selector;
  std::vector<schedule::Toleration> tolerations;
};

// Adds to a pod what the API server adds when it creates the pod: priority, overhead, requests and
// tolerations, by the classes and LimitRanges of the input. Covers only the admission plugins that
// are on by default.
// Source: plugin/pkg/admission, and AddOrUpdateDaemonPodTolerations of pkg/controller/daemon.
class Admission {
 public:
  void add(PriorityClass added);
  void add(RuntimeClass added) { runtime_classes_[added.name] = std::move(added); }
  void add(LimitRange added);  // replaces one of the same name

  // `created`: the pod comes from an API server, so only its priority may be missing.
  // `has_all`: the input lists all classes.
  void admit(const AdmissionFields& fields, bool created, Semantics semantics, SnapshotPod& pod,
             bool has_all) const;

 private:
  std::string contradiction(const AdmissionFields& fields, bool has_all,
                            const SnapshotPod& pod) const;
  void set_priority(const AdmissionFields& fields, bool created, SnapshotPod& pod) const;

  std::map<std::string, PriorityClass> priority_classes_;
  std::optional<PriorityClass> default_priority_;
  std::map<std::string, RuntimeClass> runtime_classes_;
  std::map<std::string, std::vector<LimitRange>> limit_ranges_;
};

// Adds what the Namespace says to Snapshot::namespace_rules. As with kubectl apply, labels that it
// lacks stay.
void add_namespace_rules(const schedule::Namespace& added, bool terminating, Snapshot& snapshot);

// Every cluster has this PriorityClass, so an input with it lists all of them.
inline constexpr char kNodeCritical[] = "system-node-critical";

// The API servers of EKS and GKE also run the admission plugin ExtendedResourceToleration, which
// lets a pod tolerate the taints that are named after the extended resources that it requests.
bool is_of_eks_or_gke(const SnapshotNode& node);
void tolerate_extended_resources(schedule::Pod& pod);

}  // namespace tightfit
