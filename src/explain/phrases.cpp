// SPDX-License-Identifier: Apache-2.0
#include "explain/phrases.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "hpa/autoscaler_model.hpp"

namespace tightfit {
namespace {

constexpr std::int64_t kSecondMillis = 1000;
constexpr std::int64_t kMinuteMillis = 60 * kSecondMillis;
constexpr std::int64_t kHourMillis = 60 * kMinuteMillis;

}  // namespace

std::string counted(std::int64_t count, const std::string& one) {
  return std::to_string(count) + " " + one + (count == 1 ? "" : "s");
}

std::string listed_names(const std::vector<std::string>& names, std::size_t most) {
  const std::size_t shown = std::min(most, names.size());
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) text += (i == 0 ? "" : ", ") + names[i];
  return shown == names.size() ? text
                               : text + " and " + std::to_string(names.size() - shown) + " more";
}

std::string period_text(std::int64_t duration) {
  constexpr std::int64_t kDay = 24 * kHourMillis;
  if (duration > kDay && duration % kDay == 0) return fmt::format("{}d", duration / kDay);
  return hpa::span_text(duration);
}

std::string spelled_period(std::int64_t duration) {
  for (const auto& [unit, name] :
       {std::pair(24 * kHourMillis, "day"), std::pair(kHourMillis, "hour"),
        std::pair(kMinuteMillis, "minute"), std::pair(kSecondMillis, "second")}) {
    if (duration > 0 && duration % unit == 0) return counted(duration / unit, name);
  }
  return period_text(duration);
}

std::string rough_period(std::int64_t duration) {
  const std::int64_t unit = duration >= 2 * kHourMillis     ? kHourMillis
                            : duration >= 2 * kMinuteMillis ? kMinuteMillis
                                                            : kSecondMillis;
  return spelled_period((duration + unit / 2) / unit * unit);
}

}  // namespace tightfit
