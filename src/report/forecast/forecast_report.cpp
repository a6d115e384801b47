// SPDX-License-Identifier: Apache-2.0
#include "report/forecast/forecast_report.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "base/time.hpp"
#include "core/policy.hpp"
#include "report/explain_words.hpp"
#include "report/forecast/loss_words.hpp"
#include "report/node_map.hpp"
#include "simulate/loop/live_measures.hpp"

namespace tightfit {
namespace {

constexpr std::size_t kForecastChartRows = 8;
constexpr std::size_t kTitleLength = 100;  // So many characters fit above a picture.

bool tells_little(const ForecastView& view, const Measure& measure, std::size_t place) {
  if (measure.id == MeasureId::kNodes) {
    return view.compared(0).highest(place) == view.forecast.comparison.now[place] &&
           !view.forecaster.scenario().period;
  }
  if (view.forecaster.scenario().period && view.listing.style.is_text() &&
      (measure.id == MeasureId::kNodesUsed || measure.id == MeasureId::kRequested)) {
    return true;
  }
  return measure.id == MeasureId::kStranded || measure.id == MeasureId::kLargestPod ||
         measure.id == MeasureId::kPodsMoved || measure.id == MeasureId::kPodsPlaced ||
         measure.id == MeasureId::kNodesEmpty || measure.id == MeasureId::kNodesAdded;
}

// The measures side by side, the number of nodes first.
void add_forecast_measures(const ForecastView& view, const StudyView& study, Answer& out) {
  std::vector<std::size_t> places;
  for (std::size_t place = 0; place < study.measures.size(); ++place) {
    const Measure& measure = study.measures[place];
    if (view.listing.style.format != OutputFormat::kWide && tells_little(view, measure, place)) {
      continue;
    }
    places.insert(measure.id == MeasureId::kNodes ? places.begin() : places.end(), place);
  }
  add_compared_measures(study, view.note(), out, std::move(places));
}

// Workloads that a loss hits, restarts that stall and pods that wait.
void add_details(const ForecastView& view, const StudyView& study, std::size_t configuration,
                 Answer& out) {
  const RunDetails& details = view.details(configuration);
  Table hit({{"WORKLOAD"}, {"RUNNING", true}, {"SURVIVE", true}, {"IN THE END", true}});
  for (const HitWorkload& each : details.loss.workloads) {
    if (each.survivors > 0 && each.after >= each.before) continue;
    const auto number = [](std::int64_t pods, bool is_bad) {
      return Cell{std::to_string(pods), is_bad ? CellStyle::kBad : CellStyle::kPlain};
    };
    hit.add({{each.title},
             number(each.before, false),
             number(each.survivors, each.survivors == 0),
             number(each.after, each.after < each.before)});
  }
  Table stalled({{"STALLED"}, {"REASON"}});
  for (const auto& [title, stall] : details.stalled_restarts) {
    stalled.add({{title, CellStyle::kBad}, {without_long_end(stall.cause)}});
  }
  add_detail(study, configuration, "Workloads that lose pods", std::move(hit), out);
  if (!view.listing.has_all_rows) out.begin_details();
  add_detail(study, configuration, "Rollouts that stall", std::move(stalled), out);
  add_waiting(study, configuration, out);
}

// Nodes, their price and Pending pods during the period or the restarts; none without either.
std::vector<Chart> forecast_charts(const ForecastView& view) {
  const Forecaster& forecaster = view.forecaster;
  const std::optional<Period>& period = forecaster.scenario().period;
  std::vector<Chart> charts;
  const auto count = std::ssize(view.details(0).samples);
  if (count == 0) return charts;
  const auto add = [&](std::string title, std::int64_t Sample::*member, double unit) {
    std::vector<std::int64_t> x;
    const std::int64_t begin =
        period && period->trace ? period->trace->trace->begin : forecaster.cluster().taken * 1000;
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

// The parts that text and pages share.
Answer shaped_forecast(const ForecastView& view) {
  Answer out{.assumptions = forecast_assumptions(view), .keeps_rows = view.listing.has_all_rows};
  std::vector<Statement> summary = forecast_summary(view);
  const bool zones_lead = tells_zones(view) && summary.front().is_detail;
  if (zones_lead) tell_zones(view.details(0).loss.zones, out);
  // That an update finishes is no verdict while a new workload of the same release stalls.
  if (const auto& stalled = view.details(0).stalled_restarts;
      view.count() == 1 && !stalled.empty() && !summary.front().is_risk &&
      !moves_all_pods(view.forecaster.scenario())) {
    out.tell({fmt::format("The rollout of {} stalls.", stalled.front().first)});
  }
  for (const Statement& each : summary) out.tell(each);
  if (tells_zones(view) && !zones_lead) tell_zones(view.details(0).loss.zones, out);
  for (std::size_t i = 0; i < view.count(); ++i) {
    const std::string start = view.count() > 1 ? "With " + view.compared(i).name + ": " : "";
    const RunDetails& details = view.details(i);
    std::vector<PendingCause> causes = details.causes;
    std::erase_if(causes, [&](const PendingCause& each) {
      const auto tells_it = [&](const Stall& stall) {
        return stall.deciding.clause == each.clause || stall.cause == each.clause;
      };
      return each.is_old ? i > 0
                         : tells_zones(view) ||
                               (view.count() == 1 && std::ranges::any_of(details.stalls, tells_it));
    });
    tell_causes(causes, start, asks_about_pending(view.forecaster), out);
    for (const auto& [title, stall] : details.stalled_restarts) {
      if (!stall.pending) out.why.push_back(start + stall_text(title, stall));
      if (stall.is_tried) out.fixes.push_back({stall.remedy});
    }
  }
  const Scenario& scenario = view.forecaster.scenario();
  if (view.count() > 1) out.fixes = summary.front().fixes;
  if (scenario.finds_additions || scenario.period) {
    std::erase_if(out.fixes, [](const ProposedFix& each) { return each.text == kFindNodes; });
  }
  out.assumptions.insert(out.assumptions.begin(), forecast_caveat(view.forecaster));
  return out;
}

Answer forecast_text(const ForecastView& view, const StudyView& study) {
  Answer out = shaped_forecast(view);
  out.remarks.insert(out.remarks.begin(), forecast_caveat(view.forecaster));
  const bool measures_lead =
      !tells_zones(view) && (view.count() > 1 || !study.measurer.prices().empty() ||
                             moves_all_pods(view.forecaster.scenario()));
  if (measures_lead) add_forecast_measures(view, study, out);
  out.keeps_rows |= measures_lead;
  if (!out.blocks.empty() && !view.listing.has_all_rows) out.begin_details();
  for (std::size_t i = 0; i < view.count(); ++i) add_details(view, study, i, out);
  out.put("\n");
  if (!measures_lead) add_forecast_measures(view, study, out);
  if (view.forecaster.scenario().period) {
    out.add(Figure{{forecast_charts(view).front()}, kForecastChartRows});
  }
  return out;
}

std::string facts_line(const ForecastView& view) {
  const loop::LoadedCluster& cluster = view.forecaster.cluster();
  std::string text = fmt::format(
      "{} and {}, {}, by the rules of {}.", counted(std::ssize(cluster.state.nodes()), "node"),
      counted(std::ssize(cluster.state.pods()), "pod"),
      cluster.taken > 0 ? "as of " + time_text(cluster.taken * 1000).substr(0, 10)
                        : "from an input without a date",
      semantics_name(view.listing.semantics));
  if (!view.forecaster.find(MeasureId::kMonthlyPrice)) return text;
  return text + (view.currency().empty()
                     ? " Prices are in the currency of their source (--currency)."
                     : " Prices are in " + view.currency() + ".");
}

bool adds_nodes(const Scenario& scenario) {
  return scenario.finds_additions || !scenario.additions.empty();
}

std::string page_title(const ForecastView& view) {
  const Scenario& scenario = view.forecaster.scenario();
  std::vector<std::string> steps;
  if (adds_nodes(scenario)) steps.emplace_back("added nodes");
  if (!view.forecaster.changes().empty()) steps.emplace_back("applied manifests");
  if (scenario.restarts.rounds > 0) steps.push_back(counted(scenario.restarts.rounds, "restart"));
  if (scenario.loss.kind != NodeLoss::Kind::kNone) steps.emplace_back("lost nodes");
  if (scenario.period) steps.push_back(spelled_period(scenario.period->duration));
  return fmt::format("{}: {}",
                     view.listing.compares ? compared_names(view.forecast.comparison) : "Forecast",
                     steps.empty() ? "the cluster as it is" : listed_names(steps, steps.size()));
}

std::vector<MeasureId> key_measures(const Scenario& scenario) {
  using enum MeasureId;
  if (scenario.period) return {kNodeHours, kTotalPrice, kEvictions, kPodsWaiting};
  if (scenario.loss.kind != NodeLoss::Kind::kNone) {
    return {kNodes, kWorkloadsDown, kPodsLost, kPodsWaiting};
  }
  return {adds_nodes(scenario) ? kNodes : kNodesUsed, kMonthlyPrice, kPodsWaiting,
          kRolloutsStalled};
}

NodeMap forecast_map(const ForecastView& view, const StudyView& study) {
  const Scenario& scenario = view.forecaster.scenario();
  NodeMap map;
  if (scenario.loss.kind != NodeLoss::Kind::kNone) {
    map.by_zone = true;
    map.gone = scenario.period ? "lost or removed" : "lost";
  }
  if (view.compared(0).runs.size() > 1) {
    map.remark =
        fmt::format("The map shows the end of the {} run.", scenario.period ? "first" : "worst");
  }
  if (map.by_zone && adds_nodes(scenario)) {
    map.remark += " It leaves out added nodes that are lost too.";
  }
  map.add("Now", study.fill_now);
  for (std::size_t i = 0; i < view.count(); ++i) {
    map.add(view.listing.compares ? view.compared(i).name : "Then", view.details(i).fill);
  }
  return map;
}

// A page to decide by.
Answer forecast_page(const ForecastView& view, const StudyView& study) {
  Answer out = shaped_forecast(view);
  out.page = {page_title(view), facts_line(view)};
  if (tells_zones(view)) out.blocks.insert(out.blocks.begin(), Heading{"Zones"});
  add_key_figures(study, key_measures(view.forecaster.scenario()), out);
  out.add(Heading{"Side by side"});
  out.add(Paragraph{"The median of the runs, and their range.", Tone::kAside});
  add_forecast_measures(view, study, out);
  for (std::size_t i = 0; i < view.count(); ++i) add_details(view, study, i, out);
  add_node_map(forecast_map(view, study), out);
  if (std::vector<Chart> charts = forecast_charts(view); !charts.empty()) {
    out.page.picture.emplace_back(Heading{"Over time, in that run"});
    out.page.picture.emplace_back(Figure{std::move(charts)});
  }
  return out;
}

}  // namespace

bool asks_about_pending(const Forecaster& forecaster) {
  return adds_nodes(forecaster.scenario()) && forecaster.changes().empty() &&
         forecaster.scenario().loss.kind == NodeLoss::Kind::kNone;
}

StudyView ForecastView::study() const {
  const loop::ClusterState& state = forecaster.cluster().state;
  StudyView study{forecaster.measurer(), forecaster.measures(), forecast.comparison, listing};
  study.shown = forecast.configurations.front().shown;
  study.pods = state.pods().size();
  study.fill_now = loop::live_fill(state);
  for (const auto& each : forecast.configurations) study.outcomes.push_back(&each.details);
  return study;
}

std::vector<std::string> forecast_warnings(const ForecastView& view) {
  std::vector<std::string> warnings;
  if (view.forecaster.scenario().period) warnings.push_back(forecast_caveat(view.forecaster));
  for (const Statement& each : forecast_summary(view)) {
    if (each.is_risk) warnings.push_back(each.text());
  }
  return warnings;
}

Answer forecast_report(const ForecastView& view) {
  const StudyListing& listing = view.listing;
  const OutputFormat format = listing.style.format;
  if (listing.style.is_document()) return forecast_document(view);
  if (format == OutputFormat::kHtml) return forecast_page(view, view.study());
  if (format == OutputFormat::kSvg) {
    const std::string verdict = forecast_summary(view).front().sentence;
    return Answer::of(Figure{.charts = forecast_charts(view),
                             .heading = verdict.size() <= kTitleLength ? verdict : page_title(view),
                             .captions = {verdict.size() <= kTitleLength ? "" : verdict,
                                          forecast_caveat(view.forecaster)}});
  }
  return listing.style.is_text() ? forecast_text(view, view.study()) : study_rows(view.study());
}

}  // namespace tightfit
