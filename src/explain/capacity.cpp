// SPDX-License-Identifier: Apache-2.0
#include "explain/capacity.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "api/pod_request.hpp"
#include "cluster/kubelet.hpp"
#include "cluster/node_fit.hpp"
#include "cluster/replacement.hpp"
#include "core/arithmetic.hpp"
#include "explain/ways_out.hpp"
#include "kube/devices/device_counts.hpp"
#include "schedule/cycle/decide.hpp"
#include "schedule/cycle/scheduler.hpp"
#include "schedule/device_model.hpp"

namespace tightfit {

namespace {

// At most this many copies are placed.
constexpr std::int64_t kMostPods = 200'000;
// If each copy tries all nodes, the number of tries is limited, too.
constexpr std::int64_t kMostLooks = 500'000'000;

// Whether the pod has a claim that a copy could not use as well.
bool is_unique(const schedule::Cluster& cluster, const schedule::Pod& pod) {
  return std::any_of(pod.claims.begin(), pod.claims.end(), [&](const schedule::PodClaim& each) {
    const auto* claim = cluster.volumes().claim(pod.namespace_name, each.name);
    return claim != nullptr && is_for_one_pod(*claim);
  });
}

// Whether a copy can take devices that another node could use, or tie a claim to its node.
bool shares_devices(const schedule::Cluster& cluster, const schedule::Pod& pod) {
  const schedule::DeviceNeeds* const needs = device_needs(cluster, pod);
  return needs != nullptr &&
         (!cluster.devices().objects()->network_slices.empty() ||
          std::any_of(needs->claims.begin(), needs->claims.end(), [](const auto& claim) {
            return claim.shared != schedule::PodDeviceClaim::kOwn;
          }));
}

// Whether it matters to a copy where the other copies are.
bool looks_around(const schedule::Profile& profile, const schedule::Pod& pod) {
  return !pod.pod_affinity.required.empty() || !pod.pod_anti_affinity.required.empty() ||
         has_hard_spread(profile, pod);
}

// Pods that are in the cluster during the lifetime of this object.
class Guests {
 public:
  explicit Guests(SnapshotCluster& cluster)
      : cluster_(cluster.scheduled()), trial_(cluster_), counts_(cluster_.nodes().size()) {}

  void add(const schedule::Pod& pod, schedule::NodeId node) {
    cluster_.place_pod(pod, node);
    ++counts_[node];
    ++count_;
  }
  std::int64_t count() const { return count_; }
  std::int64_t count(schedule::NodeId node) const { return counts_[node]; }

 private:
  schedule::Cluster& cluster_;
  schedule::Trial trial_;
  std::int64_t count_ = 0;
  std::vector<std::int64_t> counts_;  // by node
};

// Both return whether nothing more fits.

bool fill_nodes(SnapshotCluster& cluster, const schedule::Profile& profile,
                const schedule::Pod& pod, Guests& guests) {
  const schedule::Cycle cycle = make_cycle(cluster, profile, pod);
  schedule::NodeFilters filters(cycle);
  if (filters.refused_pod()) return true;
  const std::vector<schedule::NodeId> nodes =
      filters.only() ? *filters.only() : cluster.scheduled().order();
  for (const schedule::NodeId node : nodes) {
    while (!filters.refuse(node)) {
      if (guests.count() == kMostPods) return false;
      guests.add(pod, node);
    }
  }
  return true;
}

bool place_in_turn(SnapshotCluster& cluster, const schedule::Profile& profile,
                   const std::vector<schedule::Pod>& shapes, std::int64_t created, Guests& guests,
                   std::size_t& stopper) {
  schedule::Scheduler scheduler(cluster.scheduled(), profile);
  const auto nodes = static_cast<std::int64_t>(cluster.scheduled().node_count());
  const std::int64_t most = std::min(kMostPods, kMostLooks / std::max<std::int64_t>(nodes, 1));
  for (std::size_t turn = 0; guests.count() < most; turn = (turn + 1) % shapes.size()) {
    stopper = turn;
    if (guests.count() == created) return true;
    if (!shapes[turn].node_name.empty()) {
      const auto node = cluster.scheduled().find_node(shapes[turn].node_name);
      if (!node || !kubelet_refusal(cluster.scheduled(), shapes[turn], profile.semantics).empty()) {
        return true;
      }
      guests.add(shapes[turn], *node);
      continue;
    }
    const schedule::Decision decision = scheduler.decide(shapes[turn]);
    if (decision.outcome != schedule::Outcome::kScheduled) return true;
    guests.add(shapes[turn], decision.node);
  }
  return false;
}

// How many copies the API server creates, one of each in turn, and why it refuses the next one.
std::pair<std::int64_t, std::optional<CreationRefusal>> count_created(
    const Snapshot& snapshot, Semantics semantics, const std::vector<const SnapshotPod*>& pods) {
  PodCreation creation(snapshot, semantics);
  for (std::int64_t count = 0; count < kMostPods; ++count) {
    auto refusal = creation.create(*pods[static_cast<std::size_t>(count) % pods.size()]);
    if (refusal) return {count, std::move(refusal)};
  }
  return {kMostPods, std::nullopt};
}

// Tries a copy of each kind of node that the pod may use, and keeps the one that takes most pods.
// Nodes with fewer extended resources come first, because nobody buys GPUs to get cpu.
void try_new_nodes(SnapshotCluster& cluster, const schedule::Profile& profile,
                   const std::vector<schedule::Pod>& shapes, std::int64_t admitted,
                   Capacity& capacity) {
  constexpr std::size_t kMostKinds = 12;
  constexpr std::int64_t kMostTried = 1000;
  std::vector<std::pair<schedule::Resources, std::string_view>> kinds;
  std::pair<std::ptrdiff_t, std::int64_t> best;
  schedule::Cluster& scheduled = cluster.scheduled();
  for (const schedule::NodeId node :
       NodeRules(scheduled, &profile, shapes[capacity.stopper]).allowed()) {
    const SnapshotNode& like = cluster.node(node);
    const std::pair kind(like.allocatable, value_at(like.labels, "topology.kubernetes.io/zone"));
    if (kinds.size() == kMostKinds || std::ranges::count(kinds, kind) > 0) continue;
    kinds.push_back(kind);
    const schedule::Trial trial(scheduled);
    add_node_like(cluster, node, static_cast<const schedule::Node&>(like));
    schedule::Scheduler scheduler(scheduled, profile);
    std::int64_t pods = 0;
    for (; pods < std::min(admitted, kMostTried); ++pods) {
      const schedule::Pod& pod =
          shapes[(capacity.stopper + static_cast<std::size_t>(pods)) % shapes.size()];
      const schedule::Decision decision = scheduler.decide(pod);
      if (decision.outcome != schedule::Outcome::kScheduled) break;
      scheduled.place_pod(pod, decision.node);
    }
    const auto is_offered = [](const auto& each) { return each.amount > 0; };
    const std::pair merit(-std::ranges::count_if(like.allocatable.scalars, is_offered), pods);
    if (pods == 0 || (capacity.with_new_node.pods > 0 && merit <= best)) continue;
    best = merit;
    capacity.with_new_node = {node, pods, std::nullopt};
  }
}

// The resource that is insufficient on most nodes; "" if most nodes have another reason.
std::string most_missed(const schedule::Account& account, const Guests& guests) {
  std::map<std::string_view, std::int64_t> nodes;
  for (const schedule::RefusedNode& refused : account.refused) {
    if (guests.count() > 0 && guests.count(refused.node) == 0) continue;
    const schedule::Refusal& refusal = account.refusals[refused.refusal];
    if (refusal.resources.empty()) ++nodes[""];
    for (const std::string& resource : refusal.resources) ++nodes[resource];
  }
  const auto most = std::max_element(
      nodes.begin(), nodes.end(), [](const auto& a, const auto& b) { return a.second < b.second; });
  return most == nodes.end() ? "" : std::string(most->first);
}

}  // namespace

Capacity find_capacity(SnapshotCluster& cluster, const schedule::Profile& profile,
                       const std::vector<const SnapshotPod*>& pods) {
  std::vector<schedule::Pod> shapes;
  for (const SnapshotPod* pod : pods) {
    schedule::Pod& shape = shapes.emplace_back(moved_pod(*pod));
    if (pod->pinned && !is_static(*pod)) shape.node_name = pod->node_name;
    if (shape.namespace_name.empty()) shape.namespace_name = "default";
  }
  const auto [created, refusal] = count_created(cluster.snapshot(), profile.semantics, pods);
  Capacity capacity;
  Guests guests(cluster);
  const bool alone = shapes.size() == 1 && !refusal && shapes.front().node_name.empty() &&
                     !looks_around(profile, shapes.front()) &&
                     !is_unique(cluster.scheduled(), shapes.front()) &&
                     !shares_devices(cluster.scheduled(), shapes.front());
  capacity.complete =
      alone ? fill_nodes(cluster, profile, shapes.front(), guests)
            : place_in_turn(cluster, profile, shapes, created, guests, capacity.stopper);
  capacity.pods = guests.count();

  schedule::Account account;
  schedule::Memory memory;
  const schedule::Pod& next = shapes[capacity.stopper];
  const bool pinned = !next.node_name.empty();
  schedule::decide(cluster.scheduled(), pinned ? kubelet_profile(profile) : profile,
                   pinned ? kubelet_pod(next, next.node_name) : next, memory, &account);
  for (schedule::NodeId node = 0; node < cluster.scheduled().nodes().size(); ++node) {
    capacity.nodes.push_back({node, guests.count(node), std::nullopt});
  }
  for (const schedule::RefusedNode& refused : account.refused) {
    capacity.nodes[refused.node].refusal = refused.refusal;
  }
  if (refusal && capacity.pods == created) {
    capacity.creation = refusal;
    capacity.message = refusal->message;
  } else if (capacity.complete) {
    capacity.rejected = pinned;
    if (!pinned) capacity.cause = find_deciding_cause(cluster.scheduled(), profile, next);
    capacity.short_of = most_missed(account, guests);
    capacity.message = pinned ? kubelet_refusal(cluster.scheduled(), next, profile.semantics)
                              : schedule::failure_text(account, cluster.scheduled().node_count());
  }
  capacity.refusals = std::move(account.refusals);
  if (capacity.cause.may_need_node)
    try_new_nodes(cluster, profile, shapes, created - capacity.pods, capacity);
  return capacity;
}

namespace {

// The node controller marks problems of a node with taints.
// Source: pkg/controller/nodelifecycle, and well_known_taints.go of k8s.io/api/core/v1.
std::string_view condition_of(std::string_view taint) {
  constexpr std::pair<std::string_view, std::string_view> kConditions[] = {
      {"node.kubernetes.io/not-ready", "NotReady"},
      {"node.kubernetes.io/unreachable", "Unreachable"},
      {"node.kubernetes.io/memory-pressure", "MemoryPressure"},
      {"node.kubernetes.io/disk-pressure", "DiskPressure"},
      {"node.kubernetes.io/pid-pressure", "PIDPressure"},
      {"node.kubernetes.io/network-unavailable", "NetworkUnavailable"},
  };
  for (const auto& [key, condition] : kConditions) {
    if (key == taint) return condition;
  }
  return "";
}

void add_amounts(const schedule::Resources& amounts, std::int64_t ResourceUse::*part,
                 NodeUse& use) {
  const auto add = [&](std::string_view name, std::int64_t amount) {
    if (amount == 0) return;
    auto known = use.resources.find(name);
    if (known == use.resources.end()) known = use.resources.emplace(name, ResourceUse()).first;
    std::int64_t& sum = known->second.*part;
    sum = saturating_add(sum, amount);
  };
  add(kCpu, amounts.milli_cpu);
  add(kMemory, amounts.memory);
  add(kEphemeralStorage, amounts.ephemeral_storage);
  for (const schedule::ScalarAmount& scalar : amounts.scalars) add(scalar.name, scalar.amount);
}

void add_use(const ResourceUse& from, ResourceUse& to) {
  to.allocatable = saturating_add(to.allocatable, from.allocatable);
  to.requested = saturating_add(to.requested, from.requested);
  to.limits = saturating_add(to.limits, from.limits);
  to.unused += from.unused;
  to.requested -= to.unused / schedule::kWholeDevice;
  to.unused %= schedule::kWholeDevice;
}

}  // namespace

std::int64_t ResourceUse::percent() const {
  if (allocatable == 0) return requested == 0 ? 0 : 100;
  return static_cast<std::int64_t>((Int128{requested} * schedule::kWholeDevice - unused) * 100 /
                                   (Int128{allocatable} * schedule::kWholeDevice));
}

void NodeUse::add(const NodeUse& other) {
  nodes += other.nodes;
  add_use(other.pods, pods);
  for (const auto& [resource, use] : other.resources) add_use(use, resources[resource]);
  for (const auto& [condition, count] : other.conditions) conditions[condition] += count;
}

std::vector<NodeUse> node_uses(const Snapshot& snapshot, const LabelQuery& nodes,
                               Semantics semantics) {
  std::vector<NodeUse> uses;
  std::unordered_map<std::string_view, std::size_t> places;
  for (const SnapshotNode& node : snapshot.nodes) {
    if (!nodes.matches(node.labels)) continue;
    places.emplace(node.name, uses.size());
    NodeUse& use = uses.emplace_back();
    use.name = node.name;
    use.nodes = 1;
    use.pods.allocatable = node.allowed_pods;
    add_amounts(node.allocatable, &ResourceUse::allocatable, use);
    for (const schedule::Taint& taint : node.taints) {
      const std::string_view condition = condition_of(taint.key);
      if (!condition.empty()) use.conditions[std::string(condition)] = 1;
    }
    if (node.unschedulable) use.conditions["SchedulingDisabled"] = 1;
  }
  const PodResourcesOptions options = request_options(RequestUse::kOnNode, semantics);
  for (const SnapshotPod& pod : snapshot.pods) {
    const auto place = places.find(pod.node_name);
    if (pod.state != PodState::kBound || place == places.end()) continue;
    NodeUse& use = uses[place->second];
    ++use.pods.requested;
    add_amounts(pod.node_request, &ResourceUse::requested, use);
    add_amounts(to_resources(pod_limits(pod.pod, options)), &ResourceUse::limits, use);
  }
  for (const NodeDeviceCount& count : count_devices(snapshot)) {
    const auto place = places.find(count.node);
    if (place == places.end()) continue;
    ResourceUse& use = uses[place->second].resources[count.resource];
    use.allocatable = count.total;
    use.requested = count.in_use;
    use.unused = count.unused;
  }
  return uses;
}

std::vector<NodeUse> pool_uses(const Snapshot& snapshot, const LabelQuery& nodes,
                               const std::string& label, Semantics semantics) {
  std::unordered_map<std::string_view, std::string_view> values;  // by the node's name
  for (const SnapshotNode& node : snapshot.nodes) values[node.name] = value_at(node.labels, label);
  std::map<std::string_view, NodeUse> pools;
  for (const NodeUse& use : node_uses(snapshot, nodes, semantics)) {
    NodeUse& pool = pools.try_emplace(values[use.name]).first->second;
    pool.add(use);
  }
  std::vector<NodeUse> uses;
  for (auto& [value, pool] : pools) {
    pool.name = value;
    uses.push_back(std::move(pool));
  }
  return uses;
}

}  // namespace tightfit
