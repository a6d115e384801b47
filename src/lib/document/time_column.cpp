// SPDX-License-Identifier: Apache-2.0
#include "document/time_column.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <utility>

#include "base/text.hpp"
#include "base/time.hpp"
#include "document/scalar_parsers.hpp"

namespace tightfit {
namespace {

using MaybeTime = std::optional<std::int64_t>;

constexpr std::string_view kTimeDigits = "0123456789";

// The format that the unit in a heading stands for; "" if it leaves that open.
std::optional<std::string_view> format_of_unit(std::string_view unit) {
  constexpr std::pair<std::string_view, std::string_view> kUnits[] = {
      {"s", "s"},     {"sec", "s"}, {"seconds", "s"}, {"ms", "ms"},       {"milliseconds", "ms"},
      {"us", "us"},   {"ns", "ns"}, {"min", "min"},   {"minutes", "min"}, {"h", "h"},
      {"hours", "h"}, {"utc", ""},  {"unix", ""},     {"epoch", ""}};
  for (const auto& [name, format] : kUnits) {
    if (equals_but_for_case(unit, name)) return format;
  }
  return std::nullopt;
}

// Removes the digits at the beginning and returns them, with a zero before a single one.
std::string take_time_field(std::string_view& text) {
  const std::string digits(text.substr(0, text.find_first_not_of(kTimeDigits)));
  text.remove_prefix(digits.size());
  return digits.size() == 1 ? '0' + digits : digits;
}

bool take_time_mark(std::string_view& text, std::string_view mark) {
  if (!equals_but_for_case(text.substr(0, mark.size()), mark)) return false;
  text.remove_prefix(mark.size());
  return true;
}

// "8:05 PM +0100" as RFC 3339 has it after the T. parse_time() finds what is wrong with it.
std::string rfc_clock(std::string_view text) {
  std::string hour = take_time_field(text);
  if (hour.size() != 2 || !take_time_mark(text, ":")) return "";
  std::string rest = ':' + take_time_field(text) + ':';
  rest += take_time_mark(text, ":") ? take_time_field(text) : "00";
  if (take_time_mark(text, ".") || take_time_mark(text, ",")) {
    const std::string_view fraction = text.substr(0, text.find_first_not_of(kTimeDigits));
    rest += '.' + std::string(fraction);
    text.remove_prefix(fraction.size());
  }
  text = trimmed(text);
  take_time_mark(text, "\u202f");  // browsers write this narrow space before AM
  if (const bool pm = take_time_mark(text, "pm"); pm || take_time_mark(text, "am")) {
    const int of_twelve = std::stoi(hour);
    if (of_twelve < 1 || of_twelve > 12) return "";
    hour = std::to_string(100 + of_twelve % 12 + (pm ? 12 : 0)).substr(1);
  }
  if (text.ends_with("UTC")) text.remove_suffix(3);
  std::string zone(trimmed(text));
  if (zone.size() == 3) zone += "00";
  if (zone.size() == 5) zone.insert(3, 1, ':');
  return hour + rest + (zone.empty() ? "Z" : zone);
}

MaybeTime calendar_time(std::string_view text, std::string_view format) {
  std::array<std::string, 3> date{take_time_field(text), "", ""};
  const std::string_view mark = text.substr(0, 1);
  if (mark != "-" && mark != "/" && mark != ".") return std::nullopt;
  for (std::size_t i = 1; i < date.size(); ++i) {
    if (!take_time_mark(text, mark)) return std::nullopt;
    date[i] = take_time_field(text);
  }
  if (text.ends_with("GMT")) text.remove_suffix(3);  // Its T is no separator.
  if (date[0].size() != 4) {
    if (mark == "-" && date[2].size() == 2) return std::nullopt;  // the year may be at either end
    std::swap(date[0], date[2]);
    if (date[0].size() == 2) date[0].insert(0, "20");
    if (mark != "." && format != "dmy") std::swap(date[1], date[2]);
  }
  return parse_time(date[0] + '-' + date[1] + '-' + date[2] + 'T' +
                    (text.empty() ? "00:00:00Z" : rfc_clock(trimmed(text, " ,T"))));
}

// 20261130105600 or 20261130T105600Z, also without the last fields.
MaybeTime compact_time(std::string_view text) {
  constexpr std::size_t kDate = 8;
  constexpr std::size_t kWhole = 14;
  if (!text.starts_with("20")) return std::nullopt;
  std::string digits(trimmed(text, "Z"));
  if (digits.find_first_of("T _-") == kDate) digits.erase(kDate, 1);
  if (digits.size() < kDate || digits.size() > kWhole || digits.size() % 2 != 0) {
    return std::nullopt;
  }
  digits.resize(kWhole, '0');
  digits.insert(12, 1, ':')
      .insert(10, 1, ':')
      .insert(8, 1, 'T')
      .insert(6, 1, '-')
      .insert(4, 1, '-');
  return parse_time(digits + 'Z');
}

std::optional<double> time_number(std::string_view text) {
  std::string number(text);
  // 1,200 may be a thousand times more than 1,2.
  const std::size_t comma = number.find(',');
  if (comma != number.npos && (comma > 3 || number.size() - comma != 4)) number[comma] = '.';
  return parse_real(number);
}

// The unit in which a number is a time before the year 2286, and but for seconds after 2001.
std::string_view unit_by_size(double number) {
  if (std::fabs(number) < 1e10) return "s";
  if (number >= 1e12 && number < 1e13) return "ms";
  if (number > 1e15 && number < 1e16) return "us";
  return number > 1e18 && number < 1e19 ? "ns" : "";
}

MaybeTime time_in_unit(double number, std::string_view unit) {
  constexpr double kSerialOf1970 = 25'569;
  constexpr double kEndOf9999 = 253'402'300'799'000;
  constexpr std::pair<std::string_view, double> kMillis[] = {
      {"s", 1e3}, {"ms", 1}, {"us", 1e-3}, {"ns", 1e-6}, {"min", 6e4}, {"h", 36e5}};
  if (unit == "excel") {  // its five decimals are exact only to the second
    number = std::round((number - kSerialOf1970) * 86'400);
    unit = "s";
  }
  for (const auto& [name, millis] : kMillis) {
    if (name == unit && std::fabs(number * millis) <= kEndOf9999) {
      return std::llround(number * millis);
    }
  }
  return std::nullopt;
}

MaybeTime time_in_format(std::string_view text, std::string_view format) {
  constexpr std::size_t kDigitsOfSeconds = 10;
  if (const MaybeTime time = parse_time(text)) return time;
  if (format == "compact") return compact_time(text);
  const bool has_unit = !format.empty() && format != "mdy" && format != "dmy";
  if (!has_unit && text.size() > kDigitsOfSeconds) {
    if (const MaybeTime time = compact_time(text)) return time;
  }
  const std::optional<double> number = time_number(text);
  if (!number) {
    const MaybeTime time = calendar_time(text, format);
    const bool ordered = format == "mdy" || format == "dmy";
    return ordered || time == calendar_time(text, "dmy") ? time : std::nullopt;
  }
  return time_in_unit(*number, has_unit ? format : unit_by_size(*number));
}

// A spreadsheet saves a long number as it shows it: 1.79600E+12 is exact only to three hours.
// Programs that write all digits have a small e, or no plus sign.
bool is_rounded_time(std::string_view text, double number) {
  constexpr std::size_t kMostShown = 8;
  return number >= 1e9 && text.find("E+") <= kMostShown;
}

// What else than seconds a number may be in a column that begins with `first`; "" for nothing.
std::string_view rival_of_seconds(std::string_view text, double number, double first) {
  constexpr double kSerialOf2000 = 36'526;
  constexpr double kSerialOf2100 = 73'051;
  constexpr double kMostDays = 1000;
  if (unit_by_size(number) == "s" && compact_time(text)) return "compact";
  const bool date = number >= kSerialOf2000 && number < kSerialOf2100;
  const bool time_of_day = number >= 0 && number < 1;
  return (date || time_of_day) && std::fabs(number - first) < kMostDays ? "excel" : "";
}

}  // namespace

std::optional<std::size_t> find_time_column(const TableRow& heading) {
  for (const std::string_view name :
       {"time", "timestamp", "@timestamp", "_time", "datetime", "date_time", "date", "ts"}) {
    if (const auto column = find_column(heading, name)) return column;
    for (std::size_t i = 0; i < heading.size(); ++i) {
      const HeadingParts parts = split_heading(heading[i].text);
      if (equals_but_for_case(parts.name, name) && format_of_unit(parts.unit)) return i;
    }
  }
  return std::nullopt;
}

TimeColumn::TimeColumn(TableText rows, const TableRow& heading, std::size_t column,
                       std::string_view format)
    : format_(format) {
  if (format_.empty()) {
    format_ = format_of_unit(split_heading(heading[column].text).unit).value_or("");
  }
  if (format_ != "mdy" && format_ != "dmy") detect(rows, column);
}

// Reads rows until one settles the format, which the first one mostly does.
void TimeColumn::detect(TableText& rows, std::size_t column) {
  std::optional<double> first;
  for (TableRow row = rows.next(); !row.empty(); row = rows.next()) {
    if (column >= row.size()) continue;
    const TableCell& cell = row[column];
    if (const std::optional<double> number = time_number(cell.text)) {
      if (is_rounded_time(cell.text, *number)) {
        ambiguity_ = {tightfit::quoted(cell.text) +
                          " was rounded by a spreadsheet; format the column as a whole number, and "
                          "export it again from the original",
                      cell.line, cell.column};
        return;
      }
      first = first.value_or(*number);
      const std::string_view rival = rival_of_seconds(cell.text, *number, *first);
      if (rival.empty() || !format_.empty()) return ambiguity_.reset();
      if (*number != 0) set_ambiguous(cell, rival, "s");
      continue;
    }
    const MaybeTime month_first = calendar_time(cell.text, "mdy");
    const MaybeTime day_first = calendar_time(cell.text, "dmy");
    if (month_first.has_value() != day_first.has_value()) {
      format_ = month_first ? "mdy" : "dmy";
      return ambiguity_.reset();
    }
    if (month_first != day_first) set_ambiguous(cell, "mdy", "dmy");
    if (month_first && cell.text.find_first_not_of(kTimeDigits) == 4) return;  // the year is first
  }
}

void TimeColumn::set_ambiguous(const TableCell& cell, std::string_view one,
                               std::string_view other) {
  if (ambiguity_) return;
  const auto reading = [&](std::string_view format) {
    return time_text(time_in_format(cell.text, format).value_or(0)) + " (--time-format " +
           std::string(format) + ')';
  };
  ambiguity_ = {
      tightfit::quoted(cell.text) + " is ambiguous: " + reading(one) + " or " + reading(other),
      cell.line, cell.column};
}

std::optional<std::int64_t> TimeColumn::read(std::string_view text) const {
  return time_in_format(text, format_);
}

}  // namespace tightfit
