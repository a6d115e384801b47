// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "explain/phrases.hpp"
#include "kube/objects/snapshot.hpp"

namespace tightfit {

enum class OutputFormat : std::uint8_t {
  kTable,
  kWide,
  kJson,
  kYaml,
  kCsv,
  kName,
  kHtml,
  kSvg,
  kSarif,
  kJunit,
  kGithub
};

// The format for a value of -o. Other names, such as "text" and "terminal", stand for kTable.
OutputFormat output_format(std::string_view name);
std::string_view format_name(OutputFormat format);

// The style of an answer.
struct OutputStyle {
  OutputFormat format = OutputFormat::kTable;
  bool headers = true;  // of tables and CSV
  bool color = false;
  bool unicode = false;  // whether bars may be drawn in more than ASCII
  int width = 0;         // columns of the terminal, 0: any

  bool is_text() const { return format == OutputFormat::kTable || format == OutputFormat::kWide; }
  bool is_document() const {
    return format == OutputFormat::kJson || format == OutputFormat::kYaml;
  }
};

// Texts in sentences, cells and headings may come from outside, so all of them go through
// visible_text (base/text.hpp).

// `mark` and then `text`, in lines of at most `width` characters (0: 80). Later lines are indented
// by the length of the mark, and with `hangs` by two more.
std::string wrapped(const std::string& mark, const std::string& text, int width,
                    bool hangs = false);

// `text` in lines of at most `width` characters if possible. Lines end after a character of
// `breaks`; a space there is dropped. Returns at least one line.
std::vector<std::string> folded(const std::string& text, std::size_t width,
                                std::string_view breaks);

// The smallest width that folded() can achieve.
std::size_t folded_width(const std::string& text, std::string_view breaks);

enum class CellStyle : std::uint8_t { kPlain, kGood, kBad, kFaint };

struct Cell {
  std::string text;
  CellStyle style = CellStyle::kPlain;
};

struct TableColumn {
  std::string heading;      // upper case, as kubectl has it
  bool right = false;       // numbers
  bool wide_only = false;   // shown in the formats wide and csv
  bool hide_empty = false;  // hidden in tables if all its cells are "" or "-"
  bool whole = false;       // its cells are never folded
};

inline std::vector<TableColumn> plain_columns(const std::vector<std::string>& headings) {
  return mapped(headings, [](const std::string& each) { return TableColumn{each}; });
}

// A table in the style of kubectl.
class Table {
 public:
  explicit Table(std::vector<TableColumn> columns);

  // The row must have one cell for each column.
  void add(std::vector<Cell> row);
  bool empty() const { return rows_.empty(); }
  // Drops the rows after the first `most` (0: none), and returns how many these were.
  std::size_t keep_first(std::size_t most);
  // Leaves the last columns to -o wide until the others fit, and returns how many these were.
  std::int64_t hide_overflow(const OutputStyle& style);
  const std::vector<TableColumn>& columns() const { return columns_; }
  const std::vector<std::vector<Cell>>& rows() const { return rows_; }
  bool shown(std::size_t column, OutputFormat format) const;
  // The width of the widest cell, unfolded ("") or folded.
  std::size_t cells_width(std::size_t column, std::string_view breaks) const;

  // For kTable, kWide or kCsv. On a narrow terminal the gaps between columns shrink first. If that
  // is not enough, headings and cells are folded, long names last, unless the lines would still be
  // too long.
  std::string text(const OutputStyle& style) const;

 private:
  struct Layout {
    std::vector<std::size_t> columns;  // that are shown
    std::vector<std::size_t> widths;   // of these
    std::size_t gap = 3;               // between them
    std::string_view breaks;           // cells are folded after these characters
    bool fits = true;
  };
  // The text of one column in a line.
  struct Line {
    std::vector<std::string> lines;
    std::string_view escape;  // "": no style
  };

  Layout layout(const OutputStyle& style, std::size_t least_gap) const;
  void put_row(std::string& out, const Layout& layout, const std::vector<Line>& cells) const;
  std::string csv(bool headers) const;

  std::vector<TableColumn> columns_;
  std::vector<std::vector<Cell>> rows_;
};

// The number of characters: the width of UTF-8 text on a terminal, for text without wide
// characters.
std::size_t display_width(const std::string& text);

// A resource as the heading of a column: upper case.
std::string heading_name(const std::string& resource);

// The text in bold if `color` is set.
std::string heading_text(const std::string& text, bool color);

// Shortens names of nodes by the beginning and the end that all nodes of the cluster share, if
// these are long.
class NodeNames {
 public:
  // Keeps whole names.
  NodeNames() = default;
  // For a table: shortens names only on a terminal, so that programs get whole names.
  NodeNames(const Snapshot& snapshot, const OutputStyle& style);
  // For sentences: always shortens names.
  explicit NodeNames(const Snapshot& snapshot);

  std::string shown(const std::string& name) const;
  // A line for below the table that says what was left out; "" if nothing was.
  std::string legend() const;

 private:
  std::string begin_;  // "gke-prod-"
  std::string end_;    // ".eu-west-1.compute.internal"
};

}  // namespace tightfit
