// SPDX-License-Identifier: Apache-2.0
#include "simulate/added_risks.hpp"

namespace tightfit {
namespace {

// Many clusters overcommit memory on purpose, so only a rise by a tenth is worth a warning.
bool is_clearly_higher(const Overcommitment& limits) {
  constexpr std::int64_t kWholeNode = 1000;
  return limits.before != kUnknownValue && limits.after > kWholeNode &&
         limits.after - limits.before >= limits.before / 10;
}

}  // namespace

AddedRisks find_added_risks(const std::vector<Measure>& measures,
                            const ComparedConfiguration& before,
                            const ComparedConfiguration& after) {
  AddedRisks added;
  // Nodes fail more often than zones, so they come last and win a tie.
  for (const MeasureId id : {MeasureId::kQuorumsInOneZone, MeasureId::kQuorumsOnOneNode}) {
    const auto place = find_measure(measures, id);
    if (!place) continue;
    if (!before.knows(*place) || !after.knows(*place)) return {.is_unknown = true};
    const Excess excess = excess_of(before.column(*place), after.column(*place));
    if (excess.is_frequent() || (excess.is_real() && !added.quorums.excess.is_frequent())) {
      added.quorums = {id, excess};
    }
  }
  if (const auto place = find_measure(measures, MeasureId::kMemoryLimits)) {
    const Overcommitment limits{before.median(*place), after.median(*place)};
    if (is_clearly_higher(limits)) added.memory = limits;
  }
  return added;
}

}  // namespace tightfit
