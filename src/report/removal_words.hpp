// SPDX-License-Identifier: Apache-2.0
// Takes apart the numbers that keep a pod on its node or from the others, and chooses the remedy by
// the cause. `explain`, `explain node` and `drain` share these sentences.
#pragma once

#include <string>

#include "disruption/autoscaler/scale_down_rules.hpp"
#include "report/breakdown.hpp"

namespace tightfit {

// Whole sentences. Either may be "".
struct CauseWords {
  std::string cause;
  std::string change;
  bool is_untried = true;

  std::string text() const;  // both
};

// An empty breakdown whose amounts are of that resource.
Breakdown resource_breakdown(const std::string& resource, std::int64_t whole);

CauseWords budget_words(const BudgetCause& cause);
CauseWords threshold_words(const ThresholdCause& cause);

// What is free for a pod that fits nowhere; "" if the nodes lack different resources.
std::string free_room_text(const FreeRoom& room);
// The same, with the remedy for a pod that has to leave its node.
CauseWords no_place_words(const FreeRoom& room);

// By the blocker's cause. Without one, or if that leads to none, the change is Blocker::remedy.
CauseWords blocker_words(const Blocker& blocker);

}  // namespace tightfit
