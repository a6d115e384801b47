// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cmath>

#include "report/render/chart.hpp"

namespace tightfit {
namespace {

constexpr int kPlainWidth = 80;
constexpr std::size_t kLabelWidth = 8;
constexpr std::size_t kLeastColumns = 20;
constexpr std::size_t kMostRowIntervals = 4;
constexpr std::size_t kColumnsPerTick = 11;
constexpr std::size_t kNothing = static_cast<std::size_t>(-1);

// Escape sequences, in the order of ChartColor.
constexpr const char* kColorEscapes[] = {"\x1b[94m", "\x1b[32m", "\x1b[33m", "\x1b[31m", "\x1b[2m"};

struct Frame {
  const char* tick;  // on the vertical axis
  const char* side;
  const char* corner;
  const char* bottom;
  const char* foot;  // a tick on the horizontal axis
  const char* mark;
};
constexpr Frame kUnicode = {"┤", "│", "└", "─", "┬", "●"};
constexpr Frame kAscii = {"+", "|", "+", "-", "+", "o"};

// A Braille character of Unicode has 2 x 4 dots. These are their bits, from the lowest row up.
constexpr unsigned kDotBits[4][2] = {{0x40, 0x80}, {0x04, 0x20}, {0x02, 0x10}, {0x01, 0x08}};

std::string braille(unsigned dots) {
  const unsigned code = 0x2800u + dots;
  return {static_cast<char>(0xE0 | code >> 12), static_cast<char>(0x80 | (code >> 6 & 0x3F)),
          static_cast<char>(0x80 | (code & 0x3F))};
}

class TerminalChart {
 public:
  TerminalChart(const Chart& chart, const OutputStyle& style, std::size_t height)
      : chart_(chart),
        style_(style),
        frame_(style.unicode ? kUnicode : kAscii),
        dots_(style.unicode && chart.series.size() == 1),
        columns_(std::max(kLeastColumns + kLabelWidth + 1, static_cast<std::size_t>(style.width)) -
                 kLabelWidth - 1),
        ticks_(y_ticks(chart, std::min(kMostRowIntervals, height - 1))),
        rows_per_tick_(std::max<std::size_t>(1, (height - 1) / (ticks_.size() - 1))),
        rows_((ticks_.size() - 1) * rows_per_tick_ + 1),
        cells_(rows_ * columns_) {}

  std::string text() {
    for (auto each = chart_.series.rbegin(); each != chart_.series.rend(); ++each) draw(*each);
    for (const ChartMark& mark : chart_.marks) {
      cell(x_of(static_cast<double>(mark.x)), y_of(mark.y)) = {mark.count == 1 ? frame_.mark
                                                               : mark.count < 10
                                                                   ? std::to_string(mark.count)
                                                                   : "#",
                                                               ChartColor::kOrange};
    }
    std::string out;
    for (std::size_t row = rows_; row-- > 0;) {
      const bool at_tick = row % rows_per_tick_ == 0;
      const std::string label = at_tick ? ticks_[row / rows_per_tick_].label : "";
      out.append(kLabelWidth - 1 - std::min(label.size(), kLabelWidth - 1), ' ');
      out += label + ' ' + (at_tick ? frame_.tick : frame_.side) + row_text(row) + '\n';
    }
    return out + bottom() + legend();
  }

 private:
  struct Cell {
    std::string text;  // "": nothing is drawn there
    ChartColor color = ChartColor::kBlue;
    unsigned dots = 0;
  };

  // Positions count dots if there are any, otherwise characters: from the left and from below.
  std::size_t wide() const { return dots_ ? 2 : 1; }
  std::size_t high() const { return dots_ ? 4 : 1; }
  Cell& cell(std::size_t x, std::size_t y) { return cells_[y / high() * columns_ + x / wide()]; }

  std::size_t x_of(double x) const {
    const double share = share_between(x, static_cast<double>(chart_.x.front()),
                                       static_cast<double>(chart_.x.back()));
    return static_cast<std::size_t>(share * static_cast<double>(columns_ * wide() - 1));
  }

  std::size_t y_of(double y) const {
    const double share = share_between(y, 0, ticks_.back().at);
    return static_cast<std::size_t>(std::lround(share * static_cast<double>(rows_ * high() - 1)));
  }

  // The largest value at each position of the horizontal axis; NaN if there is none.
  std::vector<double> values(const std::vector<double>& y) const {
    std::vector<double> result(columns_ * wide(), std::nan(""));
    for (std::size_t i = 0; i < y.size(); ++i) {
      const std::size_t from = x_of(static_cast<double>(chart_.x[i]));
      result[from] = std::fmax(result[from], y[i]);
      if (i + 1 == y.size()) break;
      const std::size_t to = x_of(static_cast<double>(chart_.x[i + 1]));
      const double slope = chart_.time ? 0 : (y[i + 1] - y[i]) / static_cast<double>(to - from);
      for (std::size_t at = from + 1; at < to; ++at) {
        result[at] = y[i] + slope * static_cast<double>(at - from);
      }
    }
    return result;
  }

  // A step up or down is drawn down to the previous row, so that the line has no gaps.
  void draw(const ChartSeries& series) {
    const std::vector<double> all = values(series.y);
    std::size_t before = kNothing;
    for (std::size_t x = 0; x < all.size(); ++x) {
      const std::size_t y = std::isnan(all[x]) ? kNothing : y_of(all[x]);
      if (y != kNothing) {
        const std::size_t from = before != kNothing && before < y ? before + 1 : y;
        const std::size_t to = before != kNothing && before > y ? before - 1 : y;
        for (std::size_t each = from; each <= to; ++each) {
          Cell& there = cell(x, each);
          there.color = series.color;
          there.dots |= kDotBits[each % 4][x % 2];
          there.text = dots_ ? braille(there.dots) : std::string(1, series.mark);
        }
      }
      before = y;
    }
  }

  std::string colored(const std::string& text, ChartColor color) const {
    return style_.color ? kColorEscapes[static_cast<std::size_t>(color)] + text + "\x1b[0m" : text;
  }

  std::string row_text(std::size_t row) const {
    std::string text;
    std::size_t blanks = 0;
    for (std::size_t i = row * columns_; i < (row + 1) * columns_; ++i) {
      if (cells_[i].text.empty()) {
        ++blanks;
        continue;
      }
      text.append(blanks, ' ');
      text += colored(cells_[i].text, cells_[i].color);
      blanks = 0;
    }
    return text;
  }

  std::string bottom() const {
    std::vector<std::string> axis(columns_, frame_.bottom);
    std::string labels;
    for (const ChartTick& tick :
         x_ticks(chart_, std::max<std::size_t>(2, columns_ / kColumnsPerTick))) {
      const std::size_t column = x_of(tick.at) / wide();
      axis[column] = frame_.foot;
      const std::size_t half = tick.label.size() / 2;
      const std::size_t start =
          std::min(column < half ? 0 : column - half, columns_ - tick.label.size());
      if (!labels.empty() && start <= labels.size()) continue;
      labels.append(start - labels.size(), ' ');
      labels += tick.label;
    }
    const std::string left(kLabelWidth, ' ');
    std::string out = left + frame_.corner;
    for (const std::string& each : axis) out += each;
    out += '\n' + (labels.empty() ? "" : left + ' ' + labels + '\n');
    if (chart_.x_title.empty()) return out;
    const std::size_t rest = columns_ - std::min(columns_, chart_.x_title.size());
    return out + wrapped(left + ' ' + std::string(rest / 2, ' '), chart_.x_title, style_.width);
  }

  // A single series needs no name, because the title has it.
  std::string legend() const {
    const std::string left(kLabelWidth + 1, ' ');
    std::string out;
    for (const ChartSeries& series : chart_.series) {
      if (chart_.series.size() == 1) break;
      const std::string mark(1, series.mark);
      const bool seen = std::any_of(cells_.begin(), cells_.end(),
                                    [&](const Cell& cell) { return cell.text == mark; });
      out += left + colored(mark, series.color) + ' ' + series.name +
             (seen ? "" : " (not visible here)") + '\n';
    }
    const std::string marks = marks_text(
        chart_, ": " + std::string(frame_.mark) + " one, a digit so many, # ten or more");
    return marks.empty() ? out : out + wrapped(left, marks, style_.width);
  }

  const Chart& chart_;
  const OutputStyle& style_;
  const Frame& frame_;
  bool dots_;  // a single series is drawn in dots, several in one character each
  std::size_t columns_;
  std::vector<ChartTick> ticks_;
  std::size_t rows_per_tick_;
  std::size_t rows_;
  std::vector<Cell> cells_;  // from the lowest row up
};

}  // namespace

std::string terminal_charts(const std::vector<Chart>& charts, const OutputStyle& style,
                            std::size_t height) {
  OutputStyle sized = style;
  if (sized.width <= 0) sized.width = kPlainWidth;
  std::string out;
  for (const Chart& chart : charts) {
    if (!out.empty()) out += '\n';
    std::string title = wrapped("", chart.title, sized.width);
    title.pop_back();  // its end
    out += heading_text(title, style.color) + '\n';
    if (chart.x.empty()) continue;
    out += wrapped("", chart.subtitle, sized.width);
    out += TerminalChart(chart, sized, std::max<std::size_t>(height, 2)).text();
  }
  return out;
}

}  // namespace tightfit
