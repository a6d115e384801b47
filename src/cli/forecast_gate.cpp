// SPDX-License-Identifier: Apache-2.0
#include "cli/forecast_gate.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "report/explain_words.hpp"
#include "report/forecast/forecast_report.hpp"

namespace tightfit::cli {
namespace {

// A bound holds only if it does in every run. Configurations are compared by their medians.
bool fails_in_any_run(const std::vector<Condition>& conditions,
                      const std::vector<Measure>& measures, const Comparison& comparison) {
  bool failed = false;
  for (const Condition& condition : conditions) {
    Comparison telling = comparison;
    const std::int64_t than = condition.other == Condition::Other::kNow
                                  ? comparison.baseline[condition.measure]
                                  : condition.number;
    for (ComparedConfiguration& compared : telling.configurations) {
      const auto met = std::ranges::find_if(compared.runs, [&](const auto& run) {
        return condition.holds(run[condition.measure], than);
      });
      if (condition.other != Condition::Other::kConfiguration && met != compared.runs.end()) {
        compared.runs = {*met};
      }
    }
    failed = report_failed({condition}, measures, telling) || failed;
  }
  return failed;
}

// A change that does not show starts a rollout too. One rollout can take the room of another, or
// free it, so no choice of them is the worst: a few are tried in every combination, and more than
// that each alone and all together.
std::vector<std::set<std::size_t>> hidden_changes_to_try(const std::set<std::size_t>& alike) {
  constexpr std::size_t kMostCombined = 5;
  std::vector<std::set<std::size_t>> choices;
  for (const std::size_t place : alike) {
    const std::size_t before = alike.size() <= kMostCombined ? choices.size() : 0;
    choices.push_back({place});
    for (std::size_t i = 0; i < before; ++i) {
      std::set<std::size_t> more = choices[i];
      more.insert(place);
      choices.push_back(std::move(more));
    }
  }
  if (alike.size() > kMostCombined) choices.push_back(alike);
  return choices;
}

}  // namespace

std::set<std::size_t> alike_manifests(const Forecaster& forecaster) {
  std::set<std::size_t> places;
  // A trace takes manifests as templates, not as updates.
  if (forecaster.scenario().period && forecaster.scenario().period->trace) return places;
  for (std::size_t i = 0; i < forecaster.changes().size(); ++i) {
    const Change& change = forecaster.changes()[i];
    if (change.keeps_pods() || change.kind == ChangeKind::kAssumed) places.insert(i);
  }
  return places;
}

std::string manifest_names(const Forecaster& forecaster, const std::set<std::size_t>& places) {
  std::vector<std::string> names;
  names.reserve(places.size());
  for (const std::size_t i : places) names.push_back(forecaster.changes()[i].manifest.pod->name);
  return listed_names(names);
}

Outcome judge_forecast(const Forecaster& forecaster, const Forecast& forecast,
                       const std::vector<Configuration>& configurations,
                       const std::vector<Condition>& conditions, const ComparisonOptions& options) {
  if (conditions.empty()) return ExitCode::kFine;
  if (fails_in_any_run(conditions, forecaster.measures(), forecast.comparison)) {
    return ExitCode::kFindings;
  }
  // Without the progress line, and without the runs that shards have made.
  ComparisonOptions afresh;
  afresh.orders = options.orders;
  afresh.seed = options.seed;
  for (const auto& changed : hidden_changes_to_try(alike_manifests(forecaster))) {
    Scenario scenario = forecaster.scenario();
    scenario.hidden_changes = changed;
    const Forecaster other(forecaster.measurer(), forecaster.cluster(), forecaster.groups(),
                           std::move(scenario));
    const Forecast then = make_forecast(other, configurations, afresh);
    if (!fails_in_any_run(conditions, other.measures(), then.comparison)) continue;
    ForecastListing listing;
    listing.compares = configurations.size() > 1;
    std::vector<std::string> lines = forecast_warnings(other, then, listing);
    lines.insert(lines.begin(),
                 fmt::format("--fail-on cannot pass if a change of env or the like rolls out {}",
                             manifest_names(forecaster, changed)));
    return Failure{ExitCode::kUnreadable, std::move(lines)};
  }
  return ExitCode::kFine;
}

}  // namespace tightfit::cli
