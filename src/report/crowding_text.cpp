// SPDX-License-Identifier: Apache-2.0
#include "report/crowding_text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

#include "base/require.hpp"
#include "cluster/workloads.hpp"
#include "report/explain_words.hpp"

namespace tightfit {

std::string required_nodes_text(const RequiredNodes& set) {
  const std::string example = pod_title(*set.pods.front());
  const bool one = set.pods.size() == 1;
  return fmt::format("{} can run only on {} and {} {}% of {} {}",
                     one ? example : fmt::format("{} pods, such as {},", set.pods.size(), example),
                     set.text(), one ? "requests" : "request", set.pressure,
                     set.nodes.size() == 1 ? "its" : "their", set.resource);
}

std::string crowding_advice(const Crowding& crowding) {
  const bool one = crowding.pods == 1;
  return fmt::format("puts {} on {}, where {} that {} {} {} room: see tightfit suggest.",
                     counted(crowding.others, "other pod"), crowding.set.text(),
                     counted(crowding.pods, "pod"), one ? "requires" : "require",
                     crowding.set.nodes.size() == 1 ? "it" : "them", one ? "lacks" : "lack");
}

std::string loss_text(const PlacementVerdict& placement) {
  TIGHTFIT_REQUIRE(placement.loses_pods || placement.loss.exists());
  std::vector<std::string> titles;
  for (const SnapshotPod* pod : placement.victims) {
    const std::string title = workload_title(workload_name(*pod));
    if (std::ranges::count(titles, title) == 0) titles.push_back(title);
  }
  return fmt::format("{} {} (up to {} Pending in {} of {} runs)",
                     placement.loses_pods ? "leaves no room for" : "may leave no room for",
                     titles.empty() ? "pods" : listed_names(titles, 2),
                     counted(placement.loss.most, "more pod"), placement.loss.higher,
                     placement.loss.runs);
}

std::string crowding_text(const Scene& scene, const ComparedConfiguration& first,
                          const ComparedConfiguration& other) {
  if (other.first.refused.empty()) return "";
  const auto crowding = find_crowding(scene, find_required_nodes(scene), first.first, other.first);
  if (!crowding) return "";
  return fmt::format(" {}{} {}", other.runs.size() > 1 ? "In the first run, " : "", other.name,
                     crowding_advice(*crowding));
}

}  // namespace tightfit
