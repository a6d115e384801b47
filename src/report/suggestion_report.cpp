// SPDX-License-Identifier: Apache-2.0
#include "report/suggestion_report.hpp"

#include <algorithm>

#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"

namespace tightfit {
namespace {

std::string sets_text(const std::vector<RequiredNodes>& sets) {
  constexpr std::size_t kShown = 3;
  std::string text;
  for (std::size_t i = 0; i < std::min(sets.size(), kShown); ++i) {
    text += required_nodes_text(sets[i]) + ". ";
  }
  if (sets.size() > kShown) text += fmt::format("There are {} such sets of nodes.", sets.size());
  return text;
}

Table candidates_table(const Measurer& measurer, const Suggestion& suggestion) {
  Table table({{"CANDIDATE"}, {"NODES USED", true}, {"PENDING", true}, {"LOST", true}, {"RESULT"}});
  for (const TriedCandidate& one : suggestion.tried) {
    const auto range = [&](MeasureId id) -> Cell {
      const std::size_t place = measurer.place(id);
      const std::int64_t lowest = one.result.lowest(place);
      const std::int64_t highest = one.result.highest(place);
      if (lowest == highest) return {std::to_string(lowest)};
      return {fmt::format("{} ({}-{})", one.result.median(place), lowest, highest)};
    };
    using enum TriedCandidate::Verdict;
    table.add({{one.candidate.name()},
               range(MeasureId::kNodesUsed),
               range(MeasureId::kPodsWaiting),
               range(MeasureId::kPodsLost),
               {&one == &suggestion.tried[suggestion.best] ? "suggested"
                : one.verdict == kLosesPods                ? "loses pods"
                : one.verdict == kNoGain                   ? "no gain"
                                                           : "-"}});
  }
  return table;
}

}  // namespace

Answer suggestion_report(const Measurer& measurer, const Suggestion& suggestion) {
  const Scene& scene = measurer.scene();
  const TriedCandidate& chosen = suggestion.tried[suggestion.best];
  const bool is_simulated = scene.asked_count() > 0;
  Answer out{.file = chosen.candidate.text};
  if (!is_simulated) out.say("Not simulated: the input has no pods to place.");
  out.say(is_simulated && suggestion.best == 0
              ? "default: no policy does better on this cluster without losing pods"
              : chosen.candidate.name() + ": " + suggestion.by_nodes.reason);
  if (is_simulated) {
    if (!suggestion.sets.empty()) out.put("\n");
    out.say(sets_text(suggestion.sets));
    out.add_section(candidates_table(measurer, suggestion));
    out.put("\n");
    out.say(fmt::format(
        "Not a forecast: {} placed afresh in {} orders of arrival; medians and ranges. LOST pods "
        "are "
        "Pending ones that run now. A candidate loses pods if in any order it has more of either "
        "than the default.",
        counted(static_cast<std::int64_t>(scene.asked_count()), "pod"), chosen.result.runs.size()));
  }
  if (suggestion.target == TargetKind::kEks) {
    out.put(
        "\nThe last line is EKS's setting. Apply it with:\n"
        "  aws eks update-cluster-config --name CLUSTER \\\n"
        "    --kube-scheduler-config \"$(tail -n 1 THIS_FILE)\"\n");
  }
  return out;
}

std::vector<ClusterFacts::NeededNodes> find_needed_nodes(const Snapshot& snapshot) {
  std::vector<ClusterFacts::NeededNodes> needed;
  if (snapshot.nodes.empty()) return needed;
  const Scene scene(snapshot, {});
  for (const RequiredNodes& set : find_required_nodes(scene)) {
    if (set.pressure >= kHighPressure) needed.push_back({set.keys(), required_nodes_text(set)});
  }
  return needed;
}

}  // namespace tightfit
