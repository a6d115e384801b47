// SPDX-License-Identifier: Apache-2.0
// Series from CSV, as programs, spreadsheets and Grafana export it.
#include <algorithm>
#include <array>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "base/names.hpp"
#include "base/text.hpp"
#include "document/table_text.hpp"
#include "document/time_column.hpp"
#include "hpa/input/series.hpp"
#include "hpa/input/series_value.hpp"

namespace tightfit::hpa {
namespace {

// The value of a label in a series' legend such as {container="app", pod="web-1"}. "" without it.
std::string legend_label(std::string_view legend, std::string_view key) {
  const std::string begin = std::string(key) + "=\"";
  for (std::size_t at = legend.find(begin); at != legend.npos; at = legend.find(begin, at + 1)) {
    if (at == 0 || std::string_view("{, ").find(legend[at - 1]) == legend.npos) continue;
    const std::string_view value = legend.substr(at + begin.size());
    return std::string(value.substr(0, value.find('"')));
  }
  return "";
}

bool is_resource_heading(std::string_view name) {
  return equals_but_for_case(name, "cpu") || equals_but_for_case(name, "memory");
}

// "Date,2026-12-01" is a remark above the table.
bool is_series_heading(const TableRow& row) {
  const auto is_name = [](const TableCell& cell) {
    return cell.text.find_first_not_of("0123456789-/.:+ TZ") != std::string::npos;
  };
  return find_time_column(row) && std::ranges::count_if(row, is_name) > 1;
}

// Dashboards draw requests, limits and totals beside the pods, which must not be added to them.
bool is_pod_heading(const std::string& heading, const std::string& workload) {
  constexpr std::string_view kOthers[] = {"total", "sum",     "all",   "avg",   "mean", "max",
                                          "min",   "request", "limit", "usage", "cpu",  "mem"};
  return heading.starts_with(workload + '-') && is_dns_subdomain(heading) &&
         std::ranges::none_of(kOthers, [&](std::string_view word) {
           return heading.find(word, workload.size()) != std::string::npos;
         });
}

// "Total", "CPU requests" or "web-1 limit".
bool is_summary_heading(const std::string& heading) {
  constexpr std::string_view kWords[] = {"total",   "sum",      "all",   "avg",
                                         "average", "mean",     "max",   "min",
                                         "request", "requests", "limit", "limits"};
  const std::string text = lower_case(heading);
  const std::string first = text.substr(0, text.find_first_of(" :("));
  const std::string last(
      trimmed(std::string_view(text).substr(text.find_last_of(" _-(") + 1), ")"));
  return std::ranges::any_of(kWords,
                             [&](std::string_view word) { return word == first || word == last; });
}

// What the title of a column, or the cell "Metric" of a row, says about its values.
struct SeriesTitle {
  TableCell cell{};
  Series series{};  // without points
  std::string unit{};
  bool summary = false;   // of the pods beside it, and so left out
  bool labelled = false;  // Grafana's legend: {pod="web-1"}
};

class CsvReader {
 public:
  CsvReader(std::string_view text, const std::string& file, std::string_view metric,
            Semantics semantics, const CsvOptions& options, bool newest_first)
      : table_(text, is_series_heading),
        file_(file),
        metric_(metric),
        semantics_(semantics),
        options_(options),
        newest_first_(newest_first) {}

  void read() {
    if (!read_header()) return;
    const TimeColumn times(table_, header_, time_, options_.time_format);
    if (const auto& cell = times.ambiguity()) return report(*cell, "time", cell->text);
    while (findings_.size() < kMostTableFindings) {
      const TableRow cells = table_.next();
      if (report_broken() || cells.empty()) break;
      read_row(cells, times);
    }
    if (decimal_comma_ && dotted_) {
      report(*dotted_, "",
             tightfit::quoted(dotted_->text) +
                 " is ambiguous beside decimal commas: export without thousands separators");
    }
  }

  bool in_order() const { return in_order_; }

  std::vector<Finding> finish(SeriesSet& set) {
    for (Series& series : set_.series) {
      if (newest_first_) std::ranges::reverse(series.points);
      set.series.push_back(std::move(series));
    }
    set.gaps += set_.gaps;
    return std::move(findings_);
  }

 private:
  static constexpr std::size_t kNone = static_cast<std::size_t>(-1);

  // The name of a column may have any length and contain line breaks.
  void report(const TableCell& cell, const std::string& field, const std::string& message) {
    if (findings_.size() >= kMostTableFindings) return;
    const std::string shown = tightfit::quoted(field);
    const bool plain = shown == '"' + field + '"';
    findings_.push_back({{file_, cell.line, cell.column}, message, plain ? field : shown});
  }

  // Reports an invalid quoted cell. Returns whether there was one.
  bool report_broken() {
    if (!table_.broken()) return false;
    report(*table_.broken(), "", "must end with a closing quote and then a comma or a line end");
    return true;
  }

  bool read_header() {
    header_ = table_.next();
    if (header_.empty()) header_.push_back({{}, 1, 1});
    if (report_broken()) return false;
    if (header_.size() > kMaxColumns) {
      report(header_.front(), "", "must be a header of at most 10000 columns");
      return false;
    }
    check_names();
    time_ = find_time_column(header_).value_or(kNone);
    pod_ = find_column(header_, "pod").value_or(kNone);
    container_ = find_column(header_, "container").value_or(kNone);
    check_time_column();
    if (!findings_.empty()) return false;
    find_titles();
    if (!metric_.empty()) find_pod_titles();
    check_titles();
    return findings_.empty();
  }

  void check_time_column() {
    if (time_ != kNone) {
      const TableRow first = TableText(table_).next();
      if (find_column(header_, "date") && time_ < first.size() &&
          first[time_].text.find(':') <= 2) {
        report(first[time_], "time", "has no date: join the columns date and time into one");
      }
      return;
    }
    for (const TableCell& cell : header_) {
      const HeadingParts parts = split_heading(cell.text);
      if (!parts.bracketed || !equals_but_for_case(parts.name, "time")) continue;
      return report(cell, "time",
                    "unknown time zone or unit " + tightfit::quoted(parts.unit) +
                        ": name the column \"time\", with times in UTC or with an offset");
    }
    report(header_.front(), "",
           "must be CSV with a header that has a column \"time\", or Prometheus' answer to a range "
           "query as JSON");
  }

  void check_names() {
    std::set<std::string> seen;
    for (TableCell& cell : header_) {
      for (const std::string_view fixed : {"time", "pod", "container", "cpu", "memory"}) {
        if (equals_but_for_case(cell.text, fixed)) cell.text = fixed;
      }
      const auto is_meant = [&](const std::string& metric) {
        return equals_but_for_case(cell.text, metric) &&
               std::ranges::count(header_, metric, &TableCell::text) == 0;
      };
      if (!options_.metrics.contains(cell.text) &&
          std::ranges::count_if(options_.metrics, is_meant) == 1) {
        cell.text = *std::ranges::find_if(options_.metrics, is_meant);
      }
      if (!seen.insert(cell.text).second) report(cell, cell.text, "must not name two columns");
      // pandas and R write their row numbers first, without a name.
      if (cell.text.empty() && &cell != &header_.front()) {
        report(cell, "", "must name a column, got nothing");
      }
    }
  }

  void find_titles() {
    const auto names = find_column(header_, "metric");
    if (const auto values = find_column(header_, "value"); names && values) {
      names_ = *names;  // Grafana's "Series to rows"
      values_ = {*values};
      TableText rows = table_;
      for (TableRow row = rows.next(); !row.empty(); row = rows.next()) {
        if (names_ < row.size()) add_title(row[names_]);
      }
      return;
    }
    for (std::size_t i = 0; i < header_.size(); ++i) {
      if (i != time_ && i != pod_ && i != container_ && !header_[i].text.empty()) {
        values_.push_back(i);
      }
    }
    if (!metric_.empty() && values_.size() > 1) drop_text_columns();
    for (const std::size_t column : values_) add_title(header_[column]);
  }

  // Columns in which no cell begins with a number are remarks or labels.
  void drop_text_columns() {
    std::set<std::size_t> texts(values_.begin(), values_.end());
    TableText rows = table_;
    for (TableRow row = rows.next(); !row.empty() && !texts.empty(); row = rows.next()) {
      for (std::size_t i = 0; i < row.size(); ++i) {
        if (trimmed(row[i].text, "+-.").find_first_of("0123456789") == 0) texts.erase(i);
      }
    }
    if (texts.size() == values_.size()) return;
    std::erase_if(values_,
                  [&](std::size_t i) { return texts.contains(i) && header_[i].text != metric_; });
  }

  void add_title(const TableCell& cell) {
    if (!title_index_.try_emplace(cell.text, titles_.size()).second) return;
    SeriesTitle& title = titles_.emplace_back(SeriesTitle{.cell = cell});
    set_name(title.series, metric_);
    std::string name = cell.text;
    const std::size_t brace = name.find('{');
    title.labelled = brace != std::string::npos && name.back() == '}';
    if (title.labelled) {
      title.series.pod = legend_label(name, "pod");
      title.series.container = legend_label(name, "container");
      name = brace == 0 ? legend_label(name, "__name__") : name.substr(0, brace);
    } else if (!options_.metrics.contains(name)) {
      // The end of a custom metric's name, as in queue_mb, is no unit to convert from.
      HeadingParts parts = split_heading(cell.text);
      if (parts.bracketed) parts.unit = unit_in_brackets(parts.unit);
      const bool resource = is_resource_heading(metric_.empty() ? parts.name : title.series.metric);
      if (is_series_unit(parts.unit) && (parts.bracketed || resource)) {
        title.unit = parts.unit;
        name = parts.name;
      } else if (resource && name.ends_with('%')) {
        title.unit = "%";
      } else if (resource && name.size() > 1 && is_series_unit(name)) {
        title.unit = name;
      }
    }
    if (metric_.empty()) {
      set_name(title.series, is_resource_heading(name) ? lower_case(name) : name);
    }
  }

  // Several titles for one metric are pods, as the legend {{pod}} gives them, or else a mistake.
  void find_pod_titles() {
    std::vector<SeriesTitle*> plain;
    for (SeriesTitle& title : titles_) {
      if (!title.labelled) plain.push_back(&title);
    }
    if (plain.size() < 2) return;
    const SeriesTitle* const second = plain[1];
    for (SeriesTitle* title : plain) title->summary = is_summary_heading(title->cell.text);
    std::erase_if(plain, [](const SeriesTitle* title) { return title->summary; });
    // The first title that is no pod of the workload that fits best.
    auto odd = options_.pod_columns ? plain.end() : plain.begin();
    for (const std::string& workload : options_.workloads) {
      odd = std::max(odd, std::ranges::find_if_not(plain, [&](const SeriesTitle* title) {
                       return is_pod_heading(title->cell.text, workload);
                     }));
    }
    if (pod_ != kNone || plain.empty() || odd != plain.end()) {
      const TableCell& cell = (odd == plain.begin() || odd == plain.end() ? second : *odd)->cell;
      return report(cell, "",
                    tightfit::quoted(cell.text) +
                        " is ambiguous: a second metric (leave out NAME=) or a pod to add up "
                        "(--pod-columns)");
    }
    for (SeriesTitle* title : plain) title->series.pod = title->cell.text;
  }

  void check_titles() {
    if (!findings_.empty()) return;
    std::set<std::array<std::string, 4>> seen;
    for (const SeriesTitle& title : titles_) {
      if (title.summary) continue;
      const Series& series = title.series;
      if (series.metric.empty()) {
        report(title.cell, "", "must name its metric, or a name be given with the file");
      } else if (!seen.insert({series.autoscaler, series.metric, series.pod, series.container})
                      .second) {
        report(title.cell, "",
               "must differ from the other columns in the labels pod or container: aggregate in "
               "the query");
      }
    }
  }

  void read_row(const TableRow& cells, const TimeColumn& times) {
    if (cells.size() != header_.size()) {
      return report(cells.front(), "",
                    "must have " + std::to_string(header_.size()) + " columns, got " +
                        std::to_string(cells.size()));
    }
    const std::optional<Millis> at = times.read(cells[time_].text);
    if (!at) {
      if (!said_.insert("time").second) return;
      return report(cells[time_], "time",
                    "must be a time such as 2026-12-01T08:00:00Z or seconds since 1970, got " +
                        tightfit::quoted(cells[time_].text));
    }
    for (std::size_t i = 0; i < values_.size(); ++i) {
      const std::size_t title = names_ == kNone ? i : title_index_.at(cells[names_].text);
      if (titles_[title].summary) continue;
      if (const auto value = read_value(cells[values_[i]], titles_[title])) {
        add_point(series_of(cells, title), {*at, *value}, cells[time_]);
      }
    }
  }

  std::optional<std::int64_t> read_value(const TableCell& cell, const SeriesTitle& title) {
    const std::string& metric = title.series.metric;
    const std::string text = table_.number_text(cell);
    const SeriesValue value = table_value(text, title.unit, metric, semantics_);
    if (value.gap) {
      ++set_.gaps;
    } else if (!value.milli) {
      if (value.wrong_unit && !said_.insert(value.expected).second) return std::nullopt;
      if (!metric_.empty() || options_.metrics.empty() || options_.metrics.contains(metric)) {
        report(cell, metric, "must be " + value.expected + ", got " + tightfit::quoted(cell.text));
      }
    } else if (text != cell.text) {
      decimal_comma_ = true;
    } else if (!dotted_ && text.size() > 4 && text[text.size() - 4] == '.') {
      dotted_ = cell;
    }
    return value.milli;
  }

  void add_point(Series& series, const Point& point, const TableCell& time) {
    std::vector<Point>& points = series.points;
    if (points.empty() ||
        (newest_first_ ? point.at < points.back().at : point.at > points.back().at)) {
      return points.push_back(point);
    }
    in_order_ = false;
    report(time, series.metric, order_flaw(series, point.at));
  }

  Series& series_of(const TableRow& cells, std::size_t title) {
    const Series& named = titles_[title].series;
    const std::string& pod = pod_ == kNone ? named.pod : cells[pod_].text;
    const std::string& container = container_ == kNone ? named.container : cells[container_].text;
    const auto [slot, fresh] =
        index_.try_emplace(std::tuple{title, pod, container}, set_.series.size());
    if (fresh) set_.series.push_back({named.autoscaler, named.metric, pod, container, {}});
    return set_.series[slot->second];
  }

  TableText table_;
  const std::string& file_;
  std::string_view metric_;
  Semantics semantics_;
  const CsvOptions& options_;
  bool newest_first_;

  TableRow header_;
  std::size_t time_ = kNone;
  std::size_t pod_ = kNone;
  std::size_t container_ = kNone;
  std::size_t names_ = kNone;        // the column with each row's title
  std::vector<std::size_t> values_;  // columns; without names_ in the order of titles_
  std::vector<SeriesTitle> titles_;
  std::map<std::string, std::size_t> title_index_;
  std::map<std::tuple<std::size_t, std::string, std::string>, std::size_t> index_;
  bool decimal_comma_ = false;
  std::optional<TableCell> dotted_;  // the first value such as 1.200
  bool in_order_ = true;
  std::set<std::string> said_;  // errors of format, which every row would repeat
  SeriesSet set_;
  std::vector<Finding> findings_;
};

}  // namespace

std::vector<Finding> read_csv_series(std::string_view text, const std::string& file,
                                     std::string_view metric, Semantics semantics, SeriesSet& set,
                                     const CsvOptions& options) {
  if (text.size() > kMaxSeriesBytes) return {{{file, 0, 0}, "the text is longer than 256 MiB"}};
  CsvReader oldest_first(text, file, metric, semantics, options, false);
  oldest_first.read();
  if (oldest_first.in_order()) return oldest_first.finish(set);
  CsvReader newest_first(text, file, metric, semantics, options, true);
  newest_first.read();
  return (newest_first.in_order() ? newest_first : oldest_first).finish(set);
}

}  // namespace tightfit::hpa
