// SPDX-License-Identifier: Apache-2.0
// Reads a table with a row for each job, block by block.
#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <unordered_map>
#include <utility>
#include <variant>

#include "api/label_selector.hpp"
#include "api/pod_request.hpp"
#include "base/text.hpp"
#include "cluster/predicates.hpp"
#include "cluster/taints.hpp"
#include "document/scalar_parsers.hpp"
#include "document/time_column.hpp"
#include "kube/objects/autoscaler_names.hpp"
#include "simulate/history/job_columns.hpp"
#include "simulate/history/job_history.hpp"

namespace tightfit {
namespace {

constexpr double kMostPodsOfJob = 100'000;
constexpr double kLongestJobMillis = 366 * 86'400'000.0;
constexpr std::size_t kLongestRowBytes = std::size_t{8} << 20;

// Returns the length of the whole rows at the beginning of the text. A quoted cell may have line
// breaks.
std::size_t whole_rows(std::string_view text) {
  std::size_t length = 0;
  bool is_quoted = false;
  for (std::size_t i = 0; i + 1 < text.size(); ++i) {
    is_quoted = is_quoted != (text[i] == '"');
    if (!is_quoted && (text[i] == '\n' || (text[i] == '\r' && text[i + 1] != '\n'))) length = i + 1;
  }
  return length;
}

// Returns the offset after so many lines.
std::size_t after_lines(std::string_view text, std::uint32_t lines) {
  std::size_t at = 0;
  for (; lines > 0 && at < text.size(); --lines) {
    at = std::min(text.find_first_of("\r\n", at), text.size());
    at += text.substr(at, 2) == "\r\n" ? 2 : 1;
  }
  return std::min(at, text.size());
}

std::uint32_t count_lines(std::string_view text) {
  std::uint32_t lines = 0;
  for (; !text.empty(); ++lines) text.remove_prefix(after_lines(text, 1));
  return lines;
}

// Returns "01h30m00s" for "01:30:00". With one colon it could be hours or minutes, so that stays
// invalid.
std::string as_go_duration(std::string text) {
  if (std::ranges::count(text, ':') != 2) return text;
  text[text.find(':')] = 'h';
  text[text.find(':')] = 'm';
  return text + 's';
}

// A table does not say which scheduler places its jobs. It is the one that places today's.
std::string usual_scheduler(const Snapshot& snapshot) {
  std::map<std::string_view, std::pair<std::size_t, std::size_t>> counts;
  for (const SnapshotPod& pod : snapshot.pods) {
    if (!is_reschedulable(pod)) continue;
    auto& [ending, all] = counts[pod.scheduler_name];
    ending += ends_by_itself(pod) ? 1 : 0;
    ++all;
  }
  const auto most =
      std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; });
  return std::string(most != counts.end() ? most->first : "default-scheduler");
}

// A job that selects a pool of nodes has run there, so it tolerates the taints of that pool.
void tolerate_selected_nodes(const Snapshot& snapshot, SnapshotPod& pod) {
  const schedule::LabelSelector selector{pod.node_selector, {}};
  for (const SnapshotNode& node : snapshot.nodes) {
    if (pod.node_selector.empty() || !selects(selector, node.labels)) continue;
    for (const schedule::Taint& taint : node.taints) {
      const bool is_passing = taint_kind(taint.key) != TaintKind::kDedicated;
      const schedule::Toleration toleration{taint.key, schedule::TolerationOperator::kEqual,
                                            taint.value, taint.effect};
      if (!is_passing && std::ranges::count(pod.tolerations, toleration) == 0) {
        pod.tolerations.push_back(toleration);
      }
    }
  }
}

// Refers to its arguments. The functions that read a cell report a bad one, and return nothing.
class JobTableReader {
 public:
  JobTableReader(const std::string& file, const Snapshot& snapshot, std::string_view time_format,
                 JobHistory& history)
      : file_(file),
        snapshot_(snapshot),
        time_format_(time_format),
        history_(history),
        scheduler_(usual_scheduler(snapshot)) {}

  // Each block begins with the heading again, which tells how the cells are separated.
  std::vector<Finding> read(TextBlocks& blocks) {
    std::string& text = blocks.text;
    for (bool has_more = true; has_more && !has_stopped();) {
      has_more = blocks.read_more();
      if (!has_more && !blocks.error().empty()) return {{{file_, 0, 0}, blocks.error()}};
      const std::size_t length = has_more ? whole_rows(text) : text.size();
      TableText table(std::string_view(text).substr(0, length), is_job_heading);
      const TableRow heading = table.next();
      if (!columns_ && !read_heading(table, heading)) break;
      read_rows(table);
      const std::size_t top = after_lines(text, heading.back().line);
      skipped_lines_ += count_lines(std::string_view(text).substr(top, length - top));
      text.erase(top, length - top);
      if (text.size() > kLongestRowBytes) {
        stop({"", heading.back().line + 1, 1}, "a quoted cell does not end");
      }
    }
    if (findings_.empty() && history_.empty()) findings_.push_back({{file_, 1, 1}, "has no jobs"});
    return std::move(findings_);
  }

 private:
  bool has_stopped() const { return is_stopped_ || findings_.size() >= kMostTableFindings; }

  std::nullopt_t refuse(const TableCell& cell, std::string message) {
    findings_.push_back({{file_, cell.line + skipped_lines_, cell.column}, std::move(message)});
    return std::nullopt;
  }
  std::nullopt_t expect(const TableCell& cell, std::string_view field, std::string_view wanted) {
    return refuse(
        cell, fmt::format("{}: must be {}, got {}", field, wanted, tightfit::quoted(cell.text)));
  }
  bool stop(const TableCell& cell, std::string message) {
    refuse(cell, std::move(message));
    is_stopped_ = true;
    return false;
  }

  bool read_heading(const TableText& table, const TableRow& heading) {
    if (!is_job_heading(heading)) return stop({"", 1, 1}, "a quoted cell does not end");
    auto found = find_job_columns(heading);
    if (!found.ok()) return stop(found.status(), found.status().text);
    columns_ = std::move(found.value());
    width_ = heading.size();
    starts_.emplace(table, heading, columns_->start, time_format_);
    if (const auto& cell = starts_->ambiguity()) return stop(*cell, "start: " + cell->text);
    if (columns_->duration) return true;
    ends_.emplace(table, heading, *columns_->end, time_format_);
    const auto& cell = ends_->ambiguity();
    return !cell || stop(*cell, "end: " + cell->text);
  }

  void read_rows(TableText& table) {
    while (!has_stopped()) {
      const TableRow row = table.next();
      if (table.broken()) stop(*table.broken(), "a quoted cell does not end");
      if (row.empty() || is_stopped_) return;
      if (row.front().text.starts_with('#')) continue;
      if (row.size() != width_) {
        refuse(row.front(), fmt::format("expected {} cells, got {}", width_, row.size()));
      } else if (history_.runs.size() == kMostJobs) {
        stop(row.front(),
             fmt::format("a history may have at most {} jobs; take fewer days", kMostJobs));
      } else {
        read_row(table, row);
      }
    }
  }

  void read_row(const TableText& table, const TableRow& row) {
    const std::optional<std::int64_t> start = starts_->read(row[columns_->start].text);
    if (!start) {
      // Joined exports repeat their heading.
      if (!is_job_heading(row)) expect(row[columns_->start], "start", kSomeTime);
      return;
    }
    if (!has_clear_numbers(table, row)) return;
    const std::optional<std::int64_t> duration = read_duration(table, row, *start);
    const std::optional<std::uint32_t> pods = read_count(table, row);
    const std::optional<std::uint32_t> kind = kind_of(table, row);
    if (!duration || !pods || !kind || *pods == 0) return;
    history_.runs.push_back({*start, std::max<std::int64_t>(1, *duration), *kind, *pods});
  }

  bool has_clear_numbers(const TableText& table, const TableRow& row) {
    const auto is_clear = [&](std::string_view field, std::optional<std::size_t> place) {
      if (!place || !table.has_unclear_point(row[*place])) return true;
      refuse(row[*place], fmt::format("{}: the point in {} could mark thousands or decimals; leave "
                                      "it out, or write a decimal comma",
                                      field, tightfit::quoted(row[*place].text)));
      return false;
    };
    return is_clear("duration", columns_->duration) && is_clear("count", columns_->count) &&
           std::ranges::all_of(columns_->requests, [&](const RequestColumn& each) {
             return is_clear(each.resource, each.place);
           });
  }

  std::optional<std::int64_t> read_duration(const TableText& table, const TableRow& row,
                                            std::int64_t start) {
    if (!columns_->duration) {
      const TableCell& cell = row[*columns_->end];
      const std::optional<std::int64_t> end = ends_->read(cell.text);
      if (cell.text.empty()) {
        return refuse(cell, "end: is empty; give a job that still runs the time of the export");
      }
      if (!end) return expect(cell, "end", kSomeTime);
      if (*end < start || static_cast<double>(*end - start) > kLongestJobMillis) {
        return expect(cell, "end",
                      fmt::format("within a year after the start {}",
                                  tightfit::quoted(row[columns_->start].text)));
      }
      return *end - start;
    }
    const TableCell& cell = row[*columns_->duration];
    double millis = -1;
    if (const std::optional<double> number = parse_real(table.number_text(cell))) {
      millis = *number * static_cast<double>(columns_->duration_unit);
    } else if (const std::optional<std::int64_t> nanoseconds =
                   parse_duration(as_go_duration(cell.text))) {
      millis = static_cast<double>(*nanoseconds) / 1e6;
    }
    if (millis >= 0 && millis <= kLongestJobMillis) return std::llround(millis);
    return expect(cell, "duration",
                  "a number of seconds, or such as 1h30m or 01:30:00, up to a year");
  }

  std::optional<std::uint32_t> read_count(const TableText& table, const TableRow& row) {
    if (!columns_->count || row[*columns_->count].text.empty()) return 1;
    const TableCell& cell = row[*columns_->count];
    const double count = parse_real(table.number_text(cell)).value_or(-1);
    if (count >= 0 && count <= kMostPodsOfJob && count == std::floor(count)) {
      return static_cast<std::uint32_t>(count);
    }
    return expect(cell, "count", "a whole number from 0 to 100000");
  }

  // Rows whose pods look alike share a kind. They stay jobs of their own.
  std::optional<std::uint32_t> kind_of(const TableText& table, const TableRow& row) {
    const TableCell& name = row[columns_->name];
    if (name.text.empty()) return expect(name, "name", "NAME or NAMESPACE/NAME");
    const std::size_t slash = name.text.find('/');
    // CI systems name their jobs freely, with slashes too.
    const bool has_namespace = slash != std::string::npos &&
                               is_dns_subdomain(std::string_view(name.text).substr(0, slash));
    const std::string name_space = has_namespace ? name.text.substr(0, slash) : "default";
    std::string key = name_space;
    for (const RequestColumn& each : columns_->requests) {
      key.append(1, '\0').append(row[each.place].text);
    }
    for (const auto& place : {columns_->node_selector, columns_->evictable}) {
      if (place) key.append(1, '\0').append(row[*place].text);
    }
    if (const auto known = kinds_.find(key); known != kinds_.end()) return known->second;
    if (kinds_.size() == kMostJobKinds) {
      stop(name,
           fmt::format("a history may have at most {} different kinds of jobs; round the requests",
                       kMostJobKinds));
      return std::nullopt;
    }
    SnapshotPod pod;
    pod.namespace_name = name_space;
    pod.name = visible_text(has_namespace ? name.text.substr(slash + 1) : name.text);
    const std::size_t errors = findings_.size();
    describe_pod(table, row, pod);
    if (findings_.size() > errors) return std::nullopt;
    history_.kinds.push_back(std::move(pod));
    return kinds_[key] = static_cast<std::uint32_t>(history_.kinds.size() - 1);
  }

  void describe_pod(const TableText& table, const TableRow& row, SnapshotPod& pod) {
    pod.state = PodState::kTemplate;
    pod.workload_kind = "Job";
    pod.controller = {"batch/v1", "Job", pod.name};
    pod.is_restarted = false;
    pod.scheduler_name = scheduler_;
    Container& container = pod.pod.containers.emplace_back();
    for (const RequestColumn& column : columns_->requests) {
      if (row[column.place].text.empty()) continue;
      if (const auto amount = read_amount(table, row[column.place], column)) {
        container.requests.set(column.resource, *amount);
      }
    }
    set_requests(pod.pod, snapshot_.semantics, pod);
    if (columns_->node_selector) read_selector(row[*columns_->node_selector], pod.node_selector);
    tolerate_selected_nodes(snapshot_, pod);
    if (columns_->evictable && is_evictable(row[*columns_->evictable])) return;
    pod.annotations = {{std::string(kSafeToEvict), "false"}, {std::string(kDoNotDisrupt), "true"}};
  }

  std::optional<Quantity> read_amount(const TableText& table, const TableCell& cell,
                                      const RequestColumn& column) {
    constexpr double kLeastPlainBytes = 1 << 20;
    const std::string text = table.number_text(cell);
    const std::optional<double> plain = parse_real(text);
    const bool is_bytes = column.resource == kMemory || column.resource == kEphemeralStorage;
    if (is_bytes && column.suffix.empty() && plain && *plain > 0 && *plain < kLeastPlainBytes) {
      return refuse(cell, fmt::format("{0}: {1} would be bytes; write a unit, as in {2}Mi, or name "
                                      "the column \"{0} (MiB)\"",
                                      column.resource, tightfit::quoted(cell.text), text));
    }
    const auto parsed = parse_quantity(plain ? text + column.suffix : with_quantity_suffix(text),
                                       snapshot_.semantics);
    const Quantity* const quantity = std::get_if<Quantity>(&parsed);
    if (quantity != nullptr && quantity->sign() >= 0 &&
        text.find_first_of("0123456789") != std::string::npos) {
      return *quantity;
    }
    return expect(cell, column.resource,
                  is_bytes ? "a quantity such as 512Mi" : "a quantity such as 2 or 500m");
  }

  void read_selector(const TableCell& cell, schedule::Labels& labels) {
    for (std::string_view rest = cell.text; !rest.empty();) {
      const std::string_view pair = rest.substr(0, rest.find_first_of(",; "));
      rest.remove_prefix(std::min(pair.size() + 1, rest.size()));
      if (pair.empty()) continue;
      const std::size_t equals = pair.find('=');
      if (equals != std::string_view::npos) {
        labels.push_back(
            {std::string(pair.substr(0, equals)), std::string(pair.substr(equals + 1))});
      }
      if (equals == std::string_view::npos || !selector_problem({labels, {}}).empty()) {
        expect(cell, "nodeSelector", "labels such as pool=ci,disk=ssd");
        return;
      }
    }
  }

  bool is_evictable(const TableCell& cell) {
    const std::string word = lower_case(cell.text);
    if (word == "true" || word == "yes" || word == "1") return true;
    if (!word.empty() && word != "false" && word != "no" && word != "0") {
      expect(cell, "evictable", "true or false");
    }
    return false;
  }

  static constexpr std::string_view kSomeTime =
      "such as 2026-12-01T08:00:00Z, or seconds since 1970";

  const std::string& file_;
  const Snapshot& snapshot_;
  std::string_view time_format_;
  JobHistory& history_;
  std::string scheduler_;
  std::optional<JobColumns> columns_;
  std::optional<TimeColumn> starts_;
  std::optional<TimeColumn> ends_;  // only without a duration
  std::size_t width_ = 0;
  std::uint32_t skipped_lines_ = 0;                       // between the heading and this block
  std::unordered_map<std::string, std::uint32_t> kinds_;  // by their cells
  std::vector<Finding> findings_;
  bool is_stopped_ = false;
};

}  // namespace

bool has_job_heading(std::string_view text) {
  return is_job_heading(TableText(text, is_job_heading).next());
}

std::vector<Finding> read_job_table(TextBlocks& blocks, const std::string& file,
                                    const Snapshot& snapshot, std::string_view time_format,
                                    JobHistory& history) {
  return JobTableReader(file, snapshot, time_format, history).read(blocks);
}

}  // namespace tightfit
