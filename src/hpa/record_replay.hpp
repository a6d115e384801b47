// SPDX-License-Identifier: Apache-2.0
// Decides again on a whole record of tightfit-autoscaler.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>

#include "hpa/live_autoscaler.hpp"

namespace tightfit::hpa {

// A sync of a record that was decided again.
struct RecordedSync {
  const LiveAutoscaler& autoscaler;
  std::string decision;     // as JSON
  std::string_view before;  // the decision in the record; "" if there is none
};

struct RecordSummary {
  std::size_t syncs = 0;
  std::size_t different = 0;  // whose decision in the record is another
  // Lines before an autoscaler's object, and a last line that is cut off.
  std::size_t skipped = 0;
  std::string problem;  // what ended the reading: "line 3: ..."; empty if nothing did
};

// Decides again on each line of a record of tightfit-autoscaler (docs/autoscaler.md), in its order.
// The objects may be formatted in any way, and be the items of an array.
RecordSummary replay_record(std::string_view text, const ControllerConfig& config,
                            Semantics semantics,
                            const std::function<void(const RecordedSync&)>& visit);

}  // namespace tightfit::hpa
