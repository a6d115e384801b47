// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <span>
#include <string>
#include <string_view>

#include "hpa/sync.hpp"

namespace tightfit::hpa {

// "tolerance", "direction", ...: empty for kNone.
std::string_view guard_name(Guard guard) noexcept;

// What a record contains besides the decision. Empty parts are omitted.
struct RecordContext {
  std::span<const Condition> conditions{};  // of the status, after the sync
  std::span<const std::string>
      equivalents{};  // targets on another basis than Request, in terms of requests
  std::span<const std::string> assumptions{};  // what had to be assumed, one line each
  // Times are calendar times and are written like that. Otherwise they are milliseconds of the
  // caller's clock.
  bool calendar = false;
};

// A decision's record as one JSON object on one line. Members that do not apply are absent. Ratios
// that are not finite are the strings "NaN", "+Inf" and "-Inf". `autoscaler`: namespace/name.
std::string explain_json(const Decision& decision, std::string_view autoscaler,
                         const RecordContext& context = {});

// The same for people, in some lines. The first one has the outcome and its reason; if `sure` is
// false, it says that the outcome is only probable. `reason` replaces the decision's own.
std::vector<std::string> explain_lines(const Decision& decision, std::string_view autoscaler,
                                       bool sure, std::string_view reason);
// Joins those lines, and indents all but the first.
std::string explain_text(const Decision& decision, std::string_view autoscaler, bool sure = true,
                         std::string_view reason = {});

}  // namespace tightfit::hpa
