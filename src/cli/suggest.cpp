// SPDX-License-Identifier: Apache-2.0
#include "cli/suggest.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>
#include <utility>

#include "cli/cluster_input.hpp"
#include "cli/log.hpp"
#include "cli/simulate_options.hpp"
#include "cli/suggest_candidates.hpp"
#include "kube/devices/device_counts.hpp"
#include "report/crowding_text.hpp"
#include "report/explain_words.hpp"
#include "report/input_notice.hpp"
#include "report/render/table.hpp"

namespace tightfit::cli {
namespace suggesting {
namespace {

enum class Verdict : std::uint8_t { kBaseline, kLosesPods, kNoGain, kGood };

struct Tried {
  Candidate candidate;
  ComparedConfiguration result;
  Verdict verdict = Verdict::kBaseline;
};

// Simulates candidates, and compares each with the first.
class Trials {
 public:
  Trials(const Scene& scene, Semantics semantics)
      : measurer_(scene, {}),
        semantics_(semantics),
        used_(measurer_.place("nodesUsed")),
        waiting_(measurer_.place("podsWaiting")),
        lost_(measurer_.place("podsLost")) {
    const std::size_t pods = scene.asked_count();
    options_.orders = pods <= 2'000 ? 11 : pods <= 20'000 ? 5 : 3;
  }

  // `needs_gain`: it must use fewer nodes or place more pods than the first.
  std::optional<Failure> add(Candidate candidate, bool needs_gain) {
    SchedulerConfig loaded = load_scheduler_config(candidate.text, semantics_);
    if (!loaded.findings.empty()) {
      return Failure{ExitCode::kUnreadable,
                     {fmt::format("the input's names do not fit into {}: {}", candidate.name(),
                                  field_and_message(loaded.findings.front()))}};
    }
    Configuration configuration{"", std::move(loaded.profiles), takes_all_};
    if (tried_.empty()) {
      adopt_pods(measurer_.scene(), configuration);
      takes_all_ = configuration.takes_all;
      doubts_ = not_considered(measurer_.scene(), configuration);
    }
    Comparison comparison = run_all(measurer_, {configuration}, options_);
    Tried made{std::move(candidate), std::move(comparison.configurations.front())};
    if (!tried_.empty()) made.verdict = judge(made.result, needs_gain);
    tried_.push_back(std::move(made));
    return std::nullopt;
  }

  // The good candidate that places most pods, and of several the first; 0 if none is good.
  std::size_t best() const {
    const auto losses = [&](std::size_t i) {
      return std::pair(sum(tried_[i].result, waiting_), sum(tried_[i].result, lost_));
    };
    std::size_t best = 0;
    for (std::size_t i = 1; i < tried_.size(); ++i) {
      if (tried_[i].verdict == Verdict::kGood && (best == 0 || losses(i) < losses(best))) best = i;
    }
    return best;
  }

  const Candidate& candidate(std::size_t i) const { return tried_[i].candidate; }
  const std::vector<std::string>& doubts() const { return doubts_; }
  std::size_t orders() const { return options_.orders; }

  std::string table() const {
    Table table(
        {{"CANDIDATE"}, {"NODES USED", true}, {"PENDING", true}, {"LOST", true}, {"RESULT"}});
    const std::size_t chosen = best();
    for (std::size_t i = 0; i < tried_.size(); ++i) {
      const Tried& one = tried_[i];
      const char* const result = i == chosen                          ? "suggested"
                                 : one.verdict == Verdict::kLosesPods ? "loses pods"
                                 : one.verdict == Verdict::kNoGain    ? "no gain"
                                                                      : "-";
      table.add({{one.candidate.name()},
                 {range(one.result, used_)},
                 {range(one.result, waiting_)},
                 {range(one.result, lost_)},
                 {result}});
    }
    OutputStyle style;
    style.width = 78;  // after "# "
    return table.text(style);
  }

 private:
  static std::int64_t sum(const ComparedConfiguration& result, std::size_t measure) {
    std::int64_t total = 0;
    for (const std::vector<std::int64_t>& run : result.runs) total += run[measure];
    return total;
  }

  static std::string range(const ComparedConfiguration& result, std::size_t measure) {
    const std::int64_t lowest = result.lowest(measure);
    const std::int64_t highest = result.highest(measure);
    if (lowest == highest) return std::to_string(lowest);
    return fmt::format("{} ({}-{})", result.median(measure), lowest, highest);
  }

  Verdict judge(const ComparedConfiguration& result, bool needs_gain) const {
    const ComparedConfiguration& baseline = tried_.front().result;
    for (std::size_t order = 0; order < result.runs.size(); ++order) {
      for (const std::size_t measure : {waiting_, lost_}) {
        if (result.runs[order][measure] > baseline.runs[order][measure]) return Verdict::kLosesPods;
      }
    }
    const bool gains = result.median(used_) < baseline.median(used_) ||
                       sum(result, waiting_) < sum(baseline, waiting_);
    return gains || !needs_gain ? Verdict::kGood : Verdict::kNoGain;
  }

  Measurer measurer_;
  Semantics semantics_;
  std::size_t used_;  // these three are indexes of measures
  std::size_t waiting_;
  std::size_t lost_;
  ComparisonOptions options_;
  bool takes_all_ = false;
  std::vector<std::string> doubts_;
  std::vector<Tried> tried_;
};

// Each line of the text as a comment.
std::string commented(std::string_view lines) {
  std::string text;
  while (!lines.empty()) {
    const std::string_view line = lines.substr(0, lines.find('\n'));
    text += fmt::format("#{}{}\n", line.empty() ? "" : " ", line);
    lines.remove_prefix(std::min(line.size() + 1, lines.size()));
  }
  return text;
}

std::string paragraph(const std::string& text) { return wrapped("", text, 78); }

// `doubts`: what a simulation did not consider.
std::string caveats(const Snapshot& snapshot, const Invocation& invocation,
                    const std::vector<std::string>& doubts) {
  std::vector<std::string> all = {input_notice(invocation.input, invocation.semantics),
                                  device_count_doubt(snapshot)};
  if (!doubts.empty()) all.push_back("this does not consider " + listed_names(doubts));
  std::erase(all, "");
  return all.empty() ? "" : paragraph(fmt::format("Not sure: {}.", fmt::join(all, "; ")));
}

std::string sets_text(const std::vector<RequiredNodes>& sets) {
  constexpr std::size_t kShown = 3;
  std::string text;
  for (std::size_t i = 0; i < std::min(sets.size(), kShown); ++i) {
    text += required_nodes_text(sets[i]) + ". ";
  }
  if (sets.size() > kShown) text += fmt::format("There are {} such sets of nodes.", sets.size());
  return text.empty() ? "" : "\n" + paragraph(text);
}

}  // namespace
}  // namespace suggesting

Result<std::string, Failure> suggest_configuration(const Snapshot& snapshot, TargetKind target,
                                                   const Invocation& invocation) {
  using suggesting::caveats;
  using suggesting::commented;
  using suggesting::paragraph;
  SceneOptions options;
  options.from_empty = true;
  options.preemption = true;
  const Scene& scene = keep_until_exit(Scene(snapshot, options));
  warn_of_lost_pods(scene.lost_pods());
  const PolicySuggestion by_nodes = suggest_policy(snapshot);
  const std::vector<RequiredNodes> sets = find_required_nodes(scene);
  const std::vector<std::vector<Candidate>> candidates = make_candidates(by_nodes, sets, target);
  if (scene.asked_count() == 0) {
    const Candidate& first = candidates.front().front();
    return commented(paragraph("Not simulated: the input has no pods to place.") +
                     caveats(snapshot, invocation, {}) +
                     paragraph(first.name() + ": " + by_nodes.reason)) +
           first.text;
  }

  suggesting::Trials trials(scene, invocation.semantics);
  RETURN_IF_FAILED(trials.add(default_candidate(), false));
  for (const std::vector<Candidate>& of_policy : candidates) {
    if (trials.best() != 0) break;
    for (const Candidate& candidate : of_policy) {
      // A policy for devices keeps them usable for pods that are yet to come.
      const bool needs_gain = by_nodes.device.empty() || candidate.policy == "default";
      RETURN_IF_FAILED(trials.add(candidate, needs_gain));
    }
  }
  const Candidate& chosen = trials.candidate(trials.best());
  const std::string headline =
      trials.best() != 0 ? chosen.name() + ": " + by_nodes.reason
                         : "default: no policy does better on this cluster without losing pods";
  if (trials.best() == 0) log_note("no policy does better, so this is kube-scheduler's default");
  const std::string method = fmt::format(
      "Not a forecast: {} placed afresh in {} orders of arrival; medians and ranges. LOST pods are "
      "Pending ones that run now. A candidate loses pods if in any order it has more of either "
      "than the default.",
      counted(static_cast<std::int64_t>(scene.asked_count()), "pod"), trials.orders());
  return commented(caveats(snapshot, invocation, trials.doubts()) + paragraph(headline) +
                   suggesting::sets_text(sets) + "\n" + trials.table() + "\n" + paragraph(method)) +
         chosen.text;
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

}  // namespace tightfit::cli
