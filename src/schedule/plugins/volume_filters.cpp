// SPDX-License-Identifier: Apache-2.0
// NodeVolumeLimits, VolumeRestrictions and VolumeZone.
#include <algorithm>
#include <array>
#include <set>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

namespace {

struct Migrated {
  std::string_view plugin;
  std::string_view driver;  // "": its volumes are not counted
};
// Kubernetes' former volume plugins and the CSI drivers that replaced them.
// Source: k8s.io/csi-translation-lib, and isCSIMigrationOn of the plugin.
constexpr Migrated kMigrated[] = {
    {"kubernetes.io/aws-ebs", "ebs.csi.aws.com"},
    {"kubernetes.io/gce-pd", "pd.csi.storage.gke.io"},
    {"kubernetes.io/azure-disk", "disk.csi.azure.com"},
    {"kubernetes.io/cinder", "cinder.csi.openstack.org"},
    {"kubernetes.io/portworx-volume", "pxd.portworx.com"},
    {"kubernetes.io/azure-file", ""},
    {"kubernetes.io/vsphere-volume", ""},
};

// Identifies a volume: its driver and its handle there.
using Handle = std::pair<std::string_view, std::string>;

class LimitsFilter : public NodeFilter {
 public:
  explicit LimitsFilter(const Cycle& cycle)
      : cycle_(cycle), claims_{cycle.pod.namespace_name, cycle.pod.claims} {
    for (const PodClaim& each : claims_.claims) {
      if (cycle.cluster.volumes().claim(claims_.namespace_name, each.name) != nullptr) continue;
      missing_ = "looking up PVC " + claims_.namespace_name + "/" + each.name + ": " +
                 no_such_claim(each.name);
      return;
    }
    // A pod may have thousands of claims, so their volumes are not looked up for each node.
    for (const bool has_csi_node : {false, true}) {
      std::vector<Handle>& own = own_[has_csi_node ? 1 : 0];
      add_handles(claims_, has_csi_node, own);
      std::set<Handle> known;
      std::erase_if(own, [&](const Handle& handle) { return !known.insert(handle).second; });
      needs_driver_ =
          needs_driver_ || (cycle.profile.semantics >= Semantics::k137 &&
                            std::any_of(own.begin(), own.end(), [&](const Handle& handle) {
                              return !has_driver(handle.first, nullptr);
                            }));
    }
  }

  Verdict filter(NodeId node) const override {
    const auto volumes =
        static_cast<std::int64_t>(claims_.claims.size() + cycle_.cluster.node(node).claims);
    const bool surely_fits = missing_.empty() && !needs_driver_ &&
                             volumes <= cycle_.cluster.volumes().surely_attachable();
    if (surely_fits || find_refusal(node).empty()) return {};
    // A missing claim is missing for all nodes.
    return {missing_.empty() ? Code::kUnschedulable : Code::kUnresolvable, Reason::kVolumes};
  }
  std::vector<std::string> messages(NodeId node) const override { return {find_refusal(node)}; }
  bool heeds(const PodState& other) const override { return other.claims != PodFacts::kNoClaims; }

 private:
  // Whether no limit would be passed even if all volumes were different and had one driver.
  static bool is_far_from_limits(const CsiNode& csi_node, std::size_t volumes) {
    return std::all_of(csi_node.drivers.begin(), csi_node.drivers.end(), [&](const auto& driver) {
      return !driver.volumes || static_cast<std::int64_t>(volumes) <= *driver.volumes;
    });
  }

  std::string find_refusal(NodeId node) const {
    if (!missing_.empty()) return missing_;
    const Volumes& volumes = cycle_.cluster.volumes();
    const std::string_view name = cycle_.cluster.node_name(node);
    const CsiNode* const csi_node = volumes.csi_node(name);
    const std::vector<Handle>& own = own_[csi_node != nullptr ? 1 : 0];
    if (own.empty()) return "";
    if (needs_driver_) {
      for (const Handle& handle : own) {
        if (!has_driver(handle.first, csi_node)) {
          return std::string(handle.first) + " CSI driver is not installed on the node";
        }
      }
    }
    if (csi_node == nullptr) return "";
    const std::size_t most =
        own.size() + cycle_.cluster.node(node).claims + volumes.attachments(name).size();
    if (is_far_from_limits(*csi_node, most)) return "";

    std::vector<Handle> attached;
    for (const PodId pod : cycle_.cluster.node(node).pods) {
      const PodClaims& others = cycle_.cluster.facts().claims(cycle_.cluster.pods()[pod].claims);
      if (!others.claims.empty()) add_handles(others, /*has_csi_node=*/true, attached);
    }
    keep_distinct(attached);
    std::vector<std::string_view> added;  // the drivers of volumes that are not there yet
    for (const Handle& handle : own) {
      if (!std::binary_search(attached.begin(), attached.end(), handle)) {
        added.push_back(handle.first);
      }
    }
    add_attachments(name, attached);
    keep_distinct(attached);
    for (const CsiNode::Driver& driver : csi_node->drivers) {
      const std::int64_t more = std::count(added.begin(), added.end(), driver.name);
      const std::int64_t there =
          std::count_if(attached.begin(), attached.end(),
                        [&](const Handle& handle) { return handle.first == driver.name; });
      if (driver.volumes && more > 0 && there + more > *driver.volumes) {
        return "node(s) exceed max volume count";
      }
    }
    return "";
  }

  static void keep_distinct(std::vector<Handle>& handles) {
    std::sort(handles.begin(), handles.end());
    handles.erase(std::unique(handles.begin(), handles.end()), handles.end());
  }

  bool has_driver(std::string_view name, const CsiNode* csi_node) const {
    const Volumes& volumes = cycle_.cluster.volumes();
    const CsiDriver* const driver = volumes.csi_driver(name);
    if (driver == nullptr || !driver->needs_driver || volumes.objects().unknown.csi_nodes) {
      return true;
    }
    return csi_node != nullptr &&
           std::any_of(csi_node->drivers.begin(), csi_node->drivers.end(),
                       [name](const CsiNode::Driver& each) { return each.name == name; });
  }

  // The name of the driver on such a node, or "" if its volumes are not counted.
  static std::string_view driver_of(std::string_view provisioner, bool has_csi_node) {
    for (const Migrated& migrated : kMigrated) {
      if (migrated.plugin != provisioner) continue;
      return has_csi_node ? migrated.driver : std::string_view();
    }
    return provisioner;
  }

  void add_handles(const PodClaims& claims, bool has_csi_node, std::vector<Handle>& handles) const {
    const Volumes& volumes = cycle_.cluster.volumes();
    for (const PodClaim& each : claims.claims) {
      const PersistentVolumeClaim* const claim = volumes.claim(claims.namespace_name, each.name);
      if (claim == nullptr) continue;
      if (const PersistentVolume* const volume = volumes.volume(claim->volume_name)) {
        if (!volume->csi_driver.empty() && !volume->csi_handle.empty()) {
          handles.push_back({volume->csi_driver, "/" + volume->csi_handle});
        } else if (!volume->in_tree_plugin.empty()) {
          const std::string_view driver = driver_of(volume->in_tree_plugin, has_csi_node);
          if (!driver.empty()) handles.push_back({driver, volume->name});
        }
        continue;
      }
      // The volume does not exist yet.
      const StorageClass* const storage_class = volumes.storage_class(claim->storage_class);
      if (storage_class == nullptr) continue;
      const std::string_view driver = driver_of(storage_class->provisioner, has_csi_node);
      if (driver.empty()) continue;
      handles.push_back({driver, claim->namespace_name + "/" + claim->name});
    }
  }

  // Adds volumes that are attached to the node but not used by a pod there.
  void add_attachments(std::string_view node_name, std::vector<Handle>& handles) const {
    const Volumes& volumes = cycle_.cluster.volumes();
    for (const VolumeAttachment* attachment : volumes.attachments(node_name)) {
      const PersistentVolume* const volume = volumes.volume(attachment->volume_name);
      if (volume == nullptr || volume->csi_driver.empty() || attachment->attacher.empty()) continue;
      handles.push_back({attachment->attacher, "/" + volume->csi_handle});
    }
  }

  const Cycle& cycle_;
  PodClaims claims_;
  bool needs_driver_ = false;               // a volume requires that the node has its driver
  std::array<std::vector<Handle>, 2> own_;  // the pod's volumes on nodes without and with a CSINode
  std::string missing_;                     // the message for a claim that does not exist
};

}  // namespace

FilterPlan filter_node_volume_limits(const Cycle& cycle) {
  const bool unknown = cycle.cluster.volumes().objects().unknown.claims;
  if (cycle.pod.claims.empty() || unknown) return {};
  return {{}, std::make_unique<LimitsFilter>(cycle), {}};
}

// VolumeRestrictions

namespace {

using Names = std::set<std::string_view>;

class OnePodFilter : public NodeFilter {
 public:
  OnePodFilter(const Cycle& cycle, Names claims, int in_use)
      : cycle_(cycle), claims_(std::move(claims)), in_use_(in_use) {}

  Verdict filter(NodeId /*node*/) const override {
    if (in_use_ <= 0) return {};
    return {Code::kUnschedulable, Reason::kVolumes};
  }
  std::vector<std::string> messages(NodeId /*node*/) const override {
    return {
        "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode "
        "already in-use by another pod"};
  }
  bool heeds(const PodState& other) const override { return other.claims != PodFacts::kNoClaims; }
  // Upstream compares only the names here, not the namespaces.
  void count_pod(PodId pod, int sign) override {
    const PodFacts& facts = cycle_.cluster.facts();
    for (const PodClaim& claim : facts.claims(cycle_.cluster.pods()[pod].claims).claims) {
      if (!claim.ephemeral && claims_.contains(claim.name)) in_use_ += sign;
    }
  }

 private:
  const Cycle& cycle_;
  Names claims_;
  int in_use_;
};

// How many of the claims are used by pods on nodes.
int count_used(const Cycle& cycle, const Names& claims) {
  const Cluster& cluster = cycle.cluster;
  Names used;
  for (const PodState& pod : cluster.pods()) {
    if (pod.node == kNoNode || pod.claims == PodFacts::kNoClaims) continue;
    const PodClaims& others = cluster.facts().claims(pod.claims);
    if (others.namespace_name != cycle.pod.namespace_name) continue;
    for (const PodClaim& claim : others.claims) {
      if (!claim.ephemeral && claims.contains(claim.name)) used.insert(claim.name);
    }
  }
  return static_cast<int>(used.size());
}

}  // namespace

FilterPlan filter_volume_restrictions(const Cycle& cycle) {
  const Volumes& volumes = cycle.cluster.volumes();
  if (volumes.objects().unknown.claims) return {};
  Names once;
  for (const PodClaim& each : cycle.pod.claims) {
    if (each.ephemeral) continue;
    const PersistentVolumeClaim* const claim = volumes.claim(cycle.pod.namespace_name, each.name);
    if (claim == nullptr) return refuse_volumes(no_such_claim(each.name));
    if (is_for_one_pod(*claim)) once.insert(each.name);
  }
  const int used = once.empty() ? 0 : count_used(cycle, once);
  if (used == 0) return {};
  return {{}, std::make_unique<OnePodFilter>(cycle, std::move(once), used), {}};
}

// VolumeZone

namespace {

struct TopologyLabel {
  std::string_view key;
  std::string_view now;  // its current name
};
constexpr std::array<TopologyLabel, 4> kTopologyLabels = {{
    {"failure-domain.beta.kubernetes.io/zone", "topology.kubernetes.io/zone"},
    {"failure-domain.beta.kubernetes.io/region", "topology.kubernetes.io/region"},
    {"topology.kubernetes.io/zone", "topology.kubernetes.io/zone"},
    {"topology.kubernetes.io/region", "topology.kubernetes.io/region"},
}};

struct Places {
  TextId key = 0;
  TextId key_now = 0;
  std::vector<std::string> values;
};

class ZoneFilter : public NodeFilter {
 public:
  ZoneFilter(const Cycle& cycle, std::vector<Places> places)
      : cycle_(cycle), places_(std::move(places)) {
    for (std::size_t i = 0; i < keys_.size(); ++i) {
      keys_[i] = cycle.cluster.facts().texts().insert(kTopologyLabels[i].key);
    }
  }

  Verdict filter(NodeId node) const override {
    const LabelSet& labels = cycle_.cluster.node(node).labels;
    // In a cluster with a single zone, nodes may have none of the labels.
    const bool has_place = std::any_of(
        keys_.begin(), keys_.end(), [&](TextId key) { return find_label(labels, key) != nullptr; });
    if (!has_place) return {};
    for (const Places& places : places_) {
      const TextId* value = find_label(labels, places.key);
      if (value == nullptr) value = find_label(labels, places.key_now);
      if (value == nullptr || std::find(places.values.begin(), places.values.end(),
                                        cycle_.texts()[*value]) == places.values.end()) {
        return {Code::kUnresolvable, Reason::kVolumes};
      }
    }
    return {};
  }
  std::vector<std::string> messages(NodeId /*node*/) const override {
    return {"node(s) had no available volume zone"};
  }
  bool heeds(const PodState& /*other*/) const override { return false; }

 private:
  const Cycle& cycle_;
  std::vector<Places> places_;
  std::array<TextId, kTopologyLabels.size()> keys_{};
};

// Splits the value of a label into zones, which are separated by "__". Returns none if one is
// empty.
// Source: LabelZonesToSet of k8s.io/cloud-provider.
std::vector<std::string> split_places(std::string_view value) {
  constexpr std::string_view kBetween = "__";
  std::vector<std::string> places;
  while (true) {
    const std::size_t end = value.find(kBetween);
    const std::string_view place = trimmed(value.substr(0, end), " ");
    if (place.empty()) return {};
    places.emplace_back(place);
    if (end == std::string_view::npos) return places;
    value.remove_prefix(end + kBetween.size());
  }
}

// Why a claim without a volume cannot wait for one here, or "".
std::string refusal_of_unbound(const Volumes& volumes, const PersistentVolumeClaim& claim) {
  if (claim.storage_class.empty()) {
    return "PersistentVolumeClaim had no pv name and storageClass name";
  }
  if (volumes.objects().unknown.classes) return "";
  const StorageClass* const storage_class = volumes.storage_class(claim.storage_class);
  if (storage_class == nullptr) {
    return "storageclass.storage.k8s.io \"" + claim.storage_class + "\" not found";
  }
  return storage_class->waits_for_consumer ? "" : "PersistentVolume had no name";
}

}  // namespace

FilterPlan filter_volume_zone(const Cycle& cycle) {
  const Volumes& volumes = cycle.cluster.volumes();
  if (volumes.objects().unknown.claims) return {};
  Texts& texts = cycle.cluster.facts().texts();
  std::vector<Places> all;
  for (const PodClaim& each : cycle.pod.claims) {
    if (each.ephemeral) continue;
    const PersistentVolumeClaim* const claim = volumes.claim(cycle.pod.namespace_name, each.name);
    if (claim == nullptr) return refuse_volumes(no_such_claim(each.name));
    if (claim->volume_name.empty()) {
      std::string refusal = refusal_of_unbound(volumes, *claim);
      if (!refusal.empty()) return refuse_volumes(std::move(refusal));
      continue;
    }
    if (volumes.objects().unknown.volumes) continue;
    const PersistentVolume* const volume = volumes.volume(claim->volume_name);
    if (volume == nullptr) {
      return refuse_volumes("persistentvolume \"" + claim->volume_name + "\" not found");
    }
    for (const TopologyLabel& topology : kTopologyLabels) {
      for (const Label& label : volume->labels) {
        if (label.key != topology.key) continue;
        std::vector<std::string> values = split_places(label.value);
        if (values.empty()) continue;
        all.push_back({texts.insert(topology.key), texts.insert(topology.now), std::move(values)});
      }
    }
  }
  if (all.empty()) return {};
  return {{}, std::make_unique<ZoneFilter>(cycle, std::move(all)), {}};
}

}  // namespace tightfit::schedule
