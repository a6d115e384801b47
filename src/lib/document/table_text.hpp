// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tightfit {

struct TableCell {
  std::string text;  // without blanks around it
  std::uint32_t line = 0;
  std::uint32_t column = 0;  // 1-based, in bytes
};
using TableRow = std::vector<TableCell>;

// After so many errors reading stops: one mistake may be repeated in each row.
inline constexpr std::size_t kMostTableFindings = 10;

// Whether the point could separate thousands: "1.752", but not "0.752" or "1.75".
bool may_group_thousands(std::string_view text);

// A table as programs and spreadsheets write it (CSV, RFC 4180). The first line decides whether
// commas, semicolons, tabs or bars separate the cells. Quoted cells may contain separators, line
// breaks and doubled quotes. Lines end in any of the usual ways. It refers to the text.
class TableText {
 public:
  explicit TableText(std::string_view text);

  // Skips titles and remarks above the table: next() begins with the first of the top lines that
  // `is_heading` accepts, which then decides the separator. Without one nothing is skipped.
  TableText(std::string_view text, bool (*is_heading)(const TableRow&));

  // The next row in which any cell has a text, or an empty row at the end of the text. Empty cells
  // after the width of the first row are left out, because some tools end each line with a
  // separator.
  TableRow next();

  // After next(): the position of a quoted cell that ends wrongly. No rows follow it.
  const std::optional<TableCell>& broken() const { return broken_; }

  // The text of a cell as a number is written elsewhere: with a decimal point, even if the table
  // has decimal commas. A table whose cells are separated by commas has none.
  std::string number_text(const TableCell& cell) const;

  // Whether "1.752" could mean 1752. Spreadsheets that write semicolons group thousands so.
  bool has_unclear_point(const TableCell& cell) const;

 private:
  bool done() const { return at_ >= text_.size(); }
  std::uint32_t column() const { return static_cast<std::uint32_t>(at_ - line_start_ + 1); }
  void find_separator();
  bool skip_line_end();
  TableCell read_cell();
  TableRow read_row();

  std::string_view text_;
  char separator_ = ',';
  std::size_t at_ = 0;
  std::size_t line_start_ = 0;
  std::uint32_t line_ = 1;
  std::size_t width_ = 0;  // of the first row; 0 before it is read
  std::optional<TableCell> broken_;
};

// The index of the column with this name, in lower case. Case does not matter in the heading, and
// neither do spaces in place of underscores.
std::optional<std::size_t> find_column(const TableRow& heading, std::string_view name);

// "memory (MiB)", "memory [MiB]" or "memory_mib" as its name and its last word, which may be a
// unit. Both refer to the text. Without a second word `unit` is empty.
struct HeadingParts {
  std::string_view name;
  std::string_view unit;
  bool bracketed = false;
};
HeadingParts split_heading(std::string_view heading);

// Seconds since 1970 with decimals, rounded to milliseconds; within the years 1 to 9999.
std::optional<std::int64_t> parse_unix_time(std::string_view text);

}  // namespace tightfit
