// SPDX-License-Identifier: Apache-2.0
// kube-scheduler stops at the first filter that refuses a node. Advice has to know all of them.
#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/taints.hpp"
#include "explain/causes.hpp"
#include "explain/pod_answer.hpp"

namespace tightfit {
namespace {

// Naming the obstacles of a node takes a cycle for each plugin.
constexpr std::size_t kMostNodeKinds = 20;

using ReasonsByNode = std::map<schedule::NodeId, std::set<std::string>>;

ReasonsByNode all_reasons(SnapshotCluster& cluster, const Placement& placement,
                          const std::vector<RefusedNodes>& refused) {
  ReasonsByNode reasons;
  const auto add = [&](schedule::NodeId node, const schedule::Refusal& refusal) {
    for (std::string& text : schedule::reason_texts(refusal)) reasons[node].insert(std::move(text));
  };
  for (const RefusedNodes& group : refused) {
    for (const schedule::NodeId node : group.nodes) add(node, group.refusal);
  }
  if (reasons.empty()) return reasons;
  for (const schedule::Plugin plugin : placement.profile->filter) {
    const schedule::Profile alone = with_only_filter(*placement.profile, plugin);
    const schedule::Cycle cycle = make_cycle(cluster, alone, placement.asked);
    schedule::NodeFilters filters(cycle);
    const std::optional<schedule::Refusal> of_pod = filters.refused_pod();
    for (const auto& [node, known] : reasons) {
      if (const auto refusal = of_pod ? of_pod : filters.refuse(node)) add(node, *refusal);
    }
  }
  return reasons;
}

// Nodes that are alike in all that refuses the pod.
struct NodeKind {
  std::vector<schedule::NodeId> nodes{};
  std::size_t obstacles = 0;
  bool reserved = false;    // the pod is not meant to go there
  bool unequipped = false;  // they have none at all of a resource that it requests
};

// Drops the kinds that have the flaw, unless all have it.
void prefer_kinds_without(bool NodeKind::*flaw, std::vector<NodeKind>& kinds) {
  if (std::ranges::all_of(kinds, flaw)) return;
  std::erase_if(kinds, [flaw](const NodeKind& kind) { return kind.*flaw; });
}

// The nodes with their shortages, the one that lacks the least first.
std::vector<std::pair<schedule::NodeId, std::vector<schedule::Shortage>>> by_shortage(
    SnapshotCluster& cluster, const Placement& placement,
    const std::vector<schedule::NodeId>& nodes) {
  const schedule::FitRequest request(make_cycle(cluster, *placement.profile, placement.asked));
  const bool counts = has_filter(*placement.profile, schedule::Plugin::kNodeResourcesFit);
  std::vector<std::pair<schedule::NodeId, std::vector<schedule::Shortage>>> sorted;
  sorted.reserve(nodes.size());
  for (const schedule::NodeId node : nodes) {
    sorted.emplace_back(node, counts ? request.shortages(cluster.scheduled(), node)
                                     : std::vector<schedule::Shortage>());
  }
  std::ranges::stable_sort(sorted, {}, [](const auto& each) { return lacking_share(each.second); });
  return sorted;
}

std::vector<NodeKind> node_kinds(SnapshotCluster& cluster, const Placement& placement,
                                 const std::vector<RefusedNodes>& refused,
                                 const ReasonsByNode& reasons) {
  const schedule::Pod& pod = placement.asked;
  schedule::Labels corrected;  // nodes without these are not the ones that the pod is meant for
  for (const schedule::Label& label : pod.node_selector) {
    schedule::Label meant = meant_label(cluster, label);
    if (meant != label) corrected.push_back(std::move(meant));
  }
  std::vector<NodeKind> kinds;
  for (const RefusedNodes& group : refused) {
    if (group.example.change.empty()) continue;
    std::map<std::pair<std::set<std::string>, bool>, std::size_t> places;
    for (const auto& [id, shortages] : by_shortage(cluster, placement, group.nodes)) {
      const SnapshotNode& node = cluster.node(id);
      const auto lacks = [&](const schedule::Label& label) {
        return std::ranges::count(node.labels, label) == 0;
      };
      if (std::ranges::any_of(corrected, lacks)) continue;
      std::set<std::string> marks = reasons.at(id);
      bool reserved = false;
      for (const schedule::Taint& taint : node.taints) {
        if (schedule::untolerated_taint({taint}, pod.tolerations) == nullptr) continue;
        marks.insert("taint " + taint.key);
        reserved = reserved || is_reserving_taint(taint.key);
      }
      for (const schedule::Label& label : pod.node_selector) {
        if (lacks(label)) marks.insert("label " + label.key);
      }
      const bool unequipped =
          std::ranges::count(shortages, 0, &schedule::Shortage::allocatable) > 0;
      const auto [place, is_new] = places.try_emplace({marks, unequipped}, kinds.size());
      if (is_new) kinds.push_back({{}, marks.size(), reserved, unequipped});
      kinds[place->second].nodes.push_back(id);
    }
  }
  // A new node in place of a reserved one would be like the others, and have their obstacles.
  prefer_kinds_without(&NodeKind::reserved, kinds);
  // A pod that asks for a GPU is not helped by advice to do without one.
  prefer_kinds_without(&NodeKind::unequipped, kinds);
  std::ranges::stable_sort(kinds, {}, &NodeKind::obstacles);
  kinds.resize(std::min(kinds.size(), kMostNodeKinds));
  return kinds;
}

// A fix, and what it needs: one sentence about resources may stand for several needs.
struct NeedyFix {
  Fix fix;
  std::set<std::string> needs;
};

NeedyFix fix_for(SnapshotCluster& cluster, const Placement& placement, const NodeKind& kind) {
  const schedule::NodeId node = kind.nodes.front();
  const std::vector<Obstacle> obstacles = all_obstacles(cluster, placement, node);
  Fix fix{{}, kind.nodes};
  fix.ways = ways_for_node(cluster, node, placement.asked, obstacles);
  std::ranges::transform(fix.ways, std::back_inserter(fix.changes), ways_text);
  std::set<std::string> needs(fix.changes.begin(), fix.changes.end());
  for (const Obstacle& obstacle : obstacles) {
    fix.refusals.push_back(obstacle.refusal);
    if (obstacle.shortages.empty()) continue;
    fix.shortages = obstacle.shortages;
    needs.erase(obstacle.change);
    for (const schedule::Shortage& shortage : obstacle.shortages) needs.insert(shortage.name);
  }
  return {std::move(fix), std::move(needs)};
}

std::vector<Fix> find_fixes(SnapshotCluster& cluster, const Placement& placement,
                            const std::vector<NodeKind>& kinds) {
  std::vector<NeedyFix> all;
  for (const NodeKind& kind : kinds) {
    NeedyFix made = fix_for(cluster, placement, kind);
    if (!made.needs.empty() && !made.needs.contains("")) all.push_back(std::move(made));
  }
  std::ranges::stable_sort(all, {}, [](const NeedyFix& each) {
    return std::pair(each.needs.size(), -std::ssize(each.fix.nodes));
  });
  std::vector<NeedyFix> kept;
  for (NeedyFix& each : all) {
    bool is_needless = false;
    for (auto& [shorter, needs] : kept) {
      if (!std::ranges::includes(each.needs, needs)) continue;
      is_needless = true;
      if (needs.size() < each.needs.size()) {
        shorter.not_everywhere = true;
      } else {
        shorter.nodes.insert(shorter.nodes.end(), each.fix.nodes.begin(), each.fix.nodes.end());
      }
    }
    if (!is_needless) kept.push_back(std::move(each));
  }
  std::vector<Fix> fixes;
  fixes.reserve(kept.size());
  for (NeedyFix& each : kept) fixes.push_back(std::move(each.fix));
  return fixes;
}

}  // namespace

std::vector<Obstacle> all_obstacles(SnapshotCluster& cluster, const Placement& placement,
                                    schedule::NodeId node) {
  std::vector<Obstacle> obstacles = find_obstacles(cluster, placement, node);
  const auto is_selector = [](const Obstacle& each) { return each.selector.has_value(); };
  if (!placement.asked.node_affinity.required || std::ranges::none_of(obstacles, is_selector)) {
    return obstacles;
  }
  const schedule::Profile alone =
      with_only_filter(*placement.profile, schedule::Plugin::kNodeAffinity);
  Placement without = placement;
  without.profile = &alone;
  without.asked.node_selector.clear();
  std::ranges::move(find_obstacles(cluster, without, node), std::back_inserter(obstacles));
  return obstacles;
}

HiddenReasons find_hidden_reasons(SnapshotCluster& cluster, const Placement& placement,
                                  const std::vector<RefusedNodes>& refused) {
  HiddenReasons hidden;
  const ReasonsByNode reasons = all_reasons(cluster, placement, refused);
  for (const auto& [node, texts] : reasons) {
    for (const std::string& text : texts) ++hidden.nodes[text];
  }
  if (reasons.empty()) return hidden;
  hidden.fixes = find_fixes(cluster, placement, node_kinds(cluster, placement, refused, reasons));

  const bool selects = schedule::has_filter(*placement.profile, schedule::Plugin::kNodeAffinity);
  for (const schedule::Label& label : placement.asked.node_selector) {
    const auto has_it = [&](const SnapshotNode& node) {
      return std::ranges::count(node.labels, label) > 0;
    };
    if (selects && std::ranges::none_of(cluster.snapshot().nodes, has_it)) {
      hidden.missing_labels.push_back(label);
    }
  }
  if (!hidden.missing_labels.empty()) return hidden;
  for (const auto& [text, nodes] : hidden.nodes) {
    const auto shows_it = [&, &reason = text](const RefusedNodes& group) {
      return std::ranges::count(schedule::reason_texts(group.refusal), reason) > 0;
    };
    if (nodes == cluster.scheduled().node_count() && !std::ranges::all_of(refused, shows_it)) {
      hidden.everywhere.push_back(text);
    }
  }
  return hidden;
}

}  // namespace tightfit
