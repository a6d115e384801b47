// SPDX-License-Identifier: Apache-2.0
#include "simulate/history/duration_text.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "base/text.hpp"
#include "document/scalar_parsers.hpp"

namespace tightfit {
namespace {

constexpr std::string_view kNumberCharacters = "0123456789.";

// Returns "1d01h30m00s" for "1-01:30:00".
std::string clock_with_units(std::string text) {
  if (const std::size_t days = text.find_first_of("-."); days < text.find(':')) text[days] = 'd';
  text[text.find(':')] = 'h';
  text[text.find(':')] = 'm';
  return text + 's';
}

}  // namespace

std::optional<double> duration_unit(std::string_view unit) {
  constexpr std::pair<std::string_view, double> kUnits[] = {{" ns ", 1e-6},
                                                            {" us \u00b5s \u03bcs ", 1e-3},
                                                            {" ms millis milliseconds ", 1},
                                                            {" s sec secs second seconds ", 1e3},
                                                            {" m min mins minute minutes ", 6e4},
                                                            {" h hr hrs hour hours ", 36e5},
                                                            {" d day days ", 864e5}};
  const std::string word = std::string(" ").append(unit).append(" ");
  for (const auto& [names, millis] : kUnits) {
    if (names.find(word) != std::string_view::npos) return millis;
  }
  return std::nullopt;
}

std::optional<double> parse_spelled_duration(std::string_view text) {
  std::string words = lower_case(text);
  if (words.starts_with('p')) {
    if (words.find('m') < words.find('t')) return std::nullopt;  // Months differ in length.
    std::erase(words.erase(0, 1), 't');
  } else if (std::ranges::count(words, ':') == 2) {
    words = clock_with_units(std::move(words));
  }
  std::optional<double> millis;
  for (std::string_view rest = words; !rest.empty();) {
    const std::string_view digits = rest.substr(0, rest.find_first_not_of(kNumberCharacters));
    rest.remove_prefix(digits.size());
    const std::string_view name = rest.substr(0, rest.find_first_of(kNumberCharacters));
    rest.remove_prefix(name.size());
    const std::optional<double> number = parse_real(digits);
    const std::optional<double> unit = duration_unit(trimmed(name, " ,"));
    if (!number || !unit) return std::nullopt;
    millis = millis.value_or(0) + *number * *unit;
  }
  return millis;
}

}  // namespace tightfit
