// SPDX-License-Identifier: Apache-2.0
#include "document/table_text.hpp"

#include <algorithm>
#include <cmath>

#include "base/text.hpp"
#include "document/scalar_parsers.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kLineEnds = "\r\n";

bool is_blank(const TableRow& row) {
  return std::all_of(row.begin(), row.end(),
                     [](const TableCell& cell) { return cell.text.empty(); });
}

}  // namespace

TableText::TableText(std::string_view text) : text_(text) {
  if (text_.starts_with(kByteOrderMark)) at_ = line_start_ = kByteOrderMark.size();
  find_separator();
}

TableText::TableText(std::string_view text, bool (*is_heading)(const TableRow&)) : TableText(text) {
  constexpr int kMostLinesAbove = 30;
  TableText start = *this;
  for (int i = 0; i <= kMostLinesAbove && !start.done(); ++i) {
    if (TableText probe = start; is_heading(probe.read_row())) {
      *this = start;
      return;
    }
    start.at_ = std::min(text_.find_first_of(kLineEnds, start.at_), text_.size());
    start.skip_line_end();
    start.find_separator();
  }
}

void TableText::find_separator() {
  const std::string_view first = text_.substr(at_, text_.find_first_of(kLineEnds, at_) - at_);
  constexpr std::string_view kNamed = "sep=";  // written by spreadsheets
  if (first.starts_with(kNamed) && first.size() == kNamed.size() + 1) {
    separator_ = first.back();
    at_ += first.size();
    skip_line_end();
    return;
  }
  bool inside = false;  // within quotes
  for (const char c : first) {
    inside = inside != (c == '"');
    if (inside || (c != ',' && c != ';' && c != '\t')) continue;
    separator_ = c;
    return;
  }
  if (first.find('|') != first.npos) separator_ = '|';  // as Slurm and psql write it
}

TableRow TableText::next() {
  while (!done() && !broken_) {
    TableRow row = read_row();
    if (is_blank(row)) continue;
    while (row.size() > std::max<std::size_t>(width_, 1) && row.back().text.empty()) row.pop_back();
    if (width_ == 0) width_ = row.size();
    return row;
  }
  return {};
}

std::string TableText::number_text(const TableCell& cell) const {
  std::string text = cell.text;
  const std::size_t comma = text.find(',');
  if (separator_ == ',' || comma == text.npos || text.find('.') != text.npos) return text;
  // English spreadsheets write tabs, but not semicolons, and then 64,000 may be a thousand times
  // more.
  constexpr std::size_t kGroup = 3;
  if (separator_ != ';' && text.size() - comma - 1 == kGroup) return text;
  text[comma] = '.';
  return text;
}

bool may_group_thousands(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789";
  const std::size_t begin = text.find_first_of(kDigits);
  if (begin == text.npos || text[begin] == '0') return false;
  text = text.substr(begin, text.find_last_of(kDigits) + 1 - begin);
  const std::size_t point = text.find_first_not_of(kDigits);
  return point <= 3 && text.size() == point + 4 && text[point] == '.';
}

bool TableText::has_unclear_point(const TableCell& cell) const {
  return separator_ == ';' && may_group_thousands(cell.text);
}

bool TableText::skip_line_end() {
  if (done() || kLineEnds.find(text_[at_]) == kLineEnds.npos) return false;
  at_ += text_.substr(at_).starts_with(kLineEnds) ? 2 : 1;
  ++line_;
  line_start_ = at_;
  return true;
}

TableRow TableText::read_row() {
  TableRow row;
  for (;;) {
    row.push_back(read_cell());
    if (done() || text_[at_] != separator_) break;
    ++at_;
  }
  if (!done() && !skip_line_end()) broken_ = {{}, line_, column()};
  return row;
}

TableCell TableText::read_cell() {
  while (!done() && text_[at_] == ' ') ++at_;
  TableCell cell{{}, line_, column()};
  if (done() || text_[at_] != '"') {
    const std::size_t begin = at_;
    while (!done() && text_[at_] != separator_ && kLineEnds.find(text_[at_]) == kLineEnds.npos) {
      ++at_;
    }
    cell.text = trimmed(text_.substr(begin, at_ - begin), " ");
    return cell;
  }
  for (++at_;; ++at_) {
    if (done()) {
      broken_ = cell;
      return cell;
    }
    if (text_[at_] == '"') {
      ++at_;
      if (done() || text_[at_] != '"') break;
    } else if (text_[at_] == '\n') {
      ++line_;
      line_start_ = at_ + 1;
    }
    cell.text += text_[at_];
  }
  while (!done() && text_[at_] == ' ') ++at_;
  return cell;
}

std::optional<std::size_t> find_column(const TableRow& heading, std::string_view name) {
  for (std::size_t i = 0; i < heading.size(); ++i) {
    std::string title = lower_case(heading[i].text);
    std::replace(title.begin(), title.end(), ' ', '_');
    if (title == name) return i;
  }
  return std::nullopt;
}

std::optional<std::int64_t> parse_unix_time(std::string_view text) {
  constexpr double kMaxSeconds = 253'402'300'799;  // the end of the year 9999
  const std::optional<double> seconds = parse_real(text);
  if (!seconds || std::fabs(*seconds) > kMaxSeconds) return std::nullopt;
  return std::llround(*seconds * 1000);
}

HeadingParts split_heading(std::string_view heading) {
  const bool bracketed = heading.ends_with(')') || heading.ends_with(']');
  const std::size_t last = heading.find_last_of(bracketed ? "([" : " _");
  if (last == heading.npos) return {heading, {}, false};
  return {trimmed(heading.substr(0, last)), trimmed(heading.substr(last + 1), " )]"), bracketed};
}

}  // namespace tightfit
