// SPDX-License-Identifier: Apache-2.0
#include "simulate/price_table.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>

#include "base/text.hpp"
#include "document/scalar_parsers.hpp"
#include "document/table_text.hpp"

namespace tightfit {

namespace {

// The amount in a cell, perhaps with its currency.
std::optional<Money> price_in(const TableText& table, const TableCell& cell) {
  const std::string text = table.number_text(cell);
  std::string_view number = text;
  for (const std::string_view currency : {"$", "\u20ac", "\u00a3"}) {
    if (number.starts_with(currency)) number.remove_prefix(currency.size());
    if (number.ends_with(currency)) number.remove_suffix(currency.size());
  }
  number = trimmed(number, " ");
  if (number.find_first_of("eE") == number.npos) return parse_money(number);
  // 4.28E-01, as spreadsheets write small numbers.
  const std::optional<double> real = parse_real(number);
  return real ? parse_money(decimal_text(*real, 6)) : std::nullopt;
}

// The first column whose title has the word, or the width of the row.
std::size_t price_column(const TableRow& row) {
  std::size_t column = 0;
  while (column < row.size() && lower_case(row[column].text).find("price") == std::string::npos) {
    ++column;
  }
  return column;
}

}  // namespace

std::vector<Finding> read_prices(std::string_view text, const std::string& file,
                                 PricesByName& prices) {
  std::vector<Finding> findings;
  const auto refuse = [&](const TableCell& cell, const std::string& got) {
    findings.push_back({{file, cell.line, cell.column},
                        "expected NAME,PRICE with a price an hour such as 0.192, got " + got});
  };
  TableText table(text);
  std::size_t name = 0;
  std::size_t price = 1;
  std::size_t width = 0;  // of the first row; 0 before it
  while (findings.size() < kMostTableFindings) {
    const TableRow row = table.next();
    if (table.broken()) refuse(*table.broken(), "a quoted cell that does not end");
    if (table.broken() || row.empty()) break;
    if (row.front().text.starts_with('#')) continue;
    const bool may_be_heading = width == 0;
    if (may_be_heading) width = row.size();
    const std::size_t titled = may_be_heading ? price_column(row) : row.size();
    if (titled < row.size()) {
      price = titled;
      name = price == 0 ? 1 : 0;
    } else if (row.size() <= std::max(name, price) || row.size() > width) {
      // The latter can be a price with a decimal comma.
      refuse(row.front(),
             quoted(row.front().text) + " and " + std::to_string(row.size() - 1) + " more cells");
    } else if (const auto money = price_in(table, row[price])) {
      prices[row[name].text] = *money;
    } else if (!may_be_heading || row.size() > 2) {
      refuse(row[price], quoted(row[price].text));
    }
  }
  if (findings.empty() && prices.empty()) refuse({{}, 1, 1}, "no price");
  return findings;
}

}  // namespace tightfit
