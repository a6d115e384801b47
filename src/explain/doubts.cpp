// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "api/workload_kind.hpp"
#include "cluster/find_pods.hpp"
#include "explain/causes.hpp"
#include "explain/pod_answer.hpp"
#include "kube/schema/object_kinds.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit {
namespace {

using schedule::Plugin;
using Needs = schedule::UnmodelledUse::Needs;

bool enables(const schedule::Profile& profile, Plugin plugin) {
  return schedule::has_filter(profile, plugin) ||
         schedule::score_weight(profile, plugin).has_value();
}

// Whether Services matter for the default topology spread of the pod. If it has a controller, its
// Services select the same pods as the controller, so they change nothing.
bool needs_services(const Placement& placement) {
  const schedule::Profile& profile = *placement.profile;
  const schedule::Pod& pod = placement.asked;
  const bool has_defaults = enables(profile, Plugin::kPodTopologySpread) &&
                            (profile.spread.system || !profile.spread.constraints.empty());
  if (profile.protects_replicas && !pod.labels.empty() && !pod.controller &&
      may_count_by_services(pod)) {
    return true;
  }
  return (has_defaults || !profile.replica_limits.empty()) && pod.spread_constraints.empty() &&
         !pod.labels.empty() && !pod.controller;
}

// Whether the cluster has pods of a Deployment.
bool has_pods(const Snapshot& snapshot, const SnapshotPod& deployment) {
  return std::any_of(snapshot.pods.begin(), snapshot.pods.end(), [&](const SnapshotPod& pod) {
    return pod.state == PodState::kBound && workload_name(pod) == workload_name(deployment);
  });
}

// Whether a rule of the pod counts only pods of its own template, by matchLabelKeys.
bool counts_own_template(const schedule::Pod& pod) {
  const auto counts = [](const std::optional<schedule::LabelSelector>& selector) {
    return selector &&
           std::any_of(selector->match_expressions.begin(), selector->match_expressions.end(),
                       [](const auto& each) { return is_hash_label(each.key); });
  };
  const auto any = [&](const auto& terms) {
    return std::any_of(terms.begin(), terms.end(),
                       [&](const auto& term) { return counts(term.label_selector); });
  };
  return any(pod.spread_constraints) || any(pod.pod_affinity.required) ||
         any(pod.pod_anti_affinity.required);
}

// The kind of the pod's controller, if PodTopologySpread needs it and the input has no such
// objects.
std::string missing_controller(const Snapshot& snapshot, const Placement& placement) {
  const schedule::Pod& pod = placement.asked;
  if (!pod.controller || !pod.spread_constraints.empty()) return "";
  // The ReplicaSet of a new Deployment is not there yet, and will be what the Deployment says.
  if (has_replica_sets(placement.pod->workload_kind) && !has_pods(snapshot, *placement.pod)) {
    return "";
  }
  const KindsPresent& present = snapshot.present;
  const std::string& kind = pod.controller->kind;
  const bool missing = (kind == "ReplicaSet" && !present.replica_sets) ||
                       (kind == "StatefulSet" && !present.stateful_sets) ||
                       (kind == "ReplicationController" && !present.replication_controllers);
  return missing ? kind : "";
}

bool chooses_namespaces(const schedule::PodAffinityTerm& term) {
  return term.namespace_selector && *term.namespace_selector != schedule::LabelSelector();
}

bool chooses_namespaces(const schedule::PodAffinity& affinity) {
  return std::any_of(affinity.required.begin(), affinity.required.end(),
                     [](const auto& term) { return chooses_namespaces(term); }) ||
         std::any_of(affinity.preferred.begin(), affinity.preferred.end(),
                     [](const auto& preferred) { return chooses_namespaces(preferred.term); });
}

// Whether an affinity term of any pod selects namespaces by their labels.
bool needs_namespaces(const schedule::Cluster& cluster, const Placement& placement) {
  if (!enables(*placement.profile, Plugin::kInterPodAffinity)) return false;
  const schedule::Pod& pod = placement.asked;
  if (chooses_namespaces(pod.pod_affinity) || chooses_namespaces(pod.pod_anti_affinity))
    return true;
  const schedule::PodFacts& facts = cluster.facts();
  for (schedule::TermId id = 0; id < facts.term_count(); ++id) {
    const schedule::Selector& selector = facts.term(id).namespace_selector;
    if (!selector.selects_nothing() && !selector.is_empty()) return true;
  }
  return false;
}

// Patch releases of 1.35 and 1.36 differ in what a namespaceSelector selects that only excludes.
bool only_excludes_namespaces(const schedule::PodAffinity& affinity) {
  const auto excludes = [](const schedule::PodAffinityTerm& term) {
    return chooses_namespaces(term) && selector_problem(*term.namespace_selector).empty() &&
           selects(*term.namespace_selector, {});
  };
  return std::any_of(affinity.required.begin(), affinity.required.end(), excludes) ||
         std::any_of(affinity.preferred.begin(), affinity.preferred.end(),
                     [&](const auto& preferred) { return excludes(preferred.term); });
}

// Whether default constraints keep pods from nodes, and not only score them.
bool spreads_hard(const schedule::Profile& profile) {
  const auto& constraints = profile.spread.constraints;
  return !profile.spread.system &&
         std::any_of(constraints.begin(), constraints.end(),
                     [](const auto& constraint) { return constraint.do_not_schedule; });
}

// Extenders are asked about all pods, or about those that request what they manage.
void add_extenders(const Placement& placement, std::vector<Doubt>& doubts) {
  const std::vector<schedule::ScalarAmount>& requested = placement.asked.filter_request.scalars;
  for (const schedule::Extender& extender : placement.profile->extenders) {
    const std::vector<std::string>& managed = extender.managed_resources;
    const bool asked =
        managed.empty() || std::any_of(requested.begin(), requested.end(), [&](const auto& scalar) {
          return std::find(managed.begin(), managed.end(), scalar.name) != managed.end();
        });
    if (asked) doubts.push_back({DoubtKind::kPlugin, "extender " + extender.url, true});
  }
}

// The CSI driver of the claim's volume, or "".
std::string_view driver_of(const schedule::Volumes& volumes,
                           const schedule::PersistentVolumeClaim& claim) {
  if (const auto* const volume = volumes.volume(claim.volume_name)) return volume->csi_driver;
  const auto* const storage_class = volumes.storage_class(claim.storage_class);
  return storage_class != nullptr ? std::string_view(storage_class->provisioner) : "";
}

// Whether the node where the pod would go limits how many volumes the driver attaches.
bool is_limited(const schedule::Cluster& cluster, const Placement& placement,
                std::string_view driver) {
  if (!placement.placed() || !enables(*placement.profile, Plugin::kNodeVolumeLimits)) return false;
  const std::string_view name = cluster.node_name(placement.decision.node);
  const schedule::CsiNode* const node = cluster.volumes().csi_node(name);
  return node != nullptr &&
         std::any_of(node->drivers.begin(), node->drivers.end(),
                     [&](const auto& each) { return each.name == driver && each.volumes; });
}

// Adds what the volumes of the pod's claims depend on but the input does not have.
void add_volume_doubts(const schedule::Cluster& cluster, const Placement& placement,
                       std::vector<Doubt>& doubts) {
  const schedule::Pod& pod = placement.asked;
  const schedule::Volumes& volumes = cluster.volumes();
  const schedule::Storage::Unknown& unknown = volumes.objects().unknown;
  const auto add = [&](DoubtKind kind, std::string what) {
    const bool known = std::any_of(doubts.begin(), doubts.end(),
                                   [&](const Doubt& doubt) { return doubt.what == what; });
    if (!known) doubts.push_back({kind, std::move(what), true});
  };
  const auto add_missing = [&](bool missing, const char* kind) {
    if (missing) add(DoubtKind::kMissingKind, kind);
  };
  const bool binds = enables(*placement.profile, Plugin::kVolumeBinding);
  for (const schedule::PodClaim& each : pod.claims) {
    const auto* const claim = volumes.claim(pod.namespace_name, each.name);
    if (claim == nullptr) continue;
    add_missing(unknown.csi_nodes && enables(*placement.profile, Plugin::kNodeVolumeLimits),
                "CSINodes");
    if (!binds) continue;
    add_missing(unknown.volumes, "PersistentVolumes");
    add_missing(unknown.attachments && is_limited(cluster, placement, driver_of(volumes, *claim)),
                "VolumeAttachments");
    if (claim->bound) {
      const auto* const volume = volumes.volume(claim->volume_name);
      // Its driver uses other labels than those that the volume has.
      if (volume != nullptr && !volume->in_tree_plugin.empty() && volume->node_affinity) {
        add(DoubtKind::kVolumes,
            "persistentVolumeClaim " + each.name + " of the plugin " + volume->in_tree_plugin);
      }
      continue;
    }
    add_missing(unknown.classes && !claim->storage_class.empty(), "StorageClasses");
    const auto* const storage_class = volumes.storage_class(claim->storage_class);
    if (storage_class == nullptr) continue;
    const auto* const driver = volumes.csi_driver(storage_class->provisioner);
    add_missing(unknown.capacities && driver != nullptr && driver->tracks_capacity,
                "CSIStorageCapacities");
  }
}

// From 1.38 on kube-scheduler preempts for a deferred resize, which is not simulated. Its victims
// may leave more room than the resize takes.
void add_resize_doubts(const SnapshotCluster& cluster, const Placement& placement,
                       std::vector<Doubt>& doubts) {
  const schedule::Profile& profile = *placement.profile;
  if (profile.semantics < Semantics::k138 || placement.placed()) return;
  const schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::Account& account = placement.account;
  for (const SnapshotPod& pod : cluster.snapshot().pods) {
    if (pending_resize(pod) == nullptr || resize_is_infeasible(pod.pod) || pod.never_preempts) {
      continue;
    }
    const auto is_on_its_node = [&](const schedule::RefusedNode& refused) {
      return scheduled.node_name(refused.node) == pod.node_name &&
             account.refusals[refused.refusal].verdict.code == schedule::Code::kUnschedulable;
    };
    const auto refused = std::ranges::find_if(account.refused, is_on_its_node);
    const bool is_asked =
        pod.namespace_name == placement.asked.namespace_name && pod.name == placement.asked.name;
    if (refused == account.refused.end() || is_asked) continue;
    if (std::ranges::any_of(scheduled.node(refused->node).pods, [&](schedule::PodId other) {
          return scheduled.pods()[other].priority < pod.priority;
        })) {
      doubts.push_back({DoubtKind::kPlugin,
                        "preemption for the resize of " + pod.namespace_name + "/" + pod.name,
                        false, true});
      return;
    }
  }
}

}  // namespace

Caveat Doubt::caveat() const {
  Caveat made{CaveatKind::kNotSimulated, what,
              kMayDiffer | (refuses ? kMayBeWorse : 0) | (admits ? kMayBeBetter : 0)};
  if (kind == DoubtKind::kMissingKind) made.kind = CaveatKind::kNotInInput;
  if (kind == DoubtKind::kPodGroup) made.kind = CaveatKind::kPodGroup;
  if (kind == DoubtKind::kSampling) made.kind = CaveatKind::kSampling;
  return made;
}

std::vector<Doubt> find_doubts(const SnapshotCluster& cluster, const Placement& placement) {
  std::vector<Doubt> doubts;
  const schedule::Profile& profile = *placement.profile;
  for (const schedule::UnmodelledUse& use : placement.asked.unmodelled) {
    if (use.plugin == "DefaultPreemption") {  // a PriorityClass
      // If it does not exist, the pod is refused.
      const SnapshotPod& pod = *placement.pod;
      const bool refuses =
          pod.is_new && !cluster.snapshot().used_priority_classes.contains(pod.priority_class);
      const bool admits = !placement.placed() && profile.preemption.enabled;
      if (refuses || admits)
        doubts.push_back({DoubtKind::kMissingObject, use.what, refuses, admits});
      continue;
    }
    const auto plugin = schedule::parse_plugin(use.plugin);
    if (plugin && !enables(profile, *plugin)) continue;
    const bool known = std::any_of(doubts.begin(), doubts.end(),
                                   [&](const Doubt& doubt) { return doubt.what == use.what; });
    DoubtKind kind = plugin ? DoubtKind::kVolumes : DoubtKind::kPlugin;
    if (use.plugin == "GangScheduling") kind = DoubtKind::kPodGroup;
    if (use.needs == Needs::kClaim) kind = DoubtKind::kClaim;
    if (plugin == Plugin::kDynamicResources) kind = DoubtKind::kDevices;
    if (plugin == Plugin::kNodeResourcesFit) kind = DoubtKind::kMissingObject;  // a RuntimeClass
    if (use.needs == Needs::kKind) kind = DoubtKind::kMissingKind;
    if (!known) doubts.push_back({kind, use.what, true});
  }
  add_device_doubts(cluster.snapshot(), placement, doubts);
  add_volume_doubts(cluster.scheduled(), placement, doubts);
  for (const std::string& name : profile.unmodelled) {
    doubts.push_back({DoubtKind::kPlugin, name, true});
  }
  add_extenders(placement, doubts);
  add_resize_doubts(cluster, placement, doubts);
  if (profile.semantics < Semantics::k137 && enables(profile, Plugin::kInterPodAffinity) &&
      (only_excludes_namespaces(placement.asked.pod_affinity) ||
       only_excludes_namespaces(placement.asked.pod_anti_affinity))) {
    doubts.push_back({DoubtKind::kPlugin,
                      "the patch version, which decides what its namespaceSelector selects", true,
                      true});
  }

  const std::size_t nodes = cluster.scheduled().node_count();
  const KindsPresent& present = cluster.snapshot().present;
  if (!present.services && placement.account.feasible.size() != 1 && needs_services(placement)) {
    doubts.push_back({DoubtKind::kMissingKind, "Services", spreads_hard(profile)});
  }
  // If the input has only nodes and pods, the pods' labels are used instead.
  if (present.services) {
    const std::string kind = missing_controller(cluster.snapshot(), placement);
    if (!kind.empty()) {
      doubts.push_back({DoubtKind::kMissingKind, kind + "s", spreads_hard(profile)});
    }
  }
  if (!present.replica_sets && has_replica_sets(placement.pod->workload_kind) &&
      counts_own_template(placement.asked) && has_pods(cluster.snapshot(), *placement.pod)) {
    doubts.push_back({DoubtKind::kMissingKind, "ReplicaSets", true, true});
  }
  if (!present.namespaces && needs_namespaces(cluster.scheduled(), placement)) {
    const auto& wanted = placement.asked.pod_affinity.required;
    doubts.push_back({DoubtKind::kMissingKind, "labels of Namespaces", true,
                      std::any_of(wanted.begin(), wanted.end(),
                                  [](const auto& term) { return chooses_namespaces(term); })});
  }
  const schedule::Account& account = placement.account;
  const bool is_nominated = account.nominated && !account.nominated->refusal;
  const bool stopped = account.visited > 0 && account.visited < nodes &&
                       account.narrowed_by.empty() && !is_nominated;
  if (placement.placed() && stopped) doubts.push_back({DoubtKind::kSampling, ""});
  return doubts;
}

}  // namespace tightfit
