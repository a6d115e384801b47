// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/time.hpp"
#include "cluster/protection.hpp"
#include "disruption/autoscaler/scale_down_rules.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit::cluster_autoscaler {
namespace {

constexpr std::string_view kGpu = "nvidia.com/gpu";
// The minor versions that brought these rules.
constexpr int kSystemPodTimeout = 33;
constexpr int kInclusiveThreshold = 35;
constexpr int kOnCompletion = 36;

bool is_of_daemon_set(const SnapshotPod& pod) {
  return is_owned_by(pod, "DaemonSet") || value_at(pod.annotations, kDaemonSetPod) == "true";
}

bool is_long_terminating(const SnapshotPod& pod, std::int64_t now) {
  constexpr std::int64_t kExtraSeconds = 30;
  return pod.deletion_time > 0 && now - pod.deletion_time - kExtraSeconds > pod.grace_seconds;
}

std::string or_annotate(std::string_view first) {
  return fmt::format("{}, or annotate the pod with {}=true.", first, kSafeToEvict);
}

std::optional<Blocker> check_replicas(const ScaleDownFacts& facts, const SnapshotPod& pod) {
  const ClusterAutoscalerFlags& flags = facts.autoscaling.flags;
  if (!pod.controller || !flags.skip_custom_controllers) return std::nullopt;
  const auto& [version, kind, name] = *pod.controller;
  const KindsPresent& present = facts.snapshot.present;
  const bool is_listed = (kind == "ReplicaSet" && present.replica_sets) ||
                         (kind == "StatefulSet" && present.stateful_sets) ||
                         (kind == "ReplicationController" && present.replication_controllers);
  if (!is_listed || (version != "apps/v1" && version != "v1")) return std::nullopt;
  const Workload* const workload = facts.workloads.controller_of(pod);
  if (workload == nullptr) {
    return Blocker{"ControllerNotFound", &pod,
                   fmt::format("belongs to {} {}, which is not in the input", kind, name),
                   "If its controller is gone, delete the pod."};
  }
  if (kind == "StatefulSet" || workload->replicas.value_or(1) >= flags.min_replica_count) {
    return std::nullopt;
  }
  return Blocker{"MinReplicasReached", &pod,
                 fmt::format("belongs to {} {}, which has fewer than {} replicas", kind, name,
                             flags.min_replica_count),
                 "Add replicas, or lower --min-replica-count."};
}

std::optional<Blocker> check_controller(const ClusterAutoscalerFlags& flags,
                                        const SnapshotPod& pod) {
  if (!pod.controller) {
    return Blocker{"NotReplicated", &pod, "has no controller",
                   or_annotate("Run it in a Deployment or Job")};
  }
  const std::string& kind = pod.controller->kind;
  if (!flags.skip_custom_controllers || kind == "ReplicaSet" || kind == "StatefulSet" ||
      kind == "Job" || kind == "ReplicationController") {
    return std::nullopt;
  }
  return Blocker{"NotReplicated", &pod, fmt::format("has a custom controller of kind {}", kind),
                 or_annotate("Set --skip-nodes-with-custom-controller-pods=false")};
}

// For a pod of kube-system that has no budget.
std::optional<Blocker> check_system_pod(const NodeAutoscaling& autoscaling,
                                        const SnapshotPod& pod) {
  std::string message = "is in kube-system and has no PodDisruptionBudget";
  if (autoscaling.minor_version >= kSystemPodTimeout && pod.creation_time > 0) {
    const std::int64_t until = pod.creation_time + autoscaling.flags.system_pod_seconds;
    if (autoscaling.now > until) return std::nullopt;
    message += ", which blocks until " + time_text(until * 1000);
  }
  return Blocker{"UnmovableKubeSystemPod", &pod, std::move(message),
                 "Give it a PodDisruptionBudget, or set --skip-nodes-with-system-pods=false."};
}

std::optional<Blocker> check_local_storage(const SnapshotPod& pod) {
  std::string all;  // the annotation has to list those that it lists now, too
  std::string first;
  for (const auto* volumes : {&pod.host_paths, &pod.empty_dirs}) {
    for (const std::string& name : *volumes) {
      if (std::count(pod.memory_dirs.begin(), pod.memory_dirs.end(), name) > 0) continue;
      all.append(all.empty() ? "" : ",").append(name);
      if (!first.empty() || may_lose_volume(pod, name)) continue;
      first = fmt::format("has the {} volume {}",
                          volumes == &pod.host_paths ? "hostPath" : "emptyDir", name);
    }
  }
  if (first.empty()) return std::nullopt;
  return Blocker{"LocalStorageRequested", &pod, std::move(first),
                 fmt::format("If the data may be lost, annotate the pod{} with {}={}.",
                             pod.controller ? " template" : "", kSafeToEvictVolumes, all)};
}

// The first rule that has an opinion decides, so their order matters.
std::optional<Blocker> check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod) {
  const NodeAutoscaling& autoscaling = facts.autoscaling;
  const ClusterAutoscalerFlags& flags = autoscaling.flags;
  if (is_static(pod) || is_long_terminating(pod, autoscaling.now)) return std::nullopt;
  if (auto blocker = check_replicas(facts, pod)) return blocker;
  if (is_of_daemon_set(pod)) return std::nullopt;
  const BudgetList budgets = facts.budgets.matching(pod);
  const std::string_view safe = value_at(pod.annotations, kSafeToEvict);
  if (safe == "true") return check_eviction(pod, budgets);
  if (safe == "on-completion" && autoscaling.minor_version >= kOnCompletion) {
    return Blocker{"OnCompletion", &pod,
                   fmt::format("has the annotation {}=on-completion", kSafeToEvict),
                   "Wait until the pod has finished."};
  }
  if (auto blocker = check_controller(flags, pod)) return blocker;
  if (flags.skip_system_pods && pod.namespace_name == "kube-system" && budgets.empty()) {
    return check_system_pod(autoscaling, pod);
  }
  if (safe == "false") {
    return Blocker{"NotSafeToEvictAnnotation", &pod,
                   fmt::format("has the annotation {}=false", kSafeToEvict),
                   "Remove the annotation if the pod may be restarted."};
  }
  if (flags.skip_local_storage) {
    if (auto blocker = check_local_storage(pod)) return blocker;
  }
  for (const schedule::DisruptionBudget* budget : budgets) {
    if (budget->disruptions_allowed < 1) return budget_blocker(pod, {budget});
  }
  return check_eviction(pod, budgets);
}

bool has_gpus(const SnapshotNode& node) {
  for (const std::string_view key :
       {"k8s.amazonaws.com/accelerator", "cloud.google.com/gke-accelerator",
        "kubernetes.azure.com/accelerator"}) {
    if (!value_at(node.labels, key).empty()) return true;
  }
  return amount_of(node.allocatable, kGpu) > 0;
}

}  // namespace

bool moves(const SnapshotPod& pod) {
  return !is_static(pod) && !is_of_daemon_set(pod) && !pod.terminating;
}

RuleFindings check(const ScaleDownFacts& facts, const SnapshotNode& node, const NodePods& pods) {
  const ClusterAutoscalerFlags& flags = facts.autoscaling.flags;
  RuleFindings found;
  found.being_deleted = node.terminating || has_taint(node, "ToBeDeletedByClusterAutoscaler");
  std::vector<Blocker>& blockers = found.blockers;
  if (is_control_plane(node)) {
    blockers.push_back({"NotAutoscaled", nullptr, "it is in the control plane", ""});
    return found;
  }
  if (!flags.scale_down_enabled) {
    blockers.push_back(
        {"ScaleDownDisabled", nullptr, "scale-down is off", "Set --scale-down-enabled=true."});
  }
  if (value_at(node.annotations, kScaleDownDisabled) == "true") {
    blockers.push_back({"ScaleDownDisabledAnnotation", nullptr,
                        fmt::format("it has the annotation {}=true", kScaleDownDisabled),
                        "Remove the annotation from the node."});
  }
  if (node.not_ready && !flags.scale_down_unready) {
    blockers.push_back({"ScaleDownUnreadyDisabled", nullptr, "it is not ready",
                        "Repair it, or set --scale-down-unready-enabled=true."});
  }
  for (const SnapshotPod* pod : pods) {
    if (auto blocker = check_pod(facts, *pod)) blockers.push_back(std::move(*blocker));
  }
  if (!facts.autoscaling.is_assumed() && !flags.min_sizes.contains(node_group(node))) {
    found.doubts.emplace_back("the minimum sizes of node groups are not known");
  }
  if (flags.has_min_total) {
    found.doubts.emplace_back("the minimum of --cores-total or --memory-total is not checked");
  }
  return found;
}

NodeUtilization utilization(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                            const NodePods& pods) {
  const ClusterAutoscalerFlags& flags = autoscaling.flags;
  const auto of = [&](std::string_view resource) {
    double requested = 0;
    auto allocatable = static_cast<double>(amount_of(node.allocatable, resource));
    for (const SnapshotPod* pod : pods) {
      const auto amount = static_cast<double>(amount_of(pod->node_request, resource));
      // Pods that a flag ignores make the node smaller instead.
      if ((flags.ignore_daemon_sets && is_of_daemon_set(*pod)) ||
          (flags.ignore_mirror_pods && is_static(*pod))) {
        allocatable -= amount;
      } else if (!is_long_terminating(*pod, autoscaling.now)) {
        requested += amount;
      }
    }
    return NodeUtilization{std::string(resource), allocatable > 0 ? requested / allocatable : 0,
                           resource == kGpu,
                           resource == kGpu ? flags.gpu_threshold : flags.threshold};
  };
  if (has_gpus(node)) return of(kGpu);
  const NodeUtilization cpu = of(kCpu);
  const NodeUtilization memory = of(kMemory);
  return cpu.share > memory.share ? cpu : memory;
}

bool is_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used) {
  return used.share < used.threshold ||
         (used.share == used.threshold && autoscaling.minor_version >= kInclusiveThreshold);
}

Blocker not_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used) {
  const bool inclusive = autoscaling.minor_version >= kInclusiveThreshold;
  return Blocker{"NotUnderutilized", nullptr,
                 fmt::format("pods request {:.4g}% of its {}, which is {} the threshold of {:.4g}%",
                             used.share * 100, used.resource, inclusive ? "above" : "not below",
                             used.threshold * 100),
                 used.share >= 1 ? "Lower the requests of its pods if they use less."
                                 : fmt::format("Raise --scale-down-{}utilization-threshold above "
                                               "{:.4g}, or lower the requests of its pods.",
                                               used.of_gpus ? "gpu-" : "", used.share)};
}

std::optional<Blocker> check_group(const ClusterAutoscalerFlags& flags, std::string_view group,
                                   std::int64_t size) {
  const auto least = flags.min_sizes.find(group);
  if (least == flags.min_sizes.end() || size > least->second) return std::nullopt;
  return Blocker{"NodeGroupMinSizeReached", nullptr,
                 fmt::format("its node group {} has a minimum size of {}", group, least->second),
                 "Lower the minimum size."};
}

}  // namespace tightfit::cluster_autoscaler
