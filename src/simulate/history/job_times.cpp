// SPDX-License-Identifier: Apache-2.0
#include "simulate/history/job_times.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "document/scalar_parsers.hpp"
#include "simulate/history/duration_text.hpp"

namespace tightfit {
namespace {

constexpr std::int64_t kMillisOfDay = 86'400'000;
constexpr std::int64_t kLongestJobMillis = 366 * kMillisOfDay;

TableCell must_be(const TableCell& cell, std::string_view field, std::string_view wanted) {
  return {fmt::format("{}: must be {}, got {}", field, wanted, tightfit::quoted(cell.text)),
          cell.line, cell.column};
}

Result<std::int64_t, TableCell> read_time(const TimeColumn& times, const TimePlace& at,
                                          const TableRow& row, std::string_view field) {
  TableCell cell = row[at.place];
  if (at.clock) cell.text.append(" ").append(row[*at.clock].text);
  if (const std::optional<std::int64_t> time = times.read(cell.text)) return *time;
  return must_be(cell, field, "such as 2026-12-01T08:00:00Z, or seconds since 1970");
}

}  // namespace

JobTimes::JobTimes(const TableText& rows, const TableRow& heading, const JobColumns& columns,
                   std::string_view format)
    : columns_(columns), starts_(rows, heading, columns.start.place, format) {
  if (columns.submission) submissions_.emplace(rows, heading, columns.submission->place, format);
  if (columns.end) ends_.emplace(rows, heading, columns.end->place, format);
}

std::optional<TableCell> JobTimes::ambiguity() const {
  const auto of = [](const char* field, const TimeColumn& times) {
    TableCell cell = *times.ambiguity();
    cell.text.insert(0, field);
    return cell;
  };
  if (starts_.ambiguity()) return of("start: ", starts_);
  if (submissions_ && submissions_->ambiguity()) return of("submission: ", *submissions_);
  if (!columns_.duration && ends_->ambiguity()) return of("end: ", *ends_);
  return std::nullopt;
}

Result<std::int64_t, TableCell> JobTimes::time_to_end(const TableRow& row,
                                                      std::int64_t start) const {
  const TableCell& cell = row[columns_.end->clock.value_or(columns_.end->place)];
  if (cell.text.empty() || cell.text == "Unknown") {
    return TableCell{fmt::format("end: is {}; give a job that still runs the time of the export",
                                 cell.text.empty() ? "empty" : cell.text),
                     cell.line, cell.column};
  }
  const auto end = read_time(*ends_, *columns_.end, row, "end");
  if (!end.ok()) return end.status();
  std::int64_t span = end.value() - start;
  // With one date for both times, the job has run past midnight.
  if (span < 0 && columns_.end->place == columns_.start.place) span += kMillisOfDay;
  if (span >= 0 && span <= kLongestJobMillis) return span;
  return must_be(
      cell, "end",
      "within a year after the start " + tightfit::quoted(row[columns_.start.place].text));
}

Result<std::int64_t, TableCell> JobTimes::read_duration(const TableText& table,
                                                        const TableCell& cell) const {
  const std::optional<double> number = parse_real(table.number_text(cell));
  const double millis =
      number ? *number * columns_.duration_unit : parse_spelled_duration(cell.text).value_or(-1);
  if (millis >= 0 && millis <= static_cast<double>(kLongestJobMillis)) {
    return std::int64_t{std::llround(millis)};
  }
  if (number > 0) {
    return must_be(cell, "duration", R"-(up to a year; name another unit as in "duration (ms)")-");
  }
  if (std::ranges::count(cell.text, ':') == 1) {
    return TableCell{
        fmt::format(
            "duration: {} could be hours and minutes, or minutes and seconds; write HH:MM:SS",
            tightfit::quoted(cell.text)),
        cell.line, cell.column};
  }
  return must_be(cell, "duration",
                 "a number of seconds, or such as 1h30m or 01:30:00, up to a year");
}

Result<JobTimes::Span, TableCell> JobTimes::read(const TableText& table,
                                                 const TableRow& row) const {
  const auto start = read_time(starts_, columns_.start, row, "start");
  if (!start.ok()) return start.status();
  const bool has_end = ends_ && !ends_->ambiguity();
  const bool by_end = !columns_.duration || (has_end && row[*columns_.duration].text.empty());
  const auto duration =
      by_end ? time_to_end(row, start.value()) : read_duration(table, row[*columns_.duration]);
  if (!duration.ok()) return duration.status();
  Span span{start.value(), duration.value()};
  if (has_end && !by_end) {
    // Times may be rounded to minutes, and a start may include the wait in a queue.
    constexpr std::int64_t kSlack = 120'000;
    const auto whole = time_to_end(row, span.start);
    span.is_contradicted =
        whole.ok() && (span.duration > whole.value() + kSlack ||
                       (columns_.is_submission ? 50 : 2) * span.duration + kSlack < whole.value());
  }
  if (submissions_ && !row[columns_.submission->place].text.empty()) {
    const auto submitted = read_time(*submissions_, *columns_.submission, row, "submission");
    if (!submitted.ok()) return submitted.status();
    span.start = std::min(span.start, submitted.value());
  }
  return span;
}

}  // namespace tightfit
