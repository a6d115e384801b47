// SPDX-License-Identifier: Apache-2.0
// A model of charts, which is drawn in a terminal or as SVG.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "report/render/table.hpp"

namespace tightfit {

// Colors that are easy to distinguish on light and dark pages, and in terminals.
enum class ChartColor : std::uint8_t { kBlue, kGreen, kOrange, kRed, kGrey };

struct ChartSeries {
  std::string name;  // in the legend, which a chart with one series does not have
  char mark = '#';   // draws the line in a terminal, unless it is drawn in dots
  ChartColor color = ChartColor::kBlue;
  bool dashed = false;
  std::vector<double> y;  // one per x of the chart; NaN: nothing to draw
};

// A point with one or more things at it, such as nodes.
struct ChartMark {
  std::int64_t x = 0;
  double y = 0;
  std::size_t count = 1;  // how many things
  std::string text;       // names them, as a tooltip in SVG
};

struct Chart {
  std::string title;  // says what the values are
  std::string subtitle;
  // With `time`, a value is valid until the next one, so lines have steps. Otherwise lines go
  // straight from value to value.
  bool time = false;
  std::vector<std::int64_t>
      x;  // increasing: ms since 1970 with `time`, otherwise whole percent from 0
  std::string x_title;
  double reach = 1;                 // the vertical axis goes from 0 to at least this value
  std::vector<ChartSeries> series;  // earlier ones are drawn over later ones
  std::vector<ChartMark> marks;     // drawn over the series
  std::string marked;               // what the marks are: "6 nodes"
  std::string note;                 // about what has no mark
};

// A chart over time, without series. Its subtitle has the first and the last time.
Chart time_chart(std::string title, std::vector<std::int64_t> times);

// The charts below one another, with the width of the style (0: 80 columns) and about `height` rows
// each. A column shows the largest value of its part of the horizontal axis.
std::string terminal_charts(const std::vector<Chart>& charts, const OutputStyle& style,
                            std::size_t height = 12);

// The same as an SVG document, in light or dark colors as the viewer prefers. The sentences of
// `warnings` stand above all, and `notes` below.
std::string svg_charts(const std::vector<Chart>& charts, const std::string& heading = "",
                       const std::vector<std::string>& warnings = {},
                       const std::vector<std::string>& notes = {});

// Draws one chart for a page. It is narrow enough for a phone.
std::string narrow_svg_chart(const Chart& chart);

// A horizontal bar on an axis from 0 to at least 1, below its name and its value.
struct Bar {
  std::string name;
  std::string value;
  double from = 0;
  double to = 0;
  ChartColor color = ChartColor::kBlue;
};

// As svg_charts(), and narrow enough for a phone.
std::string svg_bars(const std::vector<Bar>& bars, const std::string& heading = "",
                     const std::vector<std::string>& warnings = {},
                     const std::vector<std::string>& notes = {});

// The rest is for both drawings of charts.

struct ChartTick {
  double at = 0;
  std::string label;
};

// The ticks of the vertical axis: up to `most` steps of 1, 2 or 5 times a power of ten. They reach
// at least the largest value.
std::vector<ChartTick> y_ticks(const Chart& chart, std::size_t most);

// The ticks of the horizontal axis. With `time` these are up to `most` round times in UTC, with the
// date at midnight; otherwise they are like those of y_ticks. chart.x must not be empty.
std::vector<ChartTick> x_ticks(const Chart& chart, std::size_t most);

// The position of a value between two others, from 0 to 1.
double share_between(double value, double begin, double end);

// The legend of the marks. `key` explains how to read them.
std::string marks_text(const Chart& chart, const std::string& key);

}  // namespace tightfit
