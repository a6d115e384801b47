// SPDX-License-Identifier: Apache-2.0
#include "cluster/node_names.hpp"

#include <algorithm>

namespace tightfit {
namespace {

constexpr std::size_t kShortName = 20;  // names up to this length are shown whole

std::string_view domain_of_name(std::string_view name) {
  const std::size_t dot = name.find('.');
  return dot == name.npos ? std::string_view() : name.substr(dot);
}

}  // namespace

NameAffixes shared_affixes(const Snapshot& snapshot) {
  const auto& nodes = snapshot.nodes;
  const auto longest = std::max_element(
      nodes.begin(), nodes.end(),
      [](const SnapshotNode& a, const SnapshotNode& b) { return a.name.size() < b.name.size(); });
  if (nodes.size() < 2 || longest->name.size() <= kShortName) return {};
  const std::string_view first = nodes.front().name;
  std::string_view end = domain_of_name(first);
  std::string_view begin = first.substr(0, first.size() - end.size());
  for (const SnapshotNode& node : nodes) {
    if (domain_of_name(node.name) != end) end = {};
    const auto differs =
        std::mismatch(begin.begin(), begin.end(), node.name.begin(), node.name.end()).first;
    begin = begin.substr(0, static_cast<std::size_t>(differs - begin.begin()));
  }
  begin = begin.substr(0, begin.rfind('-') + 1);  // whole words; "" if there are none
  if (longest->name.size() - end.size() <= kShortName) begin = {};
  return {std::string(begin), std::string(end)};
}

std::string_view whole_node_name(const Snapshot& snapshot, std::string_view word) {
  const auto& nodes = snapshot.nodes;
  if (const auto same = std::ranges::find(nodes, word, &SnapshotNode::name); same != nodes.end()) {
    return same->name;
  }
  if (word.empty()) return {};
  const NameAffixes affixes = shared_affixes(snapshot);
  const std::string completed = affixes.begin + std::string(word) + affixes.end;
  std::string_view found;
  for (const SnapshotNode& node : nodes) {
    const std::string_view name = node.name;
    if (name != completed && name.substr(0, name.find('.')) != word) continue;
    if (!found.empty()) return {};
    found = name;
  }
  return found;
}

bool is_key_of_node_name(std::string_view key) {
  return key.ends_with("hostname") || key.ends_with("/nodename") || key.ends_with("/nodeid") ||
         (key.starts_with("topology.") && key.ends_with("/node")) || key == "directpv.min.io/node";
}

}  // namespace tightfit
