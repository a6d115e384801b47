// SPDX-License-Identifier: Apache-2.0
// The sentences and tables of a forecast, which all formats share.
#pragma once

#include <string>
#include <vector>

#include "report/cluster_report.hpp"
#include "report/forecast/forecast_report.hpp"
#include "simulate/forecast/forecast.hpp"

namespace tightfit {

// Refers to its members.
struct ForecastView {
  const Forecaster& forecaster;
  const Forecast& forecast;
  const ForecastListing& listing;

  std::size_t count() const { return forecast.configurations.size(); }
  const ComparedConfiguration& compared(std::size_t configuration) const {
    return forecast.comparison.configurations[configuration];
  }
  const RunDetails& details(std::size_t configuration) const {
    return forecast.configurations[configuration].details;
  }
};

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

std::string forecast_document(const ForecastView& view);

}  // namespace tightfit
