// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "document/findings.hpp"
#include "simulate/prices.hpp"

namespace tightfit {

// Reads a table of names and prices. With a heading in which one title has "price", that column
// may be anywhere, and there may be others. Returns the errors; if there are any, do
// not use `prices`.
std::vector<Finding> read_prices(std::string_view text, const std::string& file,
                                 PricesByName& prices);

}  // namespace tightfit
