// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "cli/forecast_options.hpp"

namespace tightfit::cli {

// The flags that simulate and compare share, and the one way from them to an answer.
struct StudyOptions {
  bool compares = false;  // otherwise there is one configuration
  SceneInputs scene;
  ForecastOptions forecast;
  PriceOptions prices;

  std::vector<std::string> fail_on;
  std::int64_t orders = 0;  // 0: not given
  std::int64_t seed = 0;
  bool from_empty = false;
  bool all_rows = false;
  std::string shard;
  std::vector<std::string> merged;

  // Prices, formats besides the usual ones, and --fail-on.
  void define_output(CLI::App& app, const std::vector<std::string>& formats);

  // Both need the scene to be read. simulate follows a trace of replicas alone on fixed nodes.
  bool is_forecast() const {
    return forecast.given() ||
           (scene.over_time && (compares || !scene.trace || !scene.trace->jobs.empty()));
  }
  Outcome answer(const Measurer& measurer, std::vector<Configuration> configurations,
                 Invocation& invocation) const;
};

}  // namespace tightfit::cli
