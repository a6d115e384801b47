// SPDX-License-Identifier: Apache-2.0
// Amounts and units in the cells and headings of a price table. These functions keep no state.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <string_view>

#include "document/table_text.hpp"

namespace tightfit {

// Whether the text has one of the lower-case words. "PricePerHour" has three.
bool has_any_word(std::string_view text, std::initializer_list<std::string_view> words);

// The hours of the period that a text names: 730 for "USD/mo". 0 if it names none, and nothing if
// it names several or counts them, as "1 yr reserved" does.
std::optional<double> period_hours(std::string_view text);

struct WrittenPrice {
  double amount = 0;
  std::string currency;  // such as "usd"; "" if the cell names none
  double hours = 0;      // that the amount pays for; 0 if the cell does not say
};

// Reads "0.428", "$0.428 hourly" or "1.234,50 EUR/month". Nothing for other texts.
std::optional<WrittenPrice> parse_written_price(const TableText& table, std::string_view text);

}  // namespace tightfit
