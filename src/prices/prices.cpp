// SPDX-License-Identifier: Apache-2.0
#include "prices/prices.hpp"

#include <algorithm>
#include <cstddef>

#include "core/arithmetic.hpp"

namespace tightfit {

namespace {

constexpr Money kUnit = 1'000'000;
constexpr std::size_t kDecimals = 6;
constexpr std::size_t kMostDigits = 9;  // before the point

constexpr std::string_view kInstanceTypes[] = {"node.kubernetes.io/instance-type",
                                               "beta.kubernetes.io/instance-type"};

const std::string* label_of(const SnapshotNode& node, std::string_view key) {
  for (const schedule::Label& label : node.labels) {
    if (label.key == key) return &label.value;
  }
  return nullptr;
}

bool is_digit(char c) { return c >= '0' && c <= '9'; }

}  // namespace

std::optional<Money> parse_money(std::string_view text) {
  const std::size_t point = text.find('.');
  const std::string_view whole = text.substr(0, point);
  const std::string_view part = point == text.npos ? "" : text.substr(point + 1);
  if (whole.size() > kMostDigits || whole.size() + part.size() == 0 ||
      !std::all_of(whole.begin(), whole.end(), is_digit) ||
      !std::all_of(part.begin(), part.end(), is_digit)) {
    return std::nullopt;
  }
  Money money = 0;
  for (const char c : whole) money = money * 10 + (c - '0');
  for (std::size_t i = 0; i < kDecimals; ++i) {
    money = money * 10 + (i < part.size() ? part[i] - '0' : 0);
  }
  return money;
}

std::string money_text(Money money, std::string_view currency) {
  if (!currency.empty()) return money_text(money).append(" ").append(currency);
  const Money cents = (std::max(money, -money) + kUnit / 200) / (kUnit / 100);
  const std::string part = std::to_string(cents % 100);
  return (money < 0 && cents > 0 ? "-" : "") + std::to_string(cents / 100) +
         (part.size() < 2 ? ".0" : ".") + part;
}

Money capacity_cost(const schedule::Resources& amounts) {
  constexpr Int128 kCore = 31'611;
  constexpr Int128 kGibibyte = 4'237;
  constexpr Int128 kWholeGpu = 950'000;
  Int128 cost = kCore * amounts.milli_cpu / 1000 + kGibibyte * amounts.memory / (1 << 30);
  for (const schedule::ScalarAmount& scalar : amounts.scalars) {
    if (scalar.name.ends_with("/gpu")) cost += kWholeGpu * scalar.amount;
  }
  // Sums over the nodes of a cluster must not overflow.
  return static_cast<Money>(std::min(cost, Int128{1} << 40));
}

std::optional<Money> Prices::of(const SnapshotNode& node) const {
  if (const auto own = by_name.find(node.name); own != by_name.end()) return own->second;
  if (!label.empty()) {
    if (const std::string* value = label_of(node, label)) {
      if (const auto price = parse_money(*value)) return price;
    }
  }
  for (const std::string_view key : kInstanceTypes) {
    const std::string* type = label_of(node, key);
    if (type == nullptr) continue;
    if (const auto price = by_name.find(*type); price != by_name.end()) return price->second;
  }
  return otherwise;
}

}  // namespace tightfit
