// SPDX-License-Identifier: Apache-2.0
#include "disruption/autoscaler/group_names.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "cluster/predicates.hpp"
#include "cluster/taints.hpp"
#include "disruption/autoscaler/node_shape.hpp"
#include "kube/objects/autoscaler_names.hpp"

namespace tightfit {
namespace {

std::string_view last_segment(std::string_view name) {
  return name.substr(name.find_last_of(":/") + 1);
}

// Returns "" unless something is left.
std::string_view without_last_words(std::string_view name, int words) {
  for (; words > 0; --words) {
    const std::size_t dash = name.rfind('-');
    name = name.substr(0, dash == name.npos ? 0 : dash);
  }
  return name;
}

// Returns 0 if the node is not in the named group. A higher number is a surer match.
int match_of(const SnapshotNode& node, std::string_view name, const CloudGroupName& read) {
  const std::string_view group = node_group(node);
  const std::string_view last = last_segment(name);
  if (group.empty()) return 0;
  if (group == last || value_at(node.annotations, kMachineOwnerName) == last) return 3;
  if (read.form != CloudGroupName::Form::kGke) return group == read.group ? 2 : 0;
  // GKE shortens long names of pools, and does so alike in the names of their nodes.
  if (without_last_words(node.name, 1) == without_last_words(last, 1)) return 2;
  return read.group.ends_with("-" + std::string(group)) ? 1 : 0;
}

// What sets a node apart from others of its type.
std::set<std::string> traits_of(const SnapshotNode& node, const std::set<std::string_view>& keys) {
  std::set<std::string> traits;
  const auto add = [&](const std::string& key, const std::string& value) {
    traits.insert(key.substr(key.rfind('/') + 1) + "=" + value);
  };
  for (const schedule::Taint& taint : node.taints) {
    if (!is_transient_taint(taint.key)) add(taint.key, taint.value);
  }
  for (const schedule::Label& label : node.labels) {
    if (keys.contains(label.key)) add(label.key, label.value);
  }
  return traits;
}

}  // namespace

std::string_view node_group(const SnapshotNode& node) {
  for (const std::string_view key :
       {"eks.amazonaws.com/nodegroup", "alpha.eksctl.io/nodegroup-name",
        "cloud.google.com/gke-nodepool", "kubernetes.azure.com/agentpool", "agentpool",
        "kops.k8s.io/instancegroup"}) {
    if (const std::string_view group = value_at(node.labels, key); !group.empty()) return group;
  }
  // A MachineSet has the name of its MachineDeployment and a random word.
  const std::string_view owner = value_at(node.annotations, kMachineOwnerName);
  const bool is_set = value_at(node.annotations, kMachineOwnerKind) == "MachineSet";
  return is_set ? owner.substr(0, owner.rfind('-')) : owner;
}

std::string labelled_group(const SnapshotNode& node) {
  const std::string_view pool = value_at(node.labels, kNodePoolLabel);
  return std::string(pool.empty() ? node_group(node) : pool);
}

// The largest kind of a type gets its name. The others add a trait that it lacks.
std::vector<std::string> name_groups(const Snapshot& snapshot,
                                     const std::vector<const SnapshotNode*>& all) {
  using Traits = std::set<std::string>;
  const std::set<std::string_view> keys = selected_keys(snapshot, false);
  std::vector<std::string> groups(all.size());
  std::map<std::string, std::map<Traits, std::vector<std::size_t>>> types;
  for (std::size_t id = 0; id < groups.size(); ++id) {
    const SnapshotNode& node = *all[id];
    if (is_control_plane(node)) continue;
    groups[id] = labelled_group(node);
    if (groups[id].empty()) types[type_name(node)][traits_of(node, keys)].push_back(id);
  }
  std::set<std::string> taken(groups.begin(), groups.end());
  for (const auto& [type, kinds] : types) {
    const Traits& usual = std::ranges::max_element(kinds, {}, [](const auto& kind) {
                            return kind.second.size();
                          })->first;
    for (const auto& [traits, nodes] : kinds) {
      const auto own =
          std::ranges::find_if(traits, [&](const auto& each) { return !usual.contains(each); });
      std::string stem = type;
      if (own != traits.end()) {
        const std::string value = own->substr(own->find('=') + 1);
        stem += "-" + (value.empty() || value == "true" ? own->substr(0, own->find('=')) : value);
      } else if (traits != usual) {
        stem += "-other";
      }
      std::string name = stem;
      for (int number = 2; !taken.insert(name).second; ++number) {
        name = fmt::format("{}-{}", stem, number);
      }
      for (const std::size_t node : nodes) groups[node] = name;
    }
  }
  return groups;
}

CloudGroupName read_cloud_group(std::string_view name) {
  using enum CloudGroupName::Form;
  constexpr std::string_view kNodeGroup = "-nodegroup-";
  constexpr int kWordsOfUuid = 5;
  name = last_segment(name);
  const std::string_view rest = name.substr(name.find('-') + 1);
  CloudGroupName read;
  if (const std::size_t at = name.find(kNodeGroup);
      name.starts_with("eksctl-") && at != name.npos) {
    read = {kEksctl, without_last_words(name.substr(at + kNodeGroup.size()), 2)};
  } else if (name.starts_with("eks-")) {
    read = {kEks, without_last_words(rest, kWordsOfUuid)};
  } else if (name.starts_with("gke-") && name.ends_with("-grp")) {
    read = {kGke, without_last_words(rest, 2)};
  } else if (name.starts_with("aks-") && name.ends_with("-vmss")) {
    read = {kAks, without_last_words(rest, 2)};
  }
  return read.group.empty() ? CloudGroupName{kPlain, name.substr(0, name.find('.'))} : read;
}

std::string_view find_named_group(const Snapshot& snapshot, std::string_view name) {
  const CloudGroupName read = read_cloud_group(name);
  const auto best = std::ranges::max_element(snapshot.nodes, {}, [&](const SnapshotNode& node) {
    return std::pair(match_of(node, name, read), node_group(node).size());
  });
  return best != snapshot.nodes.end() && match_of(*best, name, read) > 0 ? node_group(*best) : "";
}

}  // namespace tightfit
