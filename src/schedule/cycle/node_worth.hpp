// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "api/profile.hpp"
#include "core/replica_rule.hpp"
#include "schedule/plugins/node_pressure.hpp"
#include "schedule/plugins/plugin.hpp"
#include "schedule/plugins/plugins.hpp"
#include "schedule/plugins/resource_columns.hpp"
#include "schedule/state/cluster.hpp"
#include "schedule/state/selector.hpp"
#include "table/node_table.hpp"

namespace tightfit::schedule {

// Groups of nodes that look the same to every plugin that compares nodes with each other.

// What such plugins read of a node. Equal numbers give equal scores.
using Traits = std::span<const std::int32_t>;

// How many nodes there are, the highest worth of one, and how many have that worth.
struct NodeTally {
  std::uint32_t nodes = 0;
  std::uint32_t top = 0;
  std::uint32_t top_count = 0;

  // Without branches, because nobody can predict which node is better.
  void add(std::uint32_t worth) {
    ++nodes;
    const std::uint32_t as_good = worth > top ? 0 : top_count;
    top = std::max(top, worth);
    top_count = as_good + (worth == top ? 1 : 0);
  }
};

// The groups by their traits, and for each group how many feasible nodes it has of each worth.
class NodeGroups {
 public:
  using GroupId = std::uint32_t;

  GroupId find_or_add(Traits traits);
  Traits traits(GroupId group) const { return kinds_[group].traits; }
  std::size_t size() const { return groups_.size(); }

  void add_node(GroupId group, std::uint32_t worth);
  void remove_node(GroupId group, std::uint32_t worth);
  void change_worth(GroupId id, std::uint32_t from, std::uint32_t to) {
    Group& group = groups_[id];
    if (to >= group.nodes_by_worth.size()) group.nodes_by_worth.resize(to + 1, 0);
    std::uint32_t* nodes = group.nodes_by_worth.data();
    --nodes[from];
    ++nodes[to];
    std::uint32_t top = std::max(group.top, to);
    while (nodes[top] == 0) --top;
    group.top = top;
  }

  // Groups that have nodes, in no order.
  const std::vector<GroupId>& live() const { return live_; }
  std::uint32_t node_count(GroupId group) const { return groups_[group].nodes; }
  // Of a group that has nodes.
  NodeTally tally(GroupId id) const {
    const Group& group = groups_[id];
    return {group.nodes, group.top, group.nodes_by_worth[group.top]};
  }

 private:
  struct Kind {
    explicit Kind(Traits from) : traits(from.begin(), from.end()) {}
    std::vector<std::int32_t> traits;
    bool operator==(Traits other) const;
  };
  struct KindHash {
    std::uint64_t operator()(Traits traits) const noexcept;
  };
  struct Group {
    std::uint32_t nodes = 0;
    std::uint32_t top = 0;
    std::uint32_t live_place = 0;  // in live_
    std::vector<std::uint32_t> nodes_by_worth;
  };

  Distinct<Kind, KindHash> kinds_;
  std::vector<Group> groups_;  // by number in kinds_
  std::vector<GroupId> live_;
};

// The amounts of all nodes that the resource plugins of one profile score, in a layout for fast
// reading.
class NodeAmounts {
 public:
  // Both must outlive this.
  NodeAmounts(Cluster& cluster, const Profile& profile);

  // Updates the amounts after pods and nodes have come or gone.
  void catch_up();

  // A policy as by policy_in_cluster(), and the amounts of its resources.
  struct SizedPolicy {
    const Policy* policy = nullptr;
    const NodeTable* table = nullptr;
    const Columns* columns = nullptr;
  };
  // Takes a policy of the profile, see fit_policy(). `usable` is null if all nodes count. The
  // result is valid while sizes_version() is the same.
  SizedPolicy sized(const Policy& policy, const UsableNodes* usable) const;
  std::uint64_t sizes_version() const { return sizes_version_; }

  // NodeResourcesFit's scores of these nodes by such a policy.
  // `request` has an amount for each of its resources, and `devices` are the pod's.
  void score_fit(const SizedPolicy& fit, const std::vector<std::int64_t>& request,
                 const DeviceColumns& devices, std::span<const NodeId> nodes,
                 std::uint8_t* scores) const;

  // Increases when these scores change on nodes whose own amounts have not.
  std::uint64_t fit_version() const { return pressure_.version() + sizes_version_; }

  // The same for NodeResourcesBalancedAllocation, if it scores only common resources.
  bool balances_common() const { return balances_common_; }
  void score_balanced(const std::vector<std::int64_t>& request, std::span<const NodeId> nodes,
                      std::uint8_t* scores) const;

 private:
  // The amounts of the resources that NodeResourcesBalancedAllocation scores.
  struct Balance {
    std::array<std::int64_t, kCommonResources> allocatable = {};
    std::array<std::int64_t, kCommonResources> allocated = {};
  };

  // The same as doubles, for a node that has exactly two of the resources, if their sums with a
  // request are exact. Both fractions then take one vector division.
  struct TwoAmounts {
    std::array<double, 2> allocated = {};
    std::array<double, 2> allocatable = {};  // the first is 0 for any other node
  };

  // The amounts of the resources that a policy scores.
  struct Fit {
    explicit Fit(const Policy& by) : policy(by), table(by.resources.size()) {}
    const Policy& policy;
    Policy in_cluster;                  // as by policy_in_cluster()
    std::vector<std::int64_t> largest;  // that in_cluster was made for, by column
    bool has_new_sizes = true;          // an allocatable amount has changed since then
    // The policies of the pods that cannot use the largest nodes, by their largest amounts.
    mutable std::map<std::vector<std::int64_t>, Policy> for_smaller;
    Columns columns;
    NodeTable table;
  };

  void update(NodeId node);
  void follow_sizes(Fit& fit);
  Policy with_sizes(const Fit& fit, const std::vector<std::int64_t>& largest) const;
  void score_shares(const SizedPolicy& fit, const std::vector<std::int64_t>& request,
                    const DeviceColumns& devices, std::span<const NodeId> nodes,
                    std::uint8_t* scores) const;

  Cluster& cluster_;
  const Profile& profile_;
  NodePressure pressure_;
  DeviceColumns devices_;
  std::optional<std::uint64_t> node_version_;
  std::uint64_t seen_ = 0;  // changes of nodes' pods
  std::uint64_t sizes_version_ = 0;
  bool has_patterns_ = false;
  bool counts_shares_ = false;  // the tables are in thousandths of devices
  std::size_t resources_ = 0;   // that patterns were matched with

  std::vector<Fit> fits_;  // for the profile's own policy, then for its rules
  Columns balanced_columns_;
  std::vector<Balance> balances_;          // by NodeId
  AlignedColumn<TwoAmounts> two_amounts_;  // likewise
  std::vector<std::uint8_t> uses_;         // likewise: balanced_use() without the pod
  bool balances_common_ = false;

  std::vector<std::int64_t> allocatable_;  // of one node; members only to reuse their memory
  std::vector<std::int64_t> allocated_;
};

// Numbers all possible weighted sums of NodeResourcesFit's and NodeResourcesBalancedAllocation's
// scores, from the lowest on. So the numbers stay small, however large the weights are.
class WorthScale {
 public:
  explicit WorthScale(const Profile& profile);
  std::uint32_t number(std::int64_t fit, std::int64_t balanced) const {
    return numbers_[static_cast<std::size_t>(fit * (kMaxNodeScore + 1) + balanced)];
  }
  std::int64_t sum(std::uint32_t number) const { return sums_[number]; }

 private:
  std::vector<std::uint16_t> numbers_;
  std::vector<std::int64_t> sums_;
};

// Moves the nodes that `keep` accepts to the front, in their order, and returns them. Without
// branches, because nobody can predict which nodes are full.
template <typename Keep>
std::span<NodeId> keep_nodes(std::span<NodeId> nodes, Keep keep) {
  std::size_t kept = 0;
  for (const NodeId node : nodes) {
    nodes[kept] = node;
    kept += keep(node) ? 1 : 0;
  }
  return nodes.first(kept);
}

// What each node is worth to a pod by itself, by the plugins that look at one node at a time.
class NodeWorth {
 public:
  // All references must outlive this. It covers the nodes that exist now.
  // REQUIRES: a pod with devices has DeviceNeeds::is_local, and count_claimed_devices() was called.
  NodeWorth(const Cycle& cycle, const NodeAmounts& amounts, const WorthScale& scale);

  // False if a plugin refuses the pod before any node, or fails: then there is no score.
  bool is_judge() const { return is_judge_; }
  // If set, only these nodes are tried.
  const std::optional<std::vector<NodeId>>& only() const { return only_; }

  // The traits that do not depend on a node's pods: the number of taints that TaintToleration
  // scores, the sum of the weights of NodeAffinity's terms, and ImageLocality's score. The first
  // two are normalized over all feasible nodes. Returns false if the node is refused whatever pods
  // are on it.
  static constexpr std::size_t kTraits = 3;
  enum Trait : std::size_t { kTaints, kAffinity, kImage };
  bool read_traits(NodeId node, std::int32_t* traits) const;
  // The weighted score for traits that begin with these. `most` has the highest value of each
  // trait.
  std::int64_t score(Traits traits, const std::array<std::int32_t, kTraits>& most) const;

  // The sum of the scores that depend on the node's pods, as a number of the WorthScale, or
  // `refused`. For up to kBatch nodes.
  static constexpr std::size_t kBatch = 256;
  void judge(std::span<const NodeId> nodes, std::uint32_t refused, std::uint32_t* worths) const;

  // The two halves of judge(), for any number of nodes. The first is like keep_nodes(). The second
  // adds the weighted scores.
  std::span<NodeId> keep_fitting(std::span<NodeId> nodes) const;
  void add_scores(std::span<const NodeId> nodes, std::int64_t* totals) const;
  // The same, but rank(scores) may first change NodeResourcesFit's scores of all nodes.
  template <typename Rank>
  void add_ranked_scores(std::span<const NodeId> nodes, Rank rank, std::int64_t* totals) const {
    std::vector<std::uint8_t> fit(nodes.size());
    std::vector<std::uint8_t> balanced(nodes.size());
    score_batch(nodes, fit.data(), balanced.data());
    rank(std::span(fit));
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      totals[i] += fit[i] * fit_weight_ + balanced[i] * balanced_weight_;
    }
  }
  // Sets is_avoided in the facts of these nodes. Returns false if the pod avoids no node at all.
  bool mark_avoided(std::span<const NodeId> nodes, std::span<ReplicaNode> facts) const;
  bool may_avoid_nodes() const { return mark_avoided({}, {}); }
  // Null if NodeResourcesFit does not filter.
  const FitRequest* fit_request() const { return fit_filter_ ? &*fit_filter_ : nullptr; }

 private:
  struct Scorer {
    std::unique_ptr<NodeScorer> scorer;
    std::int64_t weight = 0;
  };

  void add_filter(Plugin plugin, const Cycle& cycle);
  void add_scorer(const ScorePlugin& plugin, const Cycle& cycle);
  // REQUIRES: NodeResourcesFit scores.
  const NodeAmounts::SizedPolicy& sized_policy() const;
  // Leaves the scores of a plugin that does not score as they are.
  void score_batch(std::span<const NodeId> nodes, std::uint8_t* fit, std::uint8_t* balanced) const;

  const Cluster& cluster_;
  const Profile& profile_;
  const NodeAmounts& amounts_;
  const WorthScale& scale_;
  bool is_judge_ = true;
  std::optional<std::vector<NodeId>> only_;

  std::vector<std::unique_ptr<NodeFilter>> lasting_filters_;  // which look only at the node
  std::array<Scorer, kTraits> lasting_scorers_;

  std::vector<std::unique_ptr<NodeFilter>> pod_filters_;  // which also look at its pods
  std::optional<FitRequest> fit_filter_;
  const Policy* fit_policy_ = nullptr;  // null: NodeResourcesFit does not score
  std::vector<std::int64_t> fit_request_;
  DeviceColumns fit_devices_;
  std::optional<UsableNodes> usable_;  // only with ignoreUnusableNodes
  mutable NodeAmounts::SizedPolicy sized_;
  mutable std::optional<std::uint64_t> sizes_version_;  // that sized_ is for
  std::int64_t fit_weight_ = 0;
  std::int64_t balanced_weight_ = 0;
  bool scores_balanced_ = false;
  std::vector<std::int64_t> balanced_request_;
  std::unique_ptr<NodeScorer> balanced_scorer_;  // for resources that NodeAmounts does not have
};

}  // namespace tightfit::schedule
