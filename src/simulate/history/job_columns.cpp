// SPDX-License-Identifier: Apache-2.0
#include "simulate/history/job_columns.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <string_view>
#include <utility>

#include "api/single_node.hpp"
#include "base/text.hpp"

namespace tightfit {
namespace {

using Spelling = std::pair<std::string_view, std::string_view>;

// Headings without their case, spaces, dashes and underscores, and the columns that they name.
constexpr Spelling kJobHeadings[] = {{"name", "name"},
                                     {"job", "name"},
                                     {"jobname", "name"},
                                     {"start", "start"},
                                     {"starttime", "start"},
                                     {"startedat", "start"},
                                     {"createdat", "start"},
                                     {"end", "end"},
                                     {"endtime", "end"},
                                     {"finishedat", "end"},
                                     {"duration", "duration"},
                                     {"count", "count"},
                                     {"nodeselector", "nodeSelector"},
                                     {"evictable", "evictable"},
                                     {"safetoevict", "evictable"},
                                     {"cpu", "cpu"},
                                     {"memory", "memory"},
                                     {"cpurequest", "cpu"},
                                     {"memoryrequest", "memory"},
                                     {"ephemeralstorage", "ephemeral-storage"},
                                     {"gpu", "nvidia.com/gpu"},
                                     {"gpus", "nvidia.com/gpu"}};

constexpr Spelling kAmountUnits[] = {{"", ""},      {"cores", ""}, {"bytes", ""}, {"m", "m"},
                                     {"kib", "Ki"}, {"mi", "Mi"},  {"mib", "Mi"}, {"gi", "Gi"},
                                     {"gib", "Gi"}, {"mb", "M"},   {"gb", "G"}};

constexpr std::pair<std::string_view, std::int64_t> kDurationUnits[] = {
    {"", 1000},      {"ms", 1},           {"s", 1000},      {"seconds", 1000},
    {"min", 60'000}, {"minutes", 60'000}, {"h", 3'600'000}, {"hours", 3'600'000}};

template <typename Meaning>
std::optional<Meaning> meaning_of(std::span<const std::pair<std::string_view, Meaning>> table,
                                  std::string_view text) {
  std::string word = lower_case(text);
  std::erase_if(word, [](char c) { return c == ' ' || c == '_' || c == '-'; });
  const auto found = std::ranges::find(table, word, &std::pair<std::string_view, Meaning>::first);
  return found != table.end() ? std::optional(found->second) : std::nullopt;
}

struct JobHeading {
  std::string_view column;  // "": none that is read
  std::string_view unit;
};

JobHeading job_heading(const std::string& text) {
  if (const auto whole = meaning_of<std::string_view>(kJobHeadings, text)) return {*whole, ""};
  if (can_be_requested(text) && text.find('/') != std::string::npos) return {text, ""};
  const HeadingParts parts = split_heading(text);
  const auto column = meaning_of<std::string_view>(kJobHeadings, parts.name);
  // "cpu_limit" is another column than "cpu", but "cpu (vCPU)" has a unit that we do not know.
  const bool has_unit = parts.bracketed || meaning_of<std::string_view>(kAmountUnits, parts.unit) ||
                        meaning_of<std::int64_t>(kDurationUnits, parts.unit);
  return column && has_unit ? JobHeading{*column, parts.unit} : JobHeading();
}

}  // namespace

bool is_job_heading(const TableRow& row) {
  const auto has = [&](std::string_view column) {
    return std::ranges::any_of(
        row, [&](const TableCell& cell) { return job_heading(cell.text).column == column; });
  };
  return has("name") && has("start");
}

std::string with_quantity_suffix(std::string_view amount) {
  const std::size_t unit = std::min(amount.find_first_not_of("0123456789."), amount.size());
  // "M" and "m" are Kubernetes' own, and differ.
  const auto suffix = amount.size() > unit + 1
                          ? meaning_of<std::string_view>(kAmountUnits, amount.substr(unit))
                          : std::nullopt;
  return suffix && *suffix != "m" ? std::string(amount.substr(0, unit)).append(*suffix)
                                  : std::string(amount);
}

Result<JobColumns, TableCell> find_job_columns(const TableRow& heading) {
  JobColumns columns;
  std::map<std::string_view, std::size_t> places;
  for (std::size_t place = 0; place < heading.size(); ++place) {
    const TableCell& cell = heading[place];
    const JobHeading found = job_heading(cell.text);
    const auto refusal = [&](const std::string& why) {
      return TableCell{quoted(cell.text) + ": " + why, cell.line, cell.column};
    };
    if (found.column.empty()) continue;
    if (!places.emplace(found.column, place).second) {
      return refusal("an earlier column gives the " + std::string(found.column) +
                     " already; rename one of the two");
    }
    if (found.column == "duration") {
      const auto unit = meaning_of<std::int64_t>(kDurationUnits, found.unit);
      if (!unit) return refusal("the unit must be ms, s, min or h");
      columns.duration_unit = *unit;
    } else if (can_be_requested(found.column)) {
      const auto suffix = meaning_of<std::string_view>(kAmountUnits, found.unit);
      if (!suffix ||
          (found.column == kCpu) != (*suffix == "m" || (suffix->empty() && found.column == kCpu))) {
        return refusal(found.column == kCpu ? "the unit must be cores or m"
                                            : "the unit must be KiB, MiB, GiB, MB or GB");
      }
      columns.requests.push_back({place, std::string(found.column), std::string(*suffix)});
    }
  }
  const auto place_of = [&](std::string_view column) {
    return places.contains(column) ? std::optional(places.at(column)) : std::nullopt;
  };
  columns.name = places.at("name");
  columns.start = places.at("start");
  columns.end = place_of("end");
  columns.duration = place_of("duration");
  columns.count = place_of("count");
  columns.node_selector = place_of("nodeSelector");
  columns.evictable = place_of("evictable");
  const char* const missing = !columns.end && !columns.duration ? "end or duration"
                              : columns.requests.empty()        ? "cpu, memory or another resource"
                                                                : nullptr;
  if (missing == nullptr) return columns;
  return TableCell{std::string("a table of jobs needs a column ") + missing, heading.front().line,
                   1};
}

}  // namespace tightfit
