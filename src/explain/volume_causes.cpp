// SPDX-License-Identifier: Apache-2.0
// Finds the claim behind a refusal by running the plugin again with fewer of the pod's claims.
#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "cluster/replacement.hpp"
#include "explain/causes.hpp"
#include "explain/pinning.hpp"

namespace tightfit {
namespace {

using schedule::PersistentVolumeClaim;

struct ClaimSearch {
  SnapshotCluster& cluster;
  const Placement& placement;
  schedule::Plugin plugin;

  // The first claim with which, beside `with` and the earlier ones, the plugin refuses all of the
  // nodes. Null if there is none. It bisects, as a pod may have thousands.
  const PersistentVolumeClaim* first_refused(const std::vector<schedule::NodeId>& nodes,
                                             const PersistentVolumeClaim* with) const {
    const std::vector<schedule::PodClaim>& claims = placement.asked.claims;
    const auto found =
        std::partition_point(claims.begin(), claims.end(), [&](const schedule::PodClaim& last) {
          std::vector<schedule::PodClaim> some(claims.data(), &last + 1);
          if (with != nullptr) some.push_back({with->name, false});
          return admits_any(nodes, std::move(some));
        });
    if (found == claims.end()) return nullptr;
    return cluster.scheduled().volumes().claim(placement.asked.namespace_name, found->name);
  }

  bool admits_any(const std::vector<schedule::NodeId>& nodes,
                  std::vector<schedule::PodClaim> claims) const {
    schedule::Pod pod = placement.asked;
    pod.claims = std::move(claims);
    const schedule::Cycle cycle = make_cycle(cluster, *placement.profile, pod);
    const schedule::FilterPlan plan = schedule::prepare_filter(plugin, cycle);
    return plan.verdict.ok() && std::any_of(nodes.begin(), nodes.end(), [&](schedule::NodeId node) {
             return plan.filter == nullptr || plan.filter->filter(node).ok();
           });
  }
};

void name_bound_claim(const ClaimSearch& search, const PersistentVolumeClaim& claim,
                      Obstacle& obstacle) {
  schedule::Cluster& cluster = search.cluster.scheduled();
  const schedule::PersistentVolume* const volume = cluster.volumes().volume(claim.volume_name);
  if (volume == nullptr) {
    obstacle.cause =
        fmt::format("claim {} is bound to the missing volume {}", claim.name, claim.volume_name);
    obstacle.change = fmt::format("Restore PersistentVolume {}, or create claim {} again.",
                                  claim.volume_name, claim.name);
    return;
  }
  const std::string place = place_of_volume(volume);
  obstacle.cause = fmt::format("claim {} needs {}", claim.name, place);
  obstacle.change =
      fmt::format("Provide a node with {} that takes the pod, or move the data of claim {}.", place,
                  claim.name);
  if (!search.admits_any(cluster.order(), {{claim.name, false}})) {
    obstacle.cause += ", which no node has";
    return;
  }
  if (std::ranges::any_of(cluster.order(), [&](schedule::NodeId node) {
        return pinning_claim(search.cluster, search.placement.asked, node) == claim.name;
      })) {
    obstacle.change =
        fmt::format("Move the data of claim {} to a volume on another node.", claim.name);
  }
  const PersistentVolumeClaim* const other = search.first_refused(cluster.order(), &claim);
  if (other == nullptr || other == &claim) return;
  const std::string elsewhere = place_of_volume(cluster.volumes().volume(other->volume_name));
  if (elsewhere.empty()) return;
  obstacle.cause += fmt::format(", but claim {} needs {}", other->name, elsewhere);
  obstacle.change = fmt::format(
      "Move the data of claim {} or {} to a volume next to the other. volumeBindingMode: "
      "WaitForFirstConsumer keeps new volumes together.",
      claim.name, other->name);
}

void name_waiting_claim(schedule::Cluster& cluster, const PersistentVolumeClaim& claim,
                        schedule::NodeId node, Obstacle& obstacle) {
  const std::string& name = claim.storage_class;
  const schedule::StorageClass* const storage_class = cluster.volumes().storage_class(name);
  if (storage_class == nullptr) return;
  std::vector<schedule::NodeSelectorTerm> allowed;
  allowed.reserve(storage_class->allowed_topologies.size());
  for (const auto& term : storage_class->allowed_topologies) allowed.push_back({term, {}});
  schedule::Texts& texts = cluster.facts().texts();
  const Decimal bytes(false, Natural(static_cast<std::uint64_t>(claim.request)), 0);
  const std::string size = Quantity(bytes, QuantityFormat::kBinarySI).text(kDefaultSemantics);
  if (!claim.selected_node.empty() && claim.selected_node != cluster.node_name(node)) {
    obstacle.cause =
        fmt::format("claim {} is being provisioned for {}", claim.name, claim.selected_node);
    obstacle.change = fmt::format(
        "Make room on {}, or remove the annotation volume.kubernetes.io/selected-node from claim "
        "{}.",
        claim.selected_node, claim.name);
  } else if (!provisions(*storage_class)) {
    obstacle.cause =
        fmt::format("claim {} finds no free volume of class {} with {}", claim.name, name, size);
    obstacle.change =
        fmt::format("Create a PersistentVolume that matches claim {}: class {} has no provisioner.",
                    claim.name, name);
  } else if (!allowed.empty() && !schedule::RequiredNodeAffinity({}, {allowed, {}}, texts)
                                      .matches(cluster.node(node), texts)) {
    obstacle.cause =
        fmt::format("class {} of claim {} needs {}", name, claim.name, node_terms_text(allowed));
    obstacle.change = fmt::format(
        "Provide a node within allowedTopologies of StorageClass {}, or use another class.", name);
  } else {
    obstacle.cause = fmt::format("class {} has no {} free for claim {}", name, size, claim.name);
    obstacle.change =
        fmt::format("Request less in claim {}, or add storage to class {}.", claim.name, name);
  }
}

void name_volume_limit(const schedule::Volumes& volumes, const PersistentVolumeClaim& claim,
                       std::string_view node, Obstacle& obstacle) {
  std::string_view driver;
  if (const auto* const own = volumes.storage_class(claim.storage_class)) driver = own->provisioner;
  if (const auto* const volume = volumes.volume(claim.volume_name)) driver = volume->csi_driver;
  obstacle.cause = fmt::format("cannot attach claim {}", claim.name);
  obstacle.change = fmt::format("Provide a node whose CSI driver can attach claim {}.", claim.name);
  const schedule::CsiNode* const csi_node = volumes.csi_node(node);
  if (csi_node == nullptr) return;
  for (const schedule::CsiNode::Driver& each : csi_node->drivers) {
    if (each.name != driver || !each.volumes) continue;
    obstacle.cause += fmt::format(": the limit of {} is {}", driver, *each.volumes);
  }
}

}  // namespace

std::string place_of_volume(const schedule::PersistentVolume* volume) {
  if (volume == nullptr) return "";
  if (volume->node_affinity) return node_terms_text(*volume->node_affinity);
  std::string text;
  for (const auto& [key, value] : volume->labels) {
    if (!key.ends_with("kubernetes.io/zone") && !key.ends_with("kubernetes.io/region")) continue;
    text += fmt::format("{}{}={}", text.empty() ? "" : ",", key, value);
  }
  return text;
}

void name_volume_cause(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                       Obstacle& obstacle) {
  if (placement.account.refused_pod) return;  // the answer names the claim elsewhere
  const ClaimSearch search{cluster, placement, obstacle.refusal.plugin};
  if (search.plugin == schedule::Plugin::kVolumeRestrictions) {
    obstacle.change = "Stop the other pod first, or give this one its own claim.";
    return;
  }
  const PersistentVolumeClaim* const claim = search.first_refused({node}, nullptr);
  if (claim == nullptr) return;
  if (search.plugin == schedule::Plugin::kNodeVolumeLimits) {
    name_volume_limit(cluster.scheduled().volumes(), *claim, cluster.node(node).name, obstacle);
  } else if (claim->volume_name.empty()) {
    name_waiting_claim(cluster.scheduled(), *claim, node, obstacle);
  } else {
    name_bound_claim(search, *claim, obstacle);
  }
}

}  // namespace tightfit
