// SPDX-License-Identifier: Apache-2.0
#include "explain/phrases.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "cluster/quantity_text.hpp"
#include "core/policy.hpp"
#include "hpa/autoscaler_model.hpp"

namespace tightfit {
namespace {

std::string gib_text(std::int64_t bytes, int decimals) {
  return fmt::format("{:.{}f}", static_cast<double>(bytes) / (1 << 30), decimals);
}

constexpr std::int64_t kSecondMillis = 1000;
constexpr std::int64_t kMinuteMillis = 60 * kSecondMillis;
constexpr std::int64_t kHourMillis = 60 * kMinuteMillis;

}  // namespace

std::string counted(std::int64_t count, const std::string& one) {
  return std::to_string(count) + " " + one + (count == 1 ? "" : "s");
}

std::string joined(const std::vector<std::string>& texts, std::string_view separator) {
  std::string all;
  for (const std::string& text : texts) {
    if (!all.empty() && !text.empty()) all += separator;
    all += text;
  }
  return all;
}

std::string listed_names(const std::vector<std::string>& names, std::size_t most) {
  const std::size_t shown = std::min(most, names.size());
  std::string text;
  for (std::size_t i = 0; i < shown; ++i) text += (i == 0 ? "" : ", ") + names[i];
  return shown == names.size() ? text
                               : text + " and " + std::to_string(names.size() - shown) + " more";
}

std::string joined_with_and(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) {
    text.append(text.empty() ? "" : &name == &names.back() ? " and " : ", ").append(name);
  }
  return text;
}

std::string in_units(std::string_view resource, std::int64_t amount, int gib_decimals) {
  if (resource != kCpu && !is_in_bytes(resource)) return std::to_string(amount);
  std::string text = resource == kCpu
                         ? fmt::format("{}{}.{:03}", amount < 0 ? "-" : "", std::abs(amount / 1000),
                                       std::abs(amount % 1000))
                         : gib_text(amount, std::max(gib_decimals, telling_decimals(amount, 0)));
  text.erase(text.find_last_not_of('0') + 1);
  if (text.ends_with('.')) text.pop_back();
  return text;
}

std::string unit_of(std::string_view resource, std::int64_t amount) {
  if (resource == kCpu) return amount == 1000 ? " core" : " cores";
  return is_in_bytes(resource) ? " GiB" : "";
}

std::string spelled_amount(std::string_view resource, std::int64_t amount, int gib_decimals) {
  if (resource == "nvidia.com/gpu") return counted(amount, "GPU");
  std::string text = in_units(resource, amount, gib_decimals) + unit_of(resource, amount);
  if (resource == kCpu) return text;
  return fmt::format("{} {}{}", text, is_in_bytes(resource) ? "of " : "", resource);
}

std::string part_of_amount(std::string_view resource, std::int64_t part, std::int64_t whole) {
  const int decimals = telling_decimals(part, whole);
  return in_units(resource, part, decimals) + " of " + spelled_amount(resource, whole, decimals);
}

int telling_decimals(std::int64_t one, std::int64_t other) {
  constexpr int kOfOneByte = 10;
  int decimals = 2;
  while (one != other && decimals < kOfOneByte &&
         gib_text(one, decimals) == gib_text(other, decimals)) {
    ++decimals;
  }
  return decimals;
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
