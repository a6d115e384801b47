// SPDX-License-Identifier: Apache-2.0
// How Karpenter finds room for pods: on the nodes that exist, and then on new ones, whose instance
// type it leaves open until it has placed all pods. Provisioning and consolidation both use it.
// Source: pkg/controllers/provisioning/scheduling of kubernetes-sigs/karpenter 1.14.1.
// Nothing here is thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/node_fit.hpp"
#include "disruption/autoscaler/growth_limits.hpp"

namespace tightfit::karpenter {

// What some pods request together.
struct Load {
  schedule::Resources amounts{};
  std::int64_t pods = 0;

  void add(const schedule::Pod& pod);
};

struct Offer {
  const NodeShape* shape = nullptr;
  Money cost = 0;  // see Offers::cost_of()
  bool is_spot = false;
  Load daemons{};  // the pods of DaemonSets that a new node gets

  bool holds(const Load& load) const;
};

// The nodes that Karpenter can launch. The snapshot and the shapes must outlive it.
class Offers {
 public:
  using DaemonsOf = std::function<std::vector<const schedule::Pod*>(const NodeShape&)>;

  Offers(const Snapshot& snapshot, const std::vector<const NodeShape*>& shapes,
         const DaemonsOf& daemons_of);

  // By the weight of their NodePool, then by NodePool and zone, and then by cost.
  const std::vector<Offer>& all() const { return offers_; }
  // Whether every offer has a price. Otherwise sizes are compared.
  bool has_prices() const { return has_prices_; }
  Money cost_of(const SnapshotNode& node, std::optional<Money> price) const {
    return has_prices_ ? price.value_or(0) : capacity_cost(node.allocatable);
  }
  // Returns by offer whether its labels and taints allow the pod.
  std::vector<bool> admitting(const schedule::Pod& pod);
  // Returns a NodePool that may have a node for the pod among the types that are not known, or
  // null. Without NodePools in the input, that is one without a name.
  const NodePool* pool_with_unknown_types(const schedule::Pod& pod) const;
  // Whether a NodePool leaves its zones to the cloud, and fewer are known than a region has.
  bool may_lack_zones() const { return may_lack_zones_; }
  // Returns a zone that Karpenter counts for the constraint although it has no node for the pod,
  // or "". kube-scheduler counts no such zone.
  std::string_view unused_zone(schedule::Cluster& cluster, const schedule::Pod& pod,
                               const schedule::TopologySpreadConstraint& constraint) const;

 private:
  struct PoolZone {
    std::string zone;
    const std::vector<schedule::Taint>* taints = nullptr;
  };

  std::vector<Offer> offers_;
  schedule::Cluster offered_;  // has a node for each offer, in the same order
  std::vector<PoolZone> zones_;
  std::vector<const NodePool*> open_pools_;  // they allow types that are not known
  bool has_prices_ = false;
  bool may_lack_zones_ = false;
};

// Returns a node of the cluster that Karpenter may use and that the pod fits on, or kNoNode.
using ExistingNodes = std::function<schedule::NodeId(const schedule::Pod&, PodFitter&)>;

// One round of Karpenter's scheduler. It adds nodes to the cluster, so it REQUIRES an open Trial.
class Round {
 public:
  struct Terms {
    bool respects_preferences = true;
    std::size_t most_nodes = SIZE_MAX;  // new ones
    Money cost_below = INT64_MAX;       // of each new node
    std::string_view first_zone{};      // a new node goes there, if its first pod allows that
  };
  // A new node.
  struct Claim {
    schedule::NodeId node = schedule::kNoNode;
    std::vector<const Offer*> options;  // that hold its pods, the cheapest first
    Load load{};
  };
  // Replicas that are placed one after another. It refers to the pod.
  struct Replicas {
    const schedule::Pod* pod = nullptr;
    const schedule::Profile* profile = nullptr;
    std::vector<schedule::Pod> demands{};        // see demands_of(); none: the pod itself
    std::vector<std::vector<bool>> admitting{};  // by demand, once it is needed
    std::size_t first_claim = 0;                 // earlier ones have no room for the pod
    // If they are set, their caches make the filters faster. `place` is that of the profile there.
    schedule::Schedulers* schedulers = nullptr;
    std::size_t place = 0;
  };

  // `limits` must count the nodes that exist.
  Round(Offers& offers, schedule::Cluster& cluster, GroupLimits limits, Terms terms);

  // Adds a node that is on its way, and has no pods yet.
  void add_booting(const Offer& offer);
  Replicas prepare(const schedule::Pod& pod, const schedule::Profile& profile) const;
  // Returns the node on which the caller has to place the next replica. Returns kNoNode if the pod
  // fits nowhere, or if it needs a new node that the terms rule out.
  schedule::NodeId choose(Replicas& replicas, const ExistingNodes& existing);

  const std::vector<Claim>& claims() const { return claims_; }
  // Whether a demand was given up because no known node meets it.
  bool has_relaxed() const { return has_relaxed_; }
  // Whether a new node had room for a pod, and refused it for another reason such as its zone.
  bool may_fit_in_other_zone() const { return may_fit_in_other_zone_; }
  // The last zone without nodes that has counted for a pod's spreading; "" if none has.
  std::string_view unused_zone() const { return unused_zone_; }

 private:
  const schedule::Pod& with_unused_zones(const schedule::Pod& pod,
                                         std::optional<schedule::Pod>& copy);
  schedule::NodeId join_claim(Replicas& replicas, const schedule::Pod& pod, PodFitter& fitter,
                              const std::vector<bool>& admitting);
  std::optional<schedule::NodeId> open_claim(const Replicas& replicas, const schedule::Pod& pod,
                                             const std::vector<bool>& admitting, bool is_last);
  schedule::NodeId add_node(const std::vector<const Offer*>& options);
  void count(const Offer& offer, int sign) {
    limits_.count(offer.shape->group, offer.shape->node, sign);
  }

  Offers& offers_;
  schedule::Cluster& cluster_;
  GroupLimits limits_;  // with the cheapest option of each claim
  Terms terms_;
  std::vector<Claim> claims_;
  std::size_t next_name_ = 0;
  bool has_relaxed_ = false;
  bool may_fit_in_other_zone_ = false;
  std::string_view unused_zone_;
};

}  // namespace tightfit::karpenter
