// SPDX-License-Identifier: Apache-2.0
#include "report/crowding_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <unordered_map>
#include <vector>

#include "report/explain_words.hpp"

namespace tightfit {
namespace {

using SetOfPod = std::unordered_map<const SnapshotPod*, std::size_t>;

// By set: how many of its pods have no node because nodes that they may go to are full.
std::vector<std::int64_t> pods_without_room(const Scene& scene, const SimulationRun& run,
                                            const SetOfPod& set_of, std::size_t sets) {
  std::vector<std::int64_t> counts(sets);
  for (const Refused& refused : run.refused) {
    const auto says = [&](const char* reason) {
      return refused.message.find(reason) != std::string::npos;
    };
    if (!says(" Insufficient ") && !says(" Too many pods")) continue;
    for (const std::size_t pod : refused.pods) {
      const auto found = set_of.find(scene.pods()[pod].source);
      if (found != set_of.end()) ++counts[found->second];
    }
  }
  return counts;
}

}  // namespace

std::string required_nodes_text(const RequiredNodes& set) {
  const std::string example = pod_title(*set.pods.front());
  const bool one = set.pods.size() == 1;
  return fmt::format("{} can run only on {} and {} {}% of {} {}",
                     one ? example : fmt::format("{} pods, such as {},", set.pods.size(), example),
                     set.text(), one ? "requests" : "request", set.pressure,
                     set.nodes.size() == 1 ? "its" : "their", set.resource);
}

std::string crowding_text(const Scene& scene, const ComparedConfiguration& first,
                          const ComparedConfiguration& other) {
  if (other.first.refused.empty()) return "";
  const std::vector<RequiredNodes> sets = find_required_nodes(scene);
  SetOfPod set_of;
  for (std::size_t i = 0; i < sets.size(); ++i) {
    for (const SnapshotPod* pod : sets[i].pods) set_of.emplace(pod, i);
  }
  const auto before = pods_without_room(scene, first.first, set_of, sets.size());
  const auto after = pods_without_room(scene, other.first, set_of, sets.size());
  std::size_t worst = 0;
  for (std::size_t i = 0; i < sets.size(); ++i) {
    if (after[i] - before[i] > after[worst] - before[worst]) worst = i;
  }
  if (sets.empty() || after[worst] <= before[worst]) return "";

  const RequiredNodes& set = sets[worst];
  std::int64_t others = 0;
  for (std::size_t i = 0; i < scene.pods().size(); ++i) {
    const ScenePod& pod = scene.pods()[i];
    const auto own = set_of.find(pod.source);
    if (belongs_to_node(*pod.source) || (own != set_of.end() && own->second == worst)) continue;
    others += std::binary_search(set.nodes.begin(), set.nodes.end(), other.first.nodes[i]) ? 1 : 0;
  }
  if (others == 0) return "";
  const bool one = after[worst] == 1;
  return fmt::format(" {} puts {} on {}, where {} that {} {} {} room: see validate --suggest.",
                     (other.runs.size() > 1 ? "In the first order, " : "") + other.name,
                     counted(others, "other pod"), set.text(), counted(after[worst], "pod"),
                     one ? "requires" : "require", set.nodes.size() == 1 ? "it" : "them",
                     one ? "lacks" : "lack");
}

}  // namespace tightfit
