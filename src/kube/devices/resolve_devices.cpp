// SPDX-License-Identifier: Apache-2.0
#include "kube/devices/resolve_devices.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "kube/devices/device_inventory.hpp"

namespace tightfit {
namespace {

using ObjectName = std::pair<std::string_view, std::string_view>;  // namespace and name

// Beyond these, claims stay unmodelled. The first bounds the depth of the allocator's search.
constexpr std::size_t kMostClaimsOfPod = 32;
constexpr std::size_t kMostNetworkPairs = 20'000'000;  // of a node and a device without a nodeName

template <typename Object, typename NameOf>
void keep_last_named(std::vector<Object>& objects, NameOf name_of) {
  std::set<std::string> later;
  std::vector<Object> kept;
  for (auto object = objects.rbegin(); object != objects.rend(); ++object) {
    if (later.insert(name_of(*object)).second) kept.push_back(std::move(*object));
  }
  objects = std::move(kept);
}

bool is_too_large(const DeviceObjects& objects, const Snapshot& snapshot) {
  std::size_t network = 0;
  for (const SliceObject& each : objects.slices) {
    if (each.slice.nodes.name.empty()) network += 1 + each.devices.size();
  }
  return network * snapshot.nodes.size() > kMostNetworkPairs;
}

bool limits_claims(const ResourceQuota& quota) {
  return std::any_of(quota.hard.begin(), quota.hard.end(), [](const auto& limit) {
    return limit.first.ends_with(".deviceclass.resource.k8s.io/devices") ||
           limit.first == "count/resourceclaims.resource.k8s.io";
  });
}

// Connects pods with claims.
class ClaimResolver {
 public:
  ClaimResolver(DeviceObjects& objects, Snapshot& snapshot, schedule::Devices& devices)
      : snapshot_(snapshot),
        devices_(devices),
        inventory_(objects, devices),
        listed_(snapshot.record.listed_devices.value_or(false)) {
    for (const ClaimObject& object : objects.claims) {
      Claim& claim = claims_[{object.namespace_name, object.name}];
      // Applying its manifest again leaves a claim as it is.
      if (claim.object == nullptr || object.created) claim.object = &object;
      knows_claims_ = knows_claims_ || object.created;
    }
    for (const ClaimObject& object : objects.templates) {
      templates_[{object.namespace_name, object.name}] = &object;
    }
    for (const DeviceClassObject& each : objects.classes) {
      if (each.maps_resource) mapping_classes_.insert(each.name);
    }
    for (const SnapshotNode& node : snapshot.nodes) nodes_[node.name] = &node;
    for (const ResourceQuota& quota : snapshot.quotas) {
      if (limits_claims(quota)) limited_.insert(quota.namespace_name);
    }
  }

  void resolve() {
    for (const SnapshotPod& pod : snapshot_.pods) note_users(pod);
    for (SnapshotPod& pod : snapshot_.pods) {
      if (pod.state == PodState::kBound) add_running(pod);
    }
    for (auto& [name, claim] : claims_) {
      if (claim.object->allocated && !claim.is_own) share(claim);
      const std::vector<std::string>& users = claim.object->reserved_for;
      if (claim.object->allocated && !claim.is_own && !claim.has_live_pod &&
          std::count(users.begin(), users.end(), "") == 0) {
        stale_claim_ = fmt::format("{}/{}", name.first, name.second);
      }
    }
    for (SnapshotPod& pod : snapshot_.pods) add_needs(pod);
    devices_.gave_up = std::vector<std::atomic<bool>>(devices_.needs.size());
  }

 private:
  struct Claim {
    const ClaimObject* object = nullptr;
    std::set<std::string_view> pods;  // that use it, and run or have finished
    bool has_live_pod = false;        // that runs or waits
    bool is_named = false;            // by resourceClaimName
    bool is_own = false;              // it comes and goes with one running pod
    std::optional<std::uint32_t> shared;
  };

  Claim* find_claim(const SnapshotPod& pod, const std::string& name) {
    const auto found = claims_.find({pod.namespace_name, name});
    return found != claims_.end() ? &found->second : nullptr;
  }
  Claim* find_claim(const SnapshotPod& pod, const PodResourceClaim& entry) {
    return find_claim(pod, entry.claim.empty() ? entry.generated : entry.claim);
  }

  void note_users(const SnapshotPod& pod) {
    for (const PodResourceClaim& entry : pod.resource_claims) {
      Claim* const claim = find_claim(pod, entry);
      if (claim == nullptr) continue;
      claim->has_live_pod =
          claim->has_live_pod || pod.state == PodState::kBound || pod.state == PodState::kPending;
      claim->is_named = claim->is_named || !entry.claim.empty();
      if (pod.state == PodState::kBound || pod.state == PodState::kTerminal) {
        claim->pods.insert(pod.name);
      }
    }
  }

  std::uint32_t share(Claim& claim) {
    if (claim.shared) return *claim.shared;
    const ClaimObject& object = *claim.object;
    claim.shared = static_cast<std::uint32_t>(devices_.claims.size());
    devices_.claims.push_back(
        {object.namespace_name, object.name,
         object.allocated ? std::optional(inventory_.allocation_of(object)) : std::nullopt,
         std::count_if(object.reserved_for.begin(), object.reserved_for.end(),
                       [&](const std::string& user) { return !claim.pods.contains(user); })});
    return *claim.shared;
  }

  // Null if no class provides it to the pod.
  const std::string* provider(const schedule::ScalarAmount& request) const {
    return devices_.semantics >= Semantics::k136 && request.amount > 0
               ? inventory_.provider(request.name)
               : nullptr;
  }

  // Whether a class provides a resource of the pod that its node has none of.
  bool needs_extended_claim(const SnapshotPod& pod) const {
    const auto node = nodes_.find(pod.node_name);
    if (node == nodes_.end()) return false;
    const auto& has = node->second->allocatable.scalars;
    const auto& wants = pod.filter_request.scalars;
    return std::any_of(wants.begin(), wants.end(), [&](const schedule::ScalarAmount& request) {
      return provider(request) != nullptr &&
             std::none_of(has.begin(), has.end(), [&](const schedule::ScalarAmount& own) {
               return own.name == request.name && own.amount > 0;
             });
    });
  }

  void add_running(SnapshotPod& pod) {
    std::vector<Claim*> claims;
    claims.reserve(pod.resource_claims.size());
    for (const PodResourceClaim& entry : pod.resource_claims) {
      claims.push_back(find_claim(pod, entry));
    }
    if (!pod.extended_claim.empty() ||
        (!pod.filter_request.scalars.empty() && needs_extended_claim(pod))) {
      claims.push_back(find_claim(pod, pod.extended_claim));
    }
    if (claims.empty()) return;
    schedule::RunningDevices running{pod.node_name, {}, true};
    for (Claim* const claim : claims) {
      if (claim == nullptr || !claim->object->allocated) {
        running.known = devices_.use_is_known = false;
      } else if (!claim->is_named && claim->pods.size() <= 1 &&
                 claim->object->reserved_for.size() <= 1) {
        claim->is_own = true;
        const auto own = inventory_.allocation_of(*claim->object).devices;
        running.devices.insert(running.devices.end(), own.begin(), own.end());
      }
    }
    running.known = running.known || !running.devices.empty();
    pod.allocation = static_cast<std::uint32_t>(devices_.running.size());
    devices_.running.push_back(std::move(running));
  }

  void add_needs(SnapshotPod& pod) {
    if (pod.resource_claims.size() > kMostClaimsOfPod) return;
    schedule::DeviceNeeds needs;
    for (const PodResourceClaim& entry : pod.resource_claims) {
      if (!(entry.claim.empty() ? add_from_template(pod, entry, needs)
                                : add_named(pod, entry, needs))) {
        continue;
      }
      std::erase(pod.unmodelled,
                 schedule::UnmodelledUse{"DynamicResources", "resourceClaim " + entry.name});
    }
    add_extended(pod, needs);
    if (needs == schedule::DeviceNeeds()) return;
    needs.is_local = inventory_.is_local(needs);
    std::vector<std::uint32_t>& similar = known_needs_[key_of(needs)];
    const auto same = std::find_if(similar.begin(), similar.end(),
                                   [&](std::uint32_t id) { return devices_.needs[id] == needs; });
    if (same != similar.end()) {
      pod.devices = *same;
      return;
    }
    pod.devices = similar.emplace_back(static_cast<std::uint32_t>(devices_.needs.size()));
    devices_.needs.push_back(std::move(needs));
  }

  // Equal for equal needs, and for few others.
  static std::string key_of(const schedule::DeviceNeeds& needs) {
    std::string key = needs.refusal;
    for (const schedule::PodDeviceClaim& claim : needs.claims) {
      key += fmt::format("{} {} ", claim.name, claim.shared);
      for (const schedule::DeviceRequest& request : claim.requests) {
        const schedule::DeviceChoice& first = request.choices.front();
        key += fmt::format("{} {} {} ", first.name, first.matches, first.count);
      }
    }
    return key;
  }

  // These two return false if the input does not tell.
  bool add_named(const SnapshotPod& pod, const PodResourceClaim& entry,
                 schedule::DeviceNeeds& needs) {
    if (Claim* const claim = find_claim(pod, entry)) {
      add_shared(pod, entry, *claim, needs);
      return true;
    }
    if (pod.state == PodState::kBound || !(listed_ || knows_claims_)) return false;
    refuse(needs,
           fmt::format(R"(could not find ResourceClaim "{}/{}")", pod.namespace_name, entry.claim));
    return true;
  }

  bool add_from_template(const SnapshotPod& pod, const PodResourceClaim& entry,
                         schedule::DeviceNeeds& needs) {
    Claim* const claim = find_claim(pod, entry);
    const bool waits = claim != nullptr && pod.state == PodState::kPending;
    if (claim != nullptr && pod.state != PodState::kTerminal && !claim->is_own &&
        (claim->object->allocated || claim->is_named || claim->object->terminating)) {
      add_shared(pod, entry, *claim, needs);
      return true;
    }
    // Unless the pod waits with its claim, this is about a new pod, which gets a new one.
    const auto found = templates_.find({pod.namespace_name, entry.claim_template});
    const ClaimObject* source = found != templates_.end() ? found->second : nullptr;
    if (waits || (source == nullptr && claim != nullptr && !listed_)) source = claim->object;
    if (source != nullptr) {
      const bool may_be_refused = !waits && limited_.contains(pod.namespace_name);
      add_claim(entry, source->spec, schedule::PodDeviceClaim::kOwn,
                may_be_refused ? "a ResourceQuota for claims" : "", needs);
      return true;
    }
    // A pod that has got a claim has had its template.
    const bool had_one = pod.state == PodState::kBound || !entry.generated.empty();
    if (!listed_ && (templates_.empty() || had_one)) return false;
    refuse(needs, fmt::format(R"(pod "{}/{}": ResourceClaim not created yet)", pod.namespace_name,
                              pod.name));
    return true;
  }

  void add_shared(const SnapshotPod& pod, const PodResourceClaim& entry, Claim& claim,
                  schedule::DeviceNeeds& needs) {
    const ClaimObject& object = *claim.object;
    if (object.terminating) {
      refuse(needs, fmt::format(R"(resourceclaim "{}" is being deleted)", object.name));
    }
    const std::uint32_t shared = share(claim);
    if (std::any_of(needs.claims.begin(), needs.claims.end(),
                    [&](const auto& other) { return other.shared == shared; })) {
      needs.doubts.push_back(fmt::format("resourceClaim {} (listed twice)", entry.name));
      return;
    }
    // kube-scheduler may take the devices from such a claim and allocate it again.
    const bool is_loose = object.allocated && claim.pods.empty() &&
                          std::all_of(object.reserved_for.begin(), object.reserved_for.end(),
                                      [&](const std::string& user) { return user == pod.name; });
    add_claim(entry, object.spec, shared, is_loose ? "allocated but not in use" : "", needs);
  }

  void add_claim(const PodResourceClaim& entry, const ClaimSpec& spec, std::uint32_t shared,
                 std::string doubt, schedule::DeviceNeeds& needs) {
    needs.claims.push_back({entry.name, shared, inventory_.requests_of(spec, doubt)});
    add_doubt("resourceClaim " + entry.name, std::move(doubt), needs);
  }

  // Upstream makes a request for each container. Together they take as many devices as the pod
  // requests.
  void add_extended(const SnapshotPod& pod, schedule::DeviceNeeds& needs) {
    for (const schedule::ScalarAmount& request : pod.filter_request.scalars) {
      const std::string* const device_class = provider(request);
      if (device_class == nullptr) continue;
      ClaimSpec spec;
      schedule::DeviceChoice& choice = spec.requests.emplace_back().choices.emplace_back().choice;
      choice.name = request.name;
      choice.device_class = *device_class;
      choice.count = request.amount;
      std::string doubt = mapping_classes_.contains(*device_class) ? "extendedResourceRequest" : "";
      needs.extended.push_back({request.name, inventory_.requests_of(spec, doubt).front()});
      add_doubt(request.name + " by a DeviceClass", std::move(doubt), needs);
    }
  }

  void add_doubt(const std::string& what, std::string reason, schedule::DeviceNeeds& needs) const {
    if (reason.empty() && !devices_.use_is_known) reason = "the input lacks claims that are in use";
    if (reason.empty() && !stale_claim_.empty()) {
      reason = fmt::format("claim {} has devices but no pod, and may be freed", stale_claim_);
    }
    if (!reason.empty()) needs.doubts.push_back(fmt::format("{} ({})", what, reason));
  }

  static void refuse(schedule::DeviceNeeds& needs, std::string message) {
    if (needs.refusal.empty()) needs.refusal = std::move(message);
  }

  Snapshot& snapshot_;
  schedule::Devices& devices_;
  DeviceInventory inventory_;
  bool listed_;  // an object that is not in the input does not exist
  bool knows_claims_ = false;
  std::string stale_claim_;  // one that the claim controller may be about to deallocate
  std::map<ObjectName, Claim> claims_;
  std::map<ObjectName, const ClaimObject*> templates_;
  std::map<std::string_view, const SnapshotNode*> nodes_;
  std::set<std::string_view> mapping_classes_;  // see DeviceClassObject::maps_resource
  std::set<std::string_view> limited_;          // namespaces with a quota for claims
  std::map<std::string, std::vector<std::uint32_t>> known_needs_;  // by key_of()
};

}  // namespace

void resolve_devices(DeviceObjects objects, Semantics semantics, Snapshot& snapshot) {
  const auto name = [](const auto& object) { return object.name; };
  keep_last_named(objects.slices, [](const SliceObject& object) { return object.slice.name; });
  keep_last_named(objects.classes, name);
  keep_last_named(objects.taint_rules, name);
  for (const DeviceClassObject& each : objects.classes) {
    snapshot.device_classes.push_back({each.name, each.resource});
  }
  bool has_claims = false;
  bool has_extended_claims = false;
  for (const SnapshotPod& pod : snapshot.pods) {
    has_extended_claims = has_extended_claims || !pod.extended_claim.empty();
    has_claims = has_claims || has_extended_claims || !pod.resource_claims.empty();
  }
  if (!has_claims && objects.slices.empty() && objects.classes.empty()) return;

  const std::optional<bool> listed = snapshot.record.listed_devices;
  snapshot.lacks_devices =
      !listed.value_or(!objects.slices.empty() && !objects.classes.empty()) ||
      is_too_large(objects, snapshot) ||
      std::any_of(snapshot.unreadable.begin(), snapshot.unreadable.end(),
                  [](const UnreadableObject& object) { return is_device_kind(object.kind); });
  snapshot.lacks_device_classes = snapshot.lacks_devices && objects.classes.empty() &&
                                  (has_extended_claims || !objects.slices.empty());
  // Without claims and classes no pod gets a device, and the slices still tell a node autoscaler
  // how it measures their nodes.
  const bool only_slices =
      !has_claims && objects.classes.empty() && !is_too_large(objects, snapshot);
  if (snapshot.lacks_devices && !only_slices) return;
  const auto devices = std::make_shared<schedule::Devices>();
  devices->semantics = semantics;
  ClaimResolver(objects, snapshot, *devices).resolve();
  snapshot.surroundings.devices = devices;
}

}  // namespace tightfit
