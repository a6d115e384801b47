// SPDX-License-Identifier: Apache-2.0
#include "report/render/table.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "cluster/node_names.hpp"

namespace tightfit {

constexpr std::string_view kFormatNames[] = {"table", "wide", "json",  "yaml",  "csv",   "name",
                                             "html",  "svg",  "sarif", "junit", "github"};

OutputFormat output_format(std::string_view name) {
  const auto* const found = std::ranges::find(kFormatNames, name);
  return static_cast<OutputFormat>(found == std::end(kFormatNames) ? 0 : found - kFormatNames);
}

std::string_view format_name(OutputFormat format) { return kFormatNames[static_cast<int>(format)]; }

std::string wrapped(const std::string& mark, const std::string& raw, int width, bool hangs) {
  const std::size_t indent = mark.size() + (hangs ? 2 : 0);
  const std::string text = visible_text(raw);
  const std::size_t columns = width > 0 ? static_cast<std::size_t>(std::max(width, 40)) : 80;
  std::string out = mark;
  std::size_t at = indent;
  for (std::size_t start = 0; start < text.size();) {
    std::size_t end = std::min(text.find(' ', start), text.size());
    if (text.compare(end, 2, " %") == 0) end = std::min(text.find(' ', end + 1), text.size());
    const std::size_t length = end - start;
    if (at > indent && at + 1 + length > columns) {
      out += "\n" + std::string(indent, ' ');
      at = indent;
    } else if (at > indent) {
      out += ' ';
      ++at;
    }
    out += text.substr(start, length);
    at += length;
    start = end + 1;
  }
  return out + "\n";
}

namespace {

// Splits the text into unbreakable pieces, each with the character after which a line may break.
std::vector<std::string> pieces_of(const std::string& text, std::string_view breaks) {
  std::vector<std::string> pieces;
  for (std::size_t start = 0; start < text.size();) {
    const std::size_t found = text.find_first_of(breaks, start);
    const std::size_t end = found == std::string::npos ? text.size() : found + 1;
    pieces.push_back(text.substr(start, end - start));
    start = end;
  }
  return pieces;
}

std::size_t width_without_space(const std::string& text) {
  return display_width(text) - (!text.empty() && text.back() == ' ' ? 1 : 0);
}

}  // namespace

std::vector<std::string> folded(const std::string& text, std::size_t width,
                                std::string_view breaks) {
  std::vector<std::string> lines(1);
  for (const std::string& piece : pieces_of(text, breaks)) {
    std::string& line = lines.back();
    if (line.empty() || display_width(line) + width_without_space(piece) <= width) {
      line += piece;
    } else {
      lines.push_back(piece);
    }
  }
  for (std::string& line : lines) {
    if (!line.empty() && line.back() == ' ') line.pop_back();
  }
  return lines;
}

std::size_t folded_width(const std::string& text, std::string_view breaks) {
  std::size_t width = 0;
  for (const std::string& piece : pieces_of(text, breaks)) {
    width = std::max(width, width_without_space(piece));
  }
  return width;
}

namespace {

// Where text may be folded if the terminal is too narrow.
constexpr std::string_view kHeadingBreaks = "-/ ";
constexpr std::string_view kCellBreaks = "/ ";
constexpr std::string_view kNameBreaks = "/ -.";
constexpr std::string_view kReset = "\x1b[0m";

std::string_view escape_of(CellStyle style) {
  switch (style) {
    case CellStyle::kPlain:
      return "";
    case CellStyle::kGood:
      return "\x1b[32m";
    case CellStyle::kBad:
      return "\x1b[31m";
    case CellStyle::kFaint:
      return "\x1b[2m";
  }
  return "";
}

std::string styled(const std::string& text, std::string_view escape, bool color) {
  if (!color || escape.empty() || text.empty()) return text;
  return std::string(escape) + text + std::string(kReset);
}

// Whether a spreadsheet would treat the text as a formula. A number with a sign is harmless.
bool is_formula(const std::string& text) {
  if (text.size() < 2 || std::string_view("=+-@").find(text.front()) == std::string_view::npos) {
    return false;
  }
  return text.front() == '=' || text.front() == '@' ||
         text.find_first_not_of("0123456789.%", 1) != std::string::npos;
}

std::string csv_field(std::string text) {
  if (is_formula(text)) text.insert(0, 1, '\'');
  if (text.find_first_of(",\"\r\n") == std::string::npos) return text;
  std::string field = "\"";
  for (const char c : text) field += c == '"' ? "\"\"" : std::string(1, c);
  return field + "\"";
}

void end_line(std::string& out) {
  out.erase(out.find_last_not_of(' ') + 1);
  out += '\n';
}

// Numbers such as "12/110" are not folded.
bool is_whole(const TableColumn& column) { return column.right || column.whole; }

// Narrows columns until the table fits, but not below their folded width. The widest column that
// can be narrowed comes first, so that long texts in two columns get as many lines each.
void narrow_down(std::vector<std::size_t>& widths, const std::vector<std::size_t>& smallest,
                 std::size_t& excess) {
  for (; excess > 0; --excess) {
    std::size_t* widest = nullptr;
    for (std::size_t i = 0; i < widths.size(); ++i) {
      if (widths[i] <= smallest[i]) continue;
      if (widest == nullptr || widths[i] > *widest) widest = &widths[i];
    }
    if (widest == nullptr) return;
    --*widest;
  }
}

}  // namespace

std::size_t display_width(const std::string& text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) {
    return (static_cast<unsigned char>(c) & 0xC0) != 0x80;
  }));
}

std::string heading_name(const std::string& resource) {
  std::string heading = resource;
  for (char& c : heading) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return heading;
}

std::string heading_text(const std::string& text, bool color) {
  return styled(visible_text(text, /*lines=*/true), "\x1b[1m", color);
}

Table::Table(std::vector<TableColumn> columns) : columns_(std::move(columns)) {
  for (TableColumn& column : columns_) column.heading = visible_text(column.heading);
}

void Table::add(std::vector<Cell> row) {
  for (Cell& cell : row) cell.text = visible_text(cell.text);
  rows_.push_back(std::move(row));
}

std::size_t Table::keep_first(std::size_t most) {
  const std::size_t dropped = most == 0 ? 0 : rows_.size() - std::min(most, rows_.size());
  rows_.resize(rows_.size() - dropped);
  return dropped;
}

bool Table::shown(std::size_t column, OutputFormat format) const {
  if (columns_[column].wide_only && format != OutputFormat::kWide) return false;
  if (!columns_[column].hide_empty) return true;
  return std::any_of(rows_.begin(), rows_.end(), [column](const auto& row) {
    return !row[column].text.empty() && row[column].text != "-";
  });
}

std::size_t Table::cells_width(std::size_t column, std::string_view breaks) const {
  std::size_t width = 0;
  for (const auto& row : rows_) {
    width = std::max(width, breaks.empty() ? display_width(row[column].text)
                                           : folded_width(row[column].text, breaks));
  }
  return width;
}

Table::Layout Table::layout(const OutputStyle& style, std::size_t least_gap) const {
  Layout layout;
  layout.breaks = kCellBreaks;
  std::vector<std::size_t> folded_headings;  // the width of a column with its heading folded
  std::vector<std::size_t> folded_cells;     // and with its cells
  std::size_t total = 0;
  for (std::size_t i = 0; i < columns_.size(); ++i) {
    if (!shown(i, style.format)) continue;
    const std::string heading = style.headers ? columns_[i].heading : "";
    layout.columns.push_back(i);
    layout.widths.push_back(std::max(display_width(heading), cells_width(i, "")));
    const std::size_t narrow = folded_width(heading, kHeadingBreaks);
    folded_headings.push_back(std::max(narrow, cells_width(i, "")));
    folded_cells.push_back(
        std::max(narrow, cells_width(i, is_whole(columns_[i]) ? std::string_view() : kCellBreaks)));
    total += layout.widths.back();
  }
  if (style.width <= 0 || layout.columns.empty()) return layout;
  const auto room = static_cast<std::size_t>(style.width);
  const std::size_t gaps = layout.columns.size() - 1;
  if (total + gaps * layout.gap > room) layout.gap = least_gap;
  if (total + gaps * layout.gap <= room) return layout;
  std::vector<std::size_t> widths = layout.widths;
  std::size_t excess = total + gaps * layout.gap - room;
  narrow_down(widths, folded_headings, excess);
  narrow_down(widths, folded_cells, excess);
  if (excess > 0) {
    for (std::size_t i = 0; i < widths.size(); ++i) {
      const TableColumn& column = columns_[layout.columns[i]];
      if (column.whole) continue;
      const std::size_t heading = folded_width(style.headers ? column.heading : "", kHeadingBreaks);
      folded_cells[i] =
          std::max(heading, cells_width(layout.columns[i], column.right ? " " : kNameBreaks));
    }
    layout.breaks = kNameBreaks;
    narrow_down(widths, folded_cells, excess);
  }
  layout.fits = excess == 0;
  if (layout.fits) layout.widths = std::move(widths);
  return layout;
}

std::int64_t Table::hide_overflow(const OutputStyle& style) {
  for (std::int64_t hidden = 0;; ++hidden) {
    const Layout tried = layout(style, 2);
    if (tried.fits || tried.columns.size() <= 3) return hidden;
    columns_[tried.columns.back()].wide_only = true;
  }
}

void Table::put_row(std::string& out, const Layout& layout, const std::vector<Line>& cells) const {
  std::size_t height = 1;
  for (const Line& cell : cells) height = std::max(height, cell.lines.size());
  for (std::size_t at = 0; at < height; ++at) {
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const std::string text = at < cells[i].lines.size() ? cells[i].lines[at] : "";
      const std::string fill(layout.widths[i] - std::min(layout.widths[i], display_width(text)),
                             ' ');
      const bool last = i + 1 == cells.size();
      const bool right = columns_[layout.columns[i]].right;
      if (right) out += fill;
      out += styled(text, cells[i].escape, true);
      if (!right && !last) out += fill;
      if (!last) out.append(layout.gap, ' ');
    }
    end_line(out);
  }
}

std::string Table::text(const OutputStyle& style) const {
  if (style.format == OutputFormat::kCsv) return csv(style.headers);
  Layout layout = this->layout(style, 2);
  if (!layout.fits) layout = this->layout(style, 1);
  std::string out;
  const auto put = [&](std::string_view breaks, const auto& text_of, const auto& escape_at) {
    std::vector<Line> cells;
    for (std::size_t i = 0; i < layout.columns.size(); ++i) {
      const std::size_t column = layout.columns[i];
      cells.push_back({folded(text_of(column), layout.widths[i],
                              columns_[column].right && breaks == kNameBreaks ? " " : breaks),
                       style.color ? escape_at(column) : std::string_view()});
    }
    put_row(out, layout, cells);
  };
  if (style.headers) {
    put(
        kHeadingBreaks, [&](std::size_t i) { return columns_[i].heading; },
        [](std::size_t) { return std::string_view("\x1b[1m"); });
  }
  for (const auto& row : rows_) {
    put(
        layout.breaks, [&](std::size_t i) { return row[i].text; },
        [&](std::size_t i) { return escape_of(row[i].style); });
  }
  return out;
}

std::string Table::csv(bool headers) const {
  std::string out;
  const auto line = [&](const auto& text_of) {
    for (std::size_t i = 0; i < columns_.size(); ++i) {
      if (i > 0) out += ',';
      out += csv_field(text_of(i));
    }
    out += '\n';
  };
  if (headers) line([&](std::size_t i) { return columns_[i].heading; });
  for (const auto& row : rows_) line([&](std::size_t i) { return row[i].text; });
  return out;
}

NodeNames::NodeNames(const Snapshot& snapshot, const OutputStyle& style)
    : NodeNames(style.width > 0 && style.format == OutputFormat::kTable ? NodeNames(snapshot)
                                                                        : NodeNames()) {}

NodeNames::NodeNames(const Snapshot& snapshot) {
  NameAffixes shared = shared_affixes(snapshot);
  begin_ = std::move(shared.begin);
  end_ = std::move(shared.end);
}

std::string NodeNames::shown(const std::string& name) const {
  return name.substr(begin_.size(), name.size() - begin_.size() - end_.size());
}

std::string NodeNames::legend() const {
  if (begin_.empty() && end_.empty()) return "";
  return "The names of nodes " +
         joined(
             {begin_.empty() ? "" : "begin with " + begin_, end_.empty() ? "" : "end in " + end_},
             " and ") +
         "\n";
}

}  // namespace tightfit
