// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

#include "schedule/cycle/decide.hpp"

namespace tightfit::schedule {
namespace {

class VictimSearch {
 public:
  VictimSearch(const Cycle& cycle, NodeFilters& filters)
      : cluster_(cycle.cluster),
        priority_(cycle.pod.priority),
        skips_empty_(cycle.profile.semantics < Semantics::k138),
        filters_(filters) {}

  // Returns no pods if the node cannot be used.
  Victims look(NodeId node) {
    Victims victims{node, {}, 0};
    if (!find_lower(node)) return victims;
    const bool may_heed = filters_.may_heed();
    for (Lower& pod : lower_) {
      pod.is_heeded = may_heed && filters_.heeds(pod.state);
      if (pod.is_heeded) leave(pod.id);
    }
    if (filters_.accepts_but_for_room(node)) {
      find_violating();
      victims.pods.reserve(lower_.size());
      keep_what_fits(/*violating=*/true, victims);
      victims.violations = static_cast<std::int64_t>(victims.pods.size());
      keep_what_fits(/*violating=*/false, victims);
      if (victims.violations > 0) put_in_order(victims.pods);
    }
    for (const Lower& pod : lower_) {
      if (pod.is_heeded && cluster_.pods()[pod.id].node == kNoNode) come_back(pod.id, node);
    }
    return victims;
  }

 private:
  // A pod with a lower priority.
  struct Lower : RankedPod {
    bool is_heeded = false;  // by a filter other than NodeResourcesFit
    bool violates = false;   // its removal would violate a PodDisruptionBudget
  };

  // Whether the node has such pods, and room without them.
  bool find_lower(NodeId node) {
    const std::vector<RankedPod>& pods = cluster_.ranked_pods(node);
    if (pods.empty() || pods.back().state.priority >= priority_) return false;
    room_ = filters_.room(node);
    auto first = pods.end();
    while (first != pods.begin() && (first - 1)->state.priority < priority_) {
      --first;
      if (room_ != nullptr) room_->count(*first, cluster_.facts(), -1);
    }
    if (room_ != nullptr && !room_->fits()) return false;
    lower_.clear();
    for (; first != pods.end(); ++first) lower_.push_back({*first});
    return true;
  }

  void leave(PodId pod) {
    filters_.count_pod(pod, -1);
    cluster_.set_aside(pod);
  }

  void come_back(PodId pod, NodeId node) {
    cluster_.put_back(pod, node);
    filters_.count_pod(pod, 1);
  }

  void put_in_order(std::vector<PodId>& pods) const {
    std::stable_sort(pods.begin(), pods.end(), [&](PodId left, PodId right) {
      const PodState& a = cluster_.pods()[left];
      const PodState& b = cluster_.pods()[right];
      return a.priority != b.priority ? a.priority > b.priority : started(a) < started(b);
    });
  }

  void find_violating() {
    const std::vector<BudgetState>& budgets = cluster_.objects().disruption_budgets();
    if (budgets.empty()) return;
    disruptions_.clear();
    for (Lower& lower : lower_) {
      const PodState& pod = lower.state;
      if (pod.disrupted) continue;
      if (skips_empty_ && cluster_.facts().labels(pod.labels).labels.empty()) continue;
      for (const std::uint32_t budget : cluster_.budgets_of(pod.labels)) {
        if (skips_empty_ && budgets[budget].selector.is_empty()) continue;
        disruptions_.push_back(budget);
        lower.violates = std::count(disruptions_.begin(), disruptions_.end(), budget) >
                         budgets[budget].budget.disruptions_allowed;
        if (lower.violates) break;
      }
    }
  }

  // Puts back each pod that leaves enough room. The others are victims.
  void keep_what_fits(bool violating, Victims& victims) {
    for (const Lower& pod : lower_) {
      if (pod.violates != violating) continue;
      if (room_ != nullptr) room_->count(pod, cluster_.facts(), 1);
      bool stays = room_ == nullptr || room_->fits();
      if (stays && pod.is_heeded) {
        come_back(pod.id, victims.node);
        stays = filters_.accepts_but_for_room(victims.node);
        if (!stays) leave(pod.id);
      }
      if (stays) continue;
      if (room_ != nullptr) room_->count(pod, cluster_.facts(), -1);
      victims.pods.push_back(pod.id);
    }
  }

  Cluster& cluster_;
  std::int32_t priority_;
  bool skips_empty_;  // budgets with an empty selector, and pods without labels
  NodeFilters& filters_;
  // These are of one node.
  SpareRoom* room_ = nullptr;
  std::vector<Lower> lower_;
  std::vector<std::uint32_t> disruptions_;  // the budget of each
};

// Nodes where the pod would fit if there were fewer pods.
std::vector<NodeId> nodes_to_search(Cluster& cluster, const Account& account) {
  if (account.refused_pod) {
    return account.refused_pod->verdict.code == Code::kUnschedulable ? cluster.order()
                                                                     : std::vector<NodeId>{};
  }
  std::vector<NodeId> nodes;
  for (const RefusedNode& refused : account.refused) {
    if (account.refusals[refused.refusal].verdict.code == Code::kUnschedulable) {
      nodes.push_back(refused.node);
    }
  }
  return nodes;
}

// The same without an account. `start`: where the search for the pod begins.
std::vector<NodeId> nodes_to_search(Cluster& cluster, NodeFilters& filters, std::size_t start) {
  if (const auto& refusal = filters.refused_pod()) {
    return refusal->verdict.code == Code::kUnschedulable ? cluster.order() : std::vector<NodeId>{};
  }
  std::vector<NodeId> nodes = filters.only() ? *filters.only() : cluster.order();
  if (!filters.only() && !nodes.empty()) {
    std::rotate(nodes.begin(), nodes.begin() + static_cast<std::ptrdiff_t>(start % nodes.size()),
                nodes.end());
  }
  std::erase_if(nodes, [&](NodeId node) { return filters.code(node) != Code::kUnschedulable; });
  return nodes;
}

// Whether pods on the nominated node are already being removed for this one, so that it only has to
// wait.
bool is_waiting_for_victims(const Cluster& cluster, const Pod& pod,
                            const std::vector<NodeId>& nodes) {
  const auto nominated = cluster.find_node(pod.nominated_node_name);
  if (!nominated || std::find(nodes.begin(), nodes.end(), *nominated) == nodes.end()) return false;
  const std::vector<PodId>& there = cluster.node(*nominated).pods;
  return std::any_of(there.begin(), there.end(), [&](PodId id) {
    const PodState& other = cluster.pods()[id];
    return other.priority < pod.priority && other.terminating && other.preempted;
  });
}

std::vector<Victims> search_victims(const Cycle& cycle, NodeFilters& filters,
                                    const std::vector<NodeId>& nodes, Memory& memory) {
  Cluster& cluster = cycle.cluster;
  const Profile& profile = cycle.profile;
  const Pod& pod = cycle.pod;
  if (nodes.empty() || pod.never_preempts || is_waiting_for_victims(cluster, pod, nodes)) return {};

  const auto percentage = static_cast<std::size_t>(profile.preemption.least_percentage);
  const std::size_t wanted = std::max(nodes.size() * percentage / 100,
                                      static_cast<std::size_t>(profile.preemption.least_nodes));
  const std::size_t start = nodes.size() > wanted ? random_tie(nodes.size(), memory) : 0;
  const std::uint64_t changes = cluster.changes().count();
  VictimSearch search(cycle, filters);
  std::vector<Victims> candidates;
  bool is_allowed = false;  // on one of them no budget is violated
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    Victims victims = search.look(nodes[(start + i) % nodes.size()]);
    if (victims.pods.empty()) continue;
    is_allowed = is_allowed || victims.violations == 0;
    candidates.push_back(std::move(victims));
    if (is_allowed && candidates.size() >= wanted) break;
  }
  cluster.take_back_changes(changes);
  return candidates;
}

}  // namespace

std::vector<Victims> find_victims(Cluster& cluster, const Profile& profile, const Pod& pod,
                                  const Account& account, Memory& memory) {
  PodFacts& facts = cluster.facts();
  const Cycle cycle{cluster, profile, pod, facts.labels(facts.labels_of(pod))};
  NodeFilters filters(cycle);
  return search_victims(cycle, filters, nodes_to_search(cluster, account), memory);
}

std::vector<Victims> find_victims(Cluster& cluster, const Profile& profile, const Pod& pod,
                                  Memory& memory) {
  PodFacts& facts = cluster.facts();
  const Cycle cycle{cluster, profile, pod, facts.labels(facts.labels_of(pod))};
  NodeFilters filters(cycle);
  return search_victims(cycle, filters, nodes_to_search(cluster, filters, memory.next_start),
                        memory);
}

std::size_t choose_victims(const Cluster& cluster, const std::vector<Victims>& candidates) {
  // Smaller is better.
  const auto loss = [&](const Victims& victims) {
    const std::int32_t highest = cluster.pods()[victims.pods.front()].priority;
    std::int64_t earliest = std::numeric_limits<std::int64_t>::max();
    std::int64_t sum = 0;
    for (const PodId id : victims.pods) {
      const PodState& pod = cluster.pods()[id];
      sum += std::int64_t{pod.priority} + (std::int64_t{1} << 31);
      if (pod.priority == highest) earliest = std::min(earliest, started(pod));
    }
    return std::tuple(victims.violations, highest, sum, victims.pods.size(), -earliest);
  };
  std::size_t best = 0;
  auto least = loss(candidates.front());
  for (std::size_t i = 1; i < candidates.size(); ++i) {
    if (candidates[i].violations > std::get<0>(least)) continue;
    if (const auto own = loss(candidates[i]); own < least) {
      best = i;
      least = own;
    }
  }
  return best;
}

}  // namespace tightfit::schedule
