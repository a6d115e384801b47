// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/job_words.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "base/time.hpp"
#include "cluster/job_share.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/forecast_report.hpp"
#include "report/forecast/recommendation_words.hpp"
#include "simulate/forecast/ending_pods.hpp"
#include "simulate/history/history_doubts.hpp"

namespace tightfit {
namespace {

// A history must have most of a day's peaks and lulls, and enough jobs to fill and empty nodes.
constexpr loop::Millis kShortestHistory = 20 * loop::kHour;
constexpr loop::Millis kLeastBusyTime = 8 * loop::kHour;
constexpr std::int64_t kFewestJobs = 100;

bool is_too_short(const JobTotals& totals) {
  return totals.end - totals.begin < kShortestHistory || totals.busy_time < kLeastBusyTime ||
         totals.jobs < kFewestJobs;
}

bool has_gaps(const JobHistory& history, const JobTotals& totals) {
  return history.missed_time > std::max(loop::kMinute, (totals.end - totals.begin) / 10);
}

// Returns "" if every column is read as what its heading says.
std::string columns_clause(const JobHistory& history) {
  constexpr std::size_t kMostNamed = 20;
  std::vector<std::string> read;
  std::vector<std::string> left_out;
  bool is_plain = true;
  for (const ReadColumn& each : history.columns) {
    const bool is_same = equals_but_for_case(each.heading, each.read_as) && !each.heading.empty();
    is_plain = is_plain && is_same;
    if (each.read_as.empty()) {
      left_out.push_back(tightfit::quoted(each.heading));
    } else {
      read.push_back(is_same ? each.read_as
                             : tightfit::quoted(each.heading) + " as " + each.read_as);
    }
  }
  if (is_plain) return "";
  return fmt::format("this reads the columns {}, and leaves out {}", listed_names(read, kMostNamed),
                     left_out.empty() ? "none" : listed_names(left_out, kMostNamed));
}

}  // namespace

Caveats snapshot_of_jobs_caveats(const Snapshot& snapshot, bool with_remedy) {
  if (!has_many_ending_pods(snapshot)) return {};
  std::string text =
      fmt::format("batch pods have {} of the requests, so a snapshot cannot size the saving",
                  percent_text(share_of_ending_pods(snapshot)));
  if (with_remedy) {
    text += fmt::format(
        "; packing usually pays in such a cluster; to measure it, record a day with `{} {}`, and "
        "pass that file with --trace",
        kRecordLoop, kRecordCommand);
  }
  return {{CaveatKind::kAssumption, std::move(text), kMayDiffer, CaveatId::kJobsWithoutHistory}};
}

bool lacks_history(const Forecaster& forecaster) {
  const Scenario& scenario = forecaster.scenario();
  if (const JobHistory* const history = scenario.history()) {
    const JobTotals totals(*history);
    return is_too_short(totals) || has_gaps(*history, totals);
  }
  return (scenario.period ? !scenario.period->trace : scenario.restarts.rounds > 0) &&
         has_many_ending_pods(forecaster.measurer().scene().snapshot());
}

Caveats history_caveats(const JobHistory& history, bool judges) {
  Caveats caveats;
  const JobTotals totals(history);
  const auto doubt = [&](std::string text) {
    caveats.push_back({CaveatKind::kAssumption, std::move(text), kMayDiffer});
  };
  std::ranges::for_each(history_doubts(history), doubt);
  if (std::string clause = columns_clause(history); !clause.empty()) {
    caveats.push_back({CaveatKind::kAssumption, std::move(clause)});
  }
  if (judges && is_too_short(totals)) {
    doubt(fmt::format(
        "the history is too short for a verdict: it has {} in {}, and jobs run during "
        "{} of that; a verdict needs {} jobs in {}, which run during {}",
        counted(totals.jobs, "job"), rough_period(totals.end - totals.begin),
        rough_period(totals.busy_time -
                     (totals.busy_time > loop::kHour ? totals.busy_time % loop::kHour : 0)),
        kFewestJobs, spelled_period(kShortestHistory), spelled_period(kLeastBusyTime)));
  }
  if (has_gaps(history, totals)) {
    doubt(
        fmt::format("the watch did not run for up to {} of the {} of the recording, and the jobs "
                    "of that time are missing",
                    rough_period(history.missed_time), rough_period(totals.end - totals.begin)));
  }
  if (history.pods_with_claims > 0) {
    doubt(fmt::format("the volumes and device claims of {} of the history are not modelled",
                      counted(history.pods_with_claims, "pod")));
  }
  return caveats;
}

std::vector<std::string> job_assumptions(const Snapshot& snapshot, const Period& period) {
  if (const JobHistory* const history = period.history()) {
    const JobTotals totals(*history);
    std::vector<std::string> all = {
        fmt::format("The history has {} with {}, in {}. They take the place of today's batch "
                    "pods. A job that waits for a node still runs for its whole duration.",
                    counted(totals.jobs, "job"), counted(totals.pods, "pod"),
                    rough_period(totals.end - totals.begin))};
    if (history->cut_objects > 0) {
      all.push_back(
          fmt::format("The recording is cut off in {}.", counted(history->cut_objects, "place")));
    }
    return all;
  }
  if (share_of_ending_pods(snapshot) == 0) return {};
  if (period.duration < kPeriodThatEndsPods) {
    return {
        "Batch pods, such as those of Jobs, are kept, because the period is shorter than a day."};
  }
  return {
      fmt::format("Of the batch pods, such as those of Jobs, the running ones are gone at once, "
                  "and Pending ones run for {}. No others follow them (--trace).",
                  spelled_period(kAssumedRunTime))};
}

Json history_json(const std::optional<Period>& period) {
  const JobHistory* const history = period ? period->history() : nullptr;
  if (history == nullptr) return nullptr;
  const JobTotals totals(*history);
  return {{"begin", time_text(totals.begin)},
          {"end", time_text(totals.end)},
          {"jobs", totals.jobs},
          {"pods", totals.pods},
          {"cpu", amount_json(kCpu, totals.milli_cpu)},
          {"memory", amount_json(kMemory, totals.memory)}};
}

}  // namespace tightfit
