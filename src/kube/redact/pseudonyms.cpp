// SPDX-License-Identifier: Apache-2.0
#include "kube/redact/pseudonyms.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <system_error>
#include <vector>

#include "base/text.hpp"
#include "kube/redact/well_known.hpp"

namespace tightfit {
namespace {

// It stays, because it is the namespace of objects that name none.
constexpr std::string_view kDefaultWord = "default";
constexpr std::size_t kLongestLabel = 63;

// `number` with as many letters as the largest of `count` numbers needs. Without vowels, as in the
// names that Kubernetes generates, so that no real word comes up.
std::string letter_code(std::size_t number, std::size_t count) {
  constexpr std::string_view kLetters = "bcdfghjklmnpqrstvwxz";
  std::string code;
  for (; count > 0; count /= kLetters.size(), number /= kLetters.size()) {
    code.insert(code.begin(), kLetters[number % kLetters.size()]);
  }
  return code;
}

bool is_within_word(char c) {
  constexpr std::string_view kPunctuation = " -_./:@,+=%";
  return kPunctuation.find(c) == kPunctuation.npos;
}

// Returns the first letters of a made-up word that has the word's place among those that stay.
std::string letters_at_place_of(const std::string& word, const std::set<std::string>& staying) {
  const auto above = staying.lower_bound(word);
  const std::string low = above == staying.begin() ? "" : *std::prev(above);
  std::vector<std::string> choices = {"b", "j", "x", "aa"};
  for (std::size_t size = 0; size < low.size(); ++size) {
    if (low[size] < 'a' || low[size] >= 'z') continue;
    choices.push_back(low.substr(0, size) + static_cast<char>(low[size] + 1));
  }
  const auto found = std::ranges::find_if(choices, [&](const std::string& each) {
    return each > low && (above == staying.end() || (each < *above && !above->starts_with(each)));
  });
  return found != choices.end() ? *found : low + 'a';
}

}  // namespace

// Blanks one letter after another, and puts back those without which the meaning is another.
void Pseudonyms::keep_meaning(std::string_view text) {
  constexpr std::size_t kLongestName = 400;
  if (assigned_ || text.size() > kLongestName || !examined_.emplace(text).second) return;
  const std::string meaning = meaning_(text);
  if (meaning.empty()) return;
  std::string blanked(text);
  const auto matters = [&](std::size_t place) {
    blanked[place] = '?';
    if (meaning_(blanked) == meaning) return false;
    blanked[place] = text[place];
    return true;
  };
  for (std::size_t begin = 0, end = 0; begin < text.size(); begin = ++end) {
    while (end < text.size() && is_within_word(text[end])) ++end;
    std::size_t first = begin;
    std::size_t last = end;
    while (first < last && !matters(first)) ++first;
    while (first < last && !matters(last - 1)) --last;
    if (first == last) continue;
    std::string& kept = kept_parts_[std::string(text.substr(begin, end - begin))];
    if (last - first > kept.size()) kept = text.substr(first, last - first);
  }
}

void Pseudonyms::assign_words() {
  std::set<std::string> staying = {std::string(kDefaultWord), "kube"};
  for (const auto& [word, part] : kept_parts_) {
    if (part == word && word.front() >= 'a') staying.insert(word);
  }
  std::size_t number = 0;
  for (auto& [word, made_up] : words_) {
    made_up = letters_at_place_of(word, staying) + letter_code(number++, words_.size());
    if (const auto kept = kept_parts_.find(word); kept != kept_parts_.end()) {
      if (kept->second == word) made_up.clear();
      made_up += kept->second;
      continue;
    }
    // The end of a controller's kind tells workers from replicas.
    for (const std::string_view end : {"Job", "Cluster"}) {
      if (word.ends_with(end)) made_up += end;
    }
  }
}

void Pseudonyms::assign() {
  assign_words();
  std::size_t number = 0;
  for (auto& [label, shortened] : labels_) {
    const std::string whole = words(label);
    if (whole.size() <= kLongestLabel || label.size() > kLongestLabel) continue;
    // No other replacement has a digit among letters.
    const std::string end = fmt::format("0{}", letter_code(number++, labels_.size()));
    shortened = whole.substr(0, kLongestLabel - end.size()) + end;
  }
  number = 0;
  for (auto& [integer, rank] : ranks_) rank = number++;
  assigned_ = true;
}

bool Pseudonyms::is_ordinal(std::string_view before, std::string_view word) const {
  constexpr std::size_t kMostDigits = 5;  // a longer number may identify somebody
  if (!before.ends_with('-') || word.size() > kMostDigits ||
      word.find_first_not_of("0123456789") != word.npos) {
    return false;
  }
  before.remove_suffix(1);
  for (std::size_t size = 1; size <= std::min(before.size(), kLongestLabel); ++size) {
    const std::size_t begin = before.size() - size;
    const bool begins_word = begin == 0 || !is_within_word(before[begin - 1]);
    if (begins_word && stateful_sets_.contains(before.substr(begin))) return true;
  }
  return false;
}

std::string Pseudonyms::words(std::string_view text) {
  const std::string_view whole = text;
  std::string result;
  while (!text.empty()) {
    const std::string word(text.begin(),
                           std::find_if_not(text.begin(), text.end(), is_within_word));
    const std::size_t size = std::max<std::size_t>(1, word.size());
    const bool stays = word.empty() || word == kDefaultWord;
    // An ordinal takes a made-up word, too, so the others do not depend on what is a StatefulSet.
    const std::string_view made_up = stays ? text.substr(0, size) : std::string_view(words_[word]);
    const std::string_view before = whole.substr(0, whole.size() - text.size());
    result += !stays && is_ordinal(before, word) ? std::string_view(word) : made_up;
    text.remove_prefix(size);
  }
  return result;
}

std::string Pseudonyms::unqualified(std::string_view text) {
  std::string result = words(text);
  const auto label = labels_.find(text);
  return label == labels_.end() || label->second.empty() ? result : label->second;
}

std::string Pseudonyms::name(std::string_view text) {
  compares_numbers_ =
      compares_numbers_ || text == "Gt" || text == "Lt" || text == "Gte" || text == "Lte";
  if (text.empty() || is_well_known(text)) return std::string(text);
  keep_meaning(text);

  // A number may identify somebody, so only its rank stays, with its sign and leading zeros.
  std::int64_t integer = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), integer);
  if (error == std::errc() && end == text.data() + text.size()) {
    const auto bits = static_cast<std::uint64_t>(integer);
    const std::size_t rank = ranks_[integer < 0 ? 0 - bits : bits];
    if (assigned_ && compares_numbers_) {
      return std::string(text.substr(0, text.find_first_not_of("-0"))) +
             (rank == 0 ? "" : std::to_string(rank));
    }
  }

  const std::size_t slash = text.rfind('/');
  if (slash == text.npos) return unqualified(text);
  // Resources and taints of these domains have rules of their own.
  const std::string_view domain = text.substr(0, slash);
  const std::string rest = fmt::format("/{}", unqualified(text.substr(slash + 1)));
  if (domain == "deviceclass.resource.kubernetes.io") {
    return std::string(domain) + "/" + name(text.substr(slash + 1));
  }
  for (const std::string_view own : {"kubernetes.io", "karpenter.sh"}) {
    if (!domain.ends_with(own)) continue;
    return words(domain.substr(0, domain.size() - own.size())).append(own).append(rest);
  }
  return words(domain) + rest;
}

std::string Pseudonyms::label(std::string_view text) {
  if (!is_well_known(text)) labels_.emplace(text.substr(text.rfind('/') + 1), "");
  return name(text);
}

}  // namespace tightfit
