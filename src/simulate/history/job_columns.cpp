// SPDX-License-Identifier: Apache-2.0
#include "simulate/history/job_columns.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <string_view>
#include <utility>

#include "api/single_node.hpp"
#include "base/require.hpp"
#include "base/text.hpp"
#include "document/scalar_parsers.hpp"
#include "simulate/history/duration_text.hpp"

namespace tightfit {
namespace {

using Spelling = std::pair<std::string_view, std::string_view>;

// A column, and its headings without their case, spaces, dots, dashes and underscores. If a table
// has headings of two entries for one column, the earlier entry counts.
constexpr Spelling kJobHeadings[] = {
    {"name", " name job jobname "},
    {"name",
     " id jobid jobidraw appname appid applicationname applicationid pod podname task taskname "
     "taskid workflow workflowname pipeline build buildid displayname fulldisplayname "},
    {"namespace", " namespace "},
    {"start", " start starttime startedat "},
    {"start",
     " started startat begin begintime beginat starttimestamp startts timestart runstartedat "
     "launchtime startedon startdatetime "},
    {"submission", " createdat "},
    {"submission",
     " submit submitted submittime submittedat submittedtime submissiontime timesubmit created "
     "createtime creationtime creationtimestamp "},
    {"submission", " queued queuedat "},
    {"start date", " startdate "},
    {"start date", " date day timestamp datetime "},
    {"time of day", " time timeofday "},
    {"end", " end endtime finishedat "},
    {"end",
     " ended endedat endat finish finished finishtime completed completedat completiontime stop "
     "stopped stoptime stoppedat endtimestamp endts timeend finishedon enddatetime "},
    {"end date", " enddate finishdate "},
    {"duration", " duration "},
    {"duration", " elapsedraw "},
    {"duration", " elapsed elapsedtime runtime runningtime walltime wallclock executiontime "},
    {"count", " count "},
    {"count",
     " parallelism pods podcount numpods replicas instances workers executors numexecutors "
     "executorinstances sparkexecutorinstances "},
    {"nodes", " nnodes "},
    {"nodes", " allocnodes "},
    {"nodeSelector", " nodeselector "},
    {"evictable", " evictable safetoevict "},
    {"cpu", " cpu cpurequest "},
    {"cpu",
     " cpurequests cpureq requestedcpu requestedcpus requestcpu requestcpus requestscpu "
     "resourcesrequestscpu reqcpu reqcpus "},
    {"cpu",
     " cpus vcpu vcpus cores vcores ncpu ncpus numcpu numcpus cpucount executorcores "
     "sparkexecutorcores "},
    {"cpu", " alloccpus "},
    {"memory", " memory memoryrequest "},
    {"memory",
     " memoryrequests memoryreq memrequest memrequests memreq requestedmemory requestmemory "
     "requestsmemory resourcesrequestsmemory reqmem "},
    {"memory", " mem ram executormemory sparkexecutormemory "},
    {"ephemeral-storage", " ephemeralstorage "},
    {"nvidia.com/gpu", " gpu gpus "},
    {"nvidia.com/gpu", " gpurequest gpurequests requestedgpus gpucount ngpus numgpu numgpus "},
    {"nvidia.com/gpu", " alloctres "},
    {"nvidia.com/gpu", " reqtres "}};

// If no column is read as the first, one that has the second in its heading may be meant.
constexpr Spelling kLookalikes[] = {{"cpu", "cpu"},
                                    {"cpu", "cores"},
                                    {"memory", "mem"},
                                    {"memory", "rss"},
                                    {"nvidia.com/gpu", "gpu"}};

constexpr Spelling kAmountUnits[] = {{"", " cores core vcpu vcpus bytes "},
                                     {"m", " m milli millis millicores mcpu "},
                                     {"Ki", " kib "},
                                     {"Mi", " mi mib "},
                                     {"Gi", " gi gib "},
                                     {"k", " kb "},
                                     {"M", " mb "},
                                     {"G", " gb "}};

std::string bare_word(std::string_view text) {
  std::string word = lower_case(text);
  std::erase_if(word,
                [](char c) { return c == ' ' || c == '_' || c == '-' || c == '.' || c == '#'; });
  return word;
}

const Spelling* find_spelling(std::span<const Spelling> table, std::string_view text) {
  const std::string word = ' ' + bare_word(text) + ' ';
  const auto found = std::ranges::find_if(table, [&](const Spelling& each) {
    return each.second.find(word) != std::string_view::npos;
  });
  return found != table.end() ? &*found : nullptr;
}

struct JobHeading {
  std::string_view column{};  // "": none that is read
  std::ptrdiff_t rank = 0;    // in kJobHeadings
  std::string_view unit{};
  std::size_t place = 0;
};

JobHeading job_heading(const std::string& text) {
  if (const Spelling* whole = find_spelling(kJobHeadings, text)) {
    return {whole->first, whole - kJobHeadings};
  }
  if (can_be_requested(text) && text.find('/') != std::string::npos) return {text};
  const HeadingParts parts = split_heading(text);
  // "cpu_limit" is another column than "cpu", but "cpu (GHz)" has a unit that we do not know.
  const Spelling* column = find_spelling(kJobHeadings, parts.name);
  if (column != nullptr && parts.bracketed) {
    return {column->first, column - kJobHeadings, parts.unit};
  }
  constexpr std::size_t kLongestHeading = 60;
  for (std::size_t at = std::min(text.size(), kLongestHeading); at-- > 1;) {
    const std::string_view unit = std::string_view(text).substr(at);
    const std::string word = bare_word(unit);
    column = find_spelling(kJobHeadings, std::string_view(text).substr(0, at));
    // A single letter is a unit only as a word of its own: "starts" has none.
    if (column == nullptr || (word.size() < 2 && unit != parts.unit)) continue;
    // "cpu_hours" is a usage, and "queued_seconds" is a wait.
    const bool fits = can_be_requested(column->first)
                          ? find_spelling(kAmountUnits, unit) != nullptr
                          : word == "utc" || word == "epoch" || word == "unix" ||
                                (duration_unit(word) && !bare_word(text).starts_with("queued"));
    if (fits) return {column->first, column - kJobHeadings, unit};
  }
  return {};
}

// Refers to its arguments.
class ColumnFinder {
 public:
  ColumnFinder(const TableRow& heading, const TableRow& first) : heading_(heading), first_(first) {
    for (std::size_t place = 0; place < heading.size(); ++place) {
      JobHeading own = job_heading(heading[place].text);
      own.place = place;
      columns_.all.push_back({visible_text(heading[place].text)});
      if (!own.column.empty()) found_.push_back(own);
    }
    std::ranges::stable_sort(found_, {}, &JobHeading::rank);
    const std::string_view start = first_cell("start");
    std::erase_if(found_,
                  [&](const JobHeading& each) { return holds_something_else(each, start); });
  }

  Result<JobColumns, TableCell> find() {
    columns_.name = take("name");
    columns_.name_space = take("namespace");
    columns_.count = take("count");
    columns_.nodes = take("nodes");
    columns_.node_selector = take("nodeSelector");
    columns_.evictable = take("evictable");
    find_times();
    for (const JobHeading& each : found_) {
      if (can_be_requested(each.column) && &each == best(each.column)) add_request(each);
    }
    // Only sacct writes such a list, so the other columns have its meaning too.
    columns_.has_totals = columns_.nodes && !columns_.count &&
                          std::ranges::any_of(columns_.requests, &RequestColumn::is_list);
    if (columns_.has_totals) columns_.count = columns_.nodes;
    for (const auto& [column, part] : kLookalikes) {
      for (std::size_t place = 0; best(column) == nullptr && place < heading_.size(); ++place) {
        ReadColumn& each = columns_.all[place];
        const std::string word = bare_word(each.heading);
        // Slurm has the GPUs within a list of resources.
        const bool lists_it = part == "gpu" && (word == "gres" || word.ends_with("tres"));
        if (each.read_as.empty() && (lists_it || word.find(part) != std::string::npos)) {
          each.may_be = column;
        }
      }
    }
    if (!columns_.end && !columns_.duration) lack("end or duration");
    if (columns_.requests.empty()) lack("cpu, memory or another resource");
    if (problem_) return *problem_;
    return std::move(columns_);
  }

 private:
  // A table is complete without these columns, and their headings have other uses: "workers" may
  // name a pool, and "queued" may be a wait.
  bool holds_something_else(const JobHeading& own, std::string_view start) const {
    if (own.place >= first_.size() || first_[own.place].text.empty()) return false;
    const std::string& cell = first_[own.place].text;
    const std::optional<double> number = parse_real(cell);
    if (own.column == "count") return !number && bare_word(heading_[own.place].text) != "count";
    if (own.column != "submission" || start.empty()) return false;
    const std::optional<double> started = parse_real(start);
    if (!started) return cell.find(':') == std::string::npos;
    // Smaller numbers count from the beginning of the history, and not from 1970.
    constexpr double kLeastUnixTime = 1e8;
    return !number || (*started >= kLeastUnixTime && *number < kLeastUnixTime);
  }

  const JobHeading* best(std::string_view column) const {
    const auto found = std::ranges::find(found_, column, &JobHeading::column);
    return found != found_.end() ? &*found : nullptr;
  }

  void refuse(std::size_t place, const std::string& why) {
    const TableCell& cell = heading_[place];
    if (!problem_) problem_ = {quoted(cell.text) + ": " + why, cell.line, cell.column};
  }

  void lack(const std::string& column) {
    if (!problem_) {
      problem_ = {"a table of jobs needs a column " + column, heading_.front().line, 1};
    }
  }

  std::optional<std::size_t> take(std::string_view column) {
    const JobHeading* const own = best(column);
    if (own == nullptr) return std::nullopt;
    for (const JobHeading& other : found_) {
      if (&other == own || other.column != column || other.rank != own->rank || column == "name") {
        continue;
      }
      refuse(other.place, "an earlier column gives the " + std::string(column) + " already, " +
                              quoted(heading_[own->place].text) +
                              "; rename the one that is not meant");
    }
    columns_.all[own->place].read_as = column;
    return own->place;
  }

  std::string_view first_cell(std::string_view column) const {
    const JobHeading* const own = best(column);
    return own != nullptr && own->place < first_.size() ? first_[own->place].text
                                                        : std::string_view();
  }

  std::optional<TimePlace> take_time(std::string_view column, std::string_view date) {
    if (best(date) != nullptr && first_cell(column).find(':') <= 2) {
      return TimePlace{*take(date), take(column)};
    }
    const std::optional<std::size_t> place = take(column);
    return place ? std::optional(TimePlace{*place}) : std::nullopt;
  }

  void find_times() {
    const std::string_view start = best("start") != nullptr        ? "start"
                                   : best("submission") != nullptr ? "submission"
                                                                   : "start date";
    columns_.is_submission = start == "submission";
    columns_.start = *take_time(start, "start date");
    if (const std::string_view cell = first_cell(start); cell.find(':') == std::string_view::npos &&
                                                         !parse_real(cell) &&
                                                         first_cell("time of day").find(':') <= 2) {
      columns_.start.clock = take("time of day");
    }
    if (start == "start") columns_.submission = take_time("submission", "start date");
    columns_.end = take_time(best("end") != nullptr ? "end" : "end date",
                             best("end date") != nullptr ? "end date" : "start date");
    // Other headings may hold a limit or the name of a container runtime, so an end tells more.
    const JobHeading* const duration = best("duration");
    if (duration == nullptr ||
        (columns_.end && !columns_.is_submission &&
         !bare_word(heading_[duration->place].text).starts_with("duration"))) {
      return;
    }
    columns_.duration = take("duration");
    const std::string unit = bare_word(duration->unit);
    const auto millis = duration_unit(unit.empty() || unit == "hh:mm:ss" ? "s" : unit);
    if (!millis) refuse(duration->place, "the unit must be ms, s, min or h");
    columns_.duration_unit = millis.value_or(0);
  }

  void add_request(const JobHeading& own) {
    take(own.column);
    const Spelling* const unit =
        own.unit.empty() ? kAmountUnits : find_spelling(kAmountUnits, own.unit);
    if (unit == nullptr || (!unit->first.empty() && (own.column == kCpu) != (unit->first == "m"))) {
      return refuse(own.place, own.column == kCpu ? "the unit must be cores or m"
                                                  : "the unit must be KiB, MiB, GiB, MB or GB");
    }
    const std::string word = bare_word(heading_[own.place].text);
    columns_.requests.push_back({own.place, std::string(own.column), std::string(unit->first),
                                 word == "reqmem" || word.ends_with("executormemory"),
                                 word.ends_with("tres")});
  }

  const TableRow& heading_;
  const TableRow& first_;
  std::vector<JobHeading> found_;
  JobColumns columns_;
  std::optional<TableCell> problem_;
};

}  // namespace

bool is_job_heading(const TableRow& row) {
  constexpr std::size_t kMostColumns = 1000;
  if (row.size() > kMostColumns) return false;
  std::set<std::string_view> has;
  for (const TableCell& cell : row) has.insert(job_heading(cell.text).column);
  const bool starts = has.contains("start") || has.contains("submission");
  const bool ends = has.contains("end") || has.contains("end date") || has.contains("duration");
  return (starts && has.contains("name")) || (ends && (starts || has.contains("start date")));
}

std::string with_quantity_suffix(std::string_view amount, bool is_binary) {
  const std::string number(amount.substr(0, amount.find_first_not_of("0123456789.")));
  const std::string_view unit = trimmed(amount.substr(number.size()));
  // Slurm's n says that the amount is that of a node. Kubernetes has no small g.
  if (const std::string word = lower_case(unit);
      (is_binary && (word.size() == 1 || (word.size() == 2 && word[1] == 'n'))) || unit == "g") {
    const std::size_t size = std::string_view("kmgt").find(word[0]);
    if (size != std::string_view::npos) return number + "KMGT"[size] + 'i';
  }
  // "M" and "m" are Kubernetes' own, and differ.
  const Spelling* const suffix = unit.size() > 1 ? find_spelling(kAmountUnits, unit) : nullptr;
  return suffix != nullptr ? number + std::string(suffix->first) : std::string(amount);
}

std::string gpus_in_list(std::string_view list) {
  double of_types = 0;
  while (!list.empty()) {
    const std::string_view entry = list.substr(0, list.find(','));
    list.remove_prefix(std::min(list.size(), entry.size() + 1));
    const std::string_view amount = entry.substr(entry.find('=') + 1);
    if (entry.starts_with("gres/gpu=")) return std::string(amount);
    if (!entry.starts_with("gres/gpu:")) continue;
    const std::optional<double> count = parse_real(amount);
    if (!count || *count < 0) return std::string(amount);
    of_types += *count;
  }
  return of_types > 0 ? std::to_string(of_types) : "";
}

Result<JobColumns, TableCell> find_job_columns(const TableRow& heading, const TableRow& first) {
  TIGHTFIT_REQUIRE(is_job_heading(heading));
  return ColumnFinder(heading, first).find();
}

}  // namespace tightfit
