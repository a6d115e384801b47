// SPDX-License-Identifier: Apache-2.0
// What may go wrong for workloads if an option is applied. Thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "simulate/suggest/packing_risks.hpp"
#include "simulate/suggest/plans.hpp"

namespace tightfit {

// Trouble that workloads have at the end of some runs, and not today.
struct Risk {
  enum class Kind : std::uint8_t { kShortOfPods, kStalled, kOnOneNode, kInOneZone };
  Kind kind = Kind::kShortOfPods;
  std::vector<std::string> workloads;  // titles, the most frequent first
  std::size_t most = 0;                // in one run
  std::size_t runs = 0;
};

struct OptionRisks {
  std::size_t runs = 0;  // of the option's forecast
  std::vector<Risk> troubles{};
  std::vector<std::string> single_replicas{};  // workloads that an eviction takes down
  std::int64_t longest_wait = 0;               // of a pod for a new node, in seconds
  PackingRisks packing{};                      // only if the scheduler changes
};

// Returns all risks but those of `packing`. REQUIRES: the plan has runs.
OptionRisks find_forecast_risks(const Plan& plan);

}  // namespace tightfit
