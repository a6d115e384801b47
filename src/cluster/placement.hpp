// SPDX-License-Identifier: Apache-2.0
// Where kube-scheduler would put a pod now, and how the nodes compare.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cluster/snapshot_cluster.hpp"
#include "schedule/cycle/decide.hpp"
#include "schedule/plugins/plugin.hpp"

namespace tightfit {

struct Placement {
  const SnapshotPod* pod = nullptr;
  schedule::Pod asked;  // the pod that was placed, without its node
  const schedule::Profile* profile = nullptr;
  // Set for a pod whose template names its node: `profile` points here, and `asked` has that node.
  std::shared_ptr<const schedule::Profile> kubelet;
  schedule::Decision decision;
  schedule::Account account;
  // Where the pod fits, the best first: the chosen node, then by score, then in the order in which
  // the scheduler tried them. Indexes in Account::feasible.
  std::vector<std::size_t> ranking;
  std::size_t tied = 0;  // how many share the highest score; 1 if there are no scores
  // Nodes where it fits as well, but which the scheduler did not try. Set by look_at_rest().
  std::vector<schedule::NodeId> passed_over;

  bool placed() const { return decision.outcome == schedule::Outcome::kScheduled; }
  schedule::NodeId node(std::size_t rank) const { return account.feasible[ranking[rank]]; }
  // The sum of all plugins' weighted scores, or nothing if there are no scores. If only one node is
  // feasible, it has scores here, although the scheduler does not compute them.
  std::optional<std::int64_t> total(std::size_t rank) const;
  // The rank of a node, or nothing if the pod does not fit there.
  std::optional<std::size_t> rank_of(schedule::NodeId node) const;
};

// Finds where the scheduler would put the pod. A running pod is taken off its node for this and put
// back afterwards. Other waiting pods are ignored, as they have no node yet.
Placement place(SnapshotCluster& cluster, const SnapshotPod& pod, const schedule::Profile& profile);

// The same for a changed pod. It must not be on a node.
Placement place(SnapshotCluster& cluster, const SnapshotPod& pod, schedule::Pod asked,
                const schedule::Profile& profile);

// In a large cluster kube-scheduler tries only some nodes. This filters the rest and adds the
// refusals to Account::refused. The pod must not be on a node.
void look_at_rest(SnapshotCluster& cluster, Placement& placement);
// Adds a node of passed_over to the ranking, as if the scheduler had tried it, and computes all
// scores again. The chosen node stays first.
void rank_too(SnapshotCluster& cluster, Placement& placement, schedule::NodeId node);

// Makes the input of the scheduler's plugins. Refers to all three arguments.
schedule::Cycle make_cycle(SnapshotCluster& cluster, const schedule::Profile& profile,
                           const schedule::Pod& asked);

// One plugin's scores of two nodes, 0 to 100 each.
struct PluginDuel {
  schedule::Plugin plugin = schedule::Plugin::kNodeResourcesFit;
  std::int64_t weight = 1;
  std::int64_t first = 0;
  std::int64_t second = 0;
  std::int64_t lead() const { return (first - second) * weight; }  // of the first
};
// Compares the nodes of two ranks, plugin by plugin. The plugins with the largest difference come
// first.
std::vector<PluginDuel> compare(const Placement& placement, std::size_t first, std::size_t second);

// How much NodeResourcesFit influences the choice among the nodes where a pod fits.
struct FitInfluence {
  std::size_t favourite = 0;      // rank of the best node among those that it scores highest
  bool outvoted = false;          // another node is chosen
  std::int64_t weight = 1;        // its current weight
  std::int64_t deciding = 1;      // the smallest weight with which its favourite always wins
  std::int64_t own_spread = 0;    // the largest difference of its weighted scores
  std::int64_t other_spread = 0;  // the same for the sum of all other plugins
};
// Returns nothing if it does not score or there is no choice.
std::optional<FitInfluence> find_fit_influence(const Placement& placement);

}  // namespace tightfit
