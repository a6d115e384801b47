// SPDX-License-Identifier: Apache-2.0
// Forecasts for people and for programs. All functions only read.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "report/cluster_report.hpp"
#include "simulate/forecast/forecast.hpp"

namespace tightfit {

// Refers to its members.
struct ForecastView {
  const Forecaster& forecaster;
  const Forecast& forecast;
  const StudyListing& listing;

  const std::string& currency() const { return forecaster.measurer().prices().currency; }
  // Sentences name the currency.
  std::string note() const { return price_note(forecaster.measurer(), forecast.comparison, false); }
  std::size_t count() const { return forecast.configurations.size(); }
  const ComparedConfiguration& compared(std::size_t configuration) const {
    return forecast.comparison.configurations[configuration];
  }
  const RunDetails& details(std::size_t configuration) const {
    return forecast.configurations[configuration].details;
  }
};

// Adds the reasons why the forecast is not sure. Sets `unpriced` if it is "" and a node group has
// no price.
void add_forecast_caveats(const Forecaster& forecaster, std::vector<std::string>& caveats,
                          std::string& unpriced);
// Pods of other schedulers are not restarted, but updates and lost nodes do not spare them.
void doubt_other_schedulers(const Forecaster& forecaster,
                            const std::vector<Configuration>& configurations,
                            std::vector<std::string>& caveats);

// The names of these places in Forecaster::changes(), as a list for a sentence.
std::string manifest_names(const Forecaster& forecaster, const std::set<std::size_t>& places);

// What an answer says first about how far it can be trusted; may be "".
std::string forecast_caveat(const Forecaster& forecaster);

// The caveat, and the sentences about lost pods and stalls, for formats without a place for them.
std::vector<std::string> forecast_warnings(const ForecastView& view);

// Sentences, tables and assumptions. Documents have all members of a Simulation or a Comparison,
// and CSV has the same columns as theirs, so that programs can read both.
Answer forecast_report(const ForecastView& view);

// Nodes, their price and Pending pods during the period or the restarts; none without either.
std::vector<Chart> forecast_charts(const ForecastView& view);

// A page to decide by. It needs no network and no scripts.
Answer forecast_page(const ForecastView& view);

// The sentences and tables that all formats share.

struct ForecastSentence {
  std::string text;
  bool is_risk = false;  // pods are lost, or a rollout stalls
};

// The answer: with several configurations a recommendation, then what happens with each.
std::vector<ForecastSentence> forecast_summary(const ForecastView& view);
// What the answer rests on, with the flags that change it.
std::vector<std::string> forecast_assumptions(const ForecastView& view);

// How an update ends: "Finishes", "Stalls" or "DependsOnTiming".
std::string_view update_verdict(const ForecastView& view, std::size_t configuration,
                                std::size_t update);
std::size_t stalled_runs(const ForecastView& view, std::size_t configuration, std::size_t update);

// "7d", "36h", "1m30s".
std::string period_text(loop::Millis duration);

struct ForecastTable {
  std::string title;
  std::vector<TableColumn> columns;
  std::vector<std::vector<Cell>> rows;
};

// Workloads that a loss hits, restarts that stall and pods that wait; no empty tables.
std::vector<ForecastTable> forecast_tables(const ForecastView& view, std::size_t configuration);

// The measures side by side, beginning with now. `all`: also those that tell little here.
struct ForecastMeasures {
  std::vector<Measure> measures;
  std::vector<MeasureColumn> columns;
};
ForecastMeasures forecast_measures(const ForecastView& view, bool all);

Answer forecast_document(const ForecastView& view);

}  // namespace tightfit
