// SPDX-License-Identifier: Apache-2.0
#include "prices/price_table.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <optional>
#include <utility>

#include "base/shell_word.hpp"
#include "base/text.hpp"
#include "document/table_text.hpp"
#include "prices/price_text.hpp"

namespace tightfit {
namespace {

// Price lists have such cells for types that a region does not offer.
bool says_no_price(std::string_view text) {
  const std::string words = lower_case(text);
  return words.empty() || words == "-" || words == "n/a" || words == "na" || words == "#n/a" ||
         words == "unavailable" || words == "not available";
}

bool names_price(std::string_view title) {
  return lower_case(title).find("price") != std::string::npos || period_hours(title) != 0.0 ||
         has_any_word(title, {"cost", "costs", "rate", "demand", "ondemand", "spot", "reserved",
                              "preemptible"}) ||
         !named_currency(title).empty();
}

// "vCPU" and "price per GiB" are not what a node costs.
bool names_hardware(std::string_view title) {
  return has_any_word(title, {"cpu", "cpus", "vcpu", "vcpus", "core", "cores", "memory", "ram",
                              "gb", "gi", "gib", "gpu", "gpus", "count"});
}

class PriceTableReader {
 public:
  PriceTableReader(std::string_view text, const std::string& file, const PriceChoices& choices)
      : table_(text), file_(file), choices_(choices) {}

  std::vector<Finding> read(PricesByName& prices) {
    if (read_rows() && filter_rows() && choose_price_column()) {
      choose_other_columns();
      for (const TableRow& row : rows_) {
        if (findings_.size() < kMostTableFindings) add(row, prices);
      }
      if (findings_.empty() && prices.empty()) expected(rows_.front()[price_], "\"\"");
    }
    return std::move(findings_);
  }

  bool assumed_hour() const { return assumed_hour_; }

 private:
  bool refuse(const TableCell& cell, std::string message) {
    findings_.push_back({{file_, cell.line, cell.column}, std::move(message)});
    return false;
  }
  bool expected(const TableCell& cell, const std::string& got) {
    return refuse(cell, "expected NAME,PRICE with a price such as 0.192, got " + got);
  }
  bool is_amount(const TableCell& cell) const {
    std::string plain = cell.text;
    std::erase(plain, ',');  // an unclear comma must not make a row the heading
    return parse_written_price(table_, plain).has_value();
  }
  const TableRow& first() const { return heading_.empty() ? rows_.front() : heading_; }
  std::string_view title(std::size_t column) const {
    return heading_.empty() ? std::string_view() : heading_[column].text;
  }
  std::string column_name(std::size_t column) const {
    return title(column).empty() ? std::to_string(column + 1) : quoted(title(column));
  }

  bool read_rows() {
    for (TableRow row = table_.next(); !row.empty(); row = table_.next()) {
      const bool above = heading_.empty() && rows_.empty();
      const auto filled = std::count_if(row.begin(), row.end(),
                                        [](const TableCell& cell) { return !cell.text.empty(); });
      const bool comment = row.front().text.starts_with('#');
      if (comment && !above) continue;
      if (above && (comment || filled == 1)) {
        for (const TableCell& cell : row) caption_ += " " + cell.text;
      } else if (above && std::none_of(row.begin(), row.end(), [&](const TableCell& cell) {
                   return is_amount(cell) && cell.text.find_first_of("yY") != 1;  // "1yr"
                 })) {
        heading_ = std::move(row);
      } else {
        rows_.push_back(std::move(row));
      }
    }
    if (const std::optional<TableCell>& broken = table_.broken()) {
      return expected(*broken, "a quoted cell that does not end");
    }
    return !rows_.empty() || expected({{}, 1, 1}, "no price");
  }

  std::optional<std::size_t> named_column(std::string_view flag, std::string_view name) {
    std::vector<std::string> names;
    for (std::size_t i = 0; i < first().size(); ++i) {
      if (equals_but_for_case(title(i), name) || name == std::to_string(i + 1)) return i;
      names.push_back(column_name(i));
    }
    refuse(first().front(), fmt::format("{}: no column {}; there are {}", flag, quoted(name),
                                        fmt::join(names, ", ")));
    return std::nullopt;
  }

  bool filter_rows() {
    for (const std::string_view filter : choices_.filters) {
      const std::size_t equals = filter.find('=');
      const auto found = named_column("--price-filter", filter.substr(0, equals));
      if (!found) return false;
      std::erase_if(rows_, [&, column = *found](const TableRow& row) {
        return column >= row.size() ||
               !equals_but_for_case(row[column].text, filter.substr(equals + 1));
      });
      if (rows_.empty()) return refuse({{}, 1, 1}, "--price-filter: no row has " + quoted(filter));
    }
    return true;
  }

  bool choose_price_column() {
    if (!choices_.column.empty()) {
      const auto found = named_column("--price-column", choices_.column);
      price_ = found.value_or(0);
      return found.has_value();
    }
    const bool pair = first().size() == 2;
    std::vector<std::string> numeric;
    std::vector<std::string> likely;
    for (std::size_t i = heading_.empty() ? 1 : 0; i < first().size(); ++i) {
      if (std::none_of(rows_.begin(), rows_.end(),
                       [&](const TableRow& row) { return i < row.size() && is_amount(row[i]); })) {
        continue;
      }
      numeric.push_back(column_name(i));
      if (names_hardware(title(i))) continue;
      if (!heading_.empty() && !names_price(title(i)) && !(pair && i == 1)) continue;
      likely.push_back(column_name(i));
      price_ = i;
    }
    if (likely.size() == 1 && is_total_of_nodes()) {
      return refuse(first()[price_],
                    fmt::format("cannot tell whether {} is the price of one node or of several; "
                                "if of one, choose it with --price-column",
                                column_name(price_)));
    }
    // Without any number, the rows have the better messages.
    if (likely.size() == 1 || numeric.empty()) return true;
    return refuse(first().front(),
                  fmt::format("cannot tell whether a node's price is in column {}; choose with "
                              "--price-column",
                              fmt::join(likely.empty() ? numeric : likely, " or ")));
  }

  bool is_total_of_nodes() const {
    const auto counts_nodes = [](const TableCell& cell) {
      return has_any_word(cell.text,
                          {"nodes", "instances", "machines", "vms", "quantity", "qty"}) ||
             (has_any_word(cell.text, {"count", "number"}) &&
              !has_any_word(cell.text, {"cpu", "vcpu", "core", "gpu", "disk"}));
    };
    return !has_any_word(title(price_), {"node", "instance", "unit", "each"}) &&
           (has_any_word(title(price_), {"total", "sum"}) ||
            has_any_word(title(price_), {"cost", "costs"})) &&
           std::any_of(heading_.begin(), heading_.end(), counts_nodes);
  }

  // Where commas mark decimals, a point marks thousands, unless another price shows otherwise.
  bool has_unclear_point(const TableCell& cell) {
    if (!table_.has_unclear_point(cell)) return false;
    has_decimal_point_ =
        has_decimal_point_ || std::any_of(rows_.begin(), rows_.end(), [&](const TableRow& row) {
          if (price_ >= row.size()) return false;
          const std::string& text = row[price_].text;
          return text.find('.') != text.npos && text.find(',') == text.npos &&
                 !may_group_thousands(text);
        });
    return !has_decimal_point_;
  }

  void choose_other_columns() {
    name_ = price_ == 0 ? 1 : 0;
    int best = 0;
    for (std::size_t i = 0; i < heading_.size(); ++i) {
      const auto has = [&](std::initializer_list<std::string_view> words) {
        return has_any_word(title(i), words);
      };
      if (i == price_) continue;
      if (has({"unit", "period", "per", "billing"}) && !has({"price", "cost"})) unit_ = i;
      if (has({"currency"}) && !has({"price", "cost"})) currency_column_ = i;
      const int rank = (has({"api"}) ? 4 : 0) +
                       (has({"instance", "instancetype", "machine", "node", "vm", "sku"}) ? 2 : 0) +
                       (has({"type", "name", "size", "flavor", "shape"}) ? 1 : 0);
      if (rank > best && !names_hardware(title(i)) && !has({"region", "family", "zone"})) {
        best = rank;
        name_ = i;
      }
    }
  }

  // The hours that the row's price pays for; 0 after an error.
  double hours_of(const TableRow& row, const WrittenPrice& price) {
    double hours = chosen_period_hours(choices_.period);
    std::string source = "--price-period " + choices_.period;
    const std::string_view unit = text_at(row, unit_);
    const std::pair<std::string_view, std::optional<double>> said[] = {
        {row[price_].text, price.hours},
        {unit, period_hours(unit)},
        {title(price_), period_hours(title(price_))}};
    for (const auto& [text, own] : said) {
      if (!own && hours == 0) return unclear(row[price_], text);
      const double stated = own.value_or(0);
      if (stated == 0) continue;
      if (hours != 0 && stated != hours) {
        refuse(row[price_], fmt::format("{} and {} name different periods", source, quoted(text)));
        return 0;
      }
      hours = stated;
      source = quoted(text);
    }
    if (hours != 0) return hours;
    // A caption such as "Monthly report" may or may not mean the prices.
    const double above = period_hours(caption_).value_or(-1);
    assumed_hour_ = assumed_hour_ || above == 0;
    return above == 0 || above == 1 ? 1 : unclear(row[price_], trimmed(caption_));
  }

  double unclear(const TableCell& cell, std::string_view text) {
    if (findings_.empty()) {
      refuse(cell, fmt::format("cannot tell whether the price is per hour or for the period in {}; "
                               "choose with --price-period",
                               quoted(text)));
    }
    return 0;
  }

  static std::string_view text_at(const TableRow& row, std::size_t column) {
    return column < row.size() ? std::string_view(row[column].text) : "";
  }

  // Refuses what holds for the whole table, so one message is enough.
  bool refuse_once(const TableCell& cell, std::string message) {
    return findings_.empty() && refuse(cell, std::move(message));
  }

  // By what the row's amount is multiplied; 0 after an error.
  double scale_of(const TableRow& row) {
    double scale = 1;
    std::string_view unclear;
    for (const std::string_view text :
         {title(price_), text_at(row, unit_), text_at(row, currency_column_)}) {
      const std::optional<double> own = price_scale(text);
      if (!own || (*own != 1 && scale != 1 && *own != scale)) unclear = text;
      if (own && *own != 1) scale = *own;
    }
    // A line above the table may or may not mean the prices.
    const std::optional<double> above = price_scale(caption_);
    if (above != 1.0 && above != scale &&
        (!named_currency(caption_).empty() || names_price(caption_) ||
         has_any_word(caption_, {"in"}))) {
      unclear = trimmed(caption_);
    }
    if (unclear.empty()) return scale;
    refuse_once(row[price_],
                fmt::format("cannot tell by what {} multiplies the prices; remove that and write "
                            "whole amounts, or head the column such as \"price (k$/year)\"",
                            quoted(unclear)));
    return 0;
  }

  bool has_one_currency(const TableRow& row, const WrittenPrice& price) {
    const TableCell& cell = row[price_];
    const std::string_view column = text_at(row, currency_column_);
    const std::string own = column.empty() ? price.currency : chosen_currency(column);
    // Beside other currencies, $ is that of the United States.
    const std::string exact = own == "$" ? "usd" : own;
    if (currency_.empty()) currency_ = exact;
    if (!exact.empty() && exact != currency_) {
      return refuse(cell, quoted(cell.text) + " is in another currency than the prices above");
    }
    std::vector<std::pair<std::string_view, std::string>> said = {
        {cell.text, price.currency},
        {column, chosen_currency(column)},
        {text_at(row, unit_), named_currency(text_at(row, unit_))},
        {title(price_), named_currency(title(price_))}};
    std::erase_if(said, [](const auto& each) { return each.second.empty(); });
    if (said.empty()) said.emplace_back(trimmed(caption_), named_currency(caption_));
    for (const auto& [text, currency] : said) {
      if (!may_be_same_currency(currency, said.front().second)) {
        return refuse_once(cell, fmt::format("{} and {} name different currencies",
                                             quoted(said.front().first), quoted(text)));
      }
      if (!may_be_same_currency(currency, chosen_currency(choices_.currency))) {
        return refuse_once(
            cell, fmt::format("{} is in another currency than {}; prices are not converted",
                              quoted(text), choices_.currency));
      }
    }
    return true;
  }

  bool add(const TableRow& row, PricesByName& prices) {
    // Too many cells can be a price with a decimal comma.
    if (row.size() <= std::max(name_, price_) || row.size() > first().size()) {
      return expected(row.front(),
                      fmt::format("{} and {} more cells", quoted(row[0].text), row.size() - 1));
    }
    const TableCell& cell = row[price_];
    if (says_no_price(cell.text) || cell.text == title(price_)) return true;
    const std::optional<WrittenPrice> price = parse_written_price(table_, cell.text);
    if (std::string plain = cell.text;
        !price && std::erase(plain, ',') == 1 && parse_written_price(table_, plain)) {
      return refuse(cell, fmt::format("cannot tell whether the comma in {} marks thousands or "
                                      "decimals; remove it, or write a point",
                                      quoted(cell.text)));
    }
    if (!price) return expected(cell, quoted(cell.text));
    if (has_unclear_point(cell)) {
      return refuse(cell, fmt::format("cannot tell whether the point in {} marks thousands or "
                                      "decimals; remove it, or write a comma",
                                      quoted(cell.text)));
    }
    if (!has_one_currency(row, *price)) return false;
    const double scale = scale_of(row);
    const double hours = scale == 0 ? 0 : hours_of(row, *price);
    if (hours == 0) return false;
    const double amount = price->amount * scale;
    const std::optional<Money> money = parse_money(decimal_text(amount / hours, 6));
    if (!money) return expected(cell, quoted(cell.text));
    const std::string& name = row[name_].text;
    const TableRow& earlier = *seen_.try_emplace(name, &row).first->second;
    return prices.try_emplace(name, *money).first->second == *money || twice(earlier, row);
  }

  bool twice(const TableRow& earlier, const TableRow& row) {
    std::string remedy = "remove one";
    for (std::size_t i = std::min(row.size(), earlier.size()); i-- > 0;) {
      if (i == price_ || row[i].text == earlier[i].text) continue;
      const std::string column = title(i).empty() ? column_name(i) : std::string(title(i));
      remedy = "choose with --price-filter, such as " +
               shell_word(fmt::format("{}={}", column, earlier[i].text));
    }
    return refuse(row[price_], fmt::format("{} costs {} here and {} in line {}; {}",
                                           quoted(row[name_].text), quoted(row[price_].text),
                                           quoted(earlier[price_].text), earlier[0].line, remedy));
  }

  TableText table_;
  const std::string& file_;
  const PriceChoices& choices_;
  std::string caption_;  // the lines above the table
  TableRow heading_;     // may be empty
  std::vector<TableRow> rows_;
  std::size_t name_ = 0;
  std::size_t price_ = 1;
  std::size_t unit_ = std::string::npos;
  std::size_t currency_column_ = std::string::npos;
  std::string currency_;
  bool has_decimal_point_ = false;
  bool assumed_hour_ = false;
  std::map<std::string_view, const TableRow*> seen_;
  std::vector<Finding> findings_;
};

}  // namespace

std::vector<Finding> read_prices(std::string_view text, const std::string& file,
                                 PricesByName& prices, const PriceChoices& choices,
                                 bool* assumed_hour) {
  PriceTableReader reader(text, file, choices);
  std::vector<Finding> findings = reader.read(prices);
  if (assumed_hour != nullptr) *assumed_hour = reader.assumed_hour();
  return findings;
}

}  // namespace tightfit
