// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/forecast_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>
#include <utility>

#include "base/text.hpp"
#include "report/cause_words.hpp"
#include "report/explain_words.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kForecastChartRows = 8;

bool tells_little(const ForecastView& view, const Measure& measure, std::size_t place) {
  if (measure.id == MeasureId::kNodes) {
    return view.compared(0).highest(place) == view.forecast.comparison.now[place] &&
           !view.forecaster.scenario().period;
  }
  return measure.id == MeasureId::kStranded || measure.id == MeasureId::kLargestPod ||
         measure.id == MeasureId::kPodsMoved || measure.id == MeasureId::kPodsPlaced ||
         measure.id == MeasureId::kNodesEmpty || measure.id == MeasureId::kNodesAdded;
}

void add_table(const ForecastTable& table, const StudyListing& listing, Answer& out) {
  Table shown(table.columns);
  const std::size_t rows =
      listing.top > 0 ? std::min(listing.top, table.rows.size()) : table.rows.size();
  for (std::size_t i = 0; i < rows; ++i) shown.add(table.rows[i]);
  out.add(std::move(shown));
  if (rows < table.rows.size())
    out.put(fmt::format("{} more rows with -o wide.\n", table.rows.size() - rows));
}

Answer forecast_text(const ForecastView& view) {
  const StudyListing& listing = view.listing;

  std::vector<std::string> paragraphs;
  for (ForecastSentence& sentence : forecast_summary(view)) {
    if (view.count() == 1 && !paragraphs.empty()) {
      paragraphs.back() += " " + sentence.text;
    } else {
      paragraphs.push_back(std::move(sentence.text));
    }
  }
  const std::string caveat = forecast_caveat(view.forecaster);
  paragraphs.front() = group_caveat(listing.not_considered) + caveat + (caveat.empty() ? "" : " ") +
                       paragraphs.front() + not_considered_text(listing.not_considered);
  Answer out;
  for (const std::string& paragraph : paragraphs) out.say(paragraph);
  if (view.forecaster.scenario().period) {
    out.put("\n");
    out.add(Figure{{forecast_charts(view).front()}, kForecastChartRows});
  }
  for (std::size_t i = 0; i < view.count(); ++i) {
    for (const ForecastTable& table : forecast_tables(view, i)) {
      out.put("\n" + (view.count() > 1 ? visible_text(view.compared(i).name) + ":\n" : ""));
      add_table(table, listing, out);
    }
  }
  const ForecastMeasures numbers =
      forecast_measures(view, listing.style.format == OutputFormat::kWide);
  out.put("\n");
  add_measures(numbers.measures, numbers.columns, listing.style.format, view.note(), out);
  out.put("\nAssumptions:\n");
  for (const std::string& each : forecast_assumptions(view)) out.say(each, "- ");
  return out;
}

Table outcomes_csv(const RunDetails& details) {
  Table table({{"POD"}, {"NODE-NOW"}, {"NODE"}, {"REASON"}});
  for (const PodOutcome& pod : details.pods) {
    table.add({{pod.in_input ? pod_title(*pod.source) : pod.workload},
               {pod.node_now},
               {pod.node},
               {pod.node.empty() ? details.waiting[pod.reason].message : ""}});
  }
  return table;
}

}  // namespace

std::vector<ForecastTable> forecast_tables(const ForecastView& view, std::size_t configuration) {
  const RunDetails& details = view.details(configuration);
  ForecastTable hit{"Workloads that lose pods",
                    {{"WORKLOAD"}, {"RUNNING", true}, {"SURVIVE", true}, {"IN THE END", true}},
                    {}};
  for (const HitWorkload& each : details.loss.workloads) {
    if (each.survivors > 0 && each.after >= each.before) continue;
    const auto number = [](std::int64_t pods, bool is_bad) {
      return Cell{std::to_string(pods), is_bad ? CellStyle::kBad : CellStyle::kPlain};
    };
    hit.rows.push_back({{each.title},
                        number(each.before, false),
                        number(each.survivors, each.survivors == 0),
                        number(each.after, each.after < each.before)});
  }
  ForecastTable stalled{"Rollouts that stall", {{"STALLED"}, {"REASON"}}, {}};
  for (const auto& [title, stall] : details.stalled_restarts) {
    stalled.rows.push_back({{title, CellStyle::kBad}, {without_long_end(stall.cause)}});
  }
  ForecastTable waiting{
      "Pods without a node", {{"WAITING", true}, {"FOR EXAMPLE"}, {"REASON"}}, {}};
  for (const WaitingPods& each : details.waiting) {
    waiting.rows.push_back({{std::to_string(each.pods), CellStyle::kBad},
                            {each.example},
                            {without_long_end(each.message)}});
  }
  std::vector<ForecastTable> tables = {std::move(hit), std::move(stalled), std::move(waiting)};
  std::erase_if(tables, [](const ForecastTable& table) { return table.rows.empty(); });
  return tables;
}

ForecastMeasures forecast_measures(const ForecastView& view, bool all) {
  ForecastMeasures numbers{{}, {{"NOW", {}, {}, {}}}};
  for (std::size_t i = 0; i < view.count(); ++i) {
    numbers.columns.push_back({view.listing.compares ? view.compared(i).name : "THEN", {}, {}, {}});
  }
  const std::vector<Measure>& measures = view.forecaster.measures();
  std::vector<std::size_t> order(measures.size());
  std::iota(order.begin(), order.end(), std::size_t{0});
  std::ranges::stable_partition(
      order, [&](std::size_t place) { return measures[place].id == MeasureId::kNodes; });
  for (const std::size_t place : order) {
    if (!all && tells_little(view, measures[place], place)) continue;
    numbers.measures.push_back(measures[place]);
    numbers.columns.front().values.push_back(view.forecast.comparison.baseline[place]);
    for (std::size_t i = 0; i < view.count(); ++i) {
      MeasureColumn& column = numbers.columns[i + 1];
      column.values.push_back(view.compared(i).median(place));
      column.lowest.push_back(view.compared(i).lowest(place));
      column.highest.push_back(view.compared(i).highest(place));
    }
  }
  return numbers;
}

std::vector<Chart> forecast_charts(const ForecastView& view) {
  const Forecaster& forecaster = view.forecaster;
  const std::optional<Period>& period = forecaster.scenario().period;
  std::vector<Chart> charts;
  const auto count = std::ssize(view.details(0).samples);
  if (count == 0) return charts;
  const auto add = [&](std::string title, std::int64_t Sample::*member, double unit) {
    std::vector<std::int64_t> x;
    const std::int64_t begin = period && period->trace ? period->trace->trace->changes.front().time
                                                       : forecaster.cluster().taken * 1000;
    x.reserve(static_cast<std::size_t>(count));
    for (std::int64_t i = 0; i < count; ++i) {
      x.push_back(period ? begin + period->duration * i / kPeriodSamples : i);
    }
    Chart& chart = charts.emplace_back();
    if (period) {
      chart = time_chart(std::move(title), std::move(x));
    } else {
      chart.title = std::move(title);
      chart.x = std::move(x);
      chart.x_title = "rollouts done";
    }
    for (std::size_t i = 0; i < view.count(); ++i) {
      constexpr std::size_t kColors = 5;
      ChartSeries& series = chart.series.emplace_back();
      series.name = view.compared(i).name;
      series.mark = "#*o+x"[i % kColors];
      series.color = static_cast<ChartColor>(i % kColors);
      series.dashed = i >= kColors;
      for (const Sample& sample : view.details(i).samples) {
        series.y.push_back(static_cast<double>(sample.*member) / unit);
      }
    }
  };
  add(period ? "nodes" : "nodes used", &Sample::nodes, 1);
  if (forecaster.find(MeasureId::kMonthlyPrice)) {
    const std::string unit = view.currency().empty() ? "price" : view.currency();
    add(unit + (period ? " an hour" : " an hour, of used nodes"), &Sample::price, 1e6);
  }
  add("pods without a node", &Sample::waiting, 1);
  const auto is_flat = [](const ChartSeries& series) { return std::ranges::max(series.y) == 0; };
  if (std::ranges::all_of(charts.back().series, is_flat)) charts.pop_back();
  return charts;
}

std::vector<std::string> forecast_warnings(const ForecastView& view) {
  std::vector<std::string> warnings;
  if (view.forecaster.scenario().period) warnings.push_back(forecast_caveat(view.forecaster));
  for (ForecastSentence& sentence : forecast_summary(view)) {
    if (sentence.is_risk) warnings.push_back(std::move(sentence.text));
  }
  return warnings;
}

Answer forecast_report(const ForecastView& view) {
  const StudyListing& listing = view.listing;
  const OutputFormat format = listing.style.format;
  if (listing.style.is_document()) return forecast_document(view);
  if (format == OutputFormat::kHtml) return forecast_page(view);
  if (format == OutputFormat::kSvg) {
    return Answer::of(
        Figure{.charts = forecast_charts(view), .heading = forecast_caveat(view.forecaster)});
  }
  if (format == OutputFormat::kCsv) {
    return Answer::of(listing.compares
                          ? comparison_csv(view.forecaster.measures(), view.forecast.comparison)
                          : outcomes_csv(view.details(0)));
  }
  if (format != OutputFormat::kName || listing.compares) return forecast_text(view);
  Answer out;
  for (const PodOutcome& pod : view.details(0).pods) {
    if (!pod.node.empty()) out.name("pod/" + pod.source->name);
  }
  return out;
}

}  // namespace tightfit
