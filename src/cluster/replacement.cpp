// SPDX-License-Identifier: Apache-2.0
#include "cluster/replacement.hpp"

#include <utility>
#include <vector>

#include "api/pod_request.hpp"

namespace tightfit {
namespace {

// Lets the pod go only where a volume like that of the claim can be created.
void require_new_volume(const schedule::PersistentVolumeClaim& claim,
                        const schedule::Volumes& volumes, schedule::Pod& pod) {
  const schedule::StorageClass* const storage_class = volumes.storage_class(claim.storage_class);
  if (storage_class == nullptr) return;
  std::vector<schedule::NodeSelectorTerm> terms;
  terms.reserve(storage_class->allowed_topologies.size());
  for (const auto& topology : storage_class->allowed_topologies) terms.push_back({topology, {}});
  if (!terms.empty()) pod.volume_node_selectors.push_back(std::exchange(terms, {}));

  const schedule::CsiDriver* const driver = volumes.csi_driver(storage_class->provisioner);
  if (driver == nullptr || !driver->tracks_capacity || volumes.objects().unknown.capacities) return;
  for (const schedule::StorageCapacity& each : volumes.objects().capacities) {
    const std::int64_t largest = each.largest_volume > 0 ? each.largest_volume : each.capacity;
    if (each.storage_class != claim.storage_class || !each.nodes || largest < claim.request) {
      continue;
    }
    auto& wanted = terms.emplace_back().match_expressions = each.nodes->match_expressions;
    for (const auto& [key, value] : each.nodes->match_labels) {
      wanted.push_back({key, schedule::SelectorOperator::kIn, {value}});
    }
    if (wanted.empty()) return;  // all nodes reach it
  }
  pod.volume_node_selectors.push_back(std::move(terms));
}

}  // namespace

PodFate fate_of(const SnapshotPod& pod) {
  if (belongs_to_node(pod)) return PodFate::kStays;
  if (!pod.controller) return PodFate::kDeleted;
  const bool at_once =
      is_owned_by_built_in(pod, "ReplicaSet") || is_owned_by_built_in(pod, "ReplicationController");
  if (at_once && pod.terminating) return PodFate::kReplaced;
  if (pod.pinned) return PodFate::kStays;
  return at_once ? PodFate::kRecreated : PodFate::kRecreatedLater;
}

schedule::Pod moved_pod(const schedule::Pod& pod) {
  schedule::Pod moved = pod;
  moved.node_name = moved.nominated_node_name = "";
  return moved;
}

const schedule::Pod& as_moved(const schedule::Pod& pod, std::optional<schedule::Pod>& copy) {
  return pod.node_name.empty() && pod.nominated_node_name.empty() ? pod
                                                                  : copy.emplace(moved_pod(pod));
}

std::optional<Pod> defaulted_resources(const Snapshot& snapshot, const SnapshotPod& pod) {
  std::optional<Pod> spec;
  for (const LimitRange& range : snapshot.limit_ranges) {
    if (pod.is_new || range.namespace_name != pod.namespace_name) continue;
    if (!spec) spec.emplace(pod.pod).status = {};
    set_default_requests(*spec, snapshot.semantics, range.requests, range.limits);
  }
  return spec;
}

schedule::Pod replacement_pod(const Snapshot& snapshot, const SnapshotPod& pod,
                              const schedule::Volumes& volumes) {
  schedule::Pod next = moved_pod(pod);
  next.terminating = next.preempted = false;
  next.start_time = 0;
  next.membership.created = schedule::Membership::kJustNow;
  if (const auto spec = defaulted_resources(snapshot, pod)) {
    set_requests(*spec, snapshot.semantics, next);
  } else if (!(pod.node_request == pod.filter_request)) {
    // The status counts while a pod is resized in place, but a new pod has none.
    Pod fresh = pod.pod;
    fresh.status = {};
    set_requests(fresh, snapshot.semantics, next);
  }
  std::erase_if(next.claims, [&](const schedule::PodClaim& each) {
    if (!each.ephemeral) {
      return pod.state == PodState::kBound && lacks_volume(volumes, pod.namespace_name, each.name);
    }
    const auto* const old = volumes.claim(pod.namespace_name, each.name);
    if (old != nullptr) require_new_volume(*old, volumes, next);
    return true;
  });
  return next;
}

bool lacks_volume(const schedule::Volumes& volumes, std::string_view namespace_name,
                  std::string_view claim) {
  const auto* const found = volumes.claim(namespace_name, claim);
  return found == nullptr || (!found->lost && volumes.volume(found->volume_name) == nullptr);
}

Attachment attachment_of(const schedule::Volumes& volumes, std::string_view namespace_name,
                         std::string_view claim) {
  using enum Attachment;
  const auto* const found = volumes.claim(namespace_name, claim);
  if (found == nullptr) return kAnyNodes;
  const schedule::PersistentVolume* const own = volumes.volume(found->volume_name);
  if (schedule::is_for_many_nodes(own != nullptr ? own->access_modes : found->access_modes)) {
    return kAnyNodes;
  }
  // Missing volumes and classes have caveats of their own.
  const auto* const made_by = found->bound ? nullptr : volumes.storage_class(found->storage_class);
  if (own == nullptr && made_by == nullptr) return kAnyNodes;
  const auto* const like = own != nullptr ? own : volumes.example_of(found->storage_class);
  std::string_view name =
      own == nullptr && provisions(*made_by) ? made_by->provisioner : std::string_view();
  if (like != nullptr) name = like->csi_driver.empty() ? like->in_tree_plugin : like->csi_driver;

  const schedule::CsiDriver* const driver = volumes.csi_driver(name);
  if (driver != nullptr && driver->attaches) return *driver->attaches ? kOneNode : kAnyNodes;
  const schedule::Storage& storage = volumes.objects();
  if (std::ranges::any_of(storage.attachments, [&](const auto& each) {
        return each.attacher == name || (own != nullptr && each.volume_name == own->name);
      })) {
    return kOneNode;
  }
  if (name.empty() || name == "kubernetes.io/azure-file" ||
      name == "kubernetes.io/portworx-volume") {
    return kAnyNodes;
  }
  // The other former plugins attach, and so does a CSI driver without a CSIDriver.
  const bool lacks_object = like != nullptr && driver == nullptr && !storage.csi_drivers.empty();
  return name.starts_with("kubernetes.io/") || lacks_object ? kOneNode : kUnknown;
}

bool lacks_attach_required(const schedule::Volumes& volumes) {
  return std::ranges::any_of(volumes.objects().csi_drivers,
                             [](const auto& driver) { return !driver.attaches.has_value(); });
}

bool add_own_claims(const SnapshotPod& set, std::int64_t place, const schedule::Volumes& volumes,
                    schedule::Pod& pod) {
  bool has_any = false;
  for (const ClaimTemplate& each : set.claim_templates) {
    const schedule::PodClaim own{claim_name(set, each, place), false};
    const auto* const claim = volumes.claim(set.namespace_name, own.name);
    if (claim == nullptr || (claim->bound && lacks_volume(volumes, set.namespace_name, own.name))) {
      continue;
    }
    has_any = true;
    if (std::ranges::count(pod.claims, own) == 0) pod.claims.push_back(own);
    std::erase(pod.unmodelled,
               schedule::UnmodelledUse{"VolumeBinding", "volumeClaimTemplate " + each.name});
  }
  return has_any;
}

bool provisions(const schedule::StorageClass& storage_class) {
  const std::string& provisioner = storage_class.provisioner;
  return !provisioner.empty() && provisioner != "kubernetes.io/no-provisioner";
}

void pin_to_node(schedule::Pod& pod, const std::string& node) {
  schedule::NodeSelectorTerm own;
  own.match_fields = {{"metadata.name", schedule::SelectorOperator::kIn, {node}}};
  pod.node_affinity.required = {std::move(own)};
}

std::string_view pinned_node(const schedule::Pod& pod) {
  const auto& terms = pod.node_affinity.required;
  if (!terms || terms->size() != 1 || terms->front().match_fields.size() != 1) return {};
  const schedule::SelectorRequirement& field = terms->front().match_fields.front();
  if (field.op != schedule::SelectorOperator::kIn || field.values.size() != 1) return {};
  return field.values.front();
}

}  // namespace tightfit
