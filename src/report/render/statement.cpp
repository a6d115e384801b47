// SPDX-License-Identifier: Apache-2.0
#include "report/render/statement.hpp"

#include <algorithm>
#include <cctype>
#include <utility>

#include "report/render/table.hpp"

namespace tightfit {

void Statement::add(const std::string& sentences) { rest = joined({rest, sentences}); }

Statement operator+(Statement first, const Statement& second) {
  first.add(second.text());
  return first.sentence.empty() ? second : first;
}

bool is_short(std::string_view sentence) {
  constexpr int kMostWords = 20;
  return std::ranges::count(sentence, ' ') < kMostWords &&
         folded(std::string(sentence), 80, " ").size() <= 2;
}

Statement with_reason(const std::string& claim, std::string reason) {
  if (!reason.ends_with('.')) reason += '.';
  if (std::string whole = claim + ": " + reason; is_short(whole)) return {std::move(whole)};
  return {.sentence = claim + ".", .rest = "Reason: " + reason};
}

Statement with_clause(const std::string& claim, const std::string& clause, std::string_view joint) {
  std::string whole = claim + std::string(joint) + clause + ".";
  if (is_short(whole)) return {std::move(whole)};
  return {.sentence = claim + ".", .rest = with_capital(clause) + "."};
}

std::string with_capital(std::string sentence) {
  sentence.front() = static_cast<char>(std::toupper(static_cast<unsigned char>(sentence.front())));
  return sentence;
}

}  // namespace tightfit
