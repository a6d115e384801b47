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
#include "simulate/history/job_times.hpp"

namespace tightfit {
namespace {

constexpr double kMostPodsOfJob = 100'000;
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

// A job has run on some node that has its labels and its devices. So it tolerates the taints that
// all those nodes have.
void tolerate_selected_nodes(const Snapshot& snapshot, SnapshotPod& pod) {
  const auto& devices = pod.filter_request.scalars;
  if (pod.node_selector.empty() && devices.empty()) return;
  const schedule::LabelSelector selector{pod.node_selector, {}};
  // A job that asks only for a platform has not chosen a pool.
  const bool is_platform =
      devices.empty() && std::ranges::all_of(pod.node_selector, [](const auto& each) {
        return each.key.ends_with("kubernetes.io/os") || each.key.ends_with("kubernetes.io/arch");
      });
  std::optional<std::vector<schedule::Taint>> shared;
  for (const SnapshotNode& node : snapshot.nodes) {
    const auto is_missing = [&](const auto& each) {
      return amount_of(node.allocatable, each.name) < each.amount;
    };
    if (!selects(selector, node.labels) || std::ranges::any_of(devices, is_missing)) continue;
    if (!shared) shared = node.taints;
    std::erase_if(*shared, [&](const schedule::Taint& each) {
      return taint_kind(each.key) != TaintKind::kDedicated ||
             (is_platform &&
              std::ranges::count(pod.node_selector, each.value, &schedule::Label::value) == 0) ||
             std::ranges::count(node.taints, each) == 0;
    });
  }
  for (const schedule::Taint& taint : shared.value_or(std::vector<schedule::Taint>())) {
    pod.tolerations.push_back(
        {taint.key, schedule::TolerationOperator::kEqual, taint.value, taint.effect});
  }
}

// Rounds up, because a pod cannot have a part of a device.
Quantity share_of_request(const Quantity& total, std::string_view resource, std::uint32_t sharers) {
  const bool is_cpu = resource == kCpu;
  const std::int64_t amount = is_cpu ? total.milli_value() : total.value();
  return Quantity::of(amount / sharers + (amount % sharers > 0 ? 1 : 0), is_cpu ? -3 : 0);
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
    count_repeats();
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
    TableText below = table;
    TableRow first = below.next();
    while (!first.empty() && first.size() != heading.size()) first = below.next();
    auto found = find_job_columns(heading, first);
    if (!found.ok()) return stop(found.status(), found.status().text);
    columns_ = std::move(found.value());
    width_ = heading.size();
    history_.columns = columns_->all;
    const std::optional<TableCell> cell =
        times_.emplace(table, heading, *columns_, time_format_).ambiguity();
    return !cell || stop(*cell, cell->text);
  }

  // The name of a job may begin with the same sign, but a remark has no start.
  bool is_comment(const TableRow& row) const {
    const std::size_t start = columns_->start.place;
    return row.front().text.starts_with('#') &&
           (start == 0 || start >= row.size() || row[start].text.find_first_of("0123456789") != 0);
  }

  // Slurm writes these words for a job that still waits, or that was cancelled while it did.
  bool has_never_started(const TableRow& row) const {
    if (row.size() != width_) return false;
    const std::string& start = row[columns_->start.place].text;
    const auto is_of_slurm = [](const ReadColumn& each) {
      const std::string heading = lower_case(each.heading);
      return heading.starts_with("jobid") || heading.starts_with("elapsed") ||
             heading == "reqmem" || heading.ends_with("tres");
    };
    return (start == "Unknown" || start == "None") &&
           std::ranges::any_of(columns_->all, is_of_slurm);
  }

  // Slurm lists the steps of a job again, and adds up the cpus of its nodes.
  bool is_one_job(const TableRow& row) {
    for (std::size_t place = 0; place < row.size(); ++place) {
      const std::string& id = row[place].text;
      if (columns_->all[place].heading.starts_with("JobID") && id.find('.') != std::string::npos) {
        return stop(row[place], "JobID: " + tightfit::quoted(id) +
                                    " is a step of a job; export only the jobs with sacct -X");
      }
    }
    if (!columns_->nodes || columns_->count || row[*columns_->nodes].text == "1") return true;
    return stop(row[*columns_->nodes],
                "nodes: the requests may be those of one node or of all; give those of one, and "
                "name this column count");
  }

  void read_rows(TableText& table) {
    while (!has_stopped()) {
      TableRow row = table.next();
      if (table.broken()) stop(*table.broken(), "a quoted cell does not end");
      if (row.empty() || is_stopped_) return;
      if (is_comment(row) || has_never_started(row)) continue;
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

  void read_row(const TableText& table, TableRow& row) {
    const Result<JobTimes::Span, TableCell> span = times_->read(table, row);
    // Joined exports repeat their heading.
    if ((!span.ok() && is_job_heading(row)) || !is_one_job(row) || !has_clear_numbers(table, row)) {
      return;
    }
    if (!span.ok()) refuse(span.status(), span.status().text);
    note_repeat(row);
    for (const RequestColumn& each : columns_->requests) {
      if (each.is_list) row[each.place].text = gpus_in_list(row[each.place].text);
    }
    const std::optional<std::uint32_t> pods = read_count(table, row);
    const std::optional<std::uint32_t> kind =
        kind_of(table, row, columns_->has_totals ? std::max(1U, pods.value_or(1)) : 1);
    if (!span.ok() || !pods || !kind || *pods == 0) return;
    const auto [start, duration, is_contradicted] = span.value();
    if (is_contradicted && ++history_.contradictions == 1) {
      history_.first_contradiction = row.front().line + skipped_lines_;
    }
    history_.runs.push_back({start, std::max<std::int64_t>(1, duration), *kind, *pods});
  }

  // Without a name, equal rows may well be different jobs.
  void note_repeat(const TableRow& row) {
    if (!columns_->name) return;
    std::string cells;
    for (const TableCell& cell : row) cells.append(cell.text).append(1, '\0');
    rows_.emplace_back(std::hash<std::string>()(cells), row.front().line + skipped_lines_);
  }

  void count_repeats() {
    std::ranges::sort(rows_);
    for (std::size_t i = 1; i < rows_.size(); ++i) {
      const auto [hash, line] = rows_[i];
      if (hash != rows_[i - 1].first) continue;
      if (++history_.repeats == 1 || line < history_.first_repeat) history_.first_repeat = line;
    }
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

  std::optional<std::uint32_t> read_count(const TableText& table, const TableRow& row) {
    if (!columns_->count || row[*columns_->count].text.empty()) return 1;
    const TableCell& cell = row[*columns_->count];
    const double count = parse_real(table.number_text(cell)).value_or(-1);
    if (count >= 0 && count <= kMostPodsOfJob && count == std::floor(count)) {
      return static_cast<std::uint32_t>(count);
    }
    return expect(cell, "count", "a whole number from 0 to 100000");
  }

  // Rows whose pods look alike share a kind. They stay jobs of their own. So many pods as
  // `sharers` divide the requests among them.
  std::optional<std::uint32_t> kind_of(const TableText& table, const TableRow& row,
                                       std::uint32_t sharers) {
    const TableCell unnamed{"job", row.front().line, 1};
    const TableCell& name = columns_->name ? row[*columns_->name] : unnamed;
    if (name.text.empty()) return expect(name, "name", "NAME or NAMESPACE/NAME");
    const std::size_t slash = name.text.find('/');
    // CI systems name their jobs freely, with slashes too.
    const bool has_namespace = slash != std::string::npos &&
                               is_dns_subdomain(std::string_view(name.text).substr(0, slash));
    std::string name_space = has_namespace ? name.text.substr(0, slash) : "default";
    if (columns_->name_space && is_dns_subdomain(row[*columns_->name_space].text)) {
      name_space = row[*columns_->name_space].text;
    }
    std::string key = name_space + '/' + std::to_string(sharers);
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
    describe_pod(table, row, sharers, pod);
    if (findings_.size() > errors) return std::nullopt;
    history_.kinds.push_back(std::move(pod));
    return kinds_[key] = static_cast<std::uint32_t>(history_.kinds.size() - 1);
  }

  void describe_pod(const TableText& table, const TableRow& row, std::uint32_t sharers,
                    SnapshotPod& pod) {
    pod.state = PodState::kTemplate;
    pod.workload_kind = "Job";
    pod.controller = {"batch/v1", "Job", pod.name};
    pod.runs_to_completion = true;
    pod.scheduler_name = scheduler_;
    Container& container = pod.pod.containers.emplace_back();
    for (const RequestColumn& column : columns_->requests) {
      if (row[column.place].text.empty()) continue;
      if (const auto amount = read_amount(table, row[column.place], column)) {
        const bool is_of_one = sharers == 1 || row[column.place].text.ends_with('n');
        container.requests.set(
            column.resource,
            is_of_one ? *amount : share_of_request(*amount, column.resource, sharers));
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
    const std::string amount =
        plain ? text + column.suffix : with_quantity_suffix(text, column.is_binary);
    if (is_bytes && amount.ends_with('m') &&
        parse_real(amount.substr(0, amount.size() - 1)).value_or(0) < 1000 * kLeastPlainBytes) {
      return refuse(cell,
                    fmt::format("{}: the m in {} would be a thousandth of a byte; write Mi or M",
                                column.resource, tightfit::quoted(cell.text)));
    }
    if (column.is_binary && amount.ends_with('c')) {
      return expect(cell, column.resource, "the memory of a job, and not that of one of its cpus");
    }
    const auto parsed = parse_quantity(amount, snapshot_.semantics);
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

  const std::string& file_;
  const Snapshot& snapshot_;
  std::string_view time_format_;
  JobHistory& history_;
  std::string scheduler_;
  std::optional<JobColumns> columns_;
  std::optional<JobTimes> times_;
  std::size_t width_ = 0;
  std::uint32_t skipped_lines_ = 0;                          // between the heading and this block
  std::unordered_map<std::string, std::uint32_t> kinds_;     // by their cells
  std::vector<std::pair<std::size_t, std::uint32_t>> rows_;  // the hash and the line of each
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
