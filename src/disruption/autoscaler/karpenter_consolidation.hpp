// SPDX-License-Identifier: Apache-2.0
// What Karpenter does with one node that has pods and that no rule keeps.
// Source: computeConsolidation in pkg/controllers/disruption of kubernetes-sigs/karpenter 1.14.1.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "disruption/autoscaler/karpenter_scheduling.hpp"
#include "disruption/autoscaler/removal.hpp"

namespace tightfit::karpenter {

struct Candidate {
  schedule::NodeId id = schedule::kNoNode;
  const SnapshotNode* node = nullptr;
  std::optional<Money> price{};
  std::vector<const schedule::Pod*> leaving{};
  bool is_drifted = false;                             // any new node will do
  const std::vector<schedule::PodId>* only = nullptr;  // as in RemovalPolicy
};

struct Consolidation {
  enum class Verdict : std::uint8_t {
    kKeep,
    kKeepSpot,  // a cheaper spot node would do, but Karpenter does not replace spot by spot
    kDelete,
    kReplace,
  };
  Verdict verdict = Verdict::kKeep;
  std::vector<PodMove> moves{};
  const schedule::Pod* stuck = nullptr;  // the last of the leaving pods that has fitted nowhere
  // If the pods need one new node: the cheapest known one, and its id in the cluster.
  const Offer* cheapest = nullptr;
  schedule::NodeId new_node = schedule::kNoNode;
  // The rest is set only with details.
  double fill = 1;  // the share of the node's cpu or memory that the new node's pods request
  bool may_be_cheaper = false;  // a type whose size or price is not known may be
};

// Refers to its members.
struct Consolidator {
  Offers& offers;
  const Configuration& configuration;  // only its filters count
  const KarpenterFlags& flags;
  const ExistingNodes& existing;  // must not return the candidate
  bool wants_details = false;     // otherwise it stops as soon as the node is known to stay
  schedule::Schedulers* schedulers = nullptr;  // as in RemovalPolicy

  // The cluster may keep moves and a new node, whatever the verdict. So it REQUIRES an open Trial.
  // `limits` must count the nodes that exist. Not thread-safe.
  Consolidation judge(schedule::Cluster& cluster, const Candidate& candidate,
                      GroupLimits limits) const;
};

}  // namespace tightfit::karpenter
