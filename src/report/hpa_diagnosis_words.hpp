// SPDX-License-Identifier: Apache-2.0
// The sentences of an autoscaler's Diagnosis. They are the same for people and for programs, and
// have names from the input as they are.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "hpa/input/sync_view.hpp"

namespace tightfit {

// Takes the metric that decides apart: its amounts, what they are a share of, and the pods that
// make most of them. Returns "" if no metric decides, or its line has all there is to say.
std::string deciding_usage_text(const hpa::Explanation& explanation);

struct WordedCause {
  std::string_view reason;  // for programs: "StartingPods"
  std::string message;      // the cause, and then its remedy
  bool has_remedy = true;
  bool is_untried = true;
};
std::vector<WordedCause> worded_causes(const hpa::Explanation& explanation);

}  // namespace tightfit
