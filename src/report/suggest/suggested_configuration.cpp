// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>

#include "base/text.hpp"
#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"
#include "report/suggest/suggest_report.hpp"
#include "rules/edits.hpp"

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

// A policy for devices keeps them usable for pods that are yet to come, so it only has to be safe.
std::size_t written_candidate(const Suggestion& suggestion) {
  if (suggestion.by_nodes.device.empty() || suggestion.lead == 0) return suggestion.best;
  const std::size_t lead = suggestion.leads.front();
  return suggestion.tried[lead].harms ? suggestion.best : lead;
}

// JSON has no comments, a byte order mark must come first, and line ends must not be mixed.
bool takes_comments_above(std::string_view file) {
  return !file.starts_with(kByteOrderMark) && line_break(file) == "\n" &&
         !trimmed(file, " \t\n").starts_with('{');
}

Table candidates_table(const Measurer& measurer, const Suggestion& suggestion) {
  const TriedCandidate& written = suggestion.tried[written_candidate(suggestion)];
  const bool is_default = &written == suggestion.tried.data();
  Table table({{"CANDIDATE"}, {"NODES USED", true}, {"PENDING", true}, {"LOST", true}, {"RESULT"}});
  for (const TriedCandidate& one : suggestion.tried) {
    const auto range = [&](MeasureId id) -> Cell {
      const std::size_t place = measurer.place(id);
      const std::int64_t lowest = one.placed.lowest(place);
      const std::int64_t highest = one.placed.highest(place);
      if (lowest == highest) return {std::to_string(lowest)};
      return {fmt::format("{} ({}-{})", one.placed.median(place), lowest, highest)};
    };
    // The other policies tell nothing once one is taken.
    if (!is_default && &one != suggestion.tried.data() &&
        one.candidate.policy != written.candidate.policy) {
      continue;
    }
    table.add({{one.candidate.name()},
               range(MeasureId::kNodesUsed),
               range(MeasureId::kPodsWaiting),
               range(MeasureId::kPodsLost),
               {&one == &written                        ? "suggested"
                : one.risks_quorums                     ? "risks a quorum"
                : one.placement.loses_pods || one.harms ? "loses pods"
                : is_default                            ? "no clear gain"
                                                        : "-"}});
  }
  return table;
}

}  // namespace

Answer suggested_configuration(const PlacementCheck& check, const TodaysScheduler& today,
                               const Suggestion& suggestion) {
  const Measurer& measurer = check.measurer();
  const Scene& scene = measurer.scene();
  const std::size_t written = written_candidate(suggestion);
  const TriedCandidate& chosen = suggestion.tried[written];
  const bool is_simulated = scene.asked_count() > 0;
  const Candidate& candidate = chosen.candidate;
  Answer out{.file = candidate.outer_file.empty() ? candidate.text : candidate.outer_file};
  if (today.has_file() && !takes_comments_above(*out.file)) {
    out.caveats = {{CaveatKind::kAssumption, "this file has the scoring of " + candidate.name()}};
    return out;
  }
  if (!is_simulated) out.say("Not simulated: the input has no pods to place.");
  const bool risks_quorums = std::ranges::any_of(suggestion.tried, &TriedCandidate::risks_quorums);
  out.say(is_simulated && written == 0
              ? candidate.name() +
                    ": no policy does clearly better on this cluster without losing pods" +
                    (risks_quorums ? " or risking a quorum" : "")
              : candidate.name() + ": " + suggestion.by_nodes.reason);
  if (is_simulated) {
    if (!check.sets().empty()) out.put("\n");
    out.say(sets_text(check.sets()));
    out.add_section(candidates_table(measurer, suggestion));
    out.put("\n");
    out.say(fmt::format(
        "Not a forecast: {} placed again in {} orders of arrival; medians and ranges. LOST pods "
        "are Pending ones that run now. A candidate loses pods if it has more of either than the "
        "first row. Its gain is that of a forecast: see tightfit suggest.",
        counted(scene.asked_count(), "pod"), chosen.placed.runs.size()));
  }
  if (!today.has_file() && candidate.route != Route::kEksSetting) {
    out.put("\n");
    out.say(
        "If your scheduler has a configuration, do not replace it with this one. Name that file "
        "after --suggest, and only its scoring is changed.");
  }
  if (candidate.route == Route::kEksSetting) {
    out.put(
        "\nThe last line is EKS's setting. Apply it with:\n"
        "  aws eks update-cluster-config --name CLUSTER --region REGION \\\n"
        "    --kube-scheduler-config \"$(tail -n 1 THIS_FILE)\"\n");
  }
  return out;
}

bool writes_default(const Suggestion& suggestion) {
  return !suggestion.options.empty() && written_candidate(suggestion) == 0;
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
