// SPDX-License-Identifier: Apache-2.0
#include "simulate/suggest/suggest.hpp"

#include <fmt/format.h>

#include <utility>

#include "config/embedded_config.hpp"

namespace tightfit {
namespace {

// The pods without a node and the lost ones, summed over all runs.
std::pair<std::int64_t, std::int64_t> losses(const Measurer& measurer, const TriedCandidate& one) {
  std::pair<std::int64_t, std::int64_t> sums;
  for (const std::vector<std::int64_t>& run : one.result.runs) {
    sums.first += run[measurer.place(MeasureId::kPodsWaiting)];
    sums.second += run[measurer.place(MeasureId::kPodsLost)];
  }
  return sums;
}

// `needs_gain`: it must use fewer nodes or place more pods than the baseline.
TriedCandidate::Verdict verdict_of(const Measurer& measurer, const TriedCandidate& one,
                                   const TriedCandidate& baseline, bool needs_gain) {
  using enum TriedCandidate::Verdict;
  for (std::size_t run = 0; run < one.result.runs.size(); ++run) {
    for (const MeasureId id : {MeasureId::kPodsWaiting, MeasureId::kPodsLost}) {
      const std::size_t place = measurer.place(id);
      if (one.result.runs[run][place] > baseline.result.runs[run][place]) return kLosesPods;
    }
  }
  const std::size_t used = measurer.place(MeasureId::kNodesUsed);
  const bool gains = one.result.median(used) < baseline.result.median(used) ||
                     losses(measurer, one).first < losses(measurer, baseline).first;
  return gains || !needs_gain ? kGood : kNoGain;
}

}  // namespace

Result<Suggestion, std::string> suggest_configuration(const Measurer& measurer,
                                                      const Configuration& defaults, Target target,
                                                      Progress* progress) {
  const Scene& scene = measurer.scene();
  Suggestion made{target.kind, suggest_policy(scene.snapshot()), find_required_nodes(scene)};
  const auto candidates = make_candidates(made.by_nodes, made.sets, target.kind);
  const std::size_t pods = scene.asked_count();
  if (pods == 0) {
    made.tried.push_back({candidates.front().front()});
    return made;
  }
  const ComparisonOptions options{pods <= 2'000 ? 11U : pods <= 20'000 ? 5U : 3U, 0, 0, progress};
  const auto run = [&](const Configuration& configuration) {
    return std::move(compare(measurer, {configuration}, options).configurations.front());
  };
  made.tried.push_back({default_candidate(target.kind), run(defaults)});
  for (std::size_t policy = 0; policy < candidates.size() && made.best == 0; ++policy) {
    for (const Candidate& candidate : candidates[policy]) {
      const std::vector<EmbeddedConfig> inner = find_embedded_configs(candidate.text);
      SchedulerConfig loaded =
          load_scheduler_config(inner.empty() ? candidate.text : inner[0].text, target.semantics);
      if (!loaded.findings.empty()) {
        return fmt::format("the input's names do not fit into {}: {}", candidate.name(),
                           field_and_message(loaded.findings.front()));
      }
      TriedCandidate one{candidate, run({"", std::move(loaded.profiles), defaults.takes_all})};
      // A policy for devices keeps them usable for pods that are yet to come.
      const bool needs_gain = made.by_nodes.device.empty() || candidate.policy == "default";
      one.verdict = verdict_of(measurer, one, made.tried.front(), needs_gain);
      if (one.verdict == TriedCandidate::Verdict::kGood &&
          (made.best == 0 || losses(measurer, one) < losses(measurer, made.tried[made.best]))) {
        made.best = made.tried.size();
      }
      made.tried.push_back(std::move(one));
    }
  }
  return made;
}

}  // namespace tightfit
