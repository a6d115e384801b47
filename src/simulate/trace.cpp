// SPDX-License-Identifier: Apache-2.0
#include "simulate/trace.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>

#include "base/hash.hpp"
#include "base/text.hpp"
#include "base/time.hpp"
#include "document/document.hpp"
#include "document/scalar_parsers.hpp"
#include "document/table_text.hpp"
#include "document/time_column.hpp"

namespace tightfit {
namespace {

constexpr std::int64_t kMostReplicas = 100'000;
constexpr DocumentLimits kReplayLimits{.text_bytes = std::size_t{256} << 20, .values = 4'000'000};

// Spreadsheets write whole numbers as 12.0 or 1.2E+01, too.
std::optional<std::int64_t> parse_count(std::string_view text) {
  const std::optional<double> number = parse_real(text);
  if (!number || *number < 0 || *number > kMostReplicas || *number != std::floor(*number)) {
    return std::nullopt;
  }
  return static_cast<std::int64_t>(*number);
}

// 1.000 is one in English and a thousand in German.
bool may_be_thousands(std::string_view text) {
  return text.ends_with(".000") && text.size() <= 7 && !text.starts_with('0');
}

// Another column may have the hour.
bool is_date_alone(std::string_view text) { return text.size() <= 10 && !parse_real(text); }

bool is_workload(std::string_view text) {
  const auto slashes = std::count(text.begin(), text.end(), '/');
  return (slashes == 1 || slashes == 2) && text.front() != '/' && text.back() != '/';
}

// Reads a text from a file that users may have changed. Returns "" if it is missing or of another
// type.
std::string text_in(const Value& object, std::string_view name) {
  const Value* const value = object.find(name);
  return value != nullptr && value->kind == ValueKind::kString ? value->text : "";
}

std::int64_t number_in(const Value& object, std::string_view name) {
  const Value* const value = object.find(name);
  return value != nullptr && value->integral ? value->integer : -1;
}

const std::vector<const Value*>& list_in(const Value& object, std::string_view name) {
  static const std::vector<const Value*> kNone;
  const Value* const value = object.find(name);
  return value != nullptr ? value->items : kNone;
}

std::string text_of(const TableRow& row) {
  std::string text;
  for (const TableCell& cell : row) text += (text.empty() ? "" : ",") + cell.text;
  return text;
}

bool is_trace_heading(const TableRow& row) {
  return find_time_column(row) && find_column(row, "workload") && find_column(row, "replicas");
}

class Reader {
 public:
  Reader(const std::string& file, Trace& trace) : file_(file), trace_(trace) {}

  std::vector<Finding> finish() {
    if (findings_.empty() && trace_.changes.empty()) refuse(1, "has no changes");
    std::stable_sort(trace_.changes.begin(), trace_.changes.end(),
                     [](const ScaleChange& a, const ScaleChange& b) { return a.time < b.time; });
    return std::move(findings_);
  }

  // Counts lines that begin with a letter or digit, which is much quicker than reading them.
  // Returns 0 if they are not too many.
  static std::uint32_t first_line_too_many(std::string_view text) {
    std::size_t rows = 0;  // with the heading
    for (std::uint32_t line = 1; !text.empty(); ++line) {
      if (std::isalnum(static_cast<unsigned char>(text.front())) != 0) ++rows;
      if (rows > kMostTraceRows + 1) return line;
      text.remove_prefix(std::min(text.size() - 1, text.find('\n')) + 1);
    }
    return 0;
  }

  void refuse_rows(const TableCell& cell) {
    refuse(cell, "a trace may have at most " + std::to_string(kMostTraceRows) +
                     " rows; leave out those that change nothing");
  }

  void read_table(std::string_view text, std::string_view time_format) {
    if (const std::uint32_t line = first_line_too_many(text)) return refuse_rows({{}, line, 1});
    TableText table(text, is_trace_heading);
    std::array<std::size_t, 3> columns{};  // of time, workload and replicas
    std::optional<TimeColumn> times;
    while (findings_.size() < kMostTableFindings) {
      const TableRow row = table.next();
      if (table.broken()) return refuse(*table.broken(), "a quoted cell does not end");
      if (row.empty()) return;
      if (row.front().text.starts_with('#')) continue;
      if (trace_.changes.size() == kMostTraceRows) return refuse_rows(row.front());
      if (times) {
        read_row(table, *times, row, columns);
        continue;
      }
      const auto time = find_time_column(row);
      const auto workload = find_column(row, "workload");
      const auto replicas = find_column(row, "replicas");
      if (!time || !workload || !replicas) {
        return refuse(row.front(),
                      "expected a heading with time, workload and replicas, or for jobs one with "
                      "name, start, end or duration, and requests such as cpu, got " +
                          quoted(text_of(row)));
      }
      columns = {*time, *workload, *replicas};
      width_ = row.size();
      times.emplace(table, row, *time, time_format);
      if (const auto& cell = times->ambiguity()) return refuse(*cell, "time: " + cell->text);
    }
  }

  void read_replay(std::string_view text) {
    const Document document = read_json(text, kReplayLimits);
    if (document.error) {
      const std::string_view read = text.substr(0, document.error_offset);
      return refuse(static_cast<std::uint32_t>(1 + std::count(read.begin(), read.end(), '\n')),
                    *document.error);
    }
    if (text_in(*document.root, "kind") != "HPAReplay") {
      return refuse(
          1, "expected CSV, or the JSON of tightfit hpa replay or of kubectl get pods --watch");
    }
    constexpr std::string_view kKnownVersion = "tightfit.dev/v1alpha1";
    if (const Value* version = document.root->find("apiVersion");
        version != nullptr && version->text != kKnownVersion) {
      return refuse(1, "apiVersion: unknown version " + tightfit::quoted(version->text) +
                           " of HPAReplay: this release reads " + std::string(kKnownVersion));
    }
    // The replicas of each workload before the first change.
    std::vector<std::pair<std::string, std::int64_t>> before;
    for (const Value* autoscaler : list_in(*document.root, "autoscalers")) {
      const std::string name = text_in(*autoscaler, "autoscaler");
      const std::string workload =
          name.substr(0, name.find('/')) + "/" + text_in(*autoscaler, "target");
      for (const Value* scaling : list_in(*autoscaler, "scalings")) {
        const auto time = parse_time(text_in(*scaling, "time"));
        if (!time || !is_workload(workload)) return refuse(1, "the HPAReplay is not complete");
        if (before.empty() || before.back().first != workload) {
          before.emplace_back(workload, number_in(*scaling, "from"));
        }
        add(*time, workload, number_in(*scaling, "to"), 1);
      }
    }
    const std::vector<ScaleChange>& changes = trace_.changes;
    const auto first = std::min_element(
        changes.begin(), changes.end(),
        [](const ScaleChange& a, const ScaleChange& b) { return a.time < b.time; });
    if (first == changes.end()) {
      if (!findings_.empty()) return;
      return refuse(1, "no autoscaler ever scaled in this replay, so there is nothing to follow");
    }
    const std::int64_t start = first->time - 1000;
    for (const auto& [workload, replicas] : before) add(start, workload, replicas, 1);
  }

 private:
  void refuse(std::uint32_t line, std::string message) {
    refuse({{}, line, 1}, std::move(message));
  }
  void refuse(const TableCell& cell, std::string message) {
    findings_.push_back({{file_, cell.line, cell.column}, std::move(message)});
  }

  void read_row(const TableText& table, const TimeColumn& times, const TableRow& row,
                const std::array<std::size_t, 3>& columns) {
    if (row.size() > width_ || *std::max_element(columns.begin(), columns.end()) >= row.size()) {
      return refuse(row.front(), "expected " + std::to_string(width_) + " cells, got " +
                                     std::to_string(row.size()));
    }
    const TableCell& time_cell = row[columns[0]];
    const TableCell& workload = row[columns[1]];
    const TableCell& replicas_cell = row[columns[2]];
    const auto time = times.read(time_cell.text);
    const auto replicas = parse_count(table.number_text(replicas_cell));
    if (!time) {
      refuse(time_cell, "time: must be such as 2026-12-01T08:00:00Z, or seconds since 1970, got " +
                            quoted(time_cell.text));
    } else if (!is_workload(workload.text)) {
      refuse(workload, "workload: must be NAMESPACE/NAME or NAMESPACE/KIND/NAME, got " +
                           quoted(workload.text));
    } else if (may_be_thousands(table.number_text(replicas_cell))) {
      refuse(replicas_cell,
             "replicas: " + tightfit::quoted(replicas_cell.text) +
                 " is ambiguous: write it without decimals or a thousands separator");
    } else if (!replicas) {
      refuse(replicas_cell, "replicas: must be a whole number from 0 to " +
                                std::to_string(kMostReplicas) + ", got " +
                                quoted(replicas_cell.text));
    } else if (is_date_alone(time_cell.text) &&
               days_.try_emplace({workload.text, *time}, *replicas).first->second != *replicas) {
      refuse(time_cell, "time: " + tightfit::quoted(time_cell.text) + " has two counts for " +
                            workload.text + ": put the time of day into this column, too");
    } else {
      add(*time, workload.text, *replicas, row.front().line);
    }
  }

  void add(std::int64_t time, const std::string& workload, std::int64_t replicas,
           std::uint32_t line) {
    if (replicas < 0 || replicas > kMostReplicas) {
      return refuse(line,
                    "replicas: must be a whole number from 0 to " + std::to_string(kMostReplicas));
    }
    const auto [known, is_new] = places_.try_emplace(workload, trace_.workloads.size());
    if (is_new) trace_.workloads.push_back(workload);
    trace_.changes.push_back({time, known->second, replicas});
  }

  const std::string& file_;
  Trace& trace_;
  std::size_t width_ = 0;                                              // of a table's heading
  std::unordered_map<std::string, std::size_t> places_;                // in Trace::workloads
  std::map<std::pair<std::string, std::int64_t>, std::int64_t> days_;  // replicas on a date alone
  std::vector<Finding> findings_;
};

// `is_json`: the text is no table.
std::vector<Finding> read_replicas(TextBlocks& blocks, bool is_json, const std::string& file,
                                   Trace& trace, std::string_view time_format) {
  while (blocks.text.size() <= kReplayLimits.text_bytes && blocks.read_more()) {
  }
  if (!blocks.error().empty()) return {{{file, 0, 0}, blocks.error()}};
  if (blocks.text.size() > kReplayLimits.text_bytes)
    return {{{file, 0, 0}, "must not be longer than 256 MiB"}};
  Reader reader(file, trace);
  if (is_json) {
    reader.read_replay(blocks.text);
  } else {
    reader.read_table(blocks.text, time_format);
  }
  std::vector<Finding> findings = reader.finish();
  if (!findings.empty()) return findings;
  trace.begin = trace.changes.front().time;
  trace.end = trace.changes.back().time;
  return {};
}

}  // namespace

std::vector<Finding> read_trace(ByteSource& source, const std::string& file,
                                const Snapshot& snapshot, Trace& trace,
                                std::string_view time_format) {
  TextBlocks blocks(source);
  blocks.read_more();
  std::string& text = blocks.text;
  if (text.starts_with(kByteOrderMark)) text.erase(0, kByteOrderMark.size());
  if (trimmed(text, " \t\r\n").starts_with('[') && text.find(R"("Pod")") != std::string::npos &&
      text.find("\n{") == std::string::npos) {
    return {
        {{file, 1, 1}, "is a JSON array; write its items one after another, as jq -c '.[]' does"}};
  }
  // nohup and kubectl may have written messages above the first object.
  const bool is_json =
      trimmed(text, " \t\r\n").starts_with('{') ||
      (text.find(R"("Pod")", text.find("\n{")) != std::string::npos && !has_job_heading(text));
  if (!is_json && text.find("kind: Pod") != std::string::npos && !has_job_heading(text)) {
    return {{{file, 1, 1}, "has pods in YAML; a recording needs kubectl's --watch and -o json"}};
  }
  const bool has_jobs = is_json ? text.find(R"("Pod")") < text.find(R"("HPAReplay")")
                                : has_job_heading(text) &&
                                      !is_trace_heading(TableText(text, is_trace_heading).next());
  if (!has_jobs) return read_replicas(blocks, is_json, file, trace, time_format);
  std::vector<Finding> findings =
      is_json ? read_pod_recording(blocks, file, snapshot, trace.jobs)
              : read_job_table(blocks, file, snapshot, time_format, trace.jobs);
  if (!findings.empty()) return findings;
  // The order of the rows must not matter. Equal jobs of one moment come together, as the pods of a
  // Job do, but not by their duration, which no scheduler knows.
  std::ranges::stable_sort(trace.jobs.runs, {}, [&](const JobRun& run) {
    const schedule::Resources& request = trace.jobs.kinds[run.kind].filter_request;
    const auto mix = [](std::uint64_t hash, std::int64_t value) {
      return schedule::mix(hash, static_cast<std::uint64_t>(value));
    };
    return std::pair(run.start, mix(mix(mix(0, run.duration), request.milli_cpu), request.memory));
  });
  const JobTotals totals(trace.jobs);
  trace.begin = totals.begin;
  // After its last start, a history lacks the jobs that would follow, and nodes would run empty too
  // easily. Only a batch that starts early and runs long is followed to its end.
  const std::int64_t last_start = trace.jobs.runs.back().start;
  const auto lasting = std::ranges::count_if(trace.jobs.runs, [&](const JobRun& run) {
    return run.start + run.duration - totals.begin > 2 * (last_start - totals.begin);
  });
  // A few stuck jobs make no such batch.
  trace.end = 100 * lasting > totals.jobs ? totals.end : last_start;
  return {};
}

}  // namespace tightfit
