// SPDX-License-Identifier: Apache-2.0
#include "explain/ways_out.hpp"

#include <algorithm>
#include <cctype>
#include <optional>
#include <set>

#include "cluster/node_names.hpp"
#include "schedule/cycle/decide.hpp"

namespace tightfit {
namespace {

// Nobody knows which devices and storage the drivers would report for a new node.
bool needs_drivers(const schedule::Cluster& cluster, const schedule::Pod& pod) {
  return pod.devices != 0 || std::ranges::any_of(pod.claims, [&](const schedule::PodClaim& each) {
           const auto* const claim = cluster.volumes().claim(pod.namespace_name, each.name);
           return claim == nullptr || !claim->bound;
         });
}

void change_other_pods(SnapshotCluster& cluster, const ChangedScene& scene) {
  if (scene.stopped.empty() && scene.tolerant.empty()) return;
  schedule::Cluster& scheduled = cluster.scheduled();
  std::vector<std::pair<schedule::Pod, schedule::NodeId>> replacements;
  for (schedule::PodId id = 0; id < cluster.pod_count(); ++id) {
    const schedule::NodeId node = scheduled.pods()[id].node;
    if (node == schedule::kNoNode) continue;
    const auto chooses = [&](const PodChooser& each) {
      return each(cluster.pod(id), cluster.node(node));
    };
    if (std::ranges::any_of(scene.stopped, chooses)) {
      scheduled.remove_pod(id);
    } else if (std::ranges::any_of(scene.tolerant, chooses)) {
      replacements.emplace_back(cluster.pod(id), node).first.pod_anti_affinity.required.clear();
      scheduled.remove_pod(id);
    }
  }
  for (const auto& [pod, node] : replacements) scheduled.add_pod(pod, node);
}

// Returns nothing if that cannot be told.
std::optional<bool> gets_place(SnapshotCluster& cluster, const Placement& placement,
                               schedule::NodeId node, const std::vector<const WayOut*>& ways,
                               bool only_there) {
  ChangedScene scene{placement.asked, static_cast<const schedule::Node&>(cluster.node(node))};
  for (const WayOut* way : ways) {
    if (!way->deed || placement.kubelet) return std::nullopt;
    way->deed(scene);
  }
  schedule::Cluster& scheduled = cluster.scheduled();
  const schedule::Trial trial(scheduled);
  change_other_pods(cluster, scene);
  node =
      scene.adds_node ? add_node_like(cluster, node, scene.node) : scheduled.set_node(scene.node);
  schedule::Memory memory;
  const bool fits =
      passes_filters(cluster, *placement.profile, scene.pod, node) ||
      (!only_there && decide(scheduled, *placement.profile, scene.pod, memory).outcome ==
                          schedule::Outcome::kScheduled);
  if (!fits && scene.adds_node && needs_drivers(scheduled, scene.pod)) return std::nullopt;
  return fits;
}

}  // namespace

void ChangedScene::set_label(const std::string& key, const std::string& value) {
  std::erase_if(node.labels, [&](const schedule::Label& each) { return each.key == key; });
  node.labels.push_back({key, value});
}

void set_amount(schedule::Resources& resources, const std::string& name, std::int64_t amount) {
  if (name == kCpu) {
    resources.milli_cpu = amount;
  } else if (name == kMemory) {
    resources.memory = amount;
  } else if (name == kEphemeralStorage) {
    resources.ephemeral_storage = amount;
  } else {
    std::erase_if(resources.scalars, [&](const auto& each) { return each.name == name; });
    if (amount > 0) resources.scalars.push_back({name, amount});
  }
}

std::string ways_text(const WaysOut& ways) {
  std::string text;
  for (const WayOut& way : ways) {
    if (!text.empty()) text += &way == &ways.back() ? ", or " : ", ";
    text += way.clause;
  }
  if (text.empty()) return text;
  text.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(text.front())));
  return text.ends_with('.') ? text : text + ".";
}

TriedWays try_ways(SnapshotCluster& cluster, const Placement& placement, schedule::NodeId node,
                   std::vector<WaysOut> obstacles, bool only_there) {
  constexpr std::size_t kMostTrials = 32;
  std::size_t choices = 1;
  for (const WaysOut& ways : obstacles) choices = std::min(choices * ways.size(), kMostTrials + 1);
  const bool tries = choices > 0 && choices <= kMostTrials;
  std::set<std::string> helping;
  std::set<std::string> unknown;
  for (std::size_t choice = 0; tries && choice < choices; ++choice) {
    std::vector<const WayOut*> taken;
    std::size_t rest = choice;
    for (const WaysOut& ways : obstacles) {
      taken.push_back(&ways[rest % ways.size()]);
      rest /= ways.size();
    }
    const std::optional<bool> helps = gets_place(cluster, placement, node, taken, only_there);
    if (!helps.value_or(true)) continue;
    for (const WayOut* way : taken) (helps.has_value() ? helping : unknown).insert(way->clause);
  }
  TriedWays tried{{}, !tries || !std::ranges::includes(helping, unknown)};
  for (WaysOut& ways : obstacles) {
    std::string& left = tried.by_advice[ways_text(ways)];
    std::erase_if(ways, [&](const WayOut& way) {
      return tries && !helping.contains(way.clause) && !unknown.contains(way.clause);
    });
    left = ways_text(ways);
    if (!left.empty()) tried.sentences.push_back(left);
  }
  return tried;
}

schedule::NodeId add_node_like(SnapshotCluster& cluster, schedule::NodeId like,
                               schedule::Node node) {
  const SnapshotNode& old = cluster.node(like);
  node.name += " (new)";  // No real node can have this name.
  for (schedule::Label& label : node.labels) {
    const bool is_copied = label.value == value_at(old.labels, label.key);
    if (is_copied && is_key_of_node_name(label.key)) label.value = node.name;
  }
  const schedule::NodeId added = cluster.scheduled().set_node(node);
  for (const SnapshotPod& pod : cluster.snapshot().pods) {
    if (pod.state == PodState::kBound && pod.node_name == old.name &&
        is_owned_by(pod, "DaemonSet")) {
      cluster.scheduled().add_pod(pod, added);
    }
  }
  return added;
}

bool passes_filters(SnapshotCluster& cluster, const schedule::Profile& profile,
                    const schedule::Pod& pod, schedule::NodeId node) {
  const schedule::Cycle cycle = make_cycle(cluster, profile, pod);
  schedule::NodeFilters filters(cycle);
  return !filters.refused_pod() && !filters.refuse(node);
}

}  // namespace tightfit
