// SPDX-License-Identifier: Apache-2.0
#include "kube/devices/semantic_version.hpp"

#include <algorithm>
#include <charconv>
#include <tuple>

namespace tightfit {
namespace {

constexpr std::string_view kIdentifierCharacters =
    "0123456789-ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

// Removes the text up to the next dot, and the dot.
std::string_view take_identifier(std::string_view& text) {
  const std::string_view part = text.substr(0, text.find('.'));
  text.remove_prefix(std::min(text.size(), part.size() + 1));
  return part;
}

bool is_numeric(std::string_view part) {
  return part.find_first_not_of("0123456789") == std::string_view::npos;
}

bool is_version_number(std::string_view part) {
  constexpr std::size_t kMostDigits = 18;
  return is_numeric(part) && !part.empty() && part.size() <= kMostDigits &&
         (part.size() == 1 || part.front() != '0');
}

// `ordered`: numbers among them are compared, and so must be written plainly.
bool are_identifiers(std::string_view text, bool ordered) {
  if (text.empty() || text.ends_with('.')) return false;
  while (!text.empty()) {
    const std::string_view part = take_identifier(text);
    if (part.empty() || part.find_first_not_of(kIdentifierCharacters) != std::string_view::npos ||
        (ordered && is_numeric(part) && !is_version_number(part))) {
      return false;
    }
  }
  return true;
}

}  // namespace

std::optional<SemanticVersion> SemanticVersion::parse(std::string_view text) {
  SemanticVersion version;
  if (const std::size_t plus = text.find('+'); plus != std::string_view::npos) {
    if (!are_identifiers(text.substr(plus + 1), /*ordered=*/false)) return std::nullopt;
    text = text.substr(0, plus);
  }
  if (const std::size_t dash = text.find('-'); dash != std::string_view::npos) {
    version.pre_release = text.substr(dash + 1);
    if (!are_identifiers(version.pre_release, /*ordered=*/true)) return std::nullopt;
    text = text.substr(0, dash);
  }
  if (std::count(text.begin(), text.end(), '.') != 2) return std::nullopt;
  for (std::int64_t& number : version.numbers) {
    const std::string_view part = take_identifier(text);
    if (!is_version_number(part)) return std::nullopt;
    std::from_chars(part.data(), part.data() + part.size(), number);
  }
  return version;
}

std::strong_ordering SemanticVersion::compare(const SemanticVersion& other) const {
  if (numbers != other.numbers) return numbers <=> other.numbers;
  std::string_view own = pre_release;
  std::string_view others = other.pre_release;
  if (own.empty() || others.empty()) return own.empty() <=> others.empty();
  // Numbers come before words, and shorter numbers are smaller.
  const auto rank = [](std::string_view part) {
    return std::tuple(!is_numeric(part), is_numeric(part) ? part.size() : 0, part);
  };
  while (!own.empty() && !others.empty()) {
    const auto order = rank(take_identifier(own)) <=> rank(take_identifier(others));
    if (std::is_neq(order)) return order;
  }
  return own.size() <=> others.size();
}

}  // namespace tightfit
