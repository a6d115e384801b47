// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.hpp"
#include "report/render/chart.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {
namespace {

// Sizes in pixels.
constexpr double kWidth = 960;
constexpr double kNarrowWidth = 390;
constexpr double kPanel = 326;  // height of a chart with its title and legend
constexpr double kLeft = 60;
constexpr double kRight = 24;
constexpr double kTop = 48;
constexpr double kFoot = 250;       // where the horizontal axis is
constexpr double kCharacter = 6.6;  // approximate width
constexpr double kBoldCharacter = 7.5;
constexpr double kLine = 18;
constexpr std::size_t kMostIntervals = 5;
constexpr std::size_t kMostTimes = 9;
constexpr std::size_t kMostNarrowTimes = 4;

// CSS classes, in the order of ChartColor.
constexpr const char* kColorClasses[] = {"blue", "green", "orange", "red", "grey"};
constexpr std::string_view kStyle =
    "text{font-family:system-ui,sans-serif;font-size:12px;fill:#1b1f24}.page{fill:#ffffff}"
    ".title{font-size:14px;font-weight:600}.faint{fill:#57606a}"
    "path{fill:none;stroke:currentColor;stroke-width:1.5;stroke-linejoin:round}"
    ".grid{color:#d0d7de;stroke-width:1}.dashed{stroke-dasharray:5 4}"
    "circle{fill:currentColor;fill-opacity:.85;stroke:#ffffff}"
    ".blue{color:#0969da}.green{color:#1a7f37}.orange{color:#bc4c00}.red{color:#cf222e}"
    ".grey{color:#6e7781}"
    "@media(prefers-color-scheme:dark){text{fill:#e6edf3}.page{fill:#0d1117}.faint{fill:#9198a1}"
    ".grid{color:#3d444d}circle{stroke:#0d1117}.blue{color:#4493f8}.green{color:#3fb950}"
    ".orange{color:#f0883e}.red{color:#f85149}.grey{color:#8b949e}}";

std::string pixels(double value) { return decimal_text(value, 1); }

std::string text_at(double x, double y, const char* attributes, const std::string& text) {
  return "<text x=\"" + pixels(x) + "\" y=\"" + pixels(y) + "\" " + attributes + '>' +
         xml_text(text) + "</text>\n";
}

std::string path(const std::string& classes, const std::string& data) {
  return "<path class=\"" + classes + "\" d=\"" + data + "\"/>\n";
}

std::string path(const ChartSeries& series, const std::string& data) {
  return path(kColorClasses[static_cast<std::size_t>(series.color)] +
                  std::string(series.dashed ? " dashed" : ""),
              data);
}

// The area grows with the number of things, up to a limit.
std::string circle(double x, double y, const ChartMark& mark) {
  const double radius = std::min(8.0, 4 + std::ceil(std::log2(mark.count) / 2));
  return "<circle class=\"orange\" cx=\"" + pixels(x) + "\" cy=\"" + pixels(y) + "\" r=\"" +
         decimal_text(radius, 0) + "\">" +
         (mark.text.empty() ? "" : "<title>" + xml_text(mark.text) + "</title>") + "</circle>\n";
}

class Panel {
 public:
  Panel(const Chart& chart, double width)
      : chart_(chart), width_(width - kLeft - kRight), y_ticks_(y_ticks(chart, kMostIntervals)) {}

  std::string svg() const {
    return chart_.x.empty() ? plot(0) : plot(kMostTimes) + legend(legend_top());
  }

  // Returns the drawing and its height. Each name of the legend has lines of its own.
  std::pair<std::string, double> narrow_svg() const {
    std::string out = plot(kMostNarrowTimes);
    double y = legend_top();
    for (const ChartSeries& series : chart_.series) {
      if (chart_.series.size() == 1) break;
      out += path(series, 'M' + pixels(kLeft) + ' ' + pixels(y - 4) + "h20");
      for (const std::string& line :
           folded(series.name, static_cast<std::size_t>(width_ / kBoldCharacter), " /-.")) {
        out += text_at(kLeft + 26, y, "class=\"faint\"", line);
        y += kLine;
      }
    }
    return {std::move(out), y};
  }

 private:
  double legend_top() const { return kFoot + (chart_.x_title.empty() ? 40 : 58); }

  std::string plot(std::size_t most_times) const {
    std::string out = text_at(kLeft, 20, "class=\"title\"", fitted(chart_.title)) +
                      text_at(kLeft, 38, "class=\"faint\"", fitted(chart_.subtitle));
    if (chart_.x.empty()) return out;
    for (const ChartTick& tick : y_ticks_) {
      const double y = y_of(tick.at);
      out += path("grid", 'M' + pixels(kLeft) + ' ' + pixels(y) + 'H' + pixels(kLeft + width_));
      out += text_at(kLeft - 6, y + 4, "class=\"faint\" text-anchor=\"end\"", tick.label);
    }
    constexpr const char* kCentred = "class=\"faint\" text-anchor=\"middle\"";
    for (const ChartTick& tick : x_ticks(chart_, chart_.time ? most_times : kMostIntervals)) {
      const double x = x_of(tick.at);
      out += path("grid", 'M' + pixels(x) + ' ' + pixels(kTop) + 'V' + pixels(kFoot + 4));
      out += text_at(x, kFoot + 17, kCentred, tick.label);
    }
    for (auto each = chart_.series.rbegin(); each != chart_.series.rend(); ++each) {
      out += curve(*each);
    }
    for (const ChartMark& mark : chart_.marks) {
      out += circle(x_of(static_cast<double>(mark.x)), y_of(mark.y), mark);
    }
    if (chart_.x_title.empty()) return out;
    return out + text_at(kLeft + width_ / 2, kFoot + 35, kCentred, chart_.x_title);
  }

  double x_of(double x) const {
    return kLeft + width_ * share_between(x, static_cast<double>(chart_.x.front()),
                                          static_cast<double>(chart_.x.back()));
  }

  double y_of(double y) const {
    return kFoot - (kFoot - kTop) * share_between(y, 0, y_ticks_.back().at);
  }

  // Cuts the text to the width of the panel.
  std::string fitted(const std::string& text) const {
    const auto lines = folded(text, static_cast<std::size_t>(width_ / kCharacter), " /-.");
    return lines.front() + (lines.size() > 1 ? "..." : "");
  }

  // Over time, only the points where the value changes are needed.
  std::string curve(const ChartSeries& series) const {
    std::string data;
    double before = std::nan("");
    for (std::size_t i = 0; i < series.y.size(); ++i) {
      const double value = series.y[i];
      const std::string x = pixels(x_of(static_cast<double>(chart_.x[i])));
      if (std::isnan(value)) {
        if (chart_.time && !std::isnan(before)) data += 'H' + x;
      } else if (std::isnan(before)) {
        data += 'M' + x + ' ' + pixels(y_of(value));
      } else if (!chart_.time) {
        data += 'L' + x + ' ' + pixels(y_of(value));
      } else if (value != before || i + 1 == series.y.size()) {
        data += 'H' + x + 'V' + pixels(y_of(value));
      }
      before = value;
    }
    return data.empty() ? "" : path(series, data);
  }

  // A single series needs no name, because the title has it.
  std::string legend(double y) const {
    std::string out;
    double x = kLeft;
    for (const ChartSeries& series : chart_.series) {
      if (chart_.series.size() == 1) break;
      out += path(series, 'M' + pixels(x) + ' ' + pixels(y - 4) + "h20");
      out += text_at(x + 26, y, "class=\"faint\"", series.name);
      x += 46 + kCharacter * static_cast<double>(series.name.size());
    }
    const std::string marks = marks_text(chart_, ", a larger dot for more of them");
    if (!chart_.marks.empty()) {
      out += circle(x + 4, y - 4, {});
      x += 14;
    }
    return marks.empty() ? out : out + text_at(x, y, "class=\"faint\"", marks);
  }

  const Chart& chart_;
  double width_;  // between the vertical axis and its other end
  std::vector<ChartTick> y_ticks_;
};

}  // namespace

std::string narrow_svg_chart(const Chart& chart) {
  // The label of the last time is centred on the end of the axis, and needs room beyond it.
  constexpr double kOverhang = 12;
  const auto [body, height] = Panel(chart, kNarrowWidth - kOverhang).narrow_svg();
  return "<svg role=img viewBox=\"0 0 " + pixels(kNarrowWidth) + ' ' + pixels(height) +
         "\">\n<title>" + xml_text(chart.title) + "</title>\n<style>" + std::string(kStyle) +
         "</style>\n" + body + "</svg>\n";
}

std::string svg_charts(const std::vector<Chart>& charts, const std::string& heading,
                       const std::vector<std::string>& warnings,
                       const std::vector<std::string>& notes) {
  // Charts over time have the whole width; of the others there are two in a row.
  const bool halves = !charts.empty() && !charts.front().time;
  const std::size_t columns = halves && charts.size() > 1 ? 2 : 1;
  const double panel = halves ? kWidth / 2 : kWidth;
  const std::size_t rows = (charts.size() + columns - 1) / columns;
  const double wide = panel * static_cast<double>(columns);
  std::string body;
  double y = 0;
  const auto write = [&](const std::string& sentence, const char* attributes) {
    for (const std::string& line :
         folded(sentence, static_cast<std::size_t>((wide - kLeft) / kBoldCharacter), " ")) {
      y += kLine;
      body += text_at(kLeft, y, attributes, line);
    }
  };
  for (const std::string& each : warnings) write(each, "font-weight=\"600\"");
  if (!heading.empty()) write(heading, R"(class="title" dy="8")");
  y += heading.empty() ? 0 : kLine;
  for (std::size_t i = 0; i < charts.size(); ++i) {
    const std::size_t row = i / columns;
    body += "<g transform=\"translate(" +
            decimal_text(panel * static_cast<double>(i % columns), 0) + ' ' +
            decimal_text(y + kPanel * static_cast<double>(row), 0) + ")\">\n" +
            Panel(charts[i], panel).svg() + "</g>\n";
  }
  y += kPanel * static_cast<double>(rows);
  for (const std::string& each : notes) write(each, "class=\"faint\"");
  const std::string width = decimal_text(wide, 0);
  const std::string height = decimal_text(notes.empty() ? y : y + kLine, 0);
  std::string out = "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"" + width + "\" height=\"" +
                    height + "\" viewBox=\"0 0 " + width + ' ' + height + "\" role=\"img\">\n";
  std::string title = heading.empty() && !charts.empty() ? charts.front().title : heading;
  if (!warnings.empty()) title = warnings.front();
  if (!title.empty()) out += "<title>" + xml_text(title) + "</title>\n";
  return out + "<style>" + std::string(kStyle) + "</style>\n<rect class=\"page\" width=\"" + width +
         "\" height=\"" + height + "\"/>\n" + body + "</svg>\n";
}

}  // namespace tightfit
