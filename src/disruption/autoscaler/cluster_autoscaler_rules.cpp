// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/cluster_autoscaler_rules.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <functional>
#include <iterator>
#include <span>
#include <utility>

#include "base/time.hpp"
#include "cluster/placeholders.hpp"
#include "cluster/protection.hpp"
#include "cluster/taints.hpp"
#include "core/arithmetic.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "schedule/device_model.hpp"

namespace tightfit::cluster_autoscaler {
namespace {

// The minor versions that brought these rules.
constexpr int kSystemPodTimeout = 33;
constexpr int kDeviceUtilization = 35;
constexpr int kOnCompletion = 36;

bool is_of_daemon_set(const SnapshotPod& pod) {
  return is_owned_by(pod, "DaemonSet") || value_at(pod.annotations, kDaemonSetPod) == "true";
}

// Whether the pod should have ended long ago, and so counts for nothing. `now`: seconds since 1970.
bool is_long_terminating(const SnapshotPod& pod, std::int64_t now) {
  constexpr std::int64_t kExtraSeconds = 30;
  return pod.deletion_time > 0 && now - pod.deletion_time - kExtraSeconds > pod.grace_seconds;
}

// Whether a node at exactly the threshold may go.
bool includes_threshold(const NodeAutoscaling& autoscaling) {
  return autoscaling.is_at_least(34, 3) ||
         (autoscaling.minor_version == 33 && autoscaling.is_at_least(33, 4));
}

std::string or_annotate(std::string_view first) {
  return fmt::format("{}, or annotate the pod with {}=true.", first, kSafeToEvict);
}

std::optional<Blocker> check_replicas(const ScaleDownFacts& facts, const SnapshotPod& pod) {
  const ClusterAutoscalerFlags& flags = facts.autoscaling.flags;
  if (!pod.controller || !flags.skip_custom_controllers) return std::nullopt;
  const auto& [version, kind, name] = *pod.controller;
  const auto lost = [&] {
    return Blocker{&keep::kControllerNotFound, &pod,
                   fmt::format("belongs to {} {}, which is not in the input", pod.controller->kind,
                               pod.controller->name),
                   "If its controller is gone, delete the pod."};
  };
  const auto& unscaled = facts.snapshot.unscaled_controllers;
  if (const auto all = unscaled.find(kind); all != unscaled.end() && is_built_in(*pod.controller)) {
    if (all->second.contains(pod.namespace_name + "/" + name)) return std::nullopt;
    return lost();
  }
  const KindsPresent& present = facts.snapshot.present;
  const bool is_listed = (kind == "ReplicaSet" && present.replica_sets) ||
                         (kind == "StatefulSet" && present.stateful_sets) ||
                         (kind == "ReplicationController" && present.replication_controllers);
  if (!is_listed || (version != "apps/v1" && version != "v1")) return std::nullopt;
  const Workload* const workload = facts.workloads.controller_of(pod);
  if (workload == nullptr) return lost();
  if (kind == "StatefulSet" || workload->replicas.value_or(1) >= flags.min_replica_count) {
    return std::nullopt;
  }
  return Blocker{&keep::kMinReplicasReached, &pod,
                 fmt::format("belongs to {} {}, which has fewer than {} replicas", kind, name,
                             flags.min_replica_count),
                 "Add replicas, or lower --min-replica-count."};
}

std::optional<Blocker> check_controller(const ClusterAutoscalerFlags& flags,
                                        const SnapshotPod& pod) {
  if (!pod.controller) {
    return Blocker{&keep::kNotReplicated, &pod, "has no controller",
                   or_annotate("Run it in a Deployment or Job") +
                       " With the annotation, the pod is deleted for good."};
  }
  const std::string& kind = pod.controller->kind;
  if (!flags.skip_custom_controllers || kind == "ReplicaSet" || kind == "StatefulSet" ||
      kind == "Job" || kind == "ReplicationController") {
    return std::nullopt;
  }
  return Blocker{&keep::kCustomController, &pod,
                 fmt::format("has a custom controller of kind {}", kind),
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
    if (value_at(pod.annotations, kSafeToEvict) == "false") {
      message += "; after that time, its annotation does not protect it either";
    }
  }
  return Blocker{&keep::kUnmovableKubeSystemPod, &pod, std::move(message),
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
  return Blocker{&keep::kLocalStorageRequested, &pod, std::move(first),
                 fmt::format("If the data may be lost, annotate the pod{} with {}={}.",
                             pod.controller ? " template" : "", kSafeToEvictVolumes, all)};
}

// Returns the label by which the provider marks a node with GPUs, or "".
std::string_view accelerator_label(const SnapshotNode& node) {
  for (const std::string_view key :
       {"k8s.amazonaws.com/accelerator", "cloud.google.com/gke-accelerator",
        "kubernetes.azure.com/accelerator"}) {
    if (!value_at(node.labels, key).empty()) return key;
  }
  return "";
}

// The extended resource by which a node with GPUs is measured; "" for other nodes.
std::string_view gpu_resource(const NodeAutoscaling& autoscaling, const SnapshotNode& node) {
  for (const std::string_view resource : {"nvidia.com/gpu", "habana.ai/gaudi", "gpu.intel.com/xe",
                                          "amd.com/gpu", "microsoft.com/directx"}) {
    if (amount_of(node.allocatable, resource) <= 0) continue;
    if (resource != "amd.com/gpu" || autoscaling.is_at_least(34, 3)) return resource;
  }
  return accelerator_label(node).empty() ? "" : "nvidia.com/gpu";
}

// The places of the node's own ResourceSlices, those of one pool together.
std::span<const std::uint32_t> slices_of(const schedule::Devices* devices, std::string_view node) {
  if (devices == nullptr) return {};
  const auto own = devices->slices_of_node.find(node);
  if (own == devices->slices_of_node.end()) return {};
  return own->second;
}

// Of the node's fullest pool; nothing if it has no ResourceSlice.
std::optional<NodeUtilization> device_utilization(const schedule::DeviceUse& use,
                                                  std::string_view node) {
  struct Count {
    double all = 0;
    double used = 0;
  };
  std::map<std::uint32_t, Count> pools;  // by their first slice
  for (const std::uint32_t place : slices_of(use.objects(), node)) {
    const schedule::ResourceSlice& slice = use.objects()->slices[place];
    Count& count = pools[slice.pool_begin];
    for (schedule::DeviceId id = slice.begin; id < slice.end; ++id) {
      const schedule::Device& device = use.objects()->devices[id];
      if (!device.counts) continue;
      ++count.all;
      if (use.tally().users[device.first] > 0) ++count.used;
    }
  }
  std::optional<NodeUtilization> fullest;
  for (const auto& [first, count] : pools) {
    const double share = count.all > 0 ? count.used / count.all : 0;
    if (fullest && share <= fullest->share) continue;
    const schedule::ResourceSlice& slice = use.objects()->slices[first];
    fullest = {fmt::format("{}/{}", slice.driver, slice.pool),
               share,
               false,
               0,
               true,
               static_cast<std::int64_t>(count.all)};
  }
  return fullest;
}

void doubt_devices(const ScaleDownFacts& facts, const SnapshotNode& node, const NodePods& pods,
                   RuleFindings& found) {
  const schedule::Devices* const devices = facts.snapshot.surroundings.devices.get();
  const auto has_claims = [](const SnapshotPod* pod) { return !pod->resource_claims.empty(); };
  if (devices == nullptr && std::ranges::any_of(pods, has_claims)) {
    found.doubts.emplace_back(
        "a node with ResourceSlices is measured by its devices, which the input lacks");
  }
  if (devices == nullptr) return;
  for (const std::uint32_t place : slices_of(devices, node.name)) {
    for (auto id = devices->slices[place].begin; id < devices->slices[place].end; ++id) {
      if (devices->devices[id].form != schedule::DeviceForm::kPartition) continue;
      found.doubts.emplace_back("partitions of devices count as whole ones for the utilization");
      return;
    }
  }
}

// Pods that a flag ignores make the node smaller instead.
bool is_ignored(const ClusterAutoscalerFlags& flags, const SnapshotPod& pod) {
  return (flags.ignore_daemon_sets && is_of_daemon_set(pod)) ||
         (flags.ignore_mirror_pods && is_static(pod));
}

bool has_ended(const NodeAutoscaling& autoscaling, const SnapshotPod& pod) {
  return pod.terminating && is_long_terminating(pod, autoscaling.now);
}

// The utilization of a node that is not measured by its ResourceSlices.
NodeUtilization requested_share(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                                const NodePods& pods) {
  const ClusterAutoscalerFlags& flags = autoscaling.flags;
  const std::string_view gpu = gpu_resource(autoscaling, node);
  const auto of = [&](std::string_view resource, auto amount_in) {
    double requested = 0;
    std::int64_t whole = amount_in(node.allocatable);
    for (const SnapshotPod* pod : pods) {
      if (is_ignored(flags, *pod)) {
        whole = saturating_subtract(whole, amount_in(pod->node_request));
      } else if (!has_ended(autoscaling, *pod)) {
        requested += static_cast<double>(amount_in(pod->node_request));
      }
    }
    return NodeUtilization{std::string(resource),
                           whole > 0 ? requested / static_cast<double>(whole) : 0,
                           !gpu.empty(),
                           gpu.empty() ? flags.threshold : flags.gpu_threshold,
                           false,
                           whole};
  };
  if (!gpu.empty()) return of(gpu, [&](const auto& amounts) { return amount_of(amounts, gpu); });
  const NodeUtilization cpu = of(kCpu, std::mem_fn(&schedule::Resources::milli_cpu));
  const NodeUtilization memory = of(kMemory, std::mem_fn(&schedule::Resources::memory));
  return cpu.share > memory.share ? cpu : memory;
}

// Tries the flags that ignore pods: each alone, then both.
void try_ignoring(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                  const NodePods& pods, ThresholdCause& cause) {
  for (const auto& [daemon_sets, mirror_pods] :
       {std::pair(true, false), std::pair(false, true), std::pair(true, true)}) {
    NodeAutoscaling changed = autoscaling;
    changed.flags.ignore_daemon_sets |= daemon_sets;
    changed.flags.ignore_mirror_pods |= mirror_pods;
    NodeUtilization then = requested_share(changed, node, pods);
    then.threshold = cause.used.threshold;
    if (!is_underutilized(autoscaling, then)) continue;
    if (daemon_sets) cause.flags.emplace_back("--ignore-daemonsets-utilization");
    if (mirror_pods) cause.flags.emplace_back("--ignore-mirror-pods-utilization");
    cause.with_flags = then.share;
    return;
  }
}

bool is_cluster_unhealthy(const ScaleDownFacts& facts) {
  return is_unhealthy(facts.autoscaling.flags, facts.unready_nodes(),
                      std::ssize(facts.snapshot.nodes));
}

class Rules final : public AutoscalerRules {
 public:
  std::vector<Blocker> check_node(const ScaleDownFacts& facts, const SnapshotNode& node,
                                  bool is_empty) const override;
  std::vector<Blocker> check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod,
                                 std::int64_t started, bool must_move) const override;
  RuleFindings check(const ScaleDownFacts& facts, const SnapshotNode& node,
                     const NodePods& pods) const override;

  bool sees(const ScaleDownFacts& facts, const schedule::Pod& pod) const override {
    return !facts.autoscaling.flags.ignores(pod);
  }
  bool moves(const ScaleDownFacts& facts, const SnapshotPod& pod) const override {
    return !is_static(pod) && !is_of_daemon_set(pod) &&
           !is_long_terminating(pod, facts.autoscaling.now);
  }
  bool takes_moved_pods(const ScaleDownFacts& /*facts*/, const SnapshotNode& node) const override {
    return !is_out_of_service(node) && !has_taint(node, kToBeDeletedTaint);
  }
  std::optional<GroupMinimum> minimum_of(const ScaleDownFacts& facts,
                                         const SnapshotNode& node) const override {
    const auto& sizes = facts.autoscaling.flags.min_sizes;
    const auto least = sizes.find(node_group(node));
    if (least == sizes.end()) return std::nullopt;
    return GroupMinimum{node_group(node), least->second};
  }
  Caveats assumed_flags(const NodeAutoscaling& autoscaling) const override {
    return autoscaling.caveats;
  }

  std::vector<std::string> troubles(const ScaleDownFacts& facts) const override {
    struct Health {
      std::int64_t nodes = 0;
      std::int64_t unready = 0;
      const SnapshotNode* example = nullptr;
    };
    const bool halts = is_cluster_unhealthy(facts);
    if (facts.unready_nodes() == 0) return {};
    std::vector<const SnapshotNode*> nodes;
    nodes.reserve(facts.snapshot.nodes.size());
    for (const SnapshotNode& node : facts.snapshot.nodes) nodes.push_back(&node);
    const std::vector<std::string> names = name_groups(facts.snapshot, nodes);
    std::map<std::string, Health> groups;
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      const SnapshotNode& node = *nodes[i];
      if (!halts && (names[i].empty() || !facts.autoscaling.of(node).has_threshold)) continue;
      Health& group = groups[halts ? "" : names[i]];
      ++group.nodes;
      if (counts_as_unready(facts, node) && ++group.unready == 1) group.example = &node;
    }
    std::vector<std::string> found;
    for (const auto& [name, group] : groups) {
      if (!is_unhealthy(facts.autoscaling.flags, group.unready, group.nodes)) continue;
      found.push_back(fmt::format(
          "cluster-autoscaler {} while it counts {} of {} nodes as unready; for example, {} {}",
          halts ? "adds and removes no node" : fmt::format("adds no node to the group {}", name),
          group.unready, group.nodes, group.example->name, unready_cause(facts, *group.example)));
    }
    return found;
  }
};

}  // namespace

const AutoscalerRules& rules() {
  static const Rules kRules;
  return kRules;
}

std::string unready_cause(const ScaleDownFacts& facts, const SnapshotNode& node) {
  if (node.not_ready) return "is not ready";
  for (const schedule::Taint& taint : node.taints) {
    if (is_startup_taint(taint.key)) return "has the startup taint " + taint.key;
  }
  const std::string_view label = accelerator_label(node);
  if (label.empty() || amount_of(node.allocatable, gpu_resource(facts.autoscaling, node)) > 0 ||
      facts.snapshot.lacks_devices ||
      !slices_of(facts.snapshot.surroundings.devices.get(), node.name).empty()) {
    return "";
  }
  return fmt::format("has the label {}, but no allocatable nvidia.com/gpu", label);
}

bool counts_as_unready(const ScaleDownFacts& facts, const SnapshotNode& node) {
  constexpr std::int64_t kStartupSeconds = 900;
  return (node.creation_time == 0 ||
          node.creation_time + kStartupSeconds <= facts.autoscaling.now) &&
         !unready_cause(facts, node).empty();
}

bool is_unhealthy(const ClusterAutoscalerFlags& flags, std::int64_t unready, std::int64_t nodes) {
  return unready > flags.ok_unready_count &&
         static_cast<double>(unready) >
             flags.max_unready_percent / 100 * static_cast<double>(nodes);
}

bool heeds_budgets(const SnapshotPod& pod) {
  return value_at(pod.annotations, kSafeToEvict) != "true";
}

// The real one stops at the first rule that blocks. A rule that lets the pod go ends both.
std::vector<Blocker> Rules::check_pod(const ScaleDownFacts& facts, const SnapshotPod& pod,
                                      std::int64_t /*started*/, bool /*must_move*/) const {
  const NodeAutoscaling& autoscaling = facts.autoscaling;
  const ClusterAutoscalerFlags& flags = autoscaling.flags;
  std::vector<Blocker> all;
  const auto blocks = [&](std::optional<Blocker> blocker) {
    if (blocker) all.push_back(std::move(*blocker));
    return blocker.has_value();
  };
  if (is_static(pod) || is_long_terminating(pod, autoscaling.now)) return all;
  blocks(check_replicas(facts, pod));
  if (is_of_daemon_set(pod)) return all;
  const BudgetList budgets = facts.budgets.matching(pod);
  if (!heeds_budgets(pod)) {
    blocks(check_eviction(pod, budgets));
    return all;
  }
  const std::string_view safe = value_at(pod.annotations, kSafeToEvict);
  if (safe == "on-completion" && autoscaling.minor_version >= kOnCompletion) {
    all.push_back({&keep::kOnCompletion, &pod,
                   fmt::format("has the annotation {}=on-completion", kSafeToEvict),
                   "Wait until the pod has finished."});
    return all;
  }
  blocks(check_controller(flags, pod));
  if (flags.skip_system_pods && pod.namespace_name == "kube-system" && budgets.empty() &&
      !blocks(check_system_pod(autoscaling, pod))) {
    return all;
  }
  if (safe == "false") {
    all.push_back({&keep::kNotSafeToEvictAnnotation, &pod,
                   fmt::format("has the annotation {}=false", kSafeToEvict),
                   annotation_remedy(pod)});
  }
  if (flags.skip_local_storage) blocks(check_local_storage(pod));
  for (const schedule::DisruptionBudget* budget : budgets) {
    if (budget->disruptions_allowed < 1) all.push_back(budget_blocker(pod, {budget}));
  }
  if (budgets.size() > 1 || all.empty() || all.back().rule != &keep::kNotEnoughPdb) {
    blocks(check_eviction(pod, budgets));
  }
  return all;
}

std::vector<Blocker> Rules::check_node(const ScaleDownFacts& facts, const SnapshotNode& node,
                                       bool /*is_empty*/) const {
  if (is_control_plane(node)) {
    return {{&keep::kNotAutoscaled, nullptr, "it is in the control plane", ""}};
  }
  if (facts.autoscaling.is_unnamed(node)) {
    return {{&keep::kNotAutoscaled, nullptr, "it is in no node group that --nodes names", ""}};
  }
  const ClusterAutoscalerFlags& flags = facts.autoscaling.flags;
  std::vector<Blocker> blockers;
  if (!flags.scale_down_enabled) {
    blockers.push_back({&keep::kScaleDownDisabled, nullptr, "scale-down is off",
                        "Set --scale-down-enabled=true."});
  }
  if (value_at(node.annotations, kScaleDownDisabled) == "true") {
    blockers.push_back({&keep::kScaleDownDisabledAnnotation, nullptr,
                        fmt::format("it has the annotation {}=true", kScaleDownDisabled),
                        "Remove the annotation from the node."});
  }
  if (!flags.scale_down_unready && !unready_cause(facts, node).empty()) {
    blockers.push_back({&keep::kScaleDownUnreadyDisabled, nullptr,
                        "it " + unready_cause(facts, node),
                        "Repair it, or set --scale-down-unready-enabled=true."});
  }
  return blockers;
}

RuleFindings Rules::check(const ScaleDownFacts& facts, const SnapshotNode& node,
                          const NodePods& pods) const {
  const ClusterAutoscalerFlags& flags = facts.autoscaling.flags;
  RuleFindings found;
  found.being_deleted = node.terminating || has_taint(node, kToBeDeletedTaint);
  found.blockers = check_node(facts, node, false);
  if (is_control_plane(node) || facts.autoscaling.is_unnamed(node)) return found;
  if (is_cluster_unhealthy(facts)) {
    found.blockers.push_back(
        {&keep::kClusterUnhealthy, nullptr,
         fmt::format("{} of {} nodes count as unready, which stops all scaling",
                     facts.unready_nodes(), facts.snapshot.nodes.size()),
         "Repair those nodes, or raise --max-total-unready-percentage."});
  }
  if (const std::string cause = unready_cause(facts, node); !cause.empty() && !node.not_ready) {
    found.remarks.push_back(
        fmt::format("cluster-autoscaler counts the node as unready, because it {}.", cause));
  }
  for (const SnapshotPod* pod : pods) {
    std::ranges::move(check_pod(facts, *pod, pod->start_time, true),
                      std::back_inserter(found.blockers));
  }
  if (facts.autoscaling.minor_version >= kDeviceUtilization) {
    doubt_devices(facts, node, pods, found);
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
                            const NodePods& pods, const schedule::Cluster& cluster,
                            schedule::NodeId id) {
  const ClusterAutoscalerFlags& flags = autoscaling.flags;
  const std::string_view gpu = gpu_resource(autoscaling, node);
  if (autoscaling.minor_version >= kDeviceUtilization && amount_of(node.allocatable, gpu) <= 0) {
    if (auto used = device_utilization(cluster.devices(), cluster.node_name(id))) {
      used->of_gpus = !gpu.empty();
      used->threshold = gpu.empty() ? flags.threshold : flags.gpu_threshold;
      return *used;
    }
  }
  return requested_share(autoscaling, node, pods);
}

bool is_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used) {
  return used.share < used.threshold ||
         (used.share == used.threshold && includes_threshold(autoscaling));
}

Blocker not_underutilized(const NodeAutoscaling& autoscaling, const NodeUtilization& used) {
  const bool inclusive = includes_threshold(autoscaling);
  return Blocker{
      &keep::kNotUnderutilized, nullptr,
      fmt::format("pods request {:.4g}% of its {}{}, which is {} the threshold of {:.4g}%",
                  used.share * 100, used.of_devices ? "devices in " : "", used.resource,
                  inclusive ? "above" : "not below", used.threshold * 100),
      ""};
}

ThresholdCause threshold_cause(const NodeAutoscaling& autoscaling, const SnapshotNode& node,
                               const NodePods& pods, const NodeUtilization& used) {
  ThresholdCause cause;
  cause.used = used;
  cause.enough = (std::floor(used.share * 100 + 1e-9) + 1) / 100;
  if (used.of_devices) return cause;
  for (const SnapshotPod* pod : pods) {
    if (is_ignored(autoscaling.flags, *pod) || has_ended(autoscaling, *pod)) continue;
    cause.requests.emplace_back(pod, amount_of(pod->node_request, used.resource));
  }
  const auto without = [&](auto leaves) {
    NodePods rest = pods;
    std::erase_if(rest, leaves);
    NodeUtilization then = requested_share(autoscaling, node, rest);
    then.threshold = used.threshold;
    return then;
  };
  const NodeUtilization emptied = without([&](const SnapshotPod* pod) {
    return !is_of_daemon_set(*pod) && !is_ignored(autoscaling.flags, *pod);
  });
  if (emptied.share > 0 && !is_underutilized(autoscaling, emptied)) {
    cause.of_daemon_sets = emptied.share;
  }
  const auto holds_room = [](const SnapshotPod* pod) { return is_placeholder(*pod); };
  if (const NodeUtilization rest = without(holds_room); is_underutilized(autoscaling, rest)) {
    const auto first = std::ranges::find_if(pods, holds_room);
    if (first != pods.end()) cause.placeholder = *first;
    cause.without_placeholders = rest.share;
  }
  try_ignoring(autoscaling, node, pods, cause);
  return cause;
}

std::optional<Blocker> check_group(const ClusterAutoscalerFlags& flags, std::string_view group,
                                   std::int64_t size) {
  const auto least = flags.min_sizes.find(group);
  if (least == flags.min_sizes.end() || size > least->second) return std::nullopt;
  return Blocker{&keep::kNodeGroupMinSizeReached, nullptr,
                 fmt::format("its node group {} has a minimum size of {}, and a size of {}", group,
                             least->second, size),
                 fmt::format("Lower the minimum in --nodes=MIN:MAX:{} to {}.", group,
                             std::max<std::int64_t>(size - 1, 0))};
}

}  // namespace tightfit::cluster_autoscaler
