// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "document/findings.hpp"
#include "prices/prices.hpp"

namespace tightfit {

// How the user settles what a table leaves open. Empty: the table must say it.
struct PriceChoices {
  std::string column;                // of the price: its heading, or its number from 1
  std::string period;                // that a price pays for, such as "month"
  std::vector<std::string> filters;  // COLUMN=VALUE: only such rows count
  std::string currency{};            // a table that names another one is refused
};

// Reads a table of names and prices, and converts them to prices per hour. Returns the errors,
// among them that the table has two readings; if there are any, do not use `prices`. Thread-safe.
// `assumed_hour` is set to whether a price had no period.
std::vector<Finding> read_prices(std::string_view text, const std::string& file,
                                 PricesByName& prices, const PriceChoices& choices = {},
                                 bool* assumed_hour = nullptr);

}  // namespace tightfit
