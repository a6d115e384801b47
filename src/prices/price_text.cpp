// SPDX-License-Identifier: Apache-2.0
#include "prices/price_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "document/scalar_parsers.hpp"
#include "prices/prices.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kPriceDigits = "0123456789";

std::vector<std::string> price_words(std::string_view text) {
  std::vector<std::string> words;
  int before = 0;
  for (const char c : text) {
    enum { kOther, kDigit, kLower, kUpper } kind = kOther;
    if (c >= '0' && c <= '9') kind = kDigit;
    if (c >= 'a' && c <= 'z') kind = kLower;
    if (c >= 'A' && c <= 'Z') kind = kUpper;
    if (kind != kOther) {
      if (kind != before && !(before == kUpper && kind == kLower)) words.emplace_back();
      words.back() += lower_case(c);
    }
    before = kind;
  }
  return words;
}

double hours_of_word(std::string_view word) {
  if (has_any_word(word, {"s", "sec", "second"})) return 1.0 / 3600;
  if (has_any_word(word, {"minute"})) return 1.0 / 60;
  if (has_any_word(word, {"h", "hr", "hrs", "hour", "hours", "hourly"})) return 1;
  if (has_any_word(word, {"d", "day", "days", "daily"})) return 24;
  if (has_any_word(word, {"wk", "week", "weekly"})) return 24 * 7;
  if (has_any_word(word, {"mo", "mon", "mth", "month", "months", "monthly", "monat", "monatlich",
                          "mois", "mensuel", "mes", "mensual"})) {
    return kHoursAMonth;
  }
  if (has_any_word(word, {"quarter", "quarterly"})) return 3 * kHoursAMonth;
  const bool year =
      has_any_word(word, {"y", "yr", "year", "years", "yearly", "annum", "annual", "annually"});
  return year ? 12 * kHoursAMonth : 0;
}

// With both a point and a comma, the later one marks the decimals. So does a comma that cannot
// separate thousands.
std::optional<double> written_amount(const TableText& table, std::string number) {
  const std::size_t comma = number.rfind(',');
  const std::size_t point = number.rfind('.');
  if (comma != number.npos) {
    if (point != number.npos) {
      if (std::max(comma, point) - std::min(comma, point) != 4) return std::nullopt;
      std::erase(number, comma < point ? ',' : '.');
    }
    if (point != number.npos || number.starts_with("0,") || number.size() - comma != 4) {
      std::replace(number.begin(), number.end(), ',', '.');
    } else {
      number = table.number_text({number, 0, 0});
    }
  }
  return parse_real(number);
}

}  // namespace

bool has_any_word(std::string_view text, std::initializer_list<std::string_view> words) {
  const std::vector<std::string> own = price_words(text);
  return std::find_first_of(own.begin(), own.end(), words.begin(), words.end()) != own.end();
}

std::optional<double> period_hours(std::string_view text) {
  double hours = 0;
  std::string before;
  for (const std::string& word : price_words(text)) {
    double own = hours_of_word(word);
    if (before == "p" && word == "a") own = 12 * kHoursAMonth;  // "p.a."
    if (before == "p" && word == "m") own = kHoursAMonth;
    const bool follows_number = before.find_first_of(kPriceDigits) == 0;
    const bool counted = follows_number && !(before == "1" && own <= kHoursAMonth);
    // A single letter is a unit in "USD/h", "24h" and "per h", but not in "team's".
    const bool is_unit = word.size() > 1 || text.find('/') != text.npos || follows_number ||
                         before == "p" || before == "per";
    before = word;
    if (own == 0 || !is_unit) continue;
    if (counted || (hours != 0 && hours != own)) return std::nullopt;
    hours = own;
  }
  return hours;
}

std::optional<WrittenPrice> parse_written_price(const TableText& table, std::string_view text) {
  std::size_t begin = text.find_first_of(kPriceDigits);
  if (begin == text.npos) return std::nullopt;
  if (begin > 0 && text[begin - 1] == '.') --begin;
  const std::size_t end = text.find_last_of(kPriceDigits) + 1;
  const auto amount = written_amount(table, std::string(text.substr(begin, end - begin)));
  if (!amount) return std::nullopt;

  std::string rest = std::string(text.substr(0, begin)).append(" ").append(text.substr(end));
  constexpr std::pair<std::string_view, std::string_view> kSigns[] = {
      {"US$", " USD "},  {"$", " $ "},        {"\u20ac", " EUR "}, {"\u00a3", " GBP "},
      {"\u00a5", " $ "}, {"\u20b9", " INR "}, {"\u00a0", " "}};
  for (const auto& [sign, code] : kSigns) {
    if (const std::size_t at = rest.find(sign); at != rest.npos) {
      rest.replace(at, sign.size(), code);
    }
  }
  if (lower_case(rest).find_first_not_of("abcdefghijklmnopqrstuvwxyz /.$") != rest.npos) {
    return std::nullopt;
  }
  const std::optional<double> hours = period_hours(rest);
  if (!hours) return std::nullopt;
  WrittenPrice price{*amount, text.find('$') == text.npos ? "" : "usd", *hours};
  for (const std::string& word : price_words(rest)) {
    if (has_any_word(word, {"usd", "eur", "gbp", "chf", "jpy", "cny", "inr", "cad", "aud", "nzd",
                            "brl", "sek", "nok", "dkk", "pln", "czk", "sgd", "hkd", "krw"})) {
      price.currency = word;
    } else if ((*hours == 0 || hours_of_word(word) == 0) &&
               !has_any_word(word, {"per", "a", "an"})) {
      return std::nullopt;
    }
  }
  return price;
}

}  // namespace tightfit
