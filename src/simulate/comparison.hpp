// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/status.hpp"
#include "simulate/measures.hpp"
#include "simulate/simulation.hpp"

namespace tightfit {

// The same pods on the same nodes under several configurations.

struct ComparedConfiguration {
  std::string name;
  // By order of arrival, beginning with the order of the scene, then by measure.
  std::vector<std::vector<std::int64_t>> runs;
  SimulationRun first;          // where the pods went in the first run
  bool drain_suffices = false;  // see check_drains()

  // The median of all runs; of two middle values the lower one.
  std::int64_t median(std::size_t measure) const;
  std::int64_t lowest(std::size_t measure) const;
  std::int64_t highest(std::size_t measure) const;
};

struct Comparison {
  // By measure, the cluster as it is: with the price of all nodes, and counted as the runs are.
  std::vector<std::int64_t> now;
  std::vector<std::int64_t> baseline;
  std::vector<ComparedConfiguration> configurations;
};

// The part of a comparison's runs whose number modulo `count` is `index`.
struct Shard {
  std::size_t index = 0;
  std::size_t count = 1;
};

// Values by configuration, order of arrival and measure. Empty for unknown runs.
using KnownRuns = std::vector<std::vector<std::vector<std::int64_t>>>;

struct ComparisonOptions {
  std::size_t orders = 1;        // how many orders of arrival are tried; at least 1
  std::uint64_t seed = 0;        // of the first order; the others have the next numbers
  unsigned threads = 0;          // 0: one for each processor
  Progress* progress = nullptr;  // counts pods
  Shard shard = {};              // runs of other shards stay empty
  KnownRuns known = {};          // not run again, except for the order of the scene
};

// The result does not depend on the number of threads.
Comparison compare(const Measurer& measurer, const std::vector<Configuration>& configurations,
                   const ComparisonOptions& options);

// Marks the configurations whose empty nodes could be drained right now, with `today` in place. It
// takes many replays, so clusters of more than 2,000 pods are not checked. It needs all first runs.
void check_drains(const Measurer& measurer, const Configuration& today, Comparison& comparison);

// A condition that makes a comparison fail if it is true: "nodesUsed > today", "podsLost > 0",
// "stranded.cpu >= 10%".
struct Condition {
  enum class Operator : std::uint8_t { kLess, kLessEqual, kGreater, kGreaterEqual, kEqual, kOther };

  std::string text;
  std::size_t measure = 0;
  Operator op = Operator::kGreater;
  // What the measure is compared with: the value of a configuration, the value of the cluster as it
  // is now, or a number.
  enum class Other : std::uint8_t { kConfiguration, kNow, kNumber } other = Other::kNumber;
  std::size_t configuration = 0;
  std::int64_t number = 0;

  bool holds(std::int64_t value, std::int64_t than) const;
};

// "MEASURE OPERATOR VALUE". A configuration has its name from `names`, with or without the part
// after the last dot. Errors are one line.
Result<Condition> parse_condition(std::string_view text, const std::vector<Measure>& measures,
                                  const std::vector<std::string>& names);

// The configurations whose medians meet the condition. A configuration that the condition names is
// not checked. If it names none and there are several, the first one is not checked.
std::vector<std::size_t> find_failed(const Condition& condition, const Comparison& comparison);

}  // namespace tightfit
