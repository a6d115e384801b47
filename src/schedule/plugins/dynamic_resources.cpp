// SPDX-License-Identifier: Apache-2.0
// DynamicResources: the devices that a pod claims, or gets as extended resources.
#include <algorithm>
#include <memory>
#include <string>
#include <utility>

#include "schedule/devices/allocator.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {
namespace {

// Null if the claim has none yet.
const DeviceAllocation* allocation_of(const DeviceUse& use, const PodDeviceClaim& claim) {
  return claim.shared == PodDeviceClaim::kOwn ? nullptr : use.claim(claim.shared).allocation.get();
}

// Searches for what the pod of a cycle lacks, as the devices are used at the time of the call.
class PodDeviceSearch {
 public:
  explicit PodDeviceSearch(const Cycle& cycle)
      : cycle_(cycle),
        use_(cycle.cluster.devices()),
        allocator_(*use_.objects(), use_.tally()),
        needs_(use_.objects()->needs[cycle.pod.devices]) {}

  SearchResult run(NodeId node) {
    const NodeDevices& devices = *cycle_.cluster.node(node).devices;
    // Local needs are the same on each node, at any time.
    if ((!needs_.is_local || wanted_.empty()) &&
        !use_.find_wanted(needs_, devices, /*own=*/true, wanted_)) {
      return SearchResult::kNone;
    }
    const SearchResult result = allocator_.search(devices, wanted_);
    if (result == SearchResult::kGaveUp) use_.objects()->gave_up[cycle_.pod.devices] = true;
    return result;
  }

  const DeviceAllocator& allocator() const { return allocator_; }

 private:
  const Cycle& cycle_;
  const DeviceUse& use_;
  DeviceAllocator allocator_;
  const DeviceNeeds& needs_;
  std::vector<WantedRequest> wanted_;
};

class DeviceFilter : public NodeFilter {
 public:
  // `places`: where the claims are available that have their devices.
  DeviceFilter(const Cycle& cycle, std::vector<RequiredNodeAffinity> places)
      : cycle_(cycle), places_(std::move(places)), search_(cycle) {}

  Verdict filter(NodeId node) const override {
    const SearchResult result = search_.run(node);
    if (result == SearchResult::kFound && is_available(node)) return {};
    const bool fails = result == SearchResult::kError || result == SearchResult::kGaveUp;
    return {fails ? Code::kError : Code::kUnresolvable, Reason::kDevices};
  }

  std::vector<std::string> messages(NodeId node) const override {
    switch (search_.run(node)) {
      case SearchResult::kFound:
        break;
      case SearchResult::kNone:
        if (!search_.allocator().error().empty()) return {search_.allocator().error()};
        return {cycle_.cluster.node(node).devices->has_invalid_pool
                    ? "invalid resource pools were encountered"
                    : "cannot allocate all claims"};
      case SearchResult::kError:
        return {search_.allocator().error()};
      case SearchResult::kGaveUp:
        return {"the search for devices on " + std::string(cycle_.cluster.node_name(node)) +
                " is long, and may time out"};
    }
    return {"resourceclaim not available on the node"};
  }

 private:
  bool is_available(NodeId node) const {
    return std::all_of(places_.begin(), places_.end(), [&](const RequiredNodeAffinity& place) {
      return place.matches(cycle_.cluster.node(node), cycle_.texts());
    });
  }

  const Cycle& cycle_;
  std::vector<RequiredNodeAffinity> places_;
  mutable PodDeviceSearch search_;
};

class DeviceScorer : public NodeScorer {
 public:
  // `open`: how many claims get devices. `settled`: the score of the others.
  DeviceScorer(const Cycle& cycle, std::size_t open, std::int64_t settled)
      : search_(cycle), open_(open), settled_(settled) {}

  std::int64_t score(NodeId node) const override {
    if (search_.run(node) != SearchResult::kFound) return 0;
    std::int64_t sum = settled_;
    for (std::size_t claim = 0; claim < open_; ++claim) {
      sum += search_.allocator().allocation(claim).score;
    }
    return sum;
  }

  void normalize(const std::vector<NodeId>& /*nodes*/,
                 std::vector<std::int64_t>& scores) const override {
    const std::int64_t max = *std::max_element(scores.begin(), scores.end());
    for (std::int64_t& score : scores) score = normalized_by_max(score, max, false);
  }

 private:
  mutable PodDeviceSearch search_;
  std::size_t open_;
  std::int64_t settled_;
};

// Why the claim cannot be used on any node; "" if it can.
std::string claim_refusal(const DeviceUse& use, const PodDeviceClaim& claim) {
  if (allocation_of(use, claim) != nullptr) {
    const std::int64_t users =
        use.claim(claim.shared).pods + use.objects()->claims[claim.shared].other_users;
    return users < kMostPodsOfClaim ? "" : "resourceclaim in use";
  }
  for (const DeviceRequest& request : claim.requests) {
    for (const DeviceChoice& choice : request.choices) {
      if (choice.matches != DeviceChoice::kNoClass) continue;
      return "request " + choice.name + ": device class " + choice.device_class + " does not exist";
    }
  }
  return "";
}

FilterPlan refuse_devices(std::string message) {
  return {{Code::kUnresolvable, Reason::kDevices}, nullptr, {}, std::move(message)};
}

}  // namespace

const DeviceNeeds* device_needs(const Cluster& cluster, const Pod& pod) {
  const Devices* const devices = cluster.devices().objects();
  return pod.devices != 0 && devices != nullptr ? &devices->needs[pod.devices] : nullptr;
}

FilterPlan filter_dynamic_resources(const Cycle& cycle) {
  const DeviceNeeds* const needs = device_needs(cycle.cluster, cycle.pod);
  if (needs == nullptr) return {};
  if (!needs->refusal.empty()) return refuse_devices(needs->refusal);
  const DeviceUse& use = cycle.cluster.devices();
  std::vector<RequiredNodeAffinity> places;
  for (const PodDeviceClaim& claim : needs->claims) {
    std::string refusal = claim_refusal(use, claim);
    if (!refusal.empty()) return refuse_devices(std::move(refusal));
    if (const DeviceAllocation* const allocation = allocation_of(use, claim)) {
      places.emplace_back(Labels(), NodeAffinity{allocation->nodes, {}},
                          cycle.cluster.facts().texts());
    }
  }
  return {{}, std::make_unique<DeviceFilter>(cycle, std::move(places)), {}};
}

ScorePlan score_dynamic_resources(const Cycle& cycle) {
  const DeviceNeeds* const needs = device_needs(cycle.cluster, cycle.pod);
  if (needs == nullptr) return {};
  std::size_t open = 0;
  std::int64_t settled = 0;
  bool has_choices = false;
  for (const PodDeviceClaim& claim : needs->claims) {
    const DeviceAllocation* const allocation = allocation_of(cycle.cluster.devices(), claim);
    open += allocation == nullptr ? 1 : 0;
    settled += allocation == nullptr ? 0 : allocation->score;
    has_choices = has_choices || std::any_of(claim.requests.begin(), claim.requests.end(),
                                             [](const auto& each) { return each.prioritized; });
  }
  // Upstream scores 0 everywhere if there is nothing to allocate.
  if (!has_choices || (open == 0 && needs->extended.empty())) return {};
  return {{}, std::make_unique<DeviceScorer>(cycle, open, settled)};
}

}  // namespace tightfit::schedule
