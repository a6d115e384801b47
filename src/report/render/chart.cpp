// SPDX-License-Identifier: Apache-2.0
#include "report/render/chart.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

#include "base/text.hpp"
#include "base/time.hpp"

namespace tightfit {
namespace {

constexpr std::int64_t kSecond = 1000;
constexpr std::int64_t kMinute = 60 * kSecond;
constexpr std::int64_t kHour = 60 * kMinute;
constexpr std::int64_t kDay = 24 * kHour;
constexpr std::int64_t kSpans[] = {
    kSecond,     2 * kSecond, 5 * kSecond,  10 * kSecond, 15 * kSecond, 30 * kSecond, kMinute,
    2 * kMinute, 5 * kMinute, 10 * kMinute, 15 * kMinute, 30 * kMinute, kHour,        2 * kHour,
    3 * kHour,   6 * kHour,   12 * kHour,   kDay,         2 * kDay,     5 * kDay,     10 * kDay,
    20 * kDay,   50 * kDay,   100 * kDay,   1'000 * kDay, 10'000 * kDay};

// The first multiple of the span at or after the time.
std::int64_t first_multiple(std::int64_t time, std::int64_t span) {
  const std::int64_t rest = ((time % span) + span) % span;
  return rest == 0 ? time : time + span - rest;
}

std::string time_label(std::int64_t at, std::int64_t span) {
  constexpr std::size_t kDate = 10;  // 2026-11-30
  const std::string text = time_text(at);
  if (span > 100 * kDay) return text.substr(0, kDate);
  if (first_multiple(at, kDay) == at) return text.substr(5, 5);
  return text.substr(kDate + 1, span < kMinute ? 8 : 5);
}

std::vector<ChartTick> value_ticks(double largest, std::size_t most, const char* unit) {
  const double least = largest / static_cast<double>(most);
  const double power = std::pow(10, std::floor(std::log10(least)));
  double step = 10 * power;
  for (const double factor : {5.0, 2.0, 1.0}) {
    if (factor * power >= least) step = factor * power;
  }
  std::vector<ChartTick> ticks;
  for (std::size_t i = 0; i <= most; ++i) {
    const double at = step * static_cast<double>(i);
    ticks.push_back({at, decimal_text(at, step < 1 ? 1 : 0) + unit});
    if (at >= largest) break;
  }
  return ticks;
}

// The time without fractions of seconds.
std::string second_text(std::int64_t time) {
  return time_text(time - ((time % kSecond) + kSecond) % kSecond);
}

}  // namespace

Chart time_chart(std::string title, std::vector<std::int64_t> times) {
  Chart chart;
  chart.title = std::move(title);
  chart.time = true;
  chart.x = std::move(times);
  if (!chart.x.empty()) {
    chart.subtitle = second_text(chart.x.front()) + " to " + second_text(chart.x.back());
  }
  return chart;
}

std::vector<ChartTick> y_ticks(const Chart& chart, std::size_t most) {
  double largest = chart.reach;
  for (const ChartSeries& series : chart.series) {
    for (const double y : series.y) {
      if (std::isfinite(y)) largest = std::max(largest, y);
    }
  }
  return value_ticks(largest, most, "");
}

std::vector<ChartTick> x_ticks(const Chart& chart, std::size_t most) {
  const std::int64_t end = chart.x.back();
  if (!chart.time) return value_ticks(static_cast<double>(end), most, "%");
  std::vector<ChartTick> ticks;
  for (const std::int64_t span : kSpans) {
    const std::int64_t first = first_multiple(chart.x.front(), span);
    if (first <= end && (end - first) / span >= static_cast<std::int64_t>(most)) continue;
    for (std::int64_t at = first; at <= end; at += span) {
      ticks.push_back({static_cast<double>(at), time_label(at, span)});
    }
    break;
  }
  return ticks;
}

double share_between(double value, double begin, double end) {
  const double share = (value - begin) / (end - begin);
  return share > 0 ? std::min(share, 1.0) : 0;  // also 0 if all three are equal
}

std::string marks_text(const Chart& chart, const std::string& key) {
  if (chart.marks.empty()) return chart.note;
  return chart.marked + key + (chart.note.empty() ? "" : "; " + chart.note);
}

}  // namespace tightfit
