// SPDX-License-Identifier: Apache-2.0
// Forecasts for people and for programs. All functions only read.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "report/render/chart.hpp"
#include "report/render/table.hpp"

namespace tightfit {

class Forecaster;
struct Forecast;

struct ForecastListing {
  OutputStyle style;
  Semantics semantics = kDefaultSemantics;
  bool compares = false;  // the answer of compare; otherwise of simulate, with one configuration
  std::vector<std::string> not_considered;
  std::string currency;  // "": not known
  std::size_t top = 0;   // rows; 0: all
};

// What an answer says first about how far it can be trusted; may be "".
std::string forecast_caveat(const Forecaster& forecaster);

// The caveat, and the sentences about lost pods and stalls, for formats without a place for them.
std::vector<std::string> forecast_warnings(const Forecaster& forecaster, const Forecast& forecast,
                                           const ForecastListing& listing);

// Sentences, tables and assumptions. Documents have all members of a Simulation or a Comparison,
// and CSV has the same columns as theirs, so that programs can read both.
std::string forecast_report(const Forecaster& forecaster, const Forecast& forecast,
                            const ForecastListing& listing);

// Nodes, their price and Pending pods during the period or the restarts; none without either.
std::vector<Chart> forecast_charts(const Forecaster& forecaster, const Forecast& forecast,
                                   const ForecastListing& listing);

// A page to decide by. It needs no network and no scripts.
std::string forecast_page(const Forecaster& forecaster, const Forecast& forecast,
                          const ForecastListing& listing);

}  // namespace tightfit
