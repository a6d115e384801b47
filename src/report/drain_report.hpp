// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <vector>

#include "core/semantics.hpp"
#include "report/table.hpp"
#include "simulate/drain.hpp"

namespace tightfit {

struct DrainListing {
  OutputStyle style;
  Semantics semantics = kDefaultSemantics;
  std::vector<std::string> not_considered;
  Prices prices;
};

// Which nodes can be drained, in one line, and where their pods would go. Then why the others
// cannot be drained.
std::string drain_report(const Scene& scene, const std::vector<DrainedNode>& drained,
                         const DrainListing& listing);

}  // namespace tightfit
