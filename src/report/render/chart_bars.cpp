// SPDX-License-Identifier: Apache-2.0
#include <fmt/format.h>

#include <algorithm>
#include <cmath>

#include "report/render/chart.hpp"
#include "report/render/document_text.hpp"

namespace tightfit {
namespace {

// Sizes in pixels. It is narrow, so that a phone need not shrink its text much.
constexpr double kBarsWidth = 420;
constexpr double kBarsMargin = 8;
constexpr double kBarsLine = 20;
constexpr double kBarHeight = 16;
constexpr std::size_t kBarsCharacters = 52;

constexpr std::string_view kBarsStyle =
    ".bars text{font:14px system-ui,sans-serif;fill:#1b1f24}.bars .page{fill:#fff}"
    ".bars .strong{font-weight:600}.bars .faint{fill:#57606a}.bars .track{fill:#8884}"
    ".c0{fill:#0969da}.c1{fill:#1a7f37}.c2{fill:#bc4c00}.c3{fill:#cf222e}.c4{fill:#8c959f}"
    "@media(prefers-color-scheme:dark){.bars text{fill:#e6edf3}.bars .page{fill:#14181c}"
    ".bars .faint{fill:#9198a1}.c0{fill:#4493f8}.c1{fill:#3fb950}.c2{fill:#f0883e}}";

}  // namespace

std::string svg_bars(const std::vector<Bar>& bars, const std::string& heading,
                     const std::vector<std::string>& warnings,
                     const std::vector<std::string>& notes) {
  std::string body;
  double y = 0;
  const auto put = [&](const std::string& text, std::string_view classes, bool at_end = false) {
    body += fmt::format("<text x=\"{}\" y=\"{}\" class=\"{}\"{}>{}</text>\n",
                        at_end ? kBarsWidth - kBarsMargin : kBarsMargin, y, classes,
                        at_end ? " text-anchor=\"end\"" : "", xml_text(text));
  };
  const auto write = [&](const std::string& sentence, std::string_view classes) {
    for (const std::string& line : folded(sentence, kBarsCharacters - 4, " ")) {
      y += kBarsLine;
      put(line, classes);
    }
  };
  for (const std::string& each : warnings) write(each, "faint");
  if (!heading.empty()) write(heading, "strong");
  if (y > 0) y += kBarsMargin;

  double reach = 1;
  for (const Bar& bar : bars) reach = std::max({reach, bar.from, bar.to});
  const double scale = (kBarsWidth - 2 * kBarsMargin) / reach;
  std::string label;
  for (const Bar& bar : bars) {
    const std::string_view classes = bar.color == ChartColor::kGrey ? "faint" : "plain";
    y += kBarsLine;
    put(bar.name, classes);
    constexpr std::size_t kGap = 3;
    if (display_width(bar.name) + kGap + display_width(bar.value) > kBarsCharacters) y += kBarsLine;
    put(bar.value, classes, true);
    y += 6;
    body += fmt::format(
        "<rect class=\"track\" x=\"{0}\" y=\"{1}\" width=\"{2:.1f}\" height=\"1\"/>"
        "<rect class=\"c{3}\" x=\"{4:.1f}\" y=\"{5}\" width=\"{6:.1f}\" height=\"{7}\"/>\n",
        kBarsMargin, y + kBarHeight - 1, scale, static_cast<int>(bar.color),
        kBarsMargin + std::min(bar.from, bar.to) * scale, y,
        std::max(1.0, std::abs(bar.to - bar.from) * scale), kBarHeight);
    y += kBarHeight + 4;
    label += fmt::format("{}{}: {}.", label.empty() ? "" : " ", bar.name, bar.value);
  }
  for (const std::string& each : notes) write(each, "faint");
  return fmt::format(
      "<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"bars\" width=\"{0}\" height=\"{1}\" "
      "viewBox=\"0 0 {0} {1}\" role=\"img\">\n<title>{2}</title>\n<style>{3}</style>\n"
      "<rect class=\"page\" width=\"{0}\" height=\"{1}\"/>\n{4}</svg>\n",
      kBarsWidth, y + kBarsMargin, xml_text(label), kBarsStyle, body);
}

}  // namespace tightfit
