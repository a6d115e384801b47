// SPDX-License-Identifier: Apache-2.0
#include "report/render/chart.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <utility>

namespace tightfit {
namespace {

const double kNaN = std::nan("");

// A line with one value per minute.
Chart minutes(std::vector<double> values, char mark = '#') {
  std::vector<std::int64_t> times;
  for (std::size_t i = 0; i < values.size(); ++i) {
    times.push_back(static_cast<std::int64_t>(i) * 60'000);
  }
  Chart chart = time_chart("load", std::move(times));
  chart.series = {{"used", mark, ChartColor::kGreen, false, std::move(values)}};
  return chart;
}

// A straight line from 0 to 100 %, with two things on it.
Chart slope() {
  Chart chart;
  chart.title = "score";
  chart.subtitle = "MostAllocated";
  chart.x = {0, 100};
  chart.x_title = "used";
  chart.series = {{"", '*', ChartColor::kBlue, false, {0, 100}}};
  chart.marks = {{50, 50, 1, "a"}, {100, 100, 12, "b<c>"}};
  chart.marked = "13 nodes";
  chart.note = "2 have none of it";
  return chart;
}

std::string drawn(const Chart& chart, int width, std::size_t height) {
  return terminal_charts({chart}, {.width = width}, height);
}

TEST(TerminalChart, StepsStayWhole) {
  // Twenty columns, two per value.
  EXPECT_EQ(drawn(minutes({0, 0, 4, 4, 1, 1, 2, 2, 4, 4}), 29, 5),
            "load\n"
            "1970-01-01T00:00:00Z to\n"
            "1970-01-01T00:09:00Z\n"
            "      4 +    ####        ####\n"
            "      3 +    #   #       #\n"
            "      2 +    #   #   ####\n"
            "      1 +    #   ####\n"
            "      0 +####\n"
            "        ++---------+---------\n"
            "         01-01   00:05\n");
}

TEST(TerminalChart, ValuesStandAtTheirTimes) {
  Chart chart = minutes({4, 0, 4});
  chart.x = {0, 120'000, 600'000};
  const std::string text = drawn(chart, 29, 2);
  EXPECT_NE(text.find("      5 +###                #\n      0 +   ################\n"),
            std::string::npos)
      << text;
}

TEST(TerminalChart, GapsBreakTheLine) {
  const std::string text = drawn(minutes({4, kNaN, 0, kNaN}), 29, 5);
  EXPECT_NE(text.find("      4 +######\n      3 +\n      2 +\n      1 +\n"
                      "      0 +            #######\n"),
            std::string::npos)
      << text;
}

TEST(TerminalChart, EarlierLinesAreDrawnOverLaterOnes) {
  Chart both = minutes({2, 2}, '#');
  both.series.push_back({"behind", 'o', ChartColor::kBlue, false, {2, 2}});
  both.series.push_back({"above", '^', ChartColor::kBlue, false, {3, kNaN}});
  const std::string text = drawn(both, 29, 4);
  EXPECT_NE(text.find("      3 +^^^^^^^^^^^^^^^^^^^\n      2 +####################\n"),
            std::string::npos)
      << text;
  EXPECT_NE(text.find("o behind (not visible here)\n"), std::string::npos) << text;
  EXPECT_NE(text.find("^ above\n"), std::string::npos) << text;
}

TEST(TerminalChart, ShowsTheLargestValueOfAColumn) {
  std::vector<double> values(2000, 0);
  values[777] = 5;
  const std::string text = drawn(minutes(values), 29, 6);
  EXPECT_NE(text.find("      6 +       #\n"), std::string::npos) << text;
  EXPECT_NE(text.find("      0 +####### ############\n"), std::string::npos) << text;
}

TEST(TerminalChart, LinesAreStraightFromValueToValue) {
  EXPECT_EQ(drawn(slope(), 40, 5),
            "score\n"
            "MostAllocated\n"
            "    100 +                           ***#\n"
            "        |                   ********\n"
            "     50 +            ***o***\n"
            "        |    ********\n"
            "      0 +****\n"
            "        ++--------------+--------------+\n"
            "         0%            50%          100%\n"
            "                      used\n"
            "         13 nodes: o one, a digit so\n"
            "         many, # ten or more; 2 have\n"
            "         none of it\n");
}

TEST(TerminalChart, ALineAloneIsDrawnInDotsWhereTheyCanBeShown) {
  Chart chart = slope();
  chart.marks.clear();
  const std::string text = terminal_charts({chart}, {.unicode = true, .width = 29}, 3);
  EXPECT_EQ(text,
            "score\n"
            "MostAllocated\n"
            "    100 ┤             ⢀⣀⡠⠤⠒⠒⠉\n"
            "     50 ┤      ⢀⣀⠤⠤⠒⠒⠉⠁\n"
            "      0 ┤⣀⠤⠤⠒⠊⠉⠁\n"
            "        └┬────────┬─────────┬\n"
            "         0%      50%     100%\n"
            "                 used\n"
            "         2 have none of it\n");
  chart.series.push_back(chart.series.front());
  EXPECT_NE(terminal_charts({chart}, {.unicode = true}).find("┤**"), std::string::npos);
}

TEST(TerminalChart, ColorsAreThoseOfTheSeries) {
  const std::string text = terminal_charts({minutes({1})}, {.color = true});
  EXPECT_EQ(text.substr(0, 13), "\x1b[1mload\x1b[0m\n");
  EXPECT_NE(text.find("\x1b[32m#\x1b[0m\n"), std::string::npos) << text;
  EXPECT_EQ(drawn(minutes({1}), 80, 12).find('\x1b'), std::string::npos);
}

TEST(TerminalChart, FitsTheWidth) {
  for (const int width : {0, 10, 29, 40, 80, 120, 300}) {
    for (const Chart& chart : {minutes(std::vector<double>(1440, 3)), slope()}) {
      const std::string text = drawn(chart, width, 12);
      std::size_t begin = 0;
      for (std::size_t end; (end = text.find('\n', begin)) != text.npos; begin = end + 1) {
        // Sentences have at least forty columns.
        EXPECT_LE(end - begin, static_cast<std::size_t>(width == 0 ? 80 : std::max(width, 40)))
            << text.substr(begin, end - begin);
      }
    }
  }
}

TEST(TerminalChart, TakesWhatCannotBeDrawn) {
  EXPECT_EQ(terminal_charts({}, {}), "");
  EXPECT_EQ(terminal_charts({minutes({})}, {}), "load\n");
  const double infinity = std::numeric_limits<double>::infinity();
  for (const double large : {1e300, std::numeric_limits<double>::max()}) {
    const std::string text = drawn(minutes({infinity, -infinity, -5, large, 1}), 80, 0);
    EXPECT_NE(text.find('#'), std::string::npos);
  }
}

std::size_t count(const std::string& text, const std::string& part) {
  std::size_t found = 0;
  for (std::size_t at = 0; (at = text.find(part, at)) != text.npos; ++at) ++found;
  return found;
}

TEST(SvgChart, LinesHaveSteps) {
  const std::string text = svg_charts({minutes({1, 1, 2, 2})});
  // A point where the value changes, and the end.
  EXPECT_NE(text.find("class=\"green\" d=\"M60.0 149.0H644.0V48.0H936.0V48.0"), std::string::npos)
      << text;
  EXPECT_EQ(count(text, "<title>load</title>"), 1u);
  EXPECT_EQ(count(text, "prefers-color-scheme:dark"), 1u);
  EXPECT_EQ(count(text, ".green{color:"), 2u);
}

TEST(SvgChart, GapsBreakTheLine) {
  const std::string text = svg_charts({minutes({1, kNaN, 1, 1})});
  const std::size_t begin = text.find("class=\"green\" d=\"");
  const std::string path = text.substr(begin, text.find("/>", begin) - begin);
  EXPECT_EQ(count(path, "M"), 2u) << path;
  EXPECT_EQ(count(path, "nan"), 0u) << path;
}

TEST(SvgChart, MarksStandOnTheLineWithTheirTexts) {
  const std::string text = svg_charts({slope(), slope(), slope()}, "NodeResourcesFit");
  EXPECT_NE(text.find("class=\"blue\" d=\"M60.0 250.0L456.0 48.0\""), std::string::npos) << text;
  EXPECT_NE(text.find("cx=\"258.0\" cy=\"149.0\" r=\"4\"><title>a</title>"), std::string::npos);
  EXPECT_NE(text.find("cx=\"456.0\" cy=\"48.0\" r=\"6\"><title>b&lt;c&gt;</title>"),
            std::string::npos);
  EXPECT_EQ(count(text, ">used</text>"), 3u);
  EXPECT_EQ(count(text, ">13 nodes, a larger dot for more of them; 2 have none of it</text>"), 3u);
  // Two in a row, below the heading.
  EXPECT_NE(text.find("<g transform=\"translate(0 362)\">"), std::string::npos);
  EXPECT_NE(text.find("<g transform=\"translate(480 36)\">"), std::string::npos);
}

TEST(SvgChart, EscapesWhatItIsGiven) {
  Chart nasty = minutes({1});
  nasty.title = "a<b>&\"c\"";
  nasty.series[0].name = "</text><script>";
  const std::string text = svg_charts({nasty});
  EXPECT_EQ(count(text, "<script>"), 0u);
  EXPECT_EQ(count(text, "a<b>"), 0u);
  EXPECT_EQ(svg_charts({}).substr(0, 5), "<svg ");
  EXPECT_NE(svg_charts({minutes({})}).find("load"), std::string::npos);
}

}  // namespace
}  // namespace tightfit
