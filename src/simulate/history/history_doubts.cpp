// SPDX-License-Identifier: Apache-2.0
#include "simulate/history/history_doubts.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

#include "base/require.hpp"
#include "base/text.hpp"
#include "base/time.hpp"
#include "explain/phrases.hpp"

namespace tightfit {
namespace {

constexpr std::int64_t kWholeDay = 86'400'000;
// Fewer jobs show no pattern, and get no verdict anyway.
constexpr std::int64_t kFewestForPatterns = 10;

void doubt_starts(const std::vector<JobRun>& runs, std::vector<std::string>& doubts) {
  const std::int64_t span = runs.back().start - runs.front().start;
  std::int64_t step = runs.front().start;
  std::int64_t pause = 0;
  std::size_t after_pause = 0;
  for (std::size_t i = 1; i < runs.size(); ++i) {
    step = std::gcd(step, runs[i].start);
    if (runs[i].start - runs[i - 1].start <= pause) continue;
    pause = runs[i].start - runs[i - 1].start;
    after_pause = i;
  }
  // A schedule starts jobs at full minutes, and rounding leaves powers of ten.
  if (step % kWholeDay == 0) {
    doubts.emplace_back("all jobs start at midnight, so the start seems to lack the time of day");
  } else if (span > 0 && step % (kWholeDay / 24) == 0) {
    doubts.emplace_back(
        "all jobs start at a full hour, so their times are rounded unless a schedule starts them");
  } else if (span > 0 && step % 1'000'000 == 0 && step % 60'000 != 0) {
    doubts.push_back(
        fmt::format("all starts are multiples of {} seconds, as if a spreadsheet had rounded them",
                    step / 1000));
  }
  // A weekend is no such pause, unless hardly any job lies beyond it.
  const std::size_t beyond = std::min(after_pause, runs.size() - after_pause);
  if (pause > span / 4 && pause > (50 * beyond < runs.size() ? 1 : 3) * kWholeDay) {
    doubts.push_back(
        fmt::format("no job starts between {} and {}, and that time counts in all means; remove "
                    "the {} {} it, unless the pause is usual",
                    time_text(runs[after_pause - 1].start), time_text(runs[after_pause].start),
                    counted(static_cast<std::int64_t>(beyond), "job"),
                    beyond == after_pause ? "before" : "after"));
  }
}

void doubt_durations(const std::vector<JobRun>& runs, std::vector<std::string>& doubts) {
  const std::int64_t longest = std::max(kWholeDay, runs.back().start - runs.front().start);
  const auto brief =
      std::ranges::count_if(runs, [](const JobRun& run) { return run.duration < 1000; });
  const auto lasting =
      std::ranges::count_if(runs, [&](const JobRun& run) { return run.duration > longest; });
  if (4 * brief > std::ssize(runs) || 2 * lasting > std::ssize(runs)) {
    doubts.push_back(
        fmt::format("{} of {} jobs run for {}; if the durations have another unit, name it as in "
                    "\"duration (ms)\"",
                    std::max(brief, lasting), runs.size(),
                    brief > lasting ? "less than a second" : "more than " + rough_period(longest)));
  }
}

void doubt_requests(const JobHistory& history, std::vector<std::string>& doubts) {
  // 16 MiB for each core is far below any real job, and 16 GiB if KiB were meant.
  constexpr std::int64_t kLeastBytesOfMilliCpu = 16'777;
  const bool has_memory = std::ranges::count(history.columns, "memory", &ReadColumn::read_as) > 0;
  std::int64_t no_cpu = 0;
  std::int64_t no_memory = 0;
  for (const JobRun& run : history.runs) {
    const schedule::Resources& request = history.kinds[run.kind].filter_request;
    if (std::ranges::any_of(request.scalars, [](const auto& each) { return each.amount > 0; })) {
      continue;
    }
    no_cpu += request.milli_cpu == 0 ? 1 : 0;
    no_memory += (has_memory || request.memory > 0) &&
                         request.memory / kLeastBytesOfMilliCpu < request.milli_cpu
                     ? 1
                     : 0;
  }
  for (const auto& [count, what] :
       {std::pair(no_cpu, "no requests of cpu"), std::pair(no_memory, "hardly any memory")}) {
    if (10 * count <= std::ssize(history.runs)) continue;
    doubts.push_back(
        fmt::format("the history has {} for {} of {}, so they may take too little room", what,
                    count, counted(std::ssize(history.runs), "job")));
  }
}

}  // namespace

std::vector<std::string> history_doubts(const JobHistory& history) {
  TIGHTFIT_REQUIRE(!history.runs.empty());
  const std::int64_t jobs = std::ssize(history.runs);
  std::vector<std::string> doubts;
  for (const ReadColumn& each : history.columns) {
    if (each.may_be.empty()) continue;
    doubts.push_back(
        fmt::format("the jobs request no {0}, because the column {1} is left out; if it has their "
                    "requests, name it {0}",
                    each.may_be, tightfit::quoted(each.heading)));
  }
  doubt_requests(history, doubts);
  if (10 * history.contradictions > jobs) {
    doubts.push_back(fmt::format(
        "the duration contradicts the end in {} of {}, first in line {}, and this takes the "
        "duration; name its unit as in \"duration (min)\", or remove that column",
        history.contradictions, counted(jobs, "row"), history.first_contradiction));
  }
  if (50 * history.repeats > jobs) {
    doubts.push_back(
        fmt::format("an earlier row is repeated in {} of {}, first in line {}, and each counts as "
                    "a job; remove "
                    "the repeats, or give the jobs different names",
                    history.repeats, counted(jobs, "row"), history.first_repeat));
  }
  if (history.shows_no_change) {
    doubts.emplace_back(
        "the file shows no pod start or end, so it is a list of pods and no recording; the jobs "
        "whose pods were deleted are missing");
  }
  if (jobs >= kFewestForPatterns) {
    doubt_starts(history.runs, doubts);
    doubt_durations(history.runs, doubts);
  }
  return doubts;
}

}  // namespace tightfit
