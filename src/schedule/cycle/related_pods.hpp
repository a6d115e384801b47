// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "schedule/cycle/node_worth.hpp"
#include "schedule/plugins/plugin.hpp"
#include "schedule/plugins/plugins.hpp"

namespace tightfit::schedule {

// What PodTopologySpread, InterPodAffinity and replica limits must count for a pod. It may be the
// same for pods with different labels.
struct Relations {
  using CounterId = PodCounters::CounterId;

  struct Spread {
    CounterId counter = 0;
    TextId topology_key = 0;
    bool by_hostname = false;
    std::int64_t max_skew = 1;
    std::int64_t min_domains = 1;
    bool selects_itself = false;
    bool honor_node_affinity = true;
    bool honor_node_taints = false;
    bool counts_none = false;  // its selector is empty, and the release counts no pods then
    bool operator==(const Spread&) const = default;
  };
  // A counter of pods, by the domains of a topology.
  struct Pods {
    CounterId counter = 0;
    TextId topology_key = 0;
    std::int64_t weight = 0;  // if they are scored
    auto operator<=>(const Pods&) const = default;
  };

  std::vector<Spread> hard;
  std::vector<Spread> soft;
  std::vector<Pods> wanted;    // the node's domain must have one of each
  bool wants_itself = false;   // the first pod of a group may go anywhere
  std::vector<Pods> unwanted;  // the node's domain must have none of them
  std::vector<Pods> scored;
  std::optional<CounterId> replicas;  // see replica_counter()
  bool operator==(const Relations&) const = default;
};

// Returns nothing if a plugin refuses the pod before any node, or fails.
std::optional<Relations> make_relations(const Cycle& cycle);

// Whether any of the PodTerms from number `first` on match the pod.
bool has_new_relations(const Cycle& cycle, std::size_t first);

// By NodeId, 0 or 1: the nodes that have the topology labels of all constraints.
std::vector<std::uint8_t> nodes_with_labels(Cluster& cluster,
                                            const std::vector<Relations::Spread>& relations);
// The same for those of `nodes` whose pods count for a constraint of the cycle's pod.
// `selected`, by NodeId: a place to remember which nodes the pod's node affinity selects.
std::vector<std::uint8_t> eligible_nodes(const Cycle& cycle, const Relations::Spread& relation,
                                         const std::vector<std::uint8_t>& nodes,
                                         std::vector<NodeMatch>* selected = nullptr);

// Feasible nodes with the same traits.
struct NodesAlike {
  Traits traits;
  std::int64_t nodes = 0;
  std::int64_t total = 0;  // the weighted sum of scores
};

// Filters and scores nodes as PodTopologySpread and InterPodAffinity do, from counters that the
// cluster keeps. The traits of a node have everything that these plugins read of it: for each
// topology its domain, or the number of pods if every node is a domain of its own.
class RelatedPods {
 public:
  // Both must outlive this. It covers the nodes that exist now. `scores`: it also scores nodes.
  RelatedPods(const Cycle& cycle, const Relations& relations, bool scores);
  ~RelatedPods();
  RelatedPods(const RelatedPods&) = delete;
  RelatedPods& operator=(const RelatedPods&) = delete;

  std::size_t trait_count() const { return trait_count_; }
  // Whether a pod on the node itself repels this pod.
  bool keeps_away(NodeId node) const {
    for (const Domains& domains : unwanted_on_node_) {
      if (domains.trait(node) > 0) return true;
    }
    return false;
  }
  void read_traits(NodeId node, std::int32_t* traits) const;
  // The nodes whose traits may have changed since the last call. Nothing if it was too long ago to
  // know.
  std::optional<std::vector<NodeId>> take_changed();

  // Reads the counters again. Call it before the first allows() of each decision.
  void look();
  bool allows_all() const { return hard_.empty() && wanted_.empty() && unwanted_.empty(); }
  bool allows(Traits traits) const;

  // Adds the weighted scores of both plugins. `feasible` must have all feasible nodes.
  void add_scores(std::vector<NodesAlike>& feasible);

 private:
  using SumId = PodCounters::SumId;
  static constexpr std::int32_t kNoLabel = -1;  // a trait
  // Pods by domain. What the pointers lead to belongs to the cluster.
  struct Domains {
    const std::uint8_t* has_label = nullptr;  // by NodeId
    const std::uint32_t* of_node = nullptr;   // by NodeId; null: the node's number is the domain's
    const PodNumbers* pods = nullptr;         // by domain
    std::int64_t weight = 0;                  // of each pod, if they are scored
    bool single = false;                      // no two nodes share a domain

    // kNoLabel, the number of pods if the domain is single, or the number of the domain.
    std::int32_t trait(NodeId node) const {
      if (has_label[node] == 0) return kNoLabel;
      const std::uint32_t domain = of_node != nullptr ? of_node[node] : node;
      return single ? (*pods)[domain] : static_cast<std::int32_t>(domain);
    }
    std::int64_t count(std::int32_t trait) const {
      return single ? trait : (*pods)[static_cast<std::size_t>(trait)];
    }
  };
  struct Spread {
    const Relations::Spread* relation = nullptr;
    Domains domains;
    SumId sum = 0;          // not for a soft constraint by hostname
    std::int64_t most = 0;  // for hard ones: pods in a domain that still takes another one
    std::vector<std::uint32_t> seen;  // for soft ones, by domain: the last decision that saw it
  };

  Domains domains_of(const Relations::Pods& pods, SumId& sum) const;
  Spread make_hard(const Relations::Spread& relation, const std::vector<std::uint8_t>& nodes);
  Spread make_soft(const Relations::Spread& relation, const std::vector<std::uint8_t>& nodes);
  void watch(const Domains& domains, PodCounters::CounterId counter);
  void add_spread(std::vector<NodesAlike>& feasible);
  std::size_t count_domains(Spread& spread, std::size_t trait,
                            const std::vector<NodesAlike>& feasible);
  void add_affinity(std::vector<NodesAlike>& feasible);

  const Cycle& cycle_;
  const Relations& relations_;
  std::uint64_t node_version_;
  std::int64_t spread_weight_ = 0;
  std::int64_t affinity_weight_ = 0;
  bool needs_all_labels_ = false;  // nodes that lack a soft topology get no spread score

  // Each of these has a trait, in this order.
  std::vector<Spread> hard_;
  std::vector<Domains> wanted_;
  std::vector<Domains> unwanted_;
  std::vector<Spread> soft_;
  std::vector<Domains> scored_;
  std::size_t trait_count_ = 0;

  // Counters whose pod numbers are traits, and how many of their changes have been handled.
  struct Watched {
    PodCounters::CounterId counter = 0;
    std::uint64_t seen = 0;
  };
  std::vector<Watched> watched_;

  std::vector<Domains> unwanted_on_node_;  // if every node is a domain
  std::vector<SumId> wanted_sums_;
  bool may_be_first_ = false;

  // Used during one decision; members only to reuse their memory.
  std::uint32_t decision_ = 0;
  std::vector<double> sums_;
  std::vector<std::int64_t> raw_;  // below 0: the node has no score
};

}  // namespace tightfit::schedule
