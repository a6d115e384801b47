// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "kube/objects/snapshot.hpp"

namespace tightfit {

// Money in millionths of the user's currency, so that sums are exact.
using Money = std::int64_t;

// Reads a plain decimal number that is not negative, such as "0.192". Returns nothing for other
// texts.
std::optional<Money> parse_money(std::string_view text);
// With two digits after the point, rounded: "1234.50", "1234.50 USD".
std::string money_text(Money money, std::string_view currency = "");

inline constexpr std::int64_t kHoursAMonth = 730;

// Returns what the node's allocatable would cost an hour at the prices that OpenCost assumes by
// default. Only ratios of it are shown: a GPU counts as 30 cores, and a core as 7.5 GiB.
Money capacity_cost(const schedule::Resources& amounts);

using PricesByName = std::map<std::string, Money, std::less<>>;

// What nodes cost an hour.
struct Prices {
  PricesByName by_name;            // of a node or of an instance type
  std::string label;               // the value of this label is the price; "": none
  std::optional<Money> otherwise;  // of all other nodes
  std::string currency;            // "": not known

  bool empty() const { return by_name.empty() && label.empty() && !otherwise; }
  // The price of the node, or nothing if it is not known.
  std::optional<Money> of(const SnapshotNode& node) const;
};

}  // namespace tightfit
