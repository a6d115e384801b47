// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "api/model.hpp"
#include "core/arithmetic.hpp"
#include "schedule/state/pod_facts.hpp"
#include "schedule/state/selector.hpp"
#include "table/aligned_column.hpp"

namespace tightfit::schedule {

// The number of a node in a cluster. It does not change until the node is removed.
using NodeId = std::uint32_t;
inline constexpr NodeId kNoNode = ~NodeId{0};

// Region and zone of a node. The older labels take precedence.
struct Zone {
  TextId region = 0;
  TextId zone = 0;
  auto operator<=>(const Zone&) const = default;
};
Zone zone_of(const LabelSet& labels, Texts& texts);

// The order in which the scheduler tries nodes: the first one of each zone, then the second one of
// each, and so on. Source: node_tree.go of pkg/scheduler/backend/cache.
class NodeOrder {
 public:
  void add(NodeId node, Zone zone);
  void remove(NodeId node, Zone zone);
  // Makes the node the last one of its new zone. The list changes only when the next node is added
  // or removed.
  void move(NodeId node, Zone from, Zone to);

  // Valid until a node is added or removed.
  const std::vector<NodeId>& list();
  // By NodeId: the index of the node in the list. Valid as long as the list.
  const std::vector<std::uint32_t>& places();

 private:
  void put_in(NodeId node, Zone zone);
  void take_out(NodeId node, Zone zone);

  // In the order of appearance. A zone without nodes is removed; if it gets nodes again, it is a
  // new one.
  std::vector<std::vector<NodeId>> zones_;
  std::map<Zone, std::size_t> places_;
  std::vector<NodeId> list_;
  std::vector<std::uint32_t> node_places_;  // by NodeId
  bool list_is_old_ = false;
};

// A log of the nodes on which pods came or went, for code that caches something for each node.
class NodeChanges {
 public:
  // It keeps the last `kept` changes or more, up to twice as many.
  explicit NodeChanges(std::uint32_t kept = 1 << 18) : kept_(kept) {}

  void add(NodeId node) {
    if (nodes_.size() == 2 * std::size_t{kept_}) {
      nodes_.erase(nodes_.begin(), nodes_.begin() + kept_);
      forgotten_ += kept_;
    }
    nodes_.push_back(node);
  }

  std::uint64_t count() const { return forgotten_ + nodes_.size(); }
  // The changes after the first `count` ones, or nothing if they are too old.
  std::optional<std::span<const NodeId>> since(std::uint64_t count) const {
    if (count < forgotten_) return std::nullopt;
    return std::span(nodes_).subspan(count - forgotten_);
  }

  // Drops the changes after the first `count`, because they have been undone.
  void take_back(std::uint64_t count) {
    if (count >= forgotten_) nodes_.resize(count - forgotten_);
  }

 private:
  std::uint32_t kept_;
  std::vector<NodeId> nodes_;
  std::uint64_t forgotten_ = 0;
};

// The number of a pod on a node. It does not change until the pod is removed.
using PodId = std::uint32_t;

struct NodeDevices;

struct NodeState {
  bool exists = false;
  TextId name = 0;
  LabelSet labels;
  std::vector<Taint> taints;
  bool unschedulable = false;
  std::vector<TextId> images;  // names, sorted
  std::vector<std::string> declared_features;
  std::vector<PodId> pods;
  std::shared_ptr<const NodeDevices> devices;  // null if the cluster has no Devices
  std::vector<DeviceAmount> device_amounts;
};

// What a node has and what its pods request. The sums are exact, so that pods can be subtracted
// again. All of this is read after every placed pod, for each kind of pod, so it fits in two cache
// lines.
struct NodeResources {
  std::array<Int128, kCommonResources> requested = {};
  Int128 non_zero_milli_cpu = 0;
  Int128 non_zero_memory = 0;
  std::array<std::int64_t, kCommonResources> allocatable = {};
  std::int64_t allowed_pods = 0;
  std::int64_t pod_count = 0;
};
static_assert(sizeof(NodeResources) == 2 * kCacheLine);

// What is left of these amounts, limited to int64, and for how many more pods. Filters read only
// this.
struct NodeRoom {
  std::array<std::int64_t, kCommonResources> free = {};
  std::int64_t pods = 0;
};

// What a node has, and its pods request, of a scalar resource.
struct ScalarResource {
  std::int64_t allocatable = 0;
  Int128 requested = 0;
};

struct PodState {
  NodeId node = kNoNode;
  std::uint32_t labels = 0;  // these six by their numbers in PodFacts
  std::uint32_t load = 0;
  std::uint32_t terms = PodFacts::kNoTerms;
  std::uint32_t claims = PodFacts::kNoClaims;
  std::uint32_t required_keys = PodFacts::kNoKeys;
  std::uint32_t owner = PodFacts::kNoOwner;
  std::uint32_t membership = 0;  // by GroupIndex; 0: none
  TextId node_name = 0;
  std::int32_t priority = 0;
  std::int64_t start_time = 0;
  std::uint32_t position = 0;  // in NodeState::pods
  bool terminating = false;
  bool preempted = false;
  bool is_of_node = false;  // It is a static pod, or a pod of a DaemonSet.
  bool disrupted = false;   // a PodDisruptionBudget counts it as gone
};

}  // namespace tightfit::schedule
